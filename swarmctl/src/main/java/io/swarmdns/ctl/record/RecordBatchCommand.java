package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.TimingOptions;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ShellWords;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.input.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

@Command(
    name = "batch",
    description = "Applies several record changes to a zone as one atomic change.",
    footer = {
      "",
      "Each line is a set, add or delete command with the same arguments as in swarmctl record,"
          + " but without the zone. Lines that begin with # are comments. If one line is"
          + " rejected, nothing is changed.",
      "",
      "Examples:",
      "  swarmctl record batch example.org changes.txt",
      "  swarmctl record batch example.org <<'END'",
      "  set www A 192.0.2.1 --ttl 5m",
      "  add @ MX 10 mail",
      "  delete old",
      "  END"
    })
final class RecordBatchCommand extends SwarmCommand {

  /// A cached parser for each verb, because building a parser takes far longer than parsing a line.
  private final Map<String, CommandLine> parsers = new HashMap<>();

  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private final TimingOptions timing = new TimingOptions();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      defaultValue = StandardInput.ARGUMENT,
      description = "File with one change per line. Default: standard input.")
  private String file = StandardInput.ARGUMENT;

  private List<String> lines() throws IOException {
    if (!file.equals(StandardInput.ARGUMENT)) {
      return Files.readAllLines(Path.of(file));
    }
    try (var input = StandardInput.read()) {
      return Files.readAllLines(input.file());
    }
  }

  @Override
  protected void checkArguments() {
    timing.check();
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var lines = lines();
    var changeset = edit.changeset(zone.id());
    long changes = lines.stream().filter(line -> !ShellWords.of(line).isEmpty()).count();
    var operations = new ArrayList<Operation>();
    for (int i = 0; i < lines.size(); i++) {
      long steps = changes + changeset.getPreconditionsCount();
      if (steps > ChangesetCall.STEPS_MAX) {
        return new EditRunner(session, edit, "")
            .refuseAsTooLarge(
                changeset.build(),
                "the batch has " + steps + " operations; the limit is " + ChangesetCall.STEPS_MAX,
                "split the batch, or import the whole zone");
      }
      var words = ShellWords.of(lines.get(i));
      if (!words.isEmpty()) {
        operations.addAll(operations(session, i + 1, words, changeset));
      }
    }
    if (operations.isEmpty()) {
      throw CommandFailure.usage(
          file.equals(StandardInput.ARGUMENT)
              ? "standard input contains no changes"
              : file + " contains no changes");
    }
    changeset.addZones(
        ZoneEdit.newBuilder()
            .setOrigin(zone.id())
            .setOperations(Operations.newBuilder().addAllOperations(operations)));
    var call = timing.applyTo(new ChangesetCall(changeset.build(), edit.level()));
    return new EditRunner(session, edit, "").run(call);
  }

  private static CommandLine parser(String verb) {
    RecordEditCommand command =
        switch (verb) {
          case "set" -> new RecordCommand.SetRecords();
          case "add" -> new RecordCommand.AddRecords();
          case "delete", "rm" -> new RecordCommand.DeleteRecords();
          default ->
              throw CommandFailure.usage(
                  "unknown operation '" + verb + "'; use set, add or delete");
        };
    return new CommandLine(command).setExpandAtFiles(false);
  }

  private List<Operation> operations(
      CommandSession session, int line, List<String> words, Changeset.Builder changeset)
      throws InterruptedException {
    var arguments = new ArrayList<>(words);
    arguments.set(0, zone.id());
    try {
      var parser = parsers.computeIfAbsent(words.getFirst(), RecordBatchCommand::parser);
      parser.parseArgs(arguments.toArray(new String[0])); // resets the previous line's values
      RecordEditCommand command = parser.getCommand();
      command.checkArguments();
      for (var warning :
          command
              .editOptions()
              .checkUnsupported("applies to the whole batch; put it on the command line")) {
        session.warn("line " + line + ": " + warning);
      }
      if (command.isBulk()) {
        throw CommandFailure.usage(
            "--zones cannot be used in a batch, which changes a single zone");
      }
      if (command.isTimed()) {
        throw CommandFailure.usage(
            "--at and --for apply to the whole batch; put them on the command line");
      }
      if (command.hasViewOption()) {
        throw CommandFailure.usage("--view applies to the whole batch; put it on the command line");
      }
      return command.operations(command.ownerState(session, changeset));
    } catch (ParameterException | CommandFailure | InvalidInputException e) {
      throw CommandFailure.usage("line " + line + ": " + e.getMessage());
    }
  }
}
