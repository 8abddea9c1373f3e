package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import java.util.List;
import java.util.function.Predicate;

/// Waits, for at most `--timeout`, until the cluster has refreshed a zone from its primary servers,
/// and reports the result.
public record ZoneRefreshWaiter(CommandSession session) {

  /// @param requested the cluster's response to the refresh request
  public ExitCode await(PrimaryStatus requested) throws InterruptedException {
    return report(awaitResult(requested));
  }

  /// Returns the zone's status after the refresh, whether or not the refresh has succeeded.
  PrimaryStatus awaitResult(PrimaryStatus requested) throws InterruptedException {
    var timeout = session.cluster().timeout();
    var origin = requested.getOrigin();
    var request = ZoneRequest.newBuilder().setOrigin(origin).build();
    // Poll at least once, even if the refresh has already finished, because the response to the
    // refresh request does not contain the serial.
    Predicate<PrimaryStatus> isDone =
        status -> status.getContact().getAnswered() >= requested.getSource().getAsked();
    var now =
        session
            .cluster()
            .backoff()
            .await(() -> session.cluster().call(admin -> admin.getPrimaries(request)), isDone);
    if (!isDone.test(now)) {
      throw new CommandFailure(
          ExitCode.NOT_LIVE,
          List.of(
              "the refresh of "
                  + origin
                  + " has not finished after "
                  + timeout.toSeconds()
                  + " s; it continues in the background",
              "to check its status: swarmctl zone show " + ShellCommand.word(origin)));
    }

    return now;
  }

  /// Waits for a forced transfer, which can lower the zone's serial. Then warns about each
  /// secondary server that has a higher serial, because such a server will not transfer the new
  /// version.
  ExitCode awaitAnySerial(PrimaryStatus requested) throws InterruptedException {
    var code = await(requested);
    var request = ZoneRequest.newBuilder().setOrigin(requested.getOrigin()).build();
    var zone = session.cluster().call(admin -> admin.getZoneAtSecondaries(request));
    for (var secondary : zone.getSecondariesList()) {
      if (secondary.hasSerial() && secondary.getSerial() - zone.getSerial() > 0) {
        session.warn(
            "secondary server "
                + secondary.getAddress()
                + " has the higher serial "
                + Integer.toUnsignedLong(secondary.getSerial())
                + " and will not transfer this version; raise the serial on the primary server"
                + " above that value, or force a transfer on the secondary server");
      }
    }
    return code;
  }

  private ExitCode report(PrimaryStatus now) {
    var contact = now.getContact();
    if (!contact.getFailure().isEmpty()) {
      throw new CommandFailure(
          ExitCode.FAILED,
          List.of(
              Printable.of(contact.getFailure()),
              now.getOrigin()
                  + (now.hasSerial()
                      ? " remains at serial " + Integer.toUnsignedLong(now.getSerial())
                      : " has not been transferred yet")
                  + "; the cluster keeps retrying; to stop it, run: swarmctl zone release "
                  + ShellCommand.word(now.getOrigin())));
    }
    session.warn(contact.getWarning());
    session.done(
        now.getOrigin()
            + " is up to date with primary server "
            + contact.getPrimary()
            + (now.hasSerial() ? ", at serial " + Integer.toUnsignedLong(now.getSerial()) : "")
            + (now.getRecords() > 0 ? ", with " + Plural.of(now.getRecords(), "record") : ""));
    return ExitCode.DONE;
  }
}
