package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the screen of a terminal after each common command with a golden file. A file has the
/// [node's responses][CannedAdminService], a line `$ swarmctl ARGUMENTS`, and the screen.
class GoldenOutputTest {
  private static final String UPDATE =
      "scripts/dev test swarmctl GoldenOutputTest -Dreference.update=true";
  private static final Path FILES = Path.of("src/test/resources/golden");
  private static final String PROMPT = "\n$ swarmctl ";
  private static final int COLUMNS = 80;

  @TempDir Path directory;

  static List<Path> files() throws IOException {
    try (var files = Files.list(FILES)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void theScreenMatchesTheGoldenFile(Path file) throws Exception {
    var golden = Files.readString(file);
    int prompt = golden.indexOf(PROMPT);
    int screen = golden.indexOf('\n', prompt + 1) + 1;
    var arguments = golden.substring(prompt + PROMPT.length(), screen - 1).split(" ", -1);

    var actual = run(new CannedAdminService(golden.substring(0, prompt)), arguments);

    if (Boolean.getBoolean("reference.update")) {
      Files.writeString(file, golden.substring(0, screen) + actual);
    } else {
      assertEquals(golden.substring(screen), actual, file + " is outdated; run: " + UPDATE);
    }
  }

  private String run(CannedAdminService service, String[] arguments) throws Exception {
    var socket = directory.resolve("admin.sock");
    try (var _ = FakeNode.onSocket(socket, service)) {
      return new Cli(directory)
          .socket(socket)
          .terminal(COLUMNS, false)
          .typing("y\n")
          .screen(arguments);
    }
  }
}
