package io.swarmdns.admin.finding.guard;

import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.lookup.RemoteZoneReader;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.OwnAuthority;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.guard.GuardWarnings;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.authority.state.GuardServices.Review;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Supplies the guards with statistics, and stores their refusals in the settings, so that every
/// node reports them. Thread-safe.
public final class NodeGuardServices implements GuardServices {
  private static final Logger LOG = LoggerFactory.getLogger(NodeGuardServices.class);

  /// A client that keeps retrying causes one log entry in this interval.
  private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

  private static final int BATCH_MAX = 32;

  private final AdminContext context;
  private final NameLookups lookups;

  /// The latest unsaved state of each alert; empty to end the alert.
  private final Map<SettingKey, Optional<Setting>> unsaved = new ConcurrentHashMap<>();

  private final AtomicBoolean isSaving = new AtomicBoolean();

  public NodeGuardServices(AdminContext context, NameLookups lookups) {
    this.context = context;
    this.lookups = lookups;
  }

  /// The work is detached from the call that the current thread may be serving.
  @Override
  public Executor workers() {
    return OwnAuthority.CONTEXT.fixedContextExecutor(context.workers());
  }

  @Override
  public Review review(PlannedZones plan, Predicate<ZoneId> isReadable) {
    return new PlanReview(new StoredNames(context, lookups, Optional.empty()), plan, isReadable);
  }

  @Override
  public Optional<ZoneVersion> copyOf(ZoneId zone) {
    return new RemoteZoneReader(context).read(zone);
  }

  @Override
  public void refused(ZoneId zone, GuardEvent refusal) {
    var key =
        Settings.key(
            Kind.GUARD_REFUSAL, Protection.eventName(zone, Guard.parse(refusal.getGuard())));
    if (latest(key)
        .filter(last ->
            last.getAuthor().equals(refusal.getAuthor())
                && Math.abs(refusal.getTimeMillis() - last.getTimeMillis())
                    < REPEAT_INTERVAL.toMillis())
        .isEmpty()) {
      var setting = Setting.newBuilder().setKey(key).setGuardEvent(refusal).build();
      LOG.warn("{}", GuardWarnings.ofRefusal(setting));
      unsaved.put(key, Optional.of(setting));
    }
    startSaving();
  }

  @Override
  public void passed(ZoneId zone, Guard guard, String author) {
    var key = Settings.key(Kind.GUARD_REFUSAL, Protection.eventName(zone, guard));
    if (latest(key).filter(last -> last.getAuthor().equals(author)).isPresent()) {
      unsaved.put(key, Optional.empty());
      startSaving();
    }
  }

  private Optional<GuardEvent> latest(SettingKey key) {
    return Objects.requireNonNullElseGet(
            unsaved.get(key), () -> context.clusterSettings().get(key.getKind(), key.getName()))
        .map(Setting::getGuardEvent);
  }

  private void startSaving() {
    if (!unsaved.isEmpty() && !isSaving.getAndSet(true)) {
      workers().execute(this::saveBatch);
    }
  }

  private void saveBatch() {
    var batch = unsaved.entrySet().stream().limit(BATCH_MAX).map(Map.Entry::copyOf).toList();
    var change = SettingsChange.newBuilder();
    batch.forEach(each ->
        each.getValue().ifPresentOrElse(change::addSet, () -> change.addRemove(each.getKey())));
    try {
      if (context.settings().tryChange("change guard", _ -> Optional.of(change))
          instanceof SettingsWriter.Outcome.Failed(_, var reason)) {
        LOG.warn("cannot update the alerts about refused changes: {}", reason);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return;
    } finally {
      batch.forEach(each -> unsaved.remove(each.getKey(), each.getValue()));
      isSaving.set(false);
    }
    startSaving();
  }
}
