package io.swarmdns.backup.files;

import com.google.protobuf.CodedOutputStream;
import io.swarmdns.backup.archive.ArchiveReader;
import io.swarmdns.backup.vault.FileStatus;
import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.FileHead;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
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

/// Restores the files that a [FileSaver] saved, each at its original path below a target directory.
/// An archive cannot cause writes outside that directory: symbolic links are created last, and
/// nothing is written through them.
public final class FileRestorer {
  private static final int BUFFER_BYTES = 64 << 10;

  private final Path directory;
  private final Map<Path, FileHead> deferred = new LinkedHashMap<>();

  private FileRestorer(Path directory) {
    this.directory = directory;
  }

  /// Restores all files of an archive.
  ///
  /// @param directory the target directory, which must be empty or not exist yet
  /// @return the number of files restored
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
    // Handle the innermost paths first, because a directory can become read-only when its
    // permissions are restored.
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

  /// Restores one stream.
  ///
  /// @return true for a file or symbolic link, false for a directory
  private boolean restore(ArchivedStream stream, InputStream in) throws IOException {
    var head = FileHead.parseDelimitedFrom(in);
    if (head == null) {
      throw new EOFException("the backup is truncated before " + stream.getName());
    }
    int headBytes = head.getSerializedSize();
    long size = stream.getSize() - headBytes - CodedOutputStream.computeUInt32SizeNoTag(headBytes);
    Path target = target(stream.getName());
    if (head.getDirectory()) {
      Files.createDirectories(target);
      deferred.put(target, head);
      return false;
    }
    // The target is below the restore directory, so it has a parent.
    Files.createDirectories(Objects.requireNonNull(target.getParent()));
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
        throw new IOException(
            "the path '" + name + "' in the backup does not stay inside the target directory");
      }
      return target;
    } catch (InvalidPathException e) {
      throw new IOException("the backup contains an invalid file name", e);
    }
  }

  private static void copy(InputStream in, long size, Path target) throws IOException {
    if (FileStatus.of(target, LinkOption.NOFOLLOW_LINKS).isPresent()) {
      in.skipNBytes(size); // older versions could save a file twice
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
          throw new EOFException("the backup is truncated in the middle of " + target);
        }
        var bytes = ByteBuffer.wrap(buffer, 0, count);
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
      throw new IOException("the backup has invalid file permissions for " + path, e);
    }
    Files.setLastModifiedTime(path, FileTime.fromMillis(head.getModifiedMillis()));
  }
}
