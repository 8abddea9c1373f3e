package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.Session;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.Version;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditReport;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.outcome.Failure;
import io.swarmdns.ctl.typed.ShellWords;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.ZoneEdit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `swarmctl record batch`.
@Command(
    name = "batch",
    description = "Makes several changes as one edit: all of them, or none.",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    footer = {
      "",
      "A change is a line, as after swarmctl record, without the zone; lines that begin with # are",
      "comments.",
      "",
      "Example:",
      "  swarmctl record batch example.org <<'END'",
      "  set www A 192.0.2.1 --ttl 5m",
      "  add @ MX 10 mail",
      "  delete old",
      "  END"
    })
final class RecordBatchCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private EditOptions edit = new EditOptions();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      defaultValue = StandardInput.SIGN,
      description = "With the changes. Default: standard input.")
  private String file = StandardInput.SIGN;

  private List<String> lines() throws IOException {
    if (!file.equals(StandardInput.SIGN)) {
      return Files.readAllLines(Path.of(file));
    }
    try (var input = StandardInput.read()) {
      return Files.readAllLines(input.file());
    }
  }

  @Override
  protected ExitCode run(Session session) throws InterruptedException, IOException {
    var lines = lines();
    var changeset = edit.changeset(zone.origin());
    var operations = new ArrayList<Operation>();
    for (int i = 0; i < lines.size(); i++) {
      var words = ShellWords.of(lines.get(i));
      if (!words.isEmpty()) {
        operations.add(operation(session, i + 1, words, changeset));
      }
    }
    if (operations.isEmpty()) {
      throw Failure.usage(
          file.equals(StandardInput.SIGN)
              ? "standard input has no change"
              : file + " has no change");
    }
    changeset.addZones(
        ZoneEdit.newBuilder()
            .setOrigin(zone.origin())
            .setOperations(Operations.newBuilder().addAllOperations(operations)));
    return new EditReport(session, edit, "")
        .make(new ChangesetCall(changeset.build(), edit.level()));
  }

  private Operation operation(
      Session session, int line, List<String> words, Changeset.Builder changeset)
      throws InterruptedException {
    RecordEdit command =
        switch (words.getFirst()) {
          case "set" -> new RecordSetCommand();
          case "add" -> new RecordAddCommand();
          case "delete", "rm" -> new RecordDeleteCommand();
          default ->
              throw Failure.usage(
                  "line " + line + ": '" + words.getFirst() + "' is not set, add or delete");
        };
    var arguments = new ArrayList<>(words);
    arguments.set(0, zone.origin());
    try {
      new CommandLine(command).setExpandAtFiles(false).parseArgs(arguments.toArray(new String[0]));
      command.checkArguments();
      if (command.isForMany()) {
        throw Failure.usage("a batch is of one zone: --zones is not possible");
      }
      return command.operation(command.there(session, changeset));
    } catch (ParameterException | Failure e) {
      throw Failure.usage("line " + line + ": " + e.getMessage());
    }
  }
}
