package io.swarmdns.backup.files;

import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.proto.FileHead;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Writes files and command output to an archive, one stream each. A file's stream is named after
/// its absolute path, and a command's stream has the configured name.
///
/// Symbolic links are not followed, and sockets and devices are skipped. An unreadable file does
/// not stop the backup; it is listed in a report inside the archive.
public final class FileSaver {
  /// The maximum number of files in one backup. The feature is meant for configuration files, and
  /// the names of more files would use too much memory.
  private static final int FILES_MAX = 200_000;

  /// A command that runs longer than this is assumed to hang, and is killed.
  private static final Duration COMMAND_TIMEOUT = Duration.ofHours(2);

  /// The suffix for the name of a partially saved stream. The suffixed name cannot collide with the
  /// name of a command's output, because those names contain no spaces.
  static final String INCOMPLETE = " (incomplete)";

  private static final int BUFFER_BYTES = 64 << 10;

  private final ArchiveWriter archive;
  private final Set<String> names = new HashSet<>();
  private final OmissionReport omissions = new OmissionReport();

  public FileSaver(ArchiveWriter archive) {
    this.archive = archive;
  }

  /// Saves everything that can be read.
  ///
  /// @return the items that were not saved, or were saved only partially
  /// @throws IOException if the archive cannot be written
  public List<Omission> save(List<Included> all) throws IOException, InterruptedException {
    for (Included included : all) {
      try {
        switch (included) {
          case Included.Files(Path path) -> Files.walkFileTree(path, new Walk(path));
          case Included.Output output -> save(output);
        }
      } catch (TooManyFilesException e) {
        omissions.omit(
            included + " (partly or entirely)",
            "the backup exceeds the limit of " + FILES_MAX + " files");
      }
    }
    if (!omissions.isEmpty()) {
      archive.begin(OmissionReport.NAME);
      newHead().build().writeDelimitedTo(archive);
      archive.write(omissions.text().getBytes(StandardCharsets.UTF_8));
    }
    return omissions.omissions();
  }

  /// Thrown when the archive has reached [#FILES_MAX] files.
  private static final class TooManyFilesException extends IOException {
    private static final long serialVersionUID = 1;
  }

  /// Starts a stream and writes its header.
  ///
  /// @return false if the stream already exists, as when the user lists both a directory and a file
  ///   in it
  private boolean begin(String name, FileHead.Builder head) throws IOException {
    if (names.contains(name)) {
      return false;
    }
    if (names.size() >= FILES_MAX) {
      throw new TooManyFilesException();
    }
    names.add(name);
    archive.begin(name);
    head.build().writeDelimitedTo(archive);
    return true;
  }

  private static FileHead.Builder head(Path path) throws IOException {
    var attributes =
        Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    return FileHead.newBuilder()
        .setMode(PosixFilePermissions.toString(attributes.permissions()))
        .setModifiedMillis(attributes.lastModifiedTime().toMillis());
  }

  /// Returns whether a file may have been modified while it was being read.
  static boolean mayHaveChanged(Path file, long modifiedMillis) {
    try {
      return head(file).getModifiedMillis() != modifiedMillis;
    } catch (NoSuchFileException _) {
      return false; // The file was deleted, but it was read completely.
    } catch (IOException _) {
      return true;
    }
  }

  private static FileHead.Builder newHead() {
    return FileHead.newBuilder().setMode("rw-------").setModifiedMillis(System.currentTimeMillis());
  }

  /// Copies the input to the archive until it ends or a read fails.
  ///
  /// @return the read error, if any
  /// @throws IOException if the archive cannot be written
  private Optional<IOException> copy(InputStream in) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    while (true) {
      int count;
      try {
        count = in.read(buffer);
      } catch (IOException e) {
        return Optional.of(e);
      }
      if (count < 0) {
        return Optional.empty();
      }
      archive.write(buffer, 0, count);
    }
  }

  /// Marks the current stream as incomplete, so that it cannot be mistaken for the whole file.
  private void omitRest(String what, String name, String why) {
    archive.rename(name + INCOMPLETE);
    omissions.omit(what, why + "; the partial content is saved as '" + name + INCOMPLETE + "'");
  }

  private void save(Included.Output output) throws IOException, InterruptedException {
    String what = output.toString();
    if (names.contains(output.name())) {
      omissions.omit(what, "another command's output has the same name");
      return;
    }
    Process process;
    try {
      process =
          new ProcessBuilder("/bin/sh", "-c", output.command())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
    } catch (IOException e) {
      omissions.omit(what, Omission.reason(e));
      return;
    }
    var watch = process.onExit().orTimeout(COMMAND_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    var _ =
        watch.exceptionally(_ -> {
          process.descendants().forEach(ProcessHandle::destroyForcibly);
          return process.destroyForcibly();
        });
    try (var written = process.getInputStream()) {
      process.getOutputStream().close();
      begin(output.name(), newHead());
      var failure = copy(written);
      int code = process.waitFor();
      if (failure.isPresent()) {
        omitRest(what, output.name(), Omission.reason(failure.get()));
      } else if (code != 0) {
        omitRest(what, output.name(), "the command failed with exit code " + code);
      }
    } finally {
      process.destroyForcibly();
    }
  }

  private final class Walk extends SimpleFileVisitor<Path> {
    private final Path root;

    Walk(Path root) {
      this.root = root;
    }

    private FileVisitResult omit(Path path, IOException why) {
      // Do not report a file that was deleted during the walk, unless it is the configured path
      // itself.
      if (!(why instanceof NoSuchFileException) || path.equals(root)) {
        omissions.omit(path.toString(), Omission.reason(why));
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) {
      return omit(file, e);
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
        throws IOException {
      FileHead.Builder head;
      try {
        head = head(directory);
      } catch (IOException e) {
        omit(directory, e);
        return FileVisitResult.SKIP_SUBTREE;
      }
      begin(directory.toString(), head.setDirectory(true));
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException e) {
      return e == null ? FileVisitResult.CONTINUE : omit(directory, e);
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      if (!attributes.isSymbolicLink() && !attributes.isRegularFile()) {
        return FileVisitResult.CONTINUE;
      }
      FileHead.Builder head;
      InputStream in;
      try {
        head = head(file);
        if (attributes.isSymbolicLink()) {
          head.setLink(Files.readSymbolicLink(file).toString());
          in = InputStream.nullInputStream();
        } else {
          in = Files.newInputStream(file);
        }
      } catch (IOException e) {
        return omit(file, e);
      }
      try (in) {
        save(file, head, in);
      }
      return FileVisitResult.CONTINUE;
    }

    private void save(Path file, FileHead.Builder head, InputStream in) throws IOException {
      String name = file.toString();
      if (begin(name, head)) {
        var failure = copy(in);
        if (failure.isPresent()) {
          omitRest(name, name, Omission.reason(failure.get()));
        } else if (mayHaveChanged(file, head.getModifiedMillis())) {
          omissions.changed(name);
        }
      }
    }
  }
}
