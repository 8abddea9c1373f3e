package io.swarmdns.authority.delegation;

import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.JobScheduler.KeyedJob;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.ManagedDelegation.Stage;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Keeps managed delegations current. Thread-safe.
///
/// The two zones can be in different placement groups, so their leaders communicate through the
/// delegation's setting. The child's leader stores the required records in the setting, and the
/// parent's leader makes the parent zone match it. Both jobs are keyed by the child zone.
public final class DelegationJob implements GroupEvents.Listener {
  private static final int CONCURRENT_MAX = 8;
  private static final Duration RETRY = Duration.ofSeconds(2);

  /// Limits how often a busy child zone is read.
  private static final Duration BATCH_DELAY = Duration.ofMillis(100);

  /// Limits how often the default delegations in a busy parent zone are compared.
  private static final Duration PARENT_DELAY = Duration.ofSeconds(1);

  /// No event announces the end of every obstacle, such as the conversion of a zone in another
  /// group.
  private static final Duration OBSTACLE_INTERVAL = Duration.ofSeconds(30);

  /// Finds the edits that were already in flight when the setting was created.
  private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(10);

  /// The rejections that a retry can overcome.
  private static final Set<Refused.Kind> TRANSIENT =
      Set.of(
          Refused.Kind.PRECONDITION,
          Refused.Kind.STALE,
          Refused.Kind.MOVING,
          Refused.Kind.OVERLOADED,
          Refused.Kind.NO_LEADER);

  private final JobContext context;
  private final ChildSides children;
  private final DelegationRules rules;
  private final KeyedJob<ZoneId> childJob;
  private final KeyedJob<ZoneId> parentJob;
  private final KeyedJob<ZoneId> editedParents;

  public DelegationJob(JobContext context, ParentZones parents) {
    this.context = context;
    children = new ChildSides(parents);
    rules = new DelegationRules(parents);
    // One run at a time, because the leader prepares no edit while a settings change is in flight.
    childJob = context.scheduler().addKeyedJob("child zones", 1, RETRY, this::describeChild);
    parentJob =
        context.scheduler().addKeyedJob("delegations", CONCURRENT_MAX, RETRY, this::updateParent);
    editedParents = context.scheduler().addKeyedJob("parent zones", 1, RETRY, this::checkDefaults);
  }

  public void start() {
    context
        .rootGroup()
        .state()
        .subscribeSettings((_, keys) -> keys.forEach(this::onSettingChanged));
    context.events().subscribe(this);
  }

  private void onSettingChanged(SettingKey key) {
    switch (key.getKind()) {
      case DELEGATION -> {
        var child = ZoneId.parse(key.getName());
        scheduleChild(child);
        parentJob.schedule(child, isLeftToCreator(child) ? RETRY : Duration.ZERO);
      }
      case PLACED_ZONE -> scheduleNew(ZoneId.parse(key.getName()));
      case SIGNED_ZONE -> scheduleChild(ZoneId.parse(key.getName()));
      case SIGNING_POLICY -> context.zonesWith(Kind.DELEGATION).forEach(this::scheduleChild);
      case ZONE_PROTECTION, PRIMARY_SOURCE -> scheduleParent(ZoneId.parse(key.getName()));
      default -> {}
    }
  }

  @Override
  public void zoneArrived(ZoneVersion zone) {
    scheduleChild(zone.id());
    scheduleParent(zone.id());
  }

  @Override
  public void zoneChanged(
      int group, ZoneId zone, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    if (before == null) {
      scheduleNew(zone);
    }
    if (context.events().leads(group)) {
      scheduleChild(zone);
      if (!new DelegationSettings(context.cluster()).in(zone).isEmpty()) {
        editedParents.scheduleWithin(zone, PARENT_DELAY);
      }
      // An overlay can lose its override marks without a change of its records.
      if (before == null || before.isOverlay()) {
        scheduleParent(zone);
      }
    }
  }

  private void scheduleChild(ZoneId zone) {
    if (context.cluster().get(Kind.DELEGATION, zone).isPresent()) {
      childJob.scheduleWithin(zone, BATCH_DELAY);
    }
  }

