package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.care.Pace;
import io.swarmdns.backup.care.Scrub;
import io.swarmdns.backup.care.VaultVerifier;
import io.swarmdns.backup.care.VaultVerifier.Step;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.RetentionPolicy;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.VaultState;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the [VaultVerifier] of one vault when it is due, and keeps the result. One thread at a time
/// calls [#poll].
public final class VaultMaintenance {

  /// Verifying a large vault takes hours at the rate limit.
  static final Duration RUN_MAX = Duration.ofDays(1);

  private static final Duration INITIAL_DELAY = Duration.ofMinutes(2);
  private static final Duration INTERVAL_MIN = Duration.ofMinutes(1);
  private static final Duration INTERVAL_MAX = Duration.ofHours(1);

  /// External vaults are pruned rarely, because object stores charge per request.
  private static final Duration EXTERNAL_PRUNE_INTERVAL = Duration.ofDays(1);

  private final LocalNode node;
  private final MaintainedVault target;
  private final Options options;
  private final Pace pace;
  private final TaskMonitor monitor;

  private @Nullable VaultVerifier verifier;
  private boolean hasRun;
  private ExpectedBackups checked = new ExpectedBackups(Map.of(), 0);

  /// Whether the state has losses that the verifier has not seen itself. Only a complete read finds
  /// them again.
  private boolean hasInheritedLosses;

  /// The end of a complete read that has left objects unreadable, or 0. It counts once those
  /// objects have been read.
  private long pendingReadMillis;

  // By the monotonic clock.
  private long nextRunMillis;
  private long earliestRunMillis;

  // On the scale of BackupAges.
  private long lastRunSeconds;
  private long prunedSeconds;

  private volatile boolean isResponsible;
  private volatile VaultState state;
  private volatile int missingObjects;

  /// @param retention how long this node keeps backups
  /// @param scrubEvery the interval at which all objects are read and verified
  public record Options(Keeping retention, Duration scrubEvery) {}

  /// @param isLeader whether this node leads group 0
  /// @param signer supplies the keys that verify backups, or empty while they are unknown
  record LocalNode(
      NodeClock clock,
      Supplier<Settings> settings,
      BooleanSupplier isLeader,
      Supplier<Optional<SignerKeys>> signer) {}

  VaultMaintenance(LocalNode node, MaintainedVault target, Options options, Pace pace) {
    this.node = node;
    this.target = target;
    this.options = options;
    this.pace = pace;
    monitor =
        new TaskMonitor(isLocal() ? "vault maintenance" : "maintenance of vault " + target.name())
            .allow(RUN_MAX);
    state = VaultState.newBuilder().setHolder(target.name()).build();
    nextRunMillis =
        node.clock().monotonic().millis()
            + Math.min(INITIAL_DELAY.toMillis(), interval().toMillis());
    earliestRunMillis = nextRunMillis;
    lastRunSeconds =
        RetentionTime.of(node.settings().get())
                .map(time -> time.state().getRetentionMillis())
                .orElseGet(node.clock()::millis)
            / 1000;
  }

  private boolean isLocal() {
    return target instanceof MaintainedVault.Local;
  }

  private Duration interval() {
    return Duration.ofMinutes(
        Math.clamp(
            options.scrubEvery().toMinutes(), INTERVAL_MIN.toMinutes(), INTERVAL_MAX.toMinutes()));
  }

  TaskMonitor monitor() {
    return monitor;
  }

  /// Returns the vault's state, or an empty result if another node is responsible for it.
  Optional<VaultState> state() {
    return isResponsible ? Optional.of(state) : Optional.empty();
  }

  /// Returns the number of defects in the newest backups.
  int missingObjects() {
    return missingObjects;
  }

  Optional<Problem> problem() {
    return state()
        .flatMap(current ->
            VaultStates.problem(
                current, target, ExpectedBackups.of(node.settings().get(), target)));
  }

  /// Runs the verifier if it is due: periodically, after a new backup, and after a confirmed jump
  /// of the time. Blocks.
  void poll() {
    var settings = node.settings().get();
    var signer = node.signer().get();
    boolean isReady = !settings.nodes().isEmpty() && signer.isPresent();
    boolean isAssigned = isLocal() || node.isLeader().getAsBoolean();
    if (!isReady || !isAssigned) {
      isResponsible = false;
      monitor.succeeded();
      return;
    }
    // Until the first run, the settings may still be replaying an earlier state.
    if (!isResponsible || !hasRun) {
      run(() -> takeOver(settings));
    }
    long now = node.clock().monotonic().millis();
    var expected = ExpectedBackups.of(settings, target);
    var policy =
        node.clock()
            .trustedTime()
            .flatMap(time -> BackupExpiry.policy(options.retention(), time, settings));
    if (isResponsible && isDue(now, expected, policy)) {
      var before = state;
      hasRun = true;
      checked = expected;
      policy.ifPresent(it -> lastRunSeconds = it.ages().nowSeconds());
      run(() -> verify(signer.get(), expected, policy));
      earliestRunMillis = now + INTERVAL_MIN.toMillis();
      nextRunMillis = needsEarlyRetry(before) ? earliestRunMillis : now + interval().toMillis();
    }
  }

