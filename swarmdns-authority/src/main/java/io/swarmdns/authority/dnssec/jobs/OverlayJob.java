package io.swarmdns.authority.dnssec.jobs;

import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SigningSubmitter;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.canonical.ZoneDiff;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DueSignatures;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maintains the overlay zones of the placement groups that this node leads. Thread-safe.
///
/// An overlay normally follows its base zone in the same commit. This job catches up when that was
/// impossible, for example because the change was too large for one log entry. The job also signs
/// and unsigns an overlay after its base zone, and renews the overlay's own signatures. It finds
/// its work by comparing the two zones, so any leader can continue.
final class OverlayJob implements GroupEvents.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(OverlayJob.class);

  private static final Duration RETRY = Duration.ofSeconds(2);
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);
  private static final int CONCURRENT_MAX = 4;

  /// The number of names in one edit. Other edits wait for it.
  private static final int BATCH_SIZE = 200;

  private final JobContext context;
  private final ClusterSigner signer;
  private final Consumer<ZoneVersion> zonemdCheck;
  private final KeyedJob<ZoneId> job;

  /// @param zonemdCheck schedules an update if a zone's ZONEMD record is missing or unwanted
  OverlayJob(JobContext context, ClusterSigner signer, Consumer<ZoneVersion> zonemdCheck) {
    this.context = context;
    this.signer = signer;
    this.zonemdCheck = zonemdCheck;
    job = context.scheduler().addKeyedJob("overlays", CONCURRENT_MAX, RETRY, this::run);
  }

  void wake(ZoneId overlay) {
    job.schedule(overlay, Duration.ZERO);
  }

  @Override
  public void groupsChanged() {
    context.events().heldGroups().forEach(group -> group.store().overlays().onOutdated(this::wake));
  }

  @Override
  public void zoneArrived(ZoneVersion zone) {
    if (zone.isOverlay()) {
      wake(zone.id());
    }
  }

  private Duration run(ZoneId id) throws InterruptedException {
    var group = context.ledGroup(id).orElse(null);
    if (group == null) {
      return JobScheduler.NEVER;
    }
    try (var base = group.store().lease(ZoneId.of(id.origin())).orElse(null);
        var overlay = group.store().lease(id).orElse(null)) {
      if (overlay == null || !overlay.get().isOverlay()) {
        return JobScheduler.NEVER;
      }
      if (base == null) {
        return RETRY; // The overlay is about to follow its base zone to another group.
      }
      return update(group, base.get(), overlay.get())
          .map(outcome -> delayAfter(id, outcome))
          .orElse(CHECK_INTERVAL);
    }
  }

  private static Duration delayAfter(ZoneId overlay, EditOutcome outcome) {
    if (outcome instanceof EditOutcome.Committed committed) {
      return committed.zones().isEmpty() ? RETRY : Duration.ZERO;
    }
    TaskMonitor.failRun(
        LOG, "updating the overlay {} failed and will be retried: {}", overlay, outcome.text());
    return RETRY;
  }

  /// Submits the most urgent work. Returns empty if there is none.
  private Optional<EditOutcome> update(GroupContext group, ZoneVersion base, ZoneVersion overlay)
      throws InterruptedException {
    var submitter = new SigningSubmitter(group, context.random());
    var plan = signer.plan(overlay);
    var outdated = outdatedNames(group, base, overlay);
    if (outdated.size() > group.state().thresholds().outdatedNames()
        || needsRebuild(base, overlay, plan)) {
      try {
        return Optional.of(signer.rebuild(overlay.id(), submitter, context.scheduler().workers()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    if (!outdated.isEmpty()) {
      return Optional.of(submit(submitter, overlay, "updated from the base zone", outdated));
    }
    if (plan.isEmpty() || !plan.get().isOf(overlay)) {
      return Optional.empty();
    }
    var due = DueSignatures.in(overlay, plan.get(), RrsigRenewals.LISTED_MAX);
    if (due.names().isEmpty() && plan.get().hasKeys(overlay)) {
      zonemdCheck.accept(overlay);
      return Optional.empty();
    }
    // The base zone passes on its new signatures, and its job wakes this job afterwards.
    if (!due.hasInvalid() && !DueSignatures.in(base, plan.get(), 1).names().isEmpty()) {
      return Optional.empty();
    }
    var names = due.names().isEmpty() ? List.of(overlay.origin()) : due.names();
    return Optional.of(submit(submitter, overlay, "signatures renewed", names));
  }

  private boolean needsRebuild(ZoneVersion base, ZoneVersion overlay, Optional<SigningPlan> plan) {
    if (base.isPrivate() && !overlay.isPrivate()) {
      return true;
    }
    // The keys are compared because this node's copy of the settings may be outdated.
    return plan.isEmpty()
        ? overlay.isSigned() && !(base.isSigned() && keys(base).equals(keys(overlay)))
        : plan.get().isOf(base) && !plan.get().isOf(overlay) && signer.hasOwnChain(base.id());
  }

  private static Optional<RRsetData> keys(ZoneVersion zone) {
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    return Optional.ofNullable(apex.ofType(RrType.DNSKEY));
  }

  private static List<DomainName> outdatedNames(
      GroupContext group, ZoneVersion base, ZoneVersion overlay) {
    var rules = OverlayRules.of(base, overlay, group.store().hasher());
    var names = new LinkedHashSet<DomainName>();
    for (var zone : List.of(base, overlay)) {
      zone.notes().byOwner().keySet().stream()
          .filter(it -> !rules.isCurrent(it))
          .forEach(names::add);
    }
    ZoneDiff.each(
        base,
        overlay,
        change -> {
          if (!SigningPlan.isOurs(change, base.origin()) && !rules.isCurrent(change.owner())) {
            names.add(change.owner());
          }
          return names.size() <= group.state().thresholds().outdatedNames();
        });
    return List.copyOf(names);
  }

  /// Returns the outcome of the first edit that failed, or else of the last edit.
  ///
  /// @param names at least one name
  private static EditOutcome submit(
      SigningSubmitter submitter, ZoneVersion overlay, String comment, List<DomainName> names)
      throws InterruptedException {
    for (int from = 0; ; from += BATCH_SIZE) {
      int to = Math.min(names.size(), from + BATCH_SIZE);
      var outcome =
          submitter.sign(overlay.id(), comment, names.subList(from, to), /* full= */ false);
      if (to == names.size() || !(outcome instanceof EditOutcome.Committed)) {
        return outcome;
      }
    }
  }
}
