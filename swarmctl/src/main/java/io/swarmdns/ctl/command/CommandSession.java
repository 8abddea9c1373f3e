package io.swarmdns.ctl.command;

import io.swarmdns.ctl.connect.ClientDefaults;
import io.swarmdns.ctl.connect.ClusterClient;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.Colours;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Listing;
import io.swarmdns.ctl.output.OutputFormat;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.proto.TextProblem;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// The cluster client, process context and output format of a running command.
///
/// @param warningCount the number of warnings printed so far
public record CommandSession(
    ClusterClient cluster, ProcessContext context, OutputFormat format, AtomicInteger warningCount)
    implements AutoCloseable {
  /// Reads the client's default settings and selects the nodes to contact. No connection is opened
  /// before the first call.
  ///
  /// @param checkArguments runs before the nodes are selected, so that usage errors are reported
  ///   first
  static CommandSession open(RootCommand root, Runnable checkArguments) {
    var context = root.context();
    var defaults = ClientDefaults.read(context.environment(), context.home());
    var format = root.output().format(defaults);
    checkArguments.run();
    return new CommandSession(
        root.connection().connect(context, defaults), context, format, new AtomicInteger());
  }

  /// Returns a view of this session in which [#print] prints nothing. Warnings are still printed
  /// and counted.
  public CommandSession withoutText() {
    return new CommandSession(cluster, context, OutputFormat.JSON, warningCount);
  }

  public Terminal terminal() {
    return context.terminal();
  }

  public Colours colours() {
    return new Colours(terminal());
  }

  public boolean isJson() {
    return format == OutputFormat.JSON;
  }

  /// Whether the output is text on a terminal. Pipes and JSON get values for programs.
  public boolean isForPerson() {
    return !isJson() && terminal().isTerminal();
  }

  public JsonOutput json() {
    return new JsonOutput(terminal().out());
  }

  /// Prints a line of text output. Prints nothing if the output format is JSON.
  public void print(String line) {
    if (!isJson()) {
      terminal().out().println(line);
    }
  }

  /// Prints a remark to standard error. It is not a warning, so `--strict` ignores it.
  public void note(String text) {
    terminal().out().flush();
    terminal().printMessage("swarmctl: " + Printable.of(text));
  }

  /// Prints a warning to standard error. Prints nothing if `text` is empty.
  public void warn(String text) {
    if (!text.isEmpty()) {
      warningCount.incrementAndGet();
      terminal().out().flush();
      terminal().printMessage("swarmctl: warning: " + Printable.of(text));
    }
  }

  /// Prints warnings about individual records to standard error.
  ///
  /// @param file the file that contains the records; empty if there is none
  public void warn(List<TextProblem> warnings, String file) {

    terminal().out().flush();
    for (TextProblem warning : warnings) {
      cluster.diagnostics().add(warning);
      if (warning.getInformational()) {
        note(warning.getMessage());
        continue;
      }
      warningCount.incrementAndGet();
      String place =
          file.isEmpty() || warning.getLine() == 0
              ? "swarmctl"
              : file + ":" + Integer.toUnsignedString(warning.getLine());
      String advice = warning.getAdvice().isEmpty() ? "" : " (" + warning.getAdvice() + ")";
      terminal().printMessage(Printable.of(place + ": warning: " + warning.getMessage() + advice));
    }
  }

  public <T> Listing<T> listing(Columns<T> columns, String key, String emptyText) {
    return Listing.begin(format, terminal(), columns, key, emptyText);
  }

  /// Prints the details of a single item, as text or as JSON.
  public <T> void show(Columns<T> columns, T item) {
    if (isJson()) {
      printJson(json -> columns.fields(json, item));
    } else {
      columns.printDetails(terminal(), item);
    }
  }

  /// Reports the success of a command that has no other result. Text output prints `line`; JSON
  /// output prints an object with the outcome `done` instead.
  public void done(String line) {
    if (isJson()) {
      printJson(json -> json.field("outcome", "done"));
    } else {
      terminal().out().println(Printable.of(line));
    }
  }

  /// Prompts for confirmation, unless `--yes` was given.
  ///
  /// @throws CommandFailure if `--yes` was not given and standard input is not a terminal
  public boolean confirmed(String question, YesOption yes) {
    if (yes.given()) {
      return true;
    }
    if (!terminal().isInteractive()) {
      throw CommandFailure.usage(
          "cannot prompt for confirmation: standard input is not a"
              + " terminal; use --yes to continue without a prompt");
    }
    return terminal().confirm(Printable.of(question));
  }

  /// Prints a table, or a JSON object with one array.
  ///
  /// @param key the name of the JSON array
  /// @param emptyText printed instead of an empty table
  public <T> void list(Columns<T> columns, String key, String emptyText, List<T> rows) {
    var listing = listing(columns, key, emptyText);
    rows.forEach(listing::add);
    listing.end();
  }

  /// Prints one JSON object with these fields. Prints nothing if the output format is text.
  public void printJson(Consumer<JsonOutput> fields) {
    if (isJson()) {
      var json = json().object();
      fields.accept(json);
      cluster.diagnostics().write(json);
      json.endObject().end();
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
