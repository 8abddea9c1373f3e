package io.swarmdns.backup.files;

import com.google.protobuf.CodedOutputStream;
import io.swarmdns.backup.archive.ArchiveReader;
import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.FileHead;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Writes what a [FileSaver] saved into a directory, below which each file has the path that it
/// had. Nothing in an archive leads outside: links are made last, and through none of them is
/// written.
public final class FileRestorer {
  private static final int BUFFER_BYTES = 64 << 10;

  private final Path directory;
  private final Map<Path, FileHead> deferred = new LinkedHashMap<>();

  private FileRestorer(Path directory) {
    this.directory = directory;
  }

  /// @param directory empty, or not there yet
  /// @return how many files there are
  public static int restore(ArchiveReader archive, Path directory) throws IOException {
    Files.createDirectories(directory);
    try (var there = Files.newDirectoryStream(directory)) {
      if (there.iterator().hasNext()) {
        throw new IOException(directory + " is not empty");
      }
    }
    return new FileRestorer(directory.toRealPath()).restore(archive);
  }

  private int restore(ArchiveReader archive) throws IOException {
    int files = 0;
    try (var in = archive.openAll()) {
      for (var stream : archive.streams()) {
        files += restore(stream, in) ? 1 : 0;
      }
    }
    // The innermost first: a directory may be one that nothing can be written to.
    for (var path : deferred.keySet().stream().toList().reversed()) {
      var head = Objects.requireNonNull(deferred.get(path));
      if (head.getLink().isEmpty()) {
        applyAttributes(path, head);
      } else {
        Files.createSymbolicLink(path, Path.of(head.getLink()));
      }
    }
    return files;
  }

  /// @return whether it is a file, and no directory
  private boolean restore(ArchivedStream stream, InputStream in) throws IOException {
    var head = FileHead.parseDelimitedFrom(in);
    if (head == null) {
      throw new EOFException("the archive ends before " + stream.getName());
    }
    int headBytes = head.getSerializedSize();
    long size = stream.getSize() - headBytes - CodedOutputStream.computeUInt32SizeNoTag(headBytes);
    Path target = target(stream.getName());
    if (head.getDirectory()) {
      Files.createDirectories(target);
      deferred.put(target, head);
      return false;
    }
    Files.createDirectories(Objects.requireNonNull(target.getParent())); // it is below a directory
    if (head.getLink().isEmpty()) {
      copy(in, size, target);
      applyAttributes(target, head);
    } else {
      deferred.put(target, head);
    }
    return true;
  }

  private Path target(String name) throws IOException {
    try {
      Path target = directory.resolve(name.replaceFirst("^/+", ""));
      if (target.equals(directory)
          || !target.startsWith(directory)
          || !target.normalize().equals(target)) {
        throw new IOException("'" + name + "' leads elsewhere");
      }
      return target;
    } catch (InvalidPathException e) {
      throw new IOException("a name that cannot be", e);
    }
  }

  private static void copy(InputStream in, long size, Path target) throws IOException {
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      in.skipNBytes(size); // a file that was saved twice, as older versions did
      return;
    }
    var ownerOnly =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    try (var out =
        Files.newByteChannel(
            target, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownerOnly)) {
      byte[] buffer = new byte[BUFFER_BYTES];
      for (long left = size; left > 0; ) {
        int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
        if (count < 0) {
          throw new EOFException("the archive ends within " + target);
        }
        var bytes = java.nio.ByteBuffer.wrap(buffer, 0, count);
        while (bytes.hasRemaining()) {
          out.write(bytes);
        }
        left -= count;
      }
    }
  }

  private static void applyAttributes(Path path, FileHead head) throws IOException {
    try {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(head.getMode()));
    } catch (IllegalArgumentException e) {
      throw new IOException(path + " has a mode that cannot be", e);
    }
    Files.setLastModifiedTime(path, FileTime.fromMillis(head.getModifiedMillis()));
  }
}
