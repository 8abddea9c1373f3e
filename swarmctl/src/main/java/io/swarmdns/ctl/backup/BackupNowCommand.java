package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.DurationConverter;
import io.swarmdns.ctl.command.RootCommand;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.BackupsReply;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.SavedGroupInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `swarmctl backup now`.
@Command(
    name = "now",
    description = "Saves everything now, and waits until it is saved.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Exit code 1 when not all is saved by then: what is not, at which node, and why.",
      "",
      "Example:",
      "  swarmctl backup now"
    })
final class BackupNowCommand extends SwarmCommand {
  private static final long POLL_MILLIS = 300;
  private static final long CALL_TIMEOUT_MIN_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "How long to wait. Default: as long as --timeout says, else 10m.")
  private @Nullable Duration wait;

  private Duration timeout() {
    return wait != null
        ? wait
        : RootCommand.of(spec).connection().givenTimeout().orElse(DEFAULT_TIMEOUT);
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = BackupsRequest.getDefaultInstance();
    var timeout = timeout();
    long deadline = System.nanoTime() + timeout.toNanos();
    session.cluster().callOnce(admin -> admin.backUpNow(request));
    var reply = session.cluster().call(admin -> admin.getBackups(request));
    int requestNumber = reply.getAsked();
    while (!isSaved(reply, requestNumber)) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        throw new CommandFailure(ExitCode.FAILED, describeUnsaved(reply, requestNumber, timeout));
      }
      Thread.sleep(POLL_MILLIS);
      // A node that has fallen silent must not make it much longer.
      long nanos =
          Math.min(session.cluster().timeout().toNanos(), Math.max(left, CALL_TIMEOUT_MIN_NANOS));
      reply =
          session
              .cluster()
              .call(admin ->
                  admin.withDeadlineAfter(nanos, TimeUnit.NANOSECONDS).getBackups(request));
    }
    BackupListCommand.show(session, reply);
    return ExitCode.DONE;
  }

  private static boolean isSaved(BackupsReply reply, int requestNumber) {
    return reply.getGroupsList().stream().allMatch(group -> isSaved(group, requestNumber));
  }

  private static boolean isSaved(SavedGroupInfo group, int requestNumber) {
    return group.hasSaved() && group.getSaved().getAsked() >= requestNumber;
  }

  private static List<String> describeUnsaved(
      BackupsReply reply, int requestNumber, Duration timeout) {
    var lines = new ArrayList<String>();
    lines.add("not all is saved after " + timeout.toSeconds() + " s, and it is still tried:");
    reply.getGroupsList().stream()
        .filter(group -> !isSaved(group, requestNumber))
        .forEach(group -> lines.add("  " + BackupListCommand.describeOverdue(group)));
    return lines;
  }
}
