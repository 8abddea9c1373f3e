package io.swarmdns.backup.vault;

import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Lists the objects of a [DirectoryVault]. A listing is complete or fails, because retention
/// deletes the objects to which no listed restore point refers.
///
/// @param required a directory that must exist; otherwise the vault's file system is not mounted
record DirectoryListing(Path directory, Optional<Path> required) {
  /// A journal segment's name has the most components. The limit ends cycles of symbolic links.
  private static final int DEPTH_MAX = 4;

  List<ObjectName> names(String start) throws IOException {
    var names = new ArrayList<ObjectName>();
    int slash = start.lastIndexOf('/');
    for (String parent : slash < 0 ? ObjectName.KINDS : List.of(start.substring(0, slash))) {
      collect(directory.resolve(parent), names);
    }
    names.removeIf(name -> !name.text().startsWith(start));
    names.sort(null);
    return names;
  }

  /// Unlike `Files.walk`, this does not fail if retention deletes an object at the same time.
  private void collect(Path parent, List<ObjectName> names) throws IOException {
    for (Path file : children(parent)) {
      Path relative = directory.relativize(file);
      var name = ObjectName.parse(relative.toString());
      if (name.isPresent()) {
        names.add(name.get());
      } else if (relative.getNameCount() < DEPTH_MAX) {
        collect(file, names);
      }
    }
  }

  /// Returns an empty list if the path is known to be no directory.
  List<Path> children(Path parent) throws IOException {
    var status = FileStatus.of(parent);
    if (status.isEmpty()) {
      requireMounted();
      if (FileStatus.of(parent, LinkOption.NOFOLLOW_LINKS)
          .filter(link -> link.isSymbolicLink())
          .isPresent()) {
        throw new IOException("the target of the symbolic link " + parent + " does not exist");
      }
    }
    var children = new ArrayList<Path>();
    if (status.isPresent() && status.get().isDirectory()) {
      try (var files = Files.newDirectoryStream(parent)) {
        files.forEach(children::add);
      } catch (DirectoryIteratorException e) {
        throw new IOException("cannot list " + parent + ": " + ExceptionText.of(e), e);
      }
    }
    return children;
  }

  private void requireMounted() throws IOException {
    if (required.isPresent() && !FileStatus.isDirectory(required.get())) {
      throw new IOException("the directory " + required.get() + " no longer exists");
    }
  }
}