  private void scheduleNew(ZoneId zone) {
    if (context.cluster().get(Kind.DELEGATION, zone).isPresent() && !isLeftToCreator(zone)) {
      parentJob.schedule(zone, Duration.ZERO);
    }
  }

  /// `swarmctl` writes the first records of a requested delegation itself, so that it can show
  /// them.
  private boolean isLeftToCreator(ZoneId child) {
    return context
        .cluster()
        .get(Kind.DELEGATION, child)
        .map(Setting::getDelegation)
        .filter(delegation -> delegation.getAwaitsCreation() && !delegation.getByDefault())
        .isPresent();
  }

  private Duration checkDefaults(ZoneId parent) {
    new DelegationSettings(context.cluster())
        .in(parent).stream()
            .filter(setting -> setting.getDelegation().getByDefault())
            .forEach(
                setting -> parentJob.schedule(DelegationSettings.child(setting), Duration.ZERO));
    return JobScheduler.NEVER;
  }

  private void scheduleParent(ZoneId zone) {
    for (var setting : new DelegationSettings(context.cluster()).in(zone)) {
      parentJob.schedule(DelegationSettings.child(setting), Duration.ZERO);
    }
  }

  private Duration describeChild(ZoneId child) throws InterruptedException {
    var group = context.ledGroup(child);
    if (group.isEmpty()) {
      return JobScheduler.NEVER;
    }
    if (!change(now -> childChange(now, child, group.get()))) {
      return RETRY;
    }
    boolean waits =
        new DelegationSettings(context.cluster())
            .of(child)
            .filter(it -> it.getChild().getEndangeredCount() > 0)
            .isPresent();
    return waits ? OBSTACLE_INTERVAL : JobScheduler.NEVER;
  }

  /// The change depends on the signing state, so that a lagging leader cannot request old keys.
  private Optional<SettingsChange.Builder> childChange(
      Settings now, ZoneId child, GroupContext group) {
    var setting = now.get(Kind.DELEGATION, child).filter(DelegationSettings::isActive);
    var side = setting.flatMap(_ -> children.held(child, group, now));
    if (side.isEmpty() || side.get().equals(setting.orElseThrow().getDelegation().getChild())) {
      return Optional.empty();
    }
    var change =
        replacement(setting.get(), next -> next.setChild(side.get())).addExpected(setting.get());
    now.get(Kind.SIGNED_ZONE, child)
        .ifPresentOrElse(
            change::addExpected,
            () -> change.addAbsent(Settings.key(Kind.SIGNED_ZONE, child.toString())));
    return Optional.of(change);
  }

  private Duration updateParent(ZoneId child) throws InterruptedException {
    var setting = context.cluster().get(Kind.DELEGATION, child).orElse(null);
    var group =
        Optional.ofNullable(setting)
            .flatMap(it -> context.ledGroup(ZoneId.parse(it.getDelegation().getParent())));
    if (setting == null || group.isEmpty()) {
      return JobScheduler.NEVER;
    }
    var delegation = setting.getDelegation();
    return switch (delegation.getStage()) {
      case ACTIVE -> {
        if (new ParentUpdate(group.get(), child, delegation).isEditedDefault()) {
          yield change(SettingsWriter.ifCurrent(setting, removal(setting)))
              ? JobScheduler.NEVER
              : RETRY;
        }
        var obstacle = obstacle(child, delegation);
        yield obstacle.isPresent() ? record(setting, obstacle.get()) : write(setting, group.get());
      }
      case REMOVING -> write(setting, group.get());
      case RESUMING -> resume(setting);
      case REMOVED, UNRECOGNIZED -> JobScheduler.NEVER;
    };
  }

