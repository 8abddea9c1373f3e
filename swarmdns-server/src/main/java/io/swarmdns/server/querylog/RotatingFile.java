package io.swarmdns.server.querylog;

import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An append-only file that is rotated when it reaches a maximum size. Not thread-safe.
public final class RotatingFile implements AutoCloseable {
  private final Path path;
  private final long sizeMaxBytes;
  private final int kept;
  private @Nullable FileChannel channel;

  /// @param kept the number of rotated files to keep, with the suffixes .1, .2 and so on; may be 0
  public RotatingFile(Path path, long sizeMaxBytes, int kept) {
    this.path = path;
    this.sizeMaxBytes = sizeMaxBytes;
    this.kept = kept;
  }

  /// Appends the bytes either completely or not at all. The bytes are never split between two files
  /// by a rotation. After a failure, the next write reopens the file.
  void write(byte[] bytes) throws IOException {
    try {
      var file = channel == null ? open() : channel;
      if (file.size() > 0 && file.size() + bytes.length > sizeMaxBytes) {
        close();
        rotate();
        file = open();
      }
      append(file, ByteBuffer.wrap(bytes));
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private static void append(FileChannel file, ByteBuffer bytes) throws IOException {
    long before = file.size();
    try {
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
    } catch (IOException e) {
      // Remove the partial write. On a full disk, half a line can be written, and the next line
      // would be appended to it.
      file.truncate(before);
      throw e;
    }
  }

  private FileChannel open() throws IOException {
    var opened =
        FileChannel.open(
            path, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND), permissions());
    channel = opened;
    return opened;
  }

  /// Returns file permissions that allow access only to the owner and the group, because the log
  /// reveals which names each client queries.
  private static FileAttribute<?>[] permissions() {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----"))
        }
        : new FileAttribute<?>[0];
  }

  /// Rotates the file unless it is empty, and opens it for a format that cannot be appended to. The
  /// caller closes the channel.
  public FileChannel openEmpty() throws IOException {
    if (Files.isRegularFile(path) && Files.size(path) > 0) {
      rotate();
    }
    return open();
  }

  private void rotate() throws IOException {
    if (kept == 0) {
      Files.deleteIfExists(path);
      return;
    }
    for (int number = kept - 1; number >= 0; number--) {
      if (Files.exists(numbered(number))) {
        DurableFiles.renameWithoutSync(numbered(number), numbered(number + 1));
      }
    }
  }

  private Path numbered(int number) {
    return number == 0 ? path : path.resolveSibling(path.getFileName() + "." + number);
  }

  @Override
  public void close() throws IOException {
    var file = channel;
    channel = null;
    if (file != null) {
      file.close();
    }
  }
}
