package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.SubmissionResult;
import io.swarmdns.ctl.edit.ZoneChangePlan;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl zone edit`: opens the zone file in a text editor and submits the differences as one
/// edit.
@Command(
    name = "edit",
    description =
        "Opens a zone in a text editor, and commits the"
            + " changes after a preview and confirmation.",
    footer = {
      "",
      "The editor is $VISUAL, or else $EDITOR, or else vi. If the edited file"
          + " contains errors, you can edit it again. If the zone changed in the"
          + " meantime, nothing is committed and the edited file is kept.",
      "",
      "Examples:",
      "  swarmctl zone edit example.org",
      "  swarmctl zone edit example.org --contact hostmaster@example.net",
      "  EDITOR='sed -i s/192.0.2.1/192.0.2.9/' swarmctl zone edit example.org --yes"
    })
final class ZoneEditCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private EditOptions edit = new EditOptions();

  @Option(
      names = "--contact",
      paramLabel = "NAME",
      description =
          "Change only the contact mailbox (RNAME) in the"
              + " SOA record, without opening an editor.")
  private @Nullable String contact;

  @Mixin private YesOption yes = new YesOption();

  /// The user's choice after the preview.
  private enum Action {
    COMMIT,
    EDIT,
    QUIT
  }

  @Override
  protected ExitCode run(CommandSession session) throws Exception {
    if (contact != null) {
      return ZoneRecordOptions.ofContact(contact).apply(session, edit, zone.id());
    }
    var request = zone.request();
    Integer wanted = edit.ifSerial();
    int serial =
        wanted == null
            ? session.cluster().call(admin -> admin.getZone(request)).getSerial()
            : wanted;
    // Only the current user can access the directory (0700) and the file (0600).
    Path directory = Files.createTempDirectory("swarmctl");
    Path file = directory.resolve(fileName());
    var export = ExportRequest.newBuilder().setOrigin(zone.id()).setSerial(serial).build();
    ZoneExporter.toFile(session.cluster(), export, file);
    Path original = directory.resolve(".original");
    Files.copy(file, original);
    var result = editLoop(session, serial, file, original);
    Files.deleteIfExists(original);
    if (result.keepsText()) {
      session.terminal().printMessage("swarmctl: your edited zone file is kept in " + file);
    } else {
      Files.deleteIfExists(file);
      Files.deleteIfExists(directory);
    }
    return result.code();
  }

  private record Result(ExitCode code, boolean keepsText) {
    /// Keeps the text unless all of it was committed.
    static Result of(ExitCode code) {
      return new Result(code, !code.isCommitted());
    }
  }

  /// Returns the name of the temporary file. The name ends in `.zone`, so that editors detect the
  /// syntax. Special characters are replaced, so that a zone name cannot be interpreted as a path.
  private String fileName() {
    String name = zone.id().replaceAll("[^A-Za-z0-9._-]", "_").replaceFirst("\\.$", "");
    return (name.isEmpty() ? "root" : name.replaceFirst("^\\.", "_")) + ".zone";
  }

  private Result editLoop(CommandSession session, int serial, Path file, Path original)
      throws IOException, InterruptedException {
    var editor = new ExternalEditor(session.context().environment());
    while (true) {
      session.terminal().flush();
      editor.edit(file);
      if (Files.mismatch(file, original) < 0) {
        session.done("nothing was changed");
        edit.reportUnstoredComment(session);
        return new Result(ExitCode.DONE, false);
      }
      var text = ZoneFileUpload.of(file);
      var header =
          edit.header(zone.id(), text.name())
              .setExpectedSerial(serial)
              .setEditedExport(true)
              .build();
      var plan = ZoneFilePlan.request(session, header, text);
      plan.plan().printRefusal(session, text.name());
      try {
        edit.enforceStrict(session);
      } catch (CommandFailure e) {
        session.terminal().printMessage("swarmctl: " + e.getMessage());
        return new Result(e.exitCode(), true);
      }
      var runner = new EditRunner(session, edit, text.name()).afterPreview(plan.plan().summary());
      if (plan.plan().changesNothing()) {
        edit.reportUnstoredComment(session);
        session.printJson(plan.plan()::fields);
        return Result.of(runner.withUnapplied(ExitCode.DONE));
      }
      if (edit.dryRun()) {
        session.printJson(plan.plan()::fields);
        return new Result(runner.withUnapplied(plan.plan().exitCode()), true);
      }
      switch (promptAction(session, plan.plan())) {
        case COMMIT -> {
          return commit(session, plan, runner);
        }
        case EDIT -> {}
        case QUIT -> {
          session.printJson(plan.plan()::fields);
          boolean refused = plan.plan().refused() != null;
          return new Result(refused ? ExitCode.REFUSED : ExitCode.FAILED, true);
        }
      }
    }
  }

  private Action promptAction(CommandSession session, ZoneChangePlan plan) {
    boolean refused = plan.refused() != null;
    if (refused && isConflict(plan.refused())) {
      reportConflict(session);
      return Action.QUIT;
    }
    if (yes.given()) {
      return refused ? Action.QUIT : Action.COMMIT;
    }
    if (!session.terminal().isInteractive()) {
      if (!refused) {
        session
            .terminal()
            .err()
            .println(
                "swarmctl: cannot prompt for confirmation: standard"
                    + " input is not a terminal; use --yes to commit");
      }
      return Action.QUIT;
    }
    while (true) {
      String question =
          refused ? "Edit again (e) or quit (q)? " : "Commit (y), edit again (e) or quit (q)? ";
      String typed = session.terminal().prompt(question).toLowerCase(Locale.ROOT);
      switch (typed) {
        case "y", "yes" -> {
          if (!refused) {
            return Action.COMMIT;
          }
        }
        case "e" -> {
          return Action.EDIT;
        }
        case "", "q", "n", "no" -> {
          return Action.QUIT;
        }
        default -> {
          // unrecognized answer; prompt again
        }
      }
    }
  }

  private Result commit(CommandSession session, ZoneFilePlan plan, EditRunner report)
      throws InterruptedException {
    var call = plan.toImport();
    SubmissionResult outcome = report.submit(call);
    ExitCode code = report.finish(outcome, call.requestId());
    if (outcome instanceof SubmissionResult.Rejected(Refused refused) && isConflict(refused)) {
      reportConflict(session);
    }
    return Result.of(report.withUnapplied(code));
  }

  private static boolean isConflict(@Nullable Refused refused) {
    return refused != null && refused.getKind() == Refused.Kind.SERIAL;
  }

  private void reportConflict(CommandSession session) {
    session
        .terminal()
        .err()
        .println(
            "swarmctl: %s was changed while you were editing it; see swarmctl zone diff %s"
                .formatted(zone.id(), ShellCommand.word(zone.id())));
  }

  /// Runs the user's text editor: `$VISUAL`, or else `$EDITOR`, or else vi. As in other programs,
  /// the shell interprets the variable's value, so the value can include arguments.
  private static final class ExternalEditor {
    private final String command;

    ExternalEditor(Map<String, String> environment) {
      String visual = environment.getOrDefault("VISUAL", "");
      String editor = visual.isEmpty() ? environment.getOrDefault("EDITOR", "") : visual;
      this.command = editor.isEmpty() ? "vi" : editor;
    }

    /// Opens the file and waits for the editor to exit.
    ///
    /// @throws CommandFailure if the editor's exit code is not 0
    void edit(Path file) throws IOException, InterruptedException {
      Process process =
          new ProcessBuilder("/bin/sh", "-c", command + " \"$1\"", "swarmctl", file.toString())
              .inheritIO()
              .start();
      int code = process.waitFor();
      if (code != 0) {
        throw CommandFailure.failed(
            ("the editor '%s' exited with code %d; nothing was"
                    + " changed. Your edited zone file is in %s")
                .formatted(command, code, file));
      }
    }
  }
}
