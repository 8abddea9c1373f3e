package io.swarmdns.authority.dnssec.jobs;

import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.OfflineKsks;
import io.swarmdns.authority.dnssec.SharedKeyOverlays;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.keys.HsmZoneKeys;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.Resigning;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SigningSubmitter;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DueSignatures;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The maintenance of a signed zone, on the leader of the zone's placement group. [#sign] renews
/// signatures. [#maintainKeys] advances key rollovers, and is a separate step because it waits for
/// other servers. Blocks.
///
/// @param cluster supplies the cluster's settings
/// @param keys generates keys and gives access to the HSM
/// @param rollovers advances key rollovers
/// @param zonemdCheck schedules an update if a zone's ZONEMD record is missing or no longer wanted
/// @param bootstrapping publishes the signaling records for a zone's first DS record (RFC 9615)
/// @param workers the threads that sign whole zones

public record SigningJob(
    Supplier<Settings> cluster,
    SignedZoneWriter writer,
    ClusterSigner signer,
    ZoneKeyGenerator keys,
    KeyMaintenance rollovers,
    Consumer<ZoneVersion> zonemdCheck,
    DnssecBootstrapping bootstrapping,
    Executor workers,
    RrsigRenewals renewals) {
  private static final Logger LOG = LoggerFactory.getLogger(SigningJob.class);

  /// The approximate size of the records that one unsigning edit removes. The edit must fit into a
  /// log entry.
  private static final int STRIP_BATCH_BYTES = 128 << 10;

  /// The approximate overhead of one RRset in an edit, in addition to its RDATA.
  private static final int CHANGE_BYTES = 64;

  /// The delay before the run that checks the result of an edit.
  public static final Duration SOON = Duration.ofMillis(100);

  static final Duration RETRY = Duration.ofSeconds(10);

  /// The delay after a lack of memory. Each attempt signs much of the zone and blocks its edits.
  private static final Duration MEMORY_RETRY = Duration.ofMinutes(5);

  private static final Duration OVERLAY_WAIT = Duration.ofSeconds(1);
  private static final Duration DEFAULT_INTERVAL = Duration.ofHours(1);

  /// The longest delay between two signing runs. Key maintenance normally detects unscheduled work
  /// earlier.
  private static final Duration SIGNING_INTERVAL = Duration.ofHours(12);

  /// The result of a signing run.
  public sealed interface Result {
    /// The delay until the next signing run.
    Duration delay();
  }

  /// The zone has the signatures that its keys require, so key maintenance can proceed.
  public record UpToDate(Duration delay) implements Result {}

  /// The run has changed the zone, or could not check it.
  record Pending(Duration delay) implements Result {}

  /// Creates, renews or removes the next batch of signatures. Never waits for a server outside the
  /// cluster.
  ///
  /// @param group the zone's placement group
  public Result sign(ZoneId zone, GroupContext group) throws InterruptedException {
    var setting = cluster.get().signedZone(zone);
    if (setting.isEmpty()) {
      renewals.forget(zone);
      var discarded =
          cluster.get().zoneKeys(zone).filter(unused -> unused.getDormant() && unused.getEnding());
      boolean isDone =
          discarded.isEmpty() || writer.change(zone, discarded.get(), Optional.empty());
      return new Pending(isDone ? JobScheduler.NEVER : RETRY);
    }
    var lease = group.store().lease(zone);
    if (lease.isEmpty()) {
      return new Pending(RETRY); // The zone has not arrived yet, or is being deleted.
    }
    var submitter = new SigningSubmitter(group, keys.random());
    try (var held = lease.get()) {
      if (setting.get().getStripping()) {
        renewals.forget(zone);
        bootstrapping.updateSignals(
            held.get(), setting.get(), cluster.get().signingPolicy(setting.get()));
        return new Pending(strip(held.get(), setting.get(), submitter));
      }
      if (lacksHsm(setting.get())) {
        if (held.get().isSigned()) {
          renewals.recordExpiry(held.get());
        }
        return new Pending(RETRY); // The existing signatures are still served.
      }
      var plan = signer.plan(held.get());
      return plan.isEmpty()
          ? new Pending(RETRY)
          : signDue(held.get(), setting.get(), plan.get(), submitter);
    }
  }

  private boolean lacksHsm(SignedZone setting) {
    return HsmZoneKeys.warning(setting, keys.sealer().hsm()).isPresent();
  }

  private Result signDue(
      ZoneVersion zone, SignedZone setting, SigningPlan plan, SigningSubmitter submitter)
      throws InterruptedException {
    if (setting.getImportedChain()) {
      return new Pending(rebuildImported(zone, setting, submitter));
    }
    if (!plan.isOf(zone)) {
      return new Pending(
          renewals.withCapacity(
              zone.recordCount(),
              () ->
                  zone.isSigned() || rollovers.restartTimers(zone.id(), setting)
                      ? signZone(zone, submitter)
                      : RETRY));
    }
    var batch = renewals.next(zone.id());
    if (!batch.names().isEmpty()) {
      return new Pending(renew(zone, batch, submitter));
    }
    var due = DueSignatures.in(zone, plan, RrsigRenewals.LISTED_MAX);
    long end = Math.min(due.firstEndSeconds(), OfflineKsks.untilSeconds(setting));
    renewals.recordScan(zone, end, due, cluster.get().signingPolicy(setting));
    batch = renewals.next(zone.id());
    if (!batch.names().isEmpty() || !plan.hasKeys(zone)) {
      return new Pending(renew(zone, batch, submitter));
    }
    zonemdCheck.accept(zone);
    return new UpToDate(min(SIGNING_INTERVAL, Duration.ofSeconds(due.secondsLeft() + 1L)));
  }

  /// Replaces the NSEC or NSEC3 chain that another signer created.
  private Duration rebuildImported(ZoneVersion zone, SignedZone setting, SigningSubmitter submitter)
      throws InterruptedException {
    var delay = renewals.withCapacity(zone.recordCount(), () -> signZone(zone, submitter));
    var rebuilt = Optional.of(setting.toBuilder().clearImportedChain().build());
    return delay.equals(SOON) && writer.change(zone.id(), setting, rebuilt) ? SOON : RETRY;
  }

  /// Takes the rollover steps that are due. Can run concurrently with [#sign].
  ///
  /// @return the delay until the next call; empty if [#sign] must run first
  public Optional<Duration> maintainKeys(ZoneId id, GroupContext group)
      throws InterruptedException {
    var setting =
        cluster
            .get()
            .signedZone(id)
            .filter(signed -> !signed.getImportedChain() && !lacksHsm(signed));
    try (var lease = group.store().lease(id).orElse(null);
        var overlays = new SharedKeyOverlays(group, id)) {
      if (setting.isEmpty() || lease == null) {
        return Optional.empty();
      }
      var zone = lease.get();
      var plan = signer.plan(zone).filter(it -> it.isOf(zone) && it.hasKeys(zone));
      var due =
          plan.map(it -> DueSignatures.in(zone, it, 1)).filter(scan -> scan.names().isEmpty());
      if (due.isEmpty()) {
        return Optional.empty();
      }
      if (!overlays.areSignedAs(plan.orElseThrow())) {
        return Optional.of(OVERLAY_WAIT);
      }
      return Optional.of(
          min(
              DEFAULT_INTERVAL,
              rollovers.advance(zone, overlays, setting.get(), due.get(), group)));
    }
  }

  private static Duration min(Duration a, Duration b) {
    return a.compareTo(b) <= 0 ? a : b;
  }

  private Duration renew(ZoneVersion zone, RrsigRenewals.Batch batch, SigningSubmitter submitter)
      throws InterruptedException {
    var outcome =
        renewals.withCapacity(
            batch.names().size(),
            () ->
                submitter.sign(zone.id(), "signatures renewed", batch.names(), /* full= */ false));
    return outcome instanceof EditOutcome.Committed ? batch.pause() : delayAfter(outcome, zone);
  }

  private Duration delayAfter(EditOutcome outcome, ZoneVersion zone) {
    if (outcome instanceof EditOutcome.Committed) {
      return SOON;
    }
    TaskMonitor.failRun(
        LOG, "signing {} failed and will be retried: {}", zone.id(), outcome.text());
    return outcome instanceof EditOutcome.Rejected(var refused)
            && refused.getKind() == Refused.Kind.HEAP_FULL
        ? MEMORY_RETRY
        : RETRY;
  }

  private Duration signZone(ZoneVersion zone, SigningSubmitter submitter)
      throws InterruptedException {
    if (zone.recordCount() <= submitter.group().state().thresholds().signedRecords()) {
      var outcome =
          submitter.sign(zone.id(), Resigning.FULL_SIGNING_COMMENT, List.of(), /* full= */ true);
      if (!outcome.isTooLarge()) { // The variants of steered names do not count as records.
        return delayAfter(outcome, zone);
      }
    }
    try {
      return delayAfter(submitter.signZone(zone, signer::plan, signer, workers), zone);
    } catch (IOException e) {
      TaskMonitor.failRun(
          LOG, "signing {} failed and will be retried: {}", zone.id(), ExceptionText.of(e));
      return RETRY;
    }
  }

  /// Removes one batch of DNSSEC records from the zone. The first batch includes the records at the
  /// apex, so the zone counts as unsigned after that batch.
  private Duration strip(ZoneVersion zone, SignedZone setting, SigningSubmitter submitter)
      throws InterruptedException {
    var changes = new ArrayList<RRsetChange>();
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    int bytes = 0;
    for (long node = nodes.next(); node != 0 && bytes < STRIP_BATCH_BYTES; node = nodes.next()) {
      rrsets.read(node);
      var owner = NodeNames.absolute(node, zone.origin());
      for (int i = 0; i < rrsets.count(); i++) {
        if (SigningPlan.isOurs(rrsets.type(i), owner.equals(zone.origin()))) {
          changes.add(new RRsetChange(owner, rrsets.type(i), rrsets.data(i), null));
          bytes += CHANGE_BYTES;
          bytes += rrsets.data(i).records().stream().mapToInt(data -> data.length).sum();
        }
      }
    }
    if (changes.isEmpty()) {
      LOG.info("{} is now unsigned: all its DNSSEC records have been removed", zone.id());
      var kept =
          Optional.of(setting.toBuilder().setDormant(true).build())
              .filter(_ -> setting.getManual() && !setting.getEnding());
      return writer.change(zone.id(), setting, kept) ? JobScheduler.NEVER : RETRY;
    }
    return delayAfter(submitter.strip(zone.id(), changes), zone);
  }
}
