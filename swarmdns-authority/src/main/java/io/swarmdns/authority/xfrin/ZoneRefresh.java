package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.NoResponseException;
import io.swarmdns.authority.client.PrimaryServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.xfrin.XfrClient.Received;
import io.swarmdns.zone.canonical.ZonemdCheck;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks a zone's primaries, one after the other, whether they have something newer, and makes the
/// zone that. Blocks.
///
/// @param reachability are not asked
/// @param transfers permits to fetch a zone
record ZoneRefresh(
    PrimaryProxies proxies,
    XfrClient transfer,
    PrimaryReachability reachability,
    Semaphore transfers) {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneRefresh.class);

  /// What came of it.
  sealed interface Outcome {
    /// The zone is what a primary has.
    ///
    /// @param warning what is odd about it; empty: nothing is known
    /// @param serial that the primary has for it
    record Current(PrimaryServer primary, int serial, RefreshResult result, String warning)
        implements Outcome {}

    /// No primary could be asked, or none had anything that could be taken.
    record Failed(String reason) implements Outcome {}
  }

  /// A zone and where it comes from.
  ///
  /// @param primaries the one to ask first in front
  /// @param forced whether the primaries' version counts though its serial is not above
  /// @param requiresZonemd whether only a zone counts that is what its ZONEMD record says
  /// @param inlineSigned how the zone's serials are its own here; empty: they are the primaries'
  /// @param onReceived run when the zone has come and no primary is needed any more
  record Job(
      DomainName origin,
      List<PrimaryServer> primaries,
      boolean forced,
      boolean requiresZonemd,
      TransferSubmitter submitter,
      Optional<InlineSignedZone> inlineSigned,
      Runnable onReceived) {
    /// The serial that primaries have for what is here; empty when nobody knows, or it is all the
    /// same.
    private OptionalInt knownSerial(Optional<ZoneVersion> local) {
      if (local.isEmpty() || forced) {
        return OptionalInt.empty();
      }
      return inlineSigned
          .map(InlineSignedZone::primarySerial)
          .orElse(OptionalInt.of(local.get().serial()));
    }
  }

  Outcome run(Job job) throws InterruptedException {
    var first = tryPrimaries(job, job.primaries());
    if (first instanceof Outcome.Current current && current.result() == RefreshResult.UP_TO_DATE) {
      var ahead = newerPrimaries(current, job);
      if (!ahead.isEmpty() && tryPrimaries(job, ahead) instanceof Outcome.Current newer) {
        return newer;
      }
    }
    return first;
  }

  /// A primary that has nothing new may lag behind those that come after it.
  private List<PrimaryServer> newerPrimaries(Outcome.Current current, Job job) {
    return job.primaries().stream()
        .dropWhile(primary -> !primary.address().equals(current.primary().address()))
        .skip(1)
        .filter(primary -> !reachability.isSkipped(primary.address()))
        .filter(primary -> isAhead(primary, job.origin(), current.serial()))
        .toList();
  }

  private boolean isAhead(PrimaryServer primary, DomainName origin, int knownSerial) {
    try {
      int remote =
          new SoaQuery(transfer.client())
              .queryOnce(proxies.withLastRoute(primary), origin)
              .serial();
      return SerialArithmetic.isAbove(remote, knownSerial);
    } catch (NoResponseException _) {
      reachability.skip(primary.address());
      return false;
    } catch (TransferFailed _) {
      return false;
    }
  }

  private Outcome tryPrimaries(Job job, List<PrimaryServer> primaries) throws InterruptedException {
    var failures = new ArrayList<String>();
    for (var primary : primaries) {
      var silence = reachability.holdDownReason(primary.address());
      if (silence.isPresent()) {
        failures.add(silence.get());
        continue;
      }
      var lease = job.submitter().group().store().lease(job.origin());
      try {
        return refreshFrom(job, primary, lease.map(Lease::get));
      } catch (TransferFailed e) {
        failures.add(e.reason());
      } finally {
        lease.ifPresent(Lease::close);
      }
    }
    return new Outcome.Failed(String.join("; ", failures));
  }

  private Outcome refreshFrom(Job job, PrimaryServer primary, Optional<ZoneVersion> local)
      throws TransferFailed, InterruptedException {
    var reached = querySoa(job, primary);
    var remote = reached.answer();
    var knownSerial = job.knownSerial(local);
    if (knownSerial.isPresent()) {
      rejectOlder(job, primary, remote.serial(), knownSerial.getAsInt());
      boolean isRenewed =
          job.inlineSigned().isEmpty()
              && SoaRrsigs.of(local.orElseThrow()).isRenewedBy(remote.signing());
      if (remote.serial() == knownSerial.getAsInt() && !isRenewed) {
        return new Outcome.Current(primary, remote.serial(), RefreshResult.UP_TO_DATE, "");
      }
    }
    transfers.acquire();
    try {
      return fetch(job, reached.primary(), local, remote.serial());
    } finally {
      transfers.release();
    }
  }

  private Outcome fetch(Job job, PrimaryServer primary, Optional<ZoneVersion> local, int serial)
      throws TransferFailed, InterruptedException {
    var knownSerial = job.knownSerial(local);
    boolean isDigestOfOther = job.requiresZonemd() && job.inlineSigned().isPresent();
    if (knownSerial.isPresent() && knownSerial.getAsInt() != serial && !isDigestOfOther) {
      var changed = tryIxfr(job, primary, local.orElseThrow(), knownSerial.getAsInt());
      if (changed.isPresent()) {
        return changed.get();
      }
    }
    var whole = transfer.axfr(primary, job.origin());
    job.onReceived().run();
    return applyAxfr(job, primary, local, whole);
  }

  private PrimaryProxies.RoutedAnswer querySoa(Job job, PrimaryServer primary)
      throws TransferFailed, InterruptedException {
    try {
      var answer = proxies.querySoa(primary, job.origin());
      reachability.markReachable(primary.address());
      return answer;
    } catch (NoResponseException e) {
      reachability.unreachable(primary.address(), e.reason());
      throw e;
    } catch (TransferFailed e) {
      reachability.markReachable(primary.address());
      throw e;
    }
  }

  private static void rejectOlder(Job job, PrimaryServer primary, int serial, int knownSerial)
      throws TransferFailed {
    if (serial != knownSerial && !SerialArithmetic.isAbove(serial, knownSerial)) {
      throw olderSerialError(job.origin(), primary, serial, knownSerial);
    }
  }

  private static TransferFailed olderSerialError(
      DomainName origin, PrimaryServer primary, int serial, int knownSerial) {
    return new TransferFailed(
        primary
            + " has serial "
            + Integer.toUnsignedString(serial)
            + ", which is older than "
            + Integer.toUnsignedString(knownSerial)
            + " here, and is not taken; if it should be: swarmctl zone transfer "
            + origin);
  }

  /// Empty when the whole zone has to be asked for.
  private Optional<Outcome> tryIxfr(
      Job job, PrimaryServer primary, ZoneVersion local, int knownSerial)
      throws TransferFailed, InterruptedException {
    Received received;
    try {
      received = transfer.ixfr(primary, local, knownSerial);
    } catch (TransferFailed e) {
      LOG.debug("{}: the whole zone is asked for: {}", job.origin(), e.reason());
      return Optional.empty();
    }
    return switch (received) {
      case Received.UpToDate _ -> Optional.empty();
      case Received.Axfr whole -> Optional.of(applyAxfr(job, primary, Optional.of(local), whole));
      case Received.Ixfr(var theirs, int serial) -> {
        var problem = zonemdProblem(job, local, theirs);
        if (problem.isPresent()) {
          LOG.warn("{}: the whole zone is asked for: with IXFR, {}", job.origin(), problem.get());
          yield Optional.empty();
        }
        var by = author(primary);
        var outcome =
            job.inlineSigned().isPresent()
                ? job.inlineSigned().get().change(job.submitter(), by, local, theirs)
                : job.submitter().change(by, "IXFR", local, theirs);
        yield outcome.isEmpty()
            ? Optional.empty()
            : Optional.of(
                requireCommitted(
                    outcome.get(), new Outcome.Current(primary, serial, RefreshResult.IXFR, "")));
      }
    };
  }

  private static Outcome applyAxfr(
      Job job, PrimaryServer primary, Optional<ZoneVersion> local, Received.Axfr whole)
      throws TransferFailed, InterruptedException {
    var next = whole.version();
    int serial = next.serial();
    try {
      var problem = zonemdProblem(job, next, List.of());
      if (problem.isPresent()) {
        throw new TransferFailed("the zone of " + primary + " is not taken: " + problem.get());
      }
      var knownSerial = job.knownSerial(local);
      if (knownSerial.isPresent()) {
        rejectOlder(job, primary, serial, knownSerial.getAsInt());
      }
      if (local.isPresent() && isSame(job, local.get(), next)) {
        return new Outcome.Current(primary, serial, RefreshResult.UP_TO_DATE, "");
      }
      var outcome =
          local.isPresent() && job.inlineSigned().isPresent()
              ? job.inlineSigned()
                  .get()
                  .replace(job.submitter(), author(primary), local.get(), next)
              : job.submitter().replace(author(primary), "AXFR", local, next);
      return requireCommitted(
          outcome, new Outcome.Current(primary, serial, RefreshResult.AXFR, whole.warning()));
    } finally {
      next.release();
    }
  }

  private static Optional<String> zonemdProblem(
      Job job, ZoneVersion zone, List<RRsetChange> changes) {
    return job.requiresZonemd() ? ZonemdCheck.problem(zone, changes) : Optional.empty();
  }

  private static boolean isSame(Job job, ZoneVersion local, ZoneVersion next) {
    return job.inlineSigned().isPresent()
        ? InlineSignedZone.hasSameData(local, next)
        : local.serial() == next.serial() && local.digest().equals(next.digest());
  }

  private static String author(PrimaryServer primary) {
    return "primary " + primary;
  }

  private static Outcome requireCommitted(EditOutcome outcome, Outcome.Current ifCommitted)
      throws TransferFailed {
    return switch (outcome) {
      case EditOutcome.Committed _ -> ifCommitted;
      case EditOutcome.Rejected(var refused) ->
          throw new TransferFailed("the swarm does not take the zone: " + Refusals.text(refused));
      case EditOutcome.NotLeader _ -> throw new TransferFailed("nobody leads the swarm now");
      case EditOutcome.Unknown(String reason) ->
          throw new TransferFailed("it is not known whether the swarm has the zone: " + reason);
    };
  }
}
