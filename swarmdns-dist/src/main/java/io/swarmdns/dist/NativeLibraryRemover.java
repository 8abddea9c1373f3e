package io.swarmdns.dist;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// Removes the native libraries from the given jars to save space. The packaged programs load them
/// from `lib/native` instead. `scripts/package` runs this source file directly.
@NullMarked
final class NativeLibraryRemover {
  private NativeLibraryRemover() {}

  public static void main(String[] jars) throws IOException {
    for (var jar : jars) {
      try (var zip = FileSystems.newFileSystem(Path.of(jar));
          var entries = Files.walk(zip.getPath("/"))) {
        var isNative = zip.getPathMatcher("glob:**.{so,dll,jnilib,dylib}");
        for (var library : entries.filter(isNative::matches).toList()) {
          Files.delete(library);
        }
      }
    }
  }
}
