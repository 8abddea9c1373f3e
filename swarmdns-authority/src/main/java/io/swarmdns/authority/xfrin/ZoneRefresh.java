package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.NoResponseException;
import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.PrimaryServerText;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.xfrin.XfrClient.Received;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.canonical.ZonemdCheck;
import io.swarmdns.zone.check.TransferChecks;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One refresh of one secondary zone. Queries all primary servers of the zone in order and, if a
/// server has a newer serial, transfers and commits that version. Blocks.
///
/// @param forced whether to accept the primary server's version even if its serial is not newer
/// @param inlineSigned present if the zone has serials of its own in this cluster
/// @param onReceived runs when the zone has arrived and the primary server is no longer needed
record ZoneRefresh(
    RefreshJob shared,
    ZoneId zone,
    PrimarySource source,
    boolean forced,
    TransferSubmitter submitter,
    Optional<InlineSignedZone> inlineSigned,
    Runnable onReceived) {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneRefresh.class);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(10);

  /// The result of a refresh.
  sealed interface Outcome {
    /// The local zone is up to date with a primary server.
    ///
    /// @param serial the primary server's serial
    /// @param warning the warnings about the transferred content; empty if there are none
    /// @param expireSeconds the value of the primary server's EDNS EXPIRE option, if it sent one
    record Current(
        TargetServer primary,
        int serial,
        RefreshResult result,
        String warning,
        OptionalLong expireSeconds)
        implements Outcome {
      Current withWarningOf(Current earlier) {
        var both = warning.contains(earlier.warning) ? warning : joined(earlier.warning, warning);
        return new Current(primary, serial, result, both, expireSeconds);
      }

      Current withDefaultExpire(OptionalLong seconds) {
        return expireSeconds.isPresent()
            ? this
            : new Current(primary, serial, result, warning, seconds);
      }
    }

    /// Every primary server was unreachable, returned an error or supplied a version that was
    /// rejected.
    ///
    /// @param isHeld whether a guard or the DNSSEC validation has refused a version
    record Failed(String reason, boolean isHeld) implements Outcome {}
  }

  private static final class Held extends TransferFailed {
    private static final long serialVersionUID = 1L;

    Held(String reason) {
      super(reason);
    }
  }

  private static final class OlderSerial extends TransferFailed {
    private static final long serialVersionUID = 1L;

    OlderSerial(String reason) {
      super(reason);
    }
  }

  /// The primary server's serial for the local version; empty if it is unknown or irrelevant.
  private OptionalInt knownSerial(Optional<ZoneVersion> local) {
    return local.isEmpty() || forced ? OptionalInt.empty() : primarySerial(local.get());
  }

  private OptionalInt primarySerial(ZoneVersion local) {
    return inlineSigned.map(InlineSignedZone::primarySerial).orElse(OptionalInt.of(local.serial()));
  }

  private boolean hasExpired() {
    var local = submitter.group().store().current().get(zone);
    return local != null && local.current().hasExpired(local.silentSeconds());
  }

  private XfrClient xfrClient() {
    return new XfrClient(submitter.group().store().hasher(), shared.client());
  }

  Outcome run() throws InterruptedException {
    var configured = shared.primaries(source);
    if (configured.isEmpty()) {
      return new Outcome.Failed(
          "the zone's TSIG key "
              + DomainName.parse(source.getKey())
              + " does not exist in this cluster",
          /* isHeld= */ false);
    }
    var primaries = configured.get();
    boolean isNew = !submitter.group().state().has(zone);
    var first = tryPrimaries(primaries);
    // A former leader may have committed its own first transfer in the meantime.
    if (isNew
        && first instanceof Outcome.Failed
        && submitter.group().store().awaitPending(zone, COMMIT_TIMEOUT).isPresent()) {
      first = tryPrimaries(primaries);
    }
    return first instanceof Outcome.Current current ? checkRemaining(current, primaries) : first;
  }

  /// Transfers any newer version from the primary servers that are listed after the first server
  /// that responded. That server might itself be out of date, even if it has just supplied a new
  /// version, and the NOTIFY may have come from another server (RFC 1996 §3.11).
  private Outcome.Current checkRemaining(Outcome.Current first, List<TargetServer> primaries)
      throws InterruptedException {
    var remaining =
        primaries.stream()
            .dropWhile(primary -> !primary.address().equals(first.primary().address()))
            .skip(1)
            .filter(primary -> !shared.reachability().isSkipped(primary.address()))
            .toList();
    var current = first;
    for (var primary : remaining) {
      if (isAhead(primary, current.serial())
          && after(current).tryPrimaries(List.of(primary)) instanceof Outcome.Current newer
          && newer.result() != RefreshResult.UP_TO_DATE) {
        current = newer.withWarningOf(current);
      }
    }
    return current;
  }

  /// Returns a refresh that starts from the version that this refresh has committed or confirmed.
  private ZoneRefresh after(Outcome.Current current) {
    var serial = OptionalInt.of(current.serial());
    var signed = inlineSigned.map(old -> new InlineSignedZone(serial, old.group(), old.locks()));
    return new ZoneRefresh(
        shared, zone, source, /* forced= */ false, submitter, signed, onReceived);
  }

  private boolean isAhead(TargetServer primary, int knownSerial) {
    try {
      int remote =
          shared
              .client()
              .querySoaOnce(shared.proxies().withLastRoute(primary), zone.origin(), knownSerial)
              .serial();
      return SerialArithmetic.isAbove(remote, knownSerial);
    } catch (NoResponseException _) {
      shared.reachability().skip(primary.address());
      return false;
    } catch (TransferFailed _) {
      return false;
    }
  }

  private Outcome tryPrimaries(List<TargetServer> primaries) throws InterruptedException {
    var failures = new ArrayList<String>();
    boolean isHeld = false;
    var older = new ArrayList<TargetServer>();
    for (var primary : primaries) {
      var holdDown = shared.reachability().holdDownReason(primary.address());
      if (holdDown.isPresent()) {
        failures.add(holdDown.get());
        continue;
      }
      var lease = submitter.group().store().lease(zone);
      try {
        return refreshFrom(primary, lease.map(Lease::get));
      } catch (TransferFailed e) {
        failures.add(e.reason());
        isHeld |= e instanceof Held;
        if (e instanceof OlderSerial) {
          older.add(primary);
        }
      } finally {
        lease.ifPresent(Lease::close);
      }
    }
    // RFC 1034 §4.3.5: an expired copy is obsolete, so any serial can replace it.
    if (!older.isEmpty() && hasExpired()) {
      return new ZoneRefresh(shared, zone, source, true, submitter, inlineSigned, onReceived)
          .tryPrimaries(older);
    }
    return new Outcome.Failed(String.join("; ", failures), isHeld);
  }

  private Outcome refreshFrom(TargetServer primary, Optional<ZoneVersion> local)
      throws TransferFailed, InterruptedException {
    var knownSerial = knownSerial(local);
    var reached = shared.querySoa(primary, zone.origin(), knownSerial);
    var remote = reached.answer();
    if (knownSerial.isPresent()) {
      rejectOlder(primary, remote.serial(), knownSerial.getAsInt());
      boolean isRenewed =
          inlineSigned.isEmpty()
              && SoaRrsigs.of(local.orElseThrow()).isRenewedBy(SoaRrsigs.of(remote.rrsigs()));
      if (remote.serial() == knownSerial.getAsInt() && !isRenewed) {
        return new Outcome.Current(
            primary, remote.serial(), RefreshResult.UP_TO_DATE, "", remote.expireSeconds());
      }
    }
    shared.transfers().acquire();
    try {
      return fetch(reached.primary(), local, remote.serial())
          .withDefaultExpire(remote.expireSeconds());
    } finally {
      shared.transfers().release();
    }
  }

  private Outcome.Current fetch(TargetServer primary, Optional<ZoneVersion> local, int serial)
      throws TransferFailed, InterruptedException {
    var knownSerial = knownSerial(local);
    boolean needsOriginal =
        (source.getZonemd() || source.getValidateDnssec()) && inlineSigned.isPresent();
    if (knownSerial.isPresent() && knownSerial.getAsInt() != serial && !needsOriginal) {
      var changed = tryIxfr(primary, local.orElseThrow(), knownSerial.getAsInt());
      if (changed.isPresent()) {
        return changed.get();
      }
    }
    var whole = xfrClient().axfr(primary, zone);
    onReceived.run();
    return applyAxfr(primary, local, whole);
  }

  private void rejectOlder(TargetServer primary, int serial, int knownSerial)
      throws TransferFailed {
    if (serial != knownSerial && !SerialArithmetic.isAbove(serial, knownSerial)) {
      throw new OlderSerial(
          ("primary server %s has serial %s, which is older than the local serial %s;"
                  + " to accept the older version, run: swarmctl zone transfer %s")
              .formatted(
                  primary,
                  Integer.toUnsignedString(serial),
                  Integer.toUnsignedString(knownSerial),
                  ShellCommand.word(zone)));
    }
  }

  /// Attempts an IXFR. Returns empty if the caller must fall back to AXFR.
  private Optional<Outcome.Current> tryIxfr(
      TargetServer primary, ZoneVersion local, int knownSerial)
      throws TransferFailed, InterruptedException {
    Received received;
    try {
      received = xfrClient().ixfr(primary, local, knownSerial);
    } catch (TransferFailed e) {
      LOG.debug("IXFR of {} failed, falling back to AXFR: {}", zone, e.reason());
      return Optional.empty();
    }
    return switch (received) {
      case Received.UpToDate _ -> Optional.empty();
      case Received.Axfr whole -> Optional.of(applyAxfr(primary, Optional.of(local), whole));
      case Received.Ixfr(var changes, int serial, var expireSeconds) -> {
        var problem = zonemdProblem(local, changes).or(() -> dnssecProblem(local, changes));
        if (problem.isPresent()) {
          LOG.warn(
              "IXFR of {} failed the ZONEMD or DNSSEC check, falling back to AXFR: {}",
              zone,
              problem.get());
          yield Optional.empty();
        }
        var by = author(primary);
        var outcome =
            inlineSigned.isPresent()
                ? inlineSigned.get().change(submitter, by, local, changes)
                : submitter.change(by, "IXFR", local, changes);
        boolean isSigned =
            changes.stream().anyMatch(each -> each.type() == RrType.RRSIG && each.after() != null);
        var warning = joined(ixfrWarning(changes), isSigned ? resigningWarning() : "");
        yield outcome.isEmpty()
            ? Optional.empty()
            : Optional.of(
                requireCommitted(
                    outcome.get(),
                    new Outcome.Current(
                        primary, serial, RefreshResult.IXFR, warning, expireSeconds)));
      }
    };
  }

  private Outcome.Current applyAxfr(
      TargetServer primary, Optional<ZoneVersion> local, Received.Axfr whole)
      throws TransferFailed, InterruptedException {
    var next = whole.version();
    int serial = next.serial();
    try {
      var problem = zonemdProblem(next, List.of());
      if (problem.isPresent()) {
        throw new TransferFailed(
            "the transfer from " + primary + " failed the ZONEMD check: " + problem.get());
      }
      var knownSerial = knownSerial(local);
      if (knownSerial.isPresent()) {
        rejectOlder(primary, serial, knownSerial.getAsInt());
      }
      var bogus = dnssecProblem(next, List.of());
      if (bogus.isPresent()) {
        throw new Held(
            "serial %s from %s failed the DNSSEC validation: %s"
                .formatted(Integer.toUnsignedString(serial), primary, bogus.get()));
      }
      var dnssec =
          local.isEmpty()
              ? submitter.group().state().deletedZoneKeys(zone).warning()
              : next.isSigned() ? resigningWarning() : "";
      if (local.isPresent() && isSame(local.get(), next)) {
        return new Outcome.Current(
            primary, serial, RefreshResult.UP_TO_DATE, dnssec, whole.expireSeconds());
      }
      var decrease = local.flatMap(version -> serialDecrease(version, serial));
      var comment = decrease.map(text -> "AXFR; " + text).orElse("AXFR");
      var warning =
          joined(
              decrease.map(this::decreaseWarning).orElse(""),
              whole.warning(),
              TransferChecks.summary(next),
              dnssec);
      var outcome =
          local.isPresent() && inlineSigned.isPresent()
              ? inlineSigned.get().replace(submitter, author(primary), comment, local.get(), next)
              : submitter.replace(author(primary), comment, local, next);
      return requireCommitted(
          outcome,
          new Outcome.Current(primary, serial, RefreshResult.AXFR, warning, whole.expireSeconds()));
    } finally {
      next.release();
    }
  }

  /// Returns the warnings about the names that a committed IXFR has changed.
  private String ixfrWarning(List<RRsetChange> changes) {
    var store = submitter.group().store();
    try (var held = store.lease(zone).orElse(null)) {
      return held == null ? "" : TransferChecks.summary(held.get(), changes, store.hasher());
    }
  }

  private static String joined(String... warnings) {
    return Stream.of(warnings).filter(text -> !text.isEmpty()).collect(Collectors.joining("; "));
  }

  /// Describes the change of the primary server's serial; empty unless the serial has decreased.
  private Optional<String> serialDecrease(ZoneVersion local, int serial) {
    int before = primarySerial(local).orElse(serial);
    return serial == before || SerialArithmetic.isAbove(serial, before)
        ? Optional.empty()
        : Optional.of(
            "the serial decreased from %s to %s%s"
                .formatted(
                    Integer.toUnsignedString(before),
                    Integer.toUnsignedString(serial),
                    hasExpired() ? " after the zone expired" : ""));
  }

  private String decreaseWarning(String decrease) {
    return decrease
        + "; check for secondary servers that are now ahead with: swarmctl secondary show "
        + ShellCommand.word(zone);
  }

  /// Returns the warning for a signed version from a primary server, or an empty string if the
  /// cluster serves that version's signatures.
  private String resigningWarning() {
    return submitter.group().state().isSignedHere(zone)
        ? ("the primary server signs %s, but this cluster replaces those signatures with its own,"
                + " so the parent zone must keep this cluster's DS record. To serve the primary"
                + " server's signatures, run swarmctl zone unsign --now %s and then swarmctl zone"
                + " transfer %s, once the parent zone has the primary server's DS record")
            .formatted(zone, ShellCommand.word(zone), ShellCommand.word(zone))
        : "";
  }

  private Optional<String> zonemdProblem(ZoneVersion version, List<RRsetChange> changes) {
    return source.getZonemd() ? ZonemdCheck.problem(version, changes) : Optional.empty();
  }

  private Optional<String> dnssecProblem(ZoneVersion version, List<RRsetChange> changes) {
    return source.getValidateDnssec()
        ? new TransferValidator(
                submitter.group().store().hasher(), shared.client().clock().instant())
            .problem(version, changes)
        : Optional.empty();
  }

  private boolean isSame(ZoneVersion local, ZoneVersion next) {
    return inlineSigned.isPresent()
        ? InlineSignedZone.hasSameData(local, next)
        : PrivacyMark.isSameApartFromMark(local, next);
  }

  private static String author(TargetServer primary) {
    return PrimaryServerText.AUTHOR_PREFIX + primary;
  }

  private static Outcome.Current requireCommitted(EditOutcome outcome, Outcome.Current ifCommitted)
      throws TransferFailed {
    return switch (outcome) {
      case EditOutcome.Committed _ -> ifCommitted;
      case EditOutcome.Rejected(var refused) when refused.getKind() == Refused.Kind.GUARDED ->
          throw new Held("the transfer was refused by the " + Refusals.text(refused));
      case EditOutcome.Rejected(var refused) ->
          throw new TransferFailed(
              "the cluster rejected the transferred zone: " + Refusals.text(refused));
      case EditOutcome.NotLeader _ ->
          throw new TransferFailed("cannot commit the transferred zone: no leader is available");
      case EditOutcome.Unknown(String reason) ->
          throw new TransferFailed(
              "it is unknown whether the transferred zone was committed: " + reason);
    };
  }
}
