package io.swarmdns.ctl.node;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ConfirmClockRequest;
import java.lang.reflect.AnnotatedElement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl clock`: ends the doubt about the nodes' clocks.
@Command(
    name = "clock",
    description = "Confirms the time after a step of the clocks or a long downtime.",
    footer = {"", "Example:", "  swarmctl clock confirm"})
public final class ClockCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(Confirm.class);
  }

  @Command(
      name = "confirm",
      description =
          "Declares that the clocks are right, so that key rollovers and automatic deletion resume at once.",
      footer = {
        "",
        "The skipped time then counts in full towards the retention of backups and deleted zones, so restore what you need first. Without this command, the nodes resume after a day, and the skipped time counts as one day.",
        "",
        "Example:",
        "  swarmctl clock confirm"
      })
  static final class Confirm extends SwarmCommand {
    @Mixin private final YesOption yes = new YesOption();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request = ConfirmClockRequest.newBuilder().setTimeMillis(System.currentTimeMillis());
      var preview =
          session.cluster().call(admin -> admin.confirmClock(request.setDryRun(true).build()));
      var time = Instant.ofEpochMilli(preview.getTimeMillis()).truncatedTo(ChronoUnit.SECONDS);
      long days = Duration.ofMillis(preview.getCountedMillis()).toDays();
      if (days > 1) {
        session.warn(
            "backups and deleted zones become %d days older, and those past their retention are deleted"
                .formatted(days));
      }
      if (!session.confirmed("Is it " + time + " now?", yes)) {
        throw CommandFailure.failed("not confirmed; nothing was changed");
      }
      var _ = session.cluster().call(admin -> admin.confirmClock(request.setDryRun(false).build()));
      session.done("confirmed the time " + time);
      return ExitCode.DONE;
    }
  }
}
