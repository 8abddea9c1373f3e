package io.swarmdns.server.compatibility;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A directory or jar with class files. Maven supplies either form, depending on the build phase.
record ClassPathEntry(Path path) {
  static ClassPathEntry containing(Class<?> type) {
    var location = type.getProtectionDomain().getCodeSource().getLocation();
    return new ClassPathEntry(Path.of(URI.create(location.toString())));
  }

  List<String> topLevelClasses() throws IOException {
    if (Files.isDirectory(path)) {
      return topLevelClassesIn(path);
    }
    try (var jar = FileSystems.newFileSystem(path)) {
      return topLevelClassesIn(jar.getPath("/"));
    }
  }

  private static List<String> topLevelClassesIn(Path root) throws IOException {
    try (var files = Files.walk(root)) {
      return files
          .map(file -> root.relativize(file).toString())
          .filter(name -> name.matches("[^$-]+\\.class"))
          .map(name -> name.replace(".class", "").replace(root.getFileSystem().getSeparator(), "."))
          .toList();
    }
  }
}