  private boolean isDue(
      long nowMillis, ExpectedBackups expected, Optional<RetentionPolicy> policy) {
    if (nowMillis >= nextRunMillis || hasTimeJumped(policy)) {
      return true;
    }
    // A new backup can end a critical problem, so its verification does not wait in that case.
    boolean mayRunEarly = nowMillis >= earliestRunMillis || state.getNewestLost();
    return mayRunEarly && expected.differsFrom(checked);
  }

  private boolean hasTimeJumped(Optional<RetentionPolicy> policy) {
    if (policy.isEmpty()) {
      return false;
    }
    long elapsedSeconds = policy.get().ages().nowSeconds() - lastRunSeconds;
    return elapsedSeconds > EXTERNAL_PRUNE_INTERVAL.toSeconds();
  }

  /// A new loss may be transient, for example while a journal is being copied.
  private boolean needsEarlyRetry(VaultState before) {
    boolean hasFailed = monitor.isFailing() || !state.getFailure().isEmpty();
    boolean haveLossesChanged = !state.getLostList().equals(before.getLostList());
    boolean haveGapsChanged = !state.getGapsList().equals(before.getGapsList());
    return hasFailed || state.getNewestLost() || haveLossesChanged || haveGapsChanged;
  }

  /// Records a failure in the state. It also becomes a failing task, unless the vault's check
  /// reports a cause.
  private void run(TaskMonitor.Work work) {
    monitor.run(() -> {
      try {
        work.run();
      } catch (IOException | RuntimeException e) {
        state = VaultStates.failed(state, ExceptionText.of(e));
        if (!(target instanceof MaintainedVault.External external)
            || external.isUsable().getAsBoolean()) {
          throw e;
        }
      }
    });
  }

  /// Continues from the recorded state, after a restart or a change of leader.
  private void takeOver(Settings settings) throws IOException {
    var recorded = settings.backups().vaultStates().getOrDefault(target.name(), state);
    hasInheritedLosses |= !state.getLostList().containsAll(recorded.getLostList());
    var next = recorded.toBuilder();
    switch (target) {
      case MaintainedVault.Local local ->
          next.setReadMillis(Scrub.last(local.vault()).toEpochMilli());
      case MaintainedVault.External external -> next.setTopLevel(external.vault().isTopLevel());
    }
    state = next.build();
    isResponsible = true;
  }

  private void verify(SignerKeys signer, ExpectedBackups expected, Optional<RetentionPolicy> policy)
      throws IOException, InterruptedException {
    var vault =
        switch (target) {
          case MaintainedVault.Local local -> local.vault();
          case MaintainedVault.External external -> external.vault().open();
        };
    if (verifier == null || !verifier.serves(vault, signer)) {
      verifier = new VaultVerifier(vault, signer, pace);
      hasInheritedLosses |= state.getLostCount() > 0;
    }
    var steps = dueSteps(policy);
    Predicate<ObjectName> isWanted = isLocal() ? expected::hasOwnerOf : _ -> true;
    var report =
        verifier.run(
            new VaultVerifier.Task(
                expected.newest(), isWanted, policy, target.sources().get(), steps));
    var log = new VerificationLog(target);
    var next = VaultStates.next(state, report, expected, policy);
    if (steps.contains(Step.READ_ALL) && report.objects() > 0) {
      hasInheritedLosses = false;
      pendingReadMillis = node.clock().millis();
      log.completeRead(report);
    }
    boolean hasReadAll =
        pendingReadMillis != 0 && (report.unreadable() == 0 || report.losses().isEmpty());
    if (hasReadAll) {
      next.setReadMillis(pendingReadMillis);
      pendingReadMillis = 0;
    }
    if (steps.contains(Step.PRUNE)) {
      prunedSeconds = lastRunSeconds;
    }
    log.changes(report, state);
    state = next.build();
    missingObjects =
        report.losses().stream()
            .filter(loss -> expected.newest().containsKey(loss.point()))
            .mapToInt(loss -> loss.causes().size())
            .sum();
    if (hasReadAll && target instanceof MaintainedVault.Local local) {
      Scrub.record(local.vault(), Instant.ofEpochMilli(state.getReadMillis()));
    }
  }

  private Set<Step> dueSteps(Optional<RetentionPolicy> policy) {
    var steps = EnumSet.noneOf(Step.class);
    long readMillis = pendingReadMillis != 0 ? pendingReadMillis : state.getReadMillis();
    if (hasInheritedLosses
        || Math.abs(node.clock().millis() - readMillis) >= options.scrubEvery().toMillis()) {
      steps.add(Step.READ_ALL);
    }
    if (policy.isPresent()
        && (isLocal() || lastRunSeconds - prunedSeconds >= EXTERNAL_PRUNE_INTERVAL.toSeconds())) {
      steps.add(Step.PRUNE);
    }
    return steps;
  }
}
