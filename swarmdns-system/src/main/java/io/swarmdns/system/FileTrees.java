package io.swarmdns.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// Operations on a directory with all its contents.
public final class FileTrees {
  private FileTrees() {}

  /// Lists a tree, each directory after its contents. Symbolic links are not followed.
  public static List<Path> bottomUp(Path root) throws IOException {
    try (var paths = Files.walk(root)) {
      return paths.toList().reversed();
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  /// Deletes a tree, if it exists.
  public static void delete(Path root) throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    for (var path : bottomUp(root)) {
      Files.deleteIfExists(path);
    }
  }
}
