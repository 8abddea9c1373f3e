package io.swarmdns.ctl.output;

import io.swarmdns.system.ExceptionText;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The standard streams of a command, and the properties of the terminal.
///
/// Detecting a terminal in the JVM would load a line editor, and reading the terminal's width would
/// need foreign function calls. Both slow down start-up, so the launcher script sets system
/// properties instead: `swarmctl.terminal.columns` if standard output is a terminal, and
/// `swarmctl.terminal.input` if standard input is a terminal.
///
/// @param out receives the command's results
/// @param err receives errors, prompts and progress reports
/// @param columns the terminal width; 0 if standard output is not a terminal
/// @param colour whether to use colours
/// @param isInteractive whether a user can answer prompts
public record Terminal(
    PrintWriter out,
    PrintWriter err,
    BufferedReader in,
    int columns,
    boolean colour,
    boolean isInteractive) {
  private static final int COLUMNS_MIN = 40;
  private static final int BUFFER_BYTES = 1 << 16;

  /// Returns the terminal of this process. Standard output is flushed by [#flush], not after every
  /// line.
  public static Terminal ofProcess(Map<String, String> environment) {
    int columns = Integer.getInteger("swarmctl.terminal.columns", 0);
    boolean plain = !environment.getOrDefault("NO_COLOR", "").isEmpty();
    boolean dumb = environment.getOrDefault("TERM", "").equals("dumb");
    return new Terminal(
        writer(FileDescriptor.out, false),
        writer(FileDescriptor.err, true),
        new BufferedReader(
            new InputStreamReader(new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8)),
        columns > 0 ? Math.max(columns, COLUMNS_MIN) : 0,
        columns > 0 && !plain && !dumb,
        Boolean.getBoolean("swarmctl.terminal.input"));
  }

  private static PrintWriter writer(FileDescriptor descriptor, boolean flushLines) {
    var bytes = new BufferedOutputStream(new FileOutputStream(descriptor), BUFFER_BYTES);
    return writer(new OutputStreamWriter(bytes, StandardCharsets.UTF_8), flushLines);
  }

  /// Wraps a writer so that invisible characters are escaped. Untrusted data in the command output
  /// then cannot hide text or reverse the text direction.
  public static PrintWriter writer(Writer to, boolean flushLines) {
    return new PrintWriter(new EscapingWriter(to), flushLines);
  }

  /// Whether output goes to a terminal.
  public boolean isTerminal() {
    return columns > 0;
  }

  public void flush() {
    out.flush();
    err.flush();
  }

  /// Prints a warning, an error or a remark to standard error. A terminal gets wrapped lines.
  public void printMessage(String message) {
    for (var line : message.split("\n", -1)) {
      err.println(
          isTerminal() && line.length() > columns ? LineWrapper.wrapMessage(line, columns) : line);
    }
  }

  /// Prompts for yes or no. Any answer other than yes, including the end of input, counts as no.
  public boolean confirm(String question) {
    String answer = prompt(question + " [y/N] ").toLowerCase(Locale.ROOT);
    return answer.equals("y") || answer.equals("yes");
  }

  /// Prompts for one line, without echo where possible. Returns an empty string at the end of
  /// input.
  public String promptSecret(String question) {
    // Without a terminal, System.console() is null on Java 25; on Java 22 to 24, isTerminal()
    // returns false.
    var console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
    if (console.isEmpty()) {
      return prompt(question);
    }
    char[] typed = console.get().readPassword("%s", question);
    return typed == null ? "" : new String(typed);
  }

  /// Prompts for one line and strips surrounding whitespace. Returns an empty string at the end of
  /// input.
  public String prompt(String question) {
    out.flush();
    err.print(question);
    err.flush();
    try {
      String line = in.readLine();
      if (line == null) {
        err.println();
        return "";
      }
      return line.strip();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read standard input: " + ExceptionText.of(e), e);
    }
  }
}
