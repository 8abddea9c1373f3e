package io.swarmdns.ctl;

import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.ctl.output.Terminal;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs `swarmctl` in this JVM, with a simulated terminal, environment and home directory.
final class Cli {
  /// The exit code, standard output and standard error of one command.
  record Run(int code, String out, String err) {}

  private final Path home;
  private final Map<String, String> environment = new HashMap<>();
  private final List<String> connection = new ArrayList<>();
  private String typed = "";
  private boolean isInteractive;
  private int columns;
  private boolean colour;

  Cli(Path home) {
    this.home = home;
  }

  Cli env(String name, String value) {
    environment.put(name, value);
    return this;
  }

  Cli socket(Path socket) {
    connection.clear();
    connection.addAll(List.of("--socket", socket.toString()));
    return this;
  }

  Cli server(String servers, Path identity) {
    connection.clear();
    connection.addAll(List.of("--server", servers, "--identity", identity.toString()));
    return this;
  }

  /// Makes the terminal interactive and supplies the text as the user's input.
  Cli typing(String text) {
    typed = text;
    isInteractive = true;
    return this;
  }

  Cli terminal(int width, boolean withColour) {
    columns = width;
    colour = withColour;
    return this;
  }

  Run run(String... args) {
    var out = new StringWriter();
    var err = new StringWriter();
    int code = run(Terminal.writer(out, false), Terminal.writer(err, false), args);
    return new Run(code, out.toString(), err.toString());
  }

  /// Returns both streams as a terminal shows them, and the exit code unless it is 0. As in a real
  /// process, standard output is buffered.
  String screen(String... args) {
    var both = new StringWriter();
    int code =
        run(Terminal.writer(new BufferedWriter(both), false), Terminal.writer(both, true), args);
    var withoutProgress = both.toString().replaceAll("\r[^\r]*\r", "");
    var withEcho = withoutProgress.replace("[y/N] ", "[y/N] " + typed);
    return withEcho + (code == 0 ? "" : "[exit code " + code + "]\n");
  }

  private int run(PrintWriter out, PrintWriter err, String... args) {
    var in = new BufferedReader(new StringReader(typed));
    var terminal = new Terminal(out, err, in, columns, colour, isInteractive);
    var context = new ProcessContext(terminal, environment, home, home, home);
    var all = new ArrayList<>(List.of(args));
    all.addAll(connection);
    return Main.run(context, all.toArray(new String[0]));
  }
}
