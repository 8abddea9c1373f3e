package io.swarmdns.ctl.migrate;

import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.text.TextFiles;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The contents of one configuration file of another DNS server.
///
/// @param name the file name to show in messages
/// @param directory the directory that contains the file
/// @param depth the include nesting depth; 0 for the top-level file
public record LegacyConfigFile(String name, Path directory, String text, int depth) {

  private static final int DEPTH_MAX = 20;

  /// Reads a top-level configuration file.
  ///
  /// @param file the path, or `-` for standard input
  public static LegacyConfigFile read(String file) {
    if (file.equals(StandardInput.ARGUMENT)) {
      try (var in = new FileInputStream(FileDescriptor.in)) {
        return new LegacyConfigFile(
            StandardInput.NAME, Path.of(""), TextFiles.read(in, StandardInput.NAME), 0);
      } catch (IOException e) {
        throw CommandFailure.failed("cannot read standard input: " + ExceptionText.of(e));
      }
    }
    try {
      return read(Path.of(file), 0);
    } catch (IOException | InvalidPathException e) {
      throw CommandFailure.usage("cannot read " + file + ": " + reason(e));
    }
  }

  private static LegacyConfigFile read(Path path, int depth) throws IOException {
    try (var in = Files.newInputStream(path)) {
      var directory = path.toAbsolutePath().getParent();
      return new LegacyConfigFile(
          path.toString(),
          directory == null ? path.toAbsolutePath() : directory,
          TextFiles.read(in, path.toString()),
          depth);
    }
  }

  public ConfigLocation at(int line) {
    return new ConfigLocation(name, line);
  }

  /// Reads the files that an `include` directive refers to.
  ///
  /// @param pattern a path, or a glob pattern such as `/etc/bind/*.conf`
  /// @param base the directory against which a relative pattern is resolved
  public List<LegacyConfigFile> included(ConfigLocation from, String pattern, Path base) {
    if (depth >= DEPTH_MAX) {
      throw from.failure(
          "includes are nested more than "
              + DEPTH_MAX
              + " levels deep: check for files that include each other");
    }
    var files = new ArrayList<LegacyConfigFile>();
    try {
      for (var path : matching(base.resolve(pattern))) {
        files.add(read(path, depth + 1));
      }
      return files;
    } catch (IOException | InvalidPathException e) {
      throw from.failure("cannot read " + pattern + ": " + reason(e));
    }
  }

  /// Expands a glob pattern to the matching files. A directory matches all files in it.
  private static List<Path> matching(Path pattern) throws IOException {
    var last = String.valueOf(pattern.getFileName());
    if (Files.isDirectory(pattern)) {
      return listFiles(pattern, "*");
    }
    var directory = pattern.getParent();
    return directory == null || !last.matches(".*[*?\\[].*")
        ? List.of(pattern)
        : listFiles(directory, last);
  }

  private static List<Path> listFiles(Path directory, String pattern) throws IOException {
    var files = new ArrayList<Path>();
    try (var found = Files.newDirectoryStream(directory, pattern)) {
      found.forEach(files::add);
    }
    // As in glob(3), a wildcard does not match the leading dot of a hidden file.
    return files.stream()
        .filter(
            file -> pattern.startsWith(".") || !String.valueOf(file.getFileName()).startsWith("."))
        .filter(Files::isRegularFile)
        .sorted()
        .toList();
  }

  private static String reason(Exception e) {
    return switch (e) {
      case NoSuchFileException _, NotDirectoryException _ ->
          "no such file on this machine; copy the file here,"
              + " or run this command on the old server";
      case AccessDeniedException _ ->
          "permission denied; run this command as a user who can read the file, such as root";
      default -> String.valueOf(e.getMessage());
    };
  }
}
