package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.TimingOptions;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.input.NameInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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
          + " but without the zone. A comment begins with # or ;. If one line is rejected, nothing is changed.",
      "",
      "TXT strings in parentheses are one record, and strings in single quotes are one record each.",
      "",
      "Examples:",
      "  swarmctl record batch example.org changes.txt",
      "  swarmctl record batch example.org <<'END'",
      "  set www A 192.0.2.1 --ttl 5m",
      "  add @ MX 10 mail",
      "  add key TXT ( \"first string\" \"second string\" )",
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

  @Override
  protected void checkArguments() {
    timing.check();
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var lines = BatchLine.parse(StandardInput.text(file));
    var changeset = edit.changeset(zone.id());
    var operations = new ArrayList<Operation>();
    for (var line : lines) {
      long steps = (long) lines.size() + changeset.getPreconditionsCount();
      if (steps > ChangesetCall.STEPS_MAX) {
        return new EditRunner(session, edit, "")
            .refuseAsTooLarge(
                changeset.build(),
                "the batch has " + steps + " operations; the limit is " + ChangesetCall.STEPS_MAX,
                "split the batch, or import the whole zone");
      }
      operations.addAll(operations(session, line, changeset));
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
        switch (verb.toLowerCase(Locale.ROOT)) {
          case "set" -> new RecordCommand.SetRecords();
          case "add" -> new RecordCommand.AddRecords();
          case "delete", "rm" -> new RecordCommand.DeleteRecords();
          default ->
              throw CommandFailure.usage(
                  "unknown operation '" + verb + "'; use set, add or delete");
        };
    return new CommandLine(command).setExpandAtFiles(false);
  }

  /// Parses the words of a line into the parser's command, and returns the command.
  private RecordEditCommand parse(List<BatchLine.Word> words) {
    var parser = parsers.computeIfAbsent(words.getFirst().value(), RecordBatchCommand::parser);
    var options = parser.getCommandSpec().optionsMap();
    // In a printed record, the owner name has no quotes, and a quoted string is never an option.
    boolean quotesAllWords = words.size() > 1 && words.get(1).isString();
    var arguments = new ArrayList<String>();
    var parameters = new ArrayList<BatchLine.Word>();
    var rest = words.listIterator(1);
    while (rest.hasNext()) {
      var word = rest.next();
      if (word.raw().equals("--")) {
        rest.forEachRemaining(parameters::add);
      } else if (isOption(word, options.keySet()) && (quotesAllWords || !word.isString())) {
        arguments.add(word.value());
        var option = options.get(word.value());
        if (option != null && option.arity().min() > 0 && rest.hasNext()) {
          arguments.add(rest.next().value());
        }
      } else {
        parameters.add(word);
      }
    }
    arguments.addAll(List.of("--", zone.id()));
    parameters.forEach(word -> arguments.add(word.value()));
    parser.parseArgs(arguments.toArray(new String[0])); // resets the previous line's values
    RecordEditCommand command = parser.getCommand();
    command.checkArguments();
    command.readBatchData(parameters);
    return command;
  }

  /// Record data can also begin with a hyphen, as in the string `"-all"` or the altitude `-2m`.
  private static boolean isOption(BatchLine.Word word, Set<String> names) {
    if (word.isInParentheses()) {
      return false;
    }
    if (word.raw().startsWith("-")) {
      return word.raw().matches("-\\D.*");
    }
    return word.value().startsWith("--") && names.contains(word.value().split("=", 2)[0]);
  }

  private List<Operation> operations(
      CommandSession session, BatchLine line, Changeset.Builder changeset)
      throws InterruptedException {
    var resolver = new LineResolver(new NamePrompt(session), line.number());
    try {
      var command = parse(line.words());
      for (var warning :
          command
              .editOptions()
              .checkUnsupported("applies to the whole batch; put it on the command line")) {
        resolver.warn(warning);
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
      return command.operations(command.ownerState(session, resolver, changeset));
    } catch (ParameterException | CommandFailure | InvalidInputException e) {
      throw CommandFailure.usage("line " + line.number() + ": " + e.getMessage());
    }
  }

  /// Adds the line number to warnings.
  private record LineResolver(NamePrompt prompt, int line) implements NameInput.AmbiguityResolver {
    @Override
    public boolean isAbsolute(String name, String inZone) {
      return prompt.isAbsolute(name, inZone);
    }

    @Override
    public void warn(String text) {
      prompt.warn("line " + line + ": " + text);
    }

    @Override
    public void reject(String text) {
      prompt.reject(text);
    }
  }
}
