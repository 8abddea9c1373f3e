package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.NoResponseException;
import io.swarmdns.authority.client.PrimaryServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.xfrin.Transfer.Received;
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
/// @param silent are not asked
/// @param transfers permits to fetch a zone
record ZoneRefresh(Detours ways, Transfer transfer, SilentPrimaries silent, Semaphore transfers) {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneRefresh.class);

  /// What came of it.
  sealed interface Outcome {
    /// The zone is what a primary has.
    ///
    /// @param warning what is odd about it; empty: nothing is known
    /// @param serial that the primary has for it
    record Current(PrimaryServer by, int serial, Fetched fetched, String warning) implements Outcome {}

    /// No primary could be asked, or none had anything that could be taken.
    record Failed(String why) implements Outcome {}
  }

  /// A zone and where it comes from.
  ///
  /// @param primaries the one to ask first in front
  /// @param anyVersion whether the primaries' version counts though its serial is not above
  /// @param needsDigest whether only a zone counts that is what its ZONEMD record says
  /// @param own how the zone's serials are its own here; empty: they are the primaries'
  /// @param received run when the zone has come and no primary is needed any more
  record Order(
      DomainName origin,
      List<PrimaryServer> primaries,
      boolean anyVersion,
      boolean needsDigest,
      TransferSubmitter door,
      Optional<OwnSerials> own,
      Runnable received) {
    /// The serial that primaries have for what is here; empty when nobody knows, or it is all the
    /// same.
    private OptionalInt taken(Optional<ZoneVersion> here) {
      if (here.isEmpty() || anyVersion) {
        return OptionalInt.empty();
      }
      return own.map(OwnSerials::taken).orElse(OptionalInt.of(here.get().serial()));
    }
  }

  Outcome run(Order order) throws InterruptedException {
    var first = firstAnswer(order, order.primaries());
    if (first instanceof Outcome.Current current && current.fetched() == Fetched.NOTHING_NEW) {
      var ahead = aheadOf(current, order);
      if (!ahead.isEmpty() && firstAnswer(order, ahead) instanceof Outcome.Current newer) {
        return newer;
      }
    }
    return first;
  }

  /// A primary that has nothing new may lag behind those that come after it.
  private List<PrimaryServer> aheadOf(Outcome.Current current, Order order) {
    return order.primaries().stream()
        .dropWhile(primary -> !primary.address().equals(current.by().address()))
        .skip(1)
        .filter(primary -> !silent.isPassedOver(primary.address()))
        .filter(primary -> isAhead(primary, order.origin(), current.serial()))
        .toList();
  }

  private boolean isAhead(PrimaryServer primary, DomainName origin, int taken) {
    try {
      int there = new SoaCheck(transfer.line()).askOnce(ways.usual(primary), origin).serial();
      return SerialArithmetic.isAbove(there, taken);
    } catch (NoResponseException _) {
      silent.passOver(primary.address());
      return false;
    } catch (TransferFailed _) {
      return false;
    }
  }

  private Outcome firstAnswer(Order order, List<PrimaryServer> primaries) throws InterruptedException {
    var failures = new ArrayList<String>();
    for (var primary : primaries) {
      var silence = silent.silence(primary.address());
      if (silence.isPresent()) {
        failures.add(silence.get());
        continue;
      }
      var lease = order.door().group().store().lease(order.origin());
      try {
        return ask(order, primary, lease.map(Lease::get));
      } catch (TransferFailed e) {
        failures.add(e.reason());
      } finally {
        lease.ifPresent(Lease::close);
      }
    }
    return new Outcome.Failed(String.join("; ", failures));
  }

  private Outcome ask(Order order, PrimaryServer primary, Optional<ZoneVersion> here)
      throws TransferFailed, InterruptedException {
    var reached = version(order, primary);
    var there = reached.answer();
    var taken = order.taken(here);
    if (taken.isPresent()) {
      refuseOlder(order, primary, there.serial(), taken.getAsInt());
      boolean isRenewed =
          order.own().isEmpty() && SoaSigning.of(here.orElseThrow()).isRenewedBy(there.signing());
      if (there.serial() == taken.getAsInt() && !isRenewed) {
        return new Outcome.Current(primary, there.serial(), Fetched.NOTHING_NEW, "");
      }
    }
    transfers.acquire();
    try {
      return fetch(order, reached.primary(), here, there.serial());
    } finally {
      transfers.release();
    }
  }

  private Outcome fetch(Order order, PrimaryServer primary, Optional<ZoneVersion> here, int serial)
      throws TransferFailed, InterruptedException {
    var taken = order.taken(here);
    boolean isDigestOfOther = order.needsDigest() && order.own().isPresent();
    if (taken.isPresent() && taken.getAsInt() != serial && !isDigestOfOther) {
      var changed = since(order, primary, here.orElseThrow(), taken.getAsInt());
      if (changed.isPresent()) {
        return changed.get();
      }
    }
    var whole = transfer.whole(primary, order.origin());
    order.received().run();
    return replace(order, primary, here, whole);
  }

  private Detours.Reached version(Order order, PrimaryServer primary)
      throws TransferFailed, InterruptedException {
    try {
      var answer = ways.ask(primary, order.origin());
      silent.heard(primary.address());
      return answer;
    } catch (NoResponseException e) {
      silent.silent(primary.address(), e.reason());
      throw e;
    } catch (TransferFailed e) {
      silent.heard(primary.address());
      throw e;
    }
  }

  private static void refuseOlder(Order order, PrimaryServer primary, int serial, int taken)
      throws TransferFailed {
    if (serial != taken && !SerialArithmetic.isAbove(serial, taken)) {
      throw older(order.origin(), primary, serial, taken);
    }
  }

  private static TransferFailed older(DomainName origin, PrimaryServer primary, int serial, int taken) {
    return new TransferFailed(
        primary
            + " has serial "
            + Integer.toUnsignedString(serial)
            + ", which is older than "
            + Integer.toUnsignedString(taken)
            + " here, and is not taken; if it should be: swarmctl zone transfer "
            + origin);
  }

  /// Empty when the whole zone has to be asked for.
  private Optional<Outcome> since(Order order, PrimaryServer primary, ZoneVersion here, int taken)
      throws TransferFailed, InterruptedException {
    Received received;
    try {
      received = transfer.since(primary, here, taken);
    } catch (TransferFailed e) {
      LOG.debug("{}: the whole zone is asked for: {}", order.origin(), e.reason());
      return Optional.empty();
    }
    return switch (received) {
      case Received.Nothing _ -> Optional.empty();
      case Received.Whole whole -> Optional.of(replace(order, primary, Optional.of(here), whole));
      case Received.Changes(var theirs, int serial) -> {
        var problem = digestProblem(order, here, theirs);
        if (problem.isPresent()) {
          LOG.warn("{}: the whole zone is asked for: with IXFR, {}", order.origin(), problem.get());
          yield Optional.empty();
        }
        var by = author(primary);
        var outcome =
            order.own().isPresent()
                ? order.own().get().change(order.door(), by, here, theirs)
                : order.door().change(by, "IXFR", here, theirs);
        yield outcome.isEmpty()
            ? Optional.empty()
            : Optional.of(
                made(outcome.get(), new Outcome.Current(primary, serial, Fetched.DIFFERENCES, "")));
      }
    };
  }

  private static Outcome replace(
      Order order, PrimaryServer primary, Optional<ZoneVersion> here, Received.Whole whole)
      throws TransferFailed, InterruptedException {
    var next = whole.version();
    int serial = next.serial();
    try {
      var problem = digestProblem(order, next, List.of());
      if (problem.isPresent()) {
        throw new TransferFailed("the zone of " + primary + " is not taken: " + problem.get());
      }
      var taken = order.taken(here);
      if (taken.isPresent()) {
        refuseOlder(order, primary, serial, taken.getAsInt());
      }
      if (here.isPresent() && isSame(order, here.get(), next)) {
        return new Outcome.Current(primary, serial, Fetched.NOTHING_NEW, "");
      }
      var outcome =
          here.isPresent() && order.own().isPresent()
              ? order.own().get().replace(order.door(), author(primary), here.get(), next)
              : order.door().replace(author(primary), "AXFR", here, next);
      return made(
          outcome, new Outcome.Current(primary, serial, Fetched.WHOLE_ZONE, whole.warning()));
    } finally {
      next.release();
    }
  }

  private static Optional<String> digestProblem(
      Order order, ZoneVersion zone, List<RRsetChange> changes) {
    return order.needsDigest() ? ZonemdCheck.problem(zone, changes) : Optional.empty();
  }

  private static boolean isSame(Order order, ZoneVersion here, ZoneVersion next) {
    return order.own().isPresent()
        ? OwnSerials.isSame(here, next)
        : here.serial() == next.serial() && here.digest().equals(next.digest());
  }

  private static String author(PrimaryServer primary) {
    return "primary " + primary;
  }

  private static Outcome made(EditOutcome outcome, Outcome.Current ifCommitted)
      throws TransferFailed {
    return switch (outcome) {
      case EditOutcome.Committed _ -> ifCommitted;
      case EditOutcome.Rejected(var refused) ->
          throw new TransferFailed("the swarm does not take the zone: " + Refusals.text(refused));
      case EditOutcome.NotLeader _ -> throw new TransferFailed("nobody leads the swarm now");
      case EditOutcome.Unknown(String why) ->
          throw new TransferFailed("it is not known whether the swarm has the zone: " + why);
    };
  }
}
