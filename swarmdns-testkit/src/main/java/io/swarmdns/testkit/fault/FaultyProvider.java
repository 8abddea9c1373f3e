package io.swarmdns.testkit.fault;

import io.swarmdns.testkit.fault.Faults.Operation;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Passes the calls of a [FaultyFileSystem] to the default file system, unless they must fail.
final class FaultyProvider extends FileSystemProvider {
  private final FaultyFileSystem system;
  private final Faults faults;
  private final InstantSource clock;

  FaultyProvider(FaultyFileSystem system, Faults faults, InstantSource clock) {
    this.system = system;
    this.faults = faults;
    this.clock = clock;
  }

  /// Returns the path in the default file system, or throws if the call must fail.
  Path attempt(Operation operation, Path path) throws IOException {
    if (faults.fails(operation, path.toString())) {
      throw new FileSystemException(path.toString(), null, "Input/output error");
    }
    return FaultyPath.unwrap(path);
  }

  void touch(Path path) throws IOException {
    Files.setLastModifiedTime(FaultyPath.unwrap(path), FileTime.from(clock.instant()));
  }

  private final class Listing implements DirectoryStream<Path> {
    private final Path directory;
    private final List<Path> children;

    Listing(Path directory, List<Path> children) {
      this.directory = directory;
      this.children = children;
    }

    @Override
    public Iterator<Path> iterator() {
      var remaining = children.iterator();
      return new Iterator<>() {
        @Override
        public boolean hasNext() {
          try {
            attempt(Operation.ITERATE, directory);
          } catch (IOException e) {
            throw new DirectoryIteratorException(e);
          }
          return remaining.hasNext();
        }

        @Override
        public Path next() {
          return remaining.next();
        }
      };
    }

    @Override
    public void close() {}
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
    var children = new ArrayList<Path>();
    try (var real =
        Files.newDirectoryStream(
            attempt(Operation.LIST, directory), child -> filter.accept(system.wrap(child)))) {
      real.forEach(child -> children.add(system.wrap(child)));
    }
    children.sort(null);
    return new Listing(directory, children);
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    var real = FileChannel.open(attempt(Operation.OPEN, path), options, attributes);
    if (options.contains(StandardOpenOption.WRITE)) {
      touch(path);
    }
    return new FaultyChannel(this, path, real);
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public InputStream newInputStream(Path path, OpenOption... options) throws IOException {
    return new FilterInputStream(Files.newInputStream(attempt(Operation.OPEN, path), options)) {
      @Override
      public int read(byte[] to, int offset, int length) throws IOException {
        attempt(Operation.READ, path);
        return in.read(to, offset, length);
      }
    };
  }

  @Override
  public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
    Files.createDirectory(attempt(Operation.WRITE, path), attributes);
  }

  @Override
  public void createLink(Path link, Path existing) throws IOException {
    Files.createLink(attempt(Operation.LINK, link), FaultyPath.unwrap(existing));
  }

  @Override
  public void delete(Path path) throws IOException {
    Files.delete(attempt(Operation.DELETE, path));
  }

  @Override
  public void copy(Path from, Path to, CopyOption... options) throws IOException {
    Files.copy(attempt(Operation.READ, from), attempt(Operation.WRITE, to), options);
  }

  @Override
  public void move(Path from, Path to, CopyOption... options) throws IOException {
    Files.move(FaultyPath.unwrap(from), attempt(Operation.MOVE, to), options);
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    var real = attempt(Operation.STAT, path);
    real.getFileSystem().provider().checkAccess(real, modes);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    return Files.readAttributes(attempt(Operation.STAT, path), type, options);
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String names, LinkOption... options)
      throws IOException {
    return Files.readAttributes(attempt(Operation.STAT, path), names, options);
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return Files.getFileAttributeView(FaultyPath.unwrap(path), type, options);
  }

  @Override
  public void setAttribute(Path path, String name, Object value, LinkOption... options)
      throws IOException {
    Files.setAttribute(attempt(Operation.WRITE, path), name, value, options);
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    return Files.getFileStore(attempt(Operation.STAT, path));
  }

  @Override
  public boolean isSameFile(Path path, Path other) throws IOException {
    return Files.isSameFile(attempt(Operation.STAT, path), FaultyPath.unwrap(other));
  }

  @Override
  public boolean isHidden(Path path) throws IOException {
    return Files.isHidden(FaultyPath.unwrap(path));
  }

  @Override
  public String getScheme() {
    return "faulty";
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path getPath(URI uri) {
    throw new UnsupportedOperationException();
  }
}
