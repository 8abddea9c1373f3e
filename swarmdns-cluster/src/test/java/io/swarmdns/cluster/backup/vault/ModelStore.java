package io.swarmdns.cluster.backup.vault;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.testkit.fault.FaultyBucket;
import io.swarmdns.testkit.fault.FaultyFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// A directory or bucket, which the model inspects and damages without the product's code. A key is
/// an object's path in the store, including the prefix of its part.
sealed interface ModelStore {
  String name();

  VaultPlace place();

  NavigableMap<String, ByteString> objects() throws IOException;

  Instant modified(String key) throws IOException;

  void write(String key, byte[] bytes, Instant modified) throws IOException;

  void remove(String key) throws IOException;

  void empty() throws IOException;

  default boolean refusesOverwrites() {
    return false;
  }

  /// Returns the name that the object with this key has in its part.
  static Optional<ObjectName> objectName(String key) {
    return ObjectName.parse(key.replaceFirst("^swarms/[0-9a-f]+/", ""));
  }

  /// @param real the directory in the default file system
  record Directory(String name, Path real, VaultPlace.Directory place) implements ModelStore {
    static Directory create(Path home, String name, FaultyFileSystem files) throws IOException {
      var real = Files.createDirectory(home.resolve(name));
      return new Directory(name, real, new VaultPlace.Directory(files.wrap(real)));
    }

    private List<Path> paths() throws IOException {
      try (var paths = Files.walk(real)) {
        return paths.skip(1).toList();
      }
    }

    @Override
    public NavigableMap<String, ByteString> objects() throws IOException {
      var objects = new TreeMap<String, ByteString>();
      for (var path : paths()) {
        String key = real.relativize(path).toString();
        if (objectName(key).isPresent()) {
          objects.put(key, ByteString.copyFrom(Files.readAllBytes(path)));
        }
      }
      return objects;
    }

    @Override
    public Instant modified(String key) throws IOException {
      return Files.getLastModifiedTime(real.resolve(key)).toInstant();
    }

    @Override
    public void write(String key, byte[] bytes, Instant modified) throws IOException {
      Files.setLastModifiedTime(Files.write(real.resolve(key), bytes), FileTime.from(modified));
    }

    @Override
    public void remove(String key) throws IOException {
      Files.delete(real.resolve(key));
    }

    @Override
    public void empty() throws IOException {
      for (var path : paths().reversed()) {
        Files.delete(path);
      }
    }
  }

  record Bucket(String name, FaultyBucket server, VaultPlace place) implements ModelStore {
    @Override
    public NavigableMap<String, ByteString> objects() {
      var objects = new TreeMap<String, ByteString>();
      server.objects.forEach(
          (key, object) -> objects.put(key, ByteString.copyFrom(object.bytes())));
      return objects;
    }

    @Override
    public Instant modified(String key) {
      return Objects.requireNonNull(server.objects.get(key)).modified();
    }

    @Override
    public void write(String key, byte[] bytes, Instant modified) {
      server.objects.put(key, new FaultyBucket.Stored(bytes, modified));
    }

    @Override
    public void remove(String key) {
      server.objects.remove(key);
    }

    @Override
    public void empty() {
      server.objects.clear();
    }

    @Override
    public boolean refusesOverwrites() {
      return server.refusesOverwrites;
    }
  }
}
