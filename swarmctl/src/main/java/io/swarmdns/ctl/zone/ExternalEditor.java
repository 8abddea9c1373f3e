package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.outcome.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/// The program with which people edit text: `$VISUAL`, else `$EDITOR`, else vi. The value may hold
/// arguments and is read by the shell, as with other programs that start one.
final class ExternalEditor {
  private final String command;

  ExternalEditor(Map<String, String> environment) {
    String visual = environment.getOrDefault("VISUAL", "");
    String editor = visual.isEmpty() ? environment.getOrDefault("EDITOR", "") : visual;
    this.command = editor.isEmpty() ? "vi" : editor;
  }

  /// Waits until it has ended.
  ///
  /// @throws Failure when it fails
  void edit(Path file) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("/bin/sh", "-c", command + " \"$1\"", "swarmctl", file.toString())
            .inheritIO()
            .start();
    int code = process.waitFor();
    if (code != 0) {
      throw CommandFailure.failed(
          "the editor '%s' ended with code %d; nothing was changed. Your text is in %s"
              .formatted(command, code, file));
    }
  }
}