  /// The author of an undeletion needs no access to the parent zone, and so must not replace a
  /// delegation that was added meanwhile.
  private Duration resume(Setting setting) throws InterruptedException {
    var child = DelegationSettings.child(setting);
    var parent = ZoneId.parse(setting.getDelegation().getParent());
    var side = rules.parents().sides().held(parent, child);
    if (side.isEmpty() || context.locator().groupOf(child).isEmpty()) {
      return RETRY;
    }
    var delegation = setting.getDelegation();
    var records = delegation.getAwaitsCreation() ? children.read(child) : delegation.getChild();
    if (delegation.getAwaitsCreation() && records.getRrsetsCount() == 0) {
      return RETRY; // The name is only reserved so far.
    }
    boolean isRequested = delegation.getAwaitsCreation() && !delegation.getByDefault();
    boolean isFree =
        (isRequested || !side.get().getDelegates()) && rules.obstacle(parent, child).isEmpty();
    var change =
        isFree
            ? replacement(
                setting,
                next ->
                    next.setStage(Stage.ACTIVE)
                        .clearAwaitsCreation()
                        .clearWritten()
                        .setChild(records))
            : removal(setting);
    return change(SettingsWriter.ifCurrent(setting, change)) ? JobScheduler.NEVER : RETRY;
  }

  private Duration write(Setting setting, GroupContext group) throws InterruptedException {
    var child = DelegationSettings.child(setting);
    var update = new ParentUpdate(group, child, setting.getDelegation());
    var changes = update.changes();
    if (changes.isEmpty()) {
      return record(setting, "");
    }
    // An outdated setting could bring back a DS record whose key is about to be removed.
    context.rootGroup().catchUp();
    if (!context.cluster().get(Kind.DELEGATION, child).equals(Optional.of(setting))) {
      return Duration.ZERO;
    }
    return switch (update.submit(changes, context.random())) {
      case EditOutcome.Committed _ -> record(setting, "");
      case EditOutcome.Rejected(var refused) when !TRANSIENT.contains(refused.getKind()) ->
          record(setting, Refusals.text(refused));
      case EditOutcome outcome -> {
        TaskMonitor.failRun("cannot update the delegation of " + child + ": " + outcome.text());
        yield RETRY;
      }
    };
  }

  /// A missing child zone keeps its records, because only its deletion proves that it is gone.
  private Optional<String> obstacle(ZoneId child, ManagedDelegation delegation) {
    return context.locator().groupOf(child).isEmpty()
        ? Optional.of("the zone does not exist, but is not known to have been deleted")
        : rules.obstacle(ZoneId.parse(delegation.getParent()), child);
  }

  /// Stores the result of an update, and returns the delay until the next one.
  private Duration record(Setting setting, String obstacle) throws InterruptedException {
    var delegation = setting.getDelegation();
    Optional<SettingsChange.Builder> change;
    if (obstacle.isEmpty() && delegation.getStage() == Stage.REMOVING) {
      // A new zone of the same name does not inherit the delegation.
      boolean isReplaced = context.locator().groupOf(DelegationSettings.child(setting)).isPresent();
      change =
          Optional.of(
              isReplaced
                  ? removal(setting)
                  : replacement(
                      setting, next -> next.setStage(Stage.REMOVED).clearChild().clearObstacle()));
    } else if (obstacle.isEmpty()
        && delegation.getByDefault()
        && !delegation.getWritten().equals(delegation.getChild())) {
      change =
          Optional.of(
              replacement(setting, next -> next.clearObstacle().setWritten(next.getChild())));
    } else if (obstacle.equals(delegation.getObstacle())) {
      change = Optional.empty();
    } else {
      change = Optional.of(replacement(setting, next -> next.setObstacle(obstacle)));
    }
    // A concurrent change of the setting causes another run.
    if (change.isPresent() && !change(SettingsWriter.ifCurrent(setting, change.get()))) {
      return RETRY;
    }
    return obstacle.isEmpty() ? RECHECK_INTERVAL : OBSTACLE_INTERVAL;
  }

  private static SettingsChange.Builder removal(Setting setting) {
    return SettingsChange.newBuilder().addRemove(setting.getKey());
  }

  private static SettingsChange.Builder replacement(
      Setting setting, UnaryOperator<ManagedDelegation.Builder> edit) {
    return SettingsChange.newBuilder()
        .addSet(setting.toBuilder().setDelegation(edit.apply(setting.getDelegation().toBuilder())));
  }

  private boolean change(Function<Settings, Optional<SettingsChange.Builder>> decide)
      throws InterruptedException {
    return context.settings().tryChange(ParentUpdate.AUTHOR, decide)
        instanceof SettingsWriter.Outcome.Committed;
  }
}
