package io.swarmdns.admin.zone.imports;

import com.google.protobuf.ByteString;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.text.TextSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A temporary file that receives an uploaded zone file. Only the daemon's user can read the file,
/// and closing deletes it. Must be used by one thread at a time.
public final class ImportFile implements AutoCloseable {
  /// The maximum size of an uploaded zone file.
  static final long BYTES_MAX = 2L << 30;

  /// The number of bytes received between two checks of the free disk space.
  private static final long SPACE_CHECK_INTERVAL_BYTES = 256L << 10;

  private static final Logger LOG = LoggerFactory.getLogger(ImportFile.class);
  private static final String PREFIX = "import-";
  private static final String SUFFIX = ".zone";

  private final Path file;
  private final long reserveBytes;
  private final AtomicLong bytes = new AtomicLong();
  private long bytesAtLastCheck;

  /// The directory for uploaded zone files, which is created on demand.
  ///
  /// @param reserveBytes the disk space that uploads must leave free, so that they never block
  ///   changes
  public record Spool(Path directory, LongSupplier reserveBytes) {
    public static Spool in(Path dataDirectory, LongSupplier reserveBytes) {
      return new Spool(dataDirectory.resolve("imports"), reserveBytes);
    }
  }

  private ImportFile(Path file, long reserveBytes) {
    this.file = file;
    this.reserveBytes = reserveBytes;
  }

  /// Creates an empty file in the spool directory.
  ///
  /// @throws DiskFullException if the disk is nearly full
  public static ImportFile create(Spool spool) throws IOException {
    var directory = spool.directory();
    long reserveBytes = spool.reserveBytes().getAsLong();
    // Check the space first, because on a full disk, creating the directory fails with a less
    // helpful message.
    checkSpace(Files.exists(directory) ? directory : directory.resolveSibling("."), reserveBytes);
    PrivateFiles.makeDirectory(directory);
    var file =
        Files.createTempFile(
            directory,
            PREFIX,
            SUFFIX,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    return new ImportFile(file, reserveBytes);
  }

  /// Deletes the temporary files that a killed process has left behind.
  static void deleteLeftovers(Path directory) {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (var files = Files.newDirectoryStream(directory, PREFIX + "*" + SUFFIX)) {
      for (var file : files) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      LOG.warn("cannot delete leftover import files in {}: {}", directory, ExceptionText.of(e));
    }
  }

  /// Indicates that the disk has too little free space for the uploaded zone file.
  public static final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1L;

    DiskFullException(String message) {
      super(message);
    }
  }

  private static void checkSpace(Path where, long neededBytes) throws IOException {
    // Avoid Files.getFileStore, which fails in a chroot whose root is not a mount point.
    long free = where.toFile().getUsableSpace();
    if (free < neededBytes) {
      throw new DiskFullException(
          "this node's disk has "
              + (free >> 20)
              + " MiB left, but the import needs at least "
              + Math.ceilDiv(neededBytes, 1 << 20)
              + " MiB (swarm.disk-free-min plus the size of the zone file): free disk space, or"
              + " use another node");
    }
  }

  /// @throws DiskFullException if the disk is nearly full
  public void append(ByteString piece) throws IOException {
    // Open the file only for this write, so that a thousand concurrent or waiting uploads do not
    // hold a file descriptor each.
    try (var out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
      piece.writeTo(out);
    }
    long now = bytes.addAndGet(piece.size());
    if (now - bytesAtLastCheck >= SPACE_CHECK_INTERVAL_BYTES) {
      bytesAtLastCheck = now;
      checkSpace(file, reserveBytes + now); // The replicated log needs space for a second copy.
    }
  }

  /// Returns the number of bytes received so far. May be called from any thread.
  public long bytes() {
    return bytes.get();
  }

  /// Returns the complete zone file. Nothing may be appended afterwards.
  TextSource source() {
    return new TextSource("text", bytes(), this::open);
  }

  public Path path() {
    return file;
  }

  public InputStream open() throws IOException {
    return Files.newInputStream(file);
  }

  @Override
  public void close() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("cannot delete the temporary import file {}: {}", file, ExceptionText.of(e));
    }
  }
}
