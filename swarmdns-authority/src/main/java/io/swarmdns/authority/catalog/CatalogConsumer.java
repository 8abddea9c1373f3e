package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Broken;
import io.swarmdns.authority.catalog.CatalogContent.Valid;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.CatalogStanding;
import io.swarmdns.proto.CatalogTemplate;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The catalog consumer (RFC 9432). Applies each followed catalog to its member zones, provided
/// that this node leads the catalog zone's placement group. Stores the catalog's status in the
/// cluster's settings. Blocks; not thread-safe.
final class CatalogConsumer {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogConsumer.class);

  /// The maximum number of member zones in a catalog. Each member needs up to four entries in the
  /// cluster's settings.
  private static final int MEMBERS_MAX = Settings.COUNT_MAX / 4;

  private final JobContext context;
  private final CatalogPlanWriter writer;

  /// The status of each catalog as of the last version that was processed.
  private final Map<ZoneId, CatalogStanding> statuses = new HashMap<>();

  /// The members of each catalog that were refused because of a name clash.
  private final Map<ZoneId, Set<ZoneId>> refused = new HashMap<>();

  private final AtomicBoolean nameReleased = new AtomicBoolean();

  CatalogConsumer(JobContext context) {
    this.context = context;
    writer = new CatalogPlanWriter(context.settings());
  }

  /// Records that a zone or a setting has been removed, which can end a name clash. Thread-safe.
  void onNameReleased() {
    nameReleased.set(true);
  }

  /// @param all whether to also process catalogs that have an unchanged serial
  void sync(boolean all) throws InterruptedException {
    if (all) {
      statuses.clear();
    }
    refused.keySet().retainAll(statuses.keySet());
    if (nameReleased.getAndSet(false)) {
      refused.forEach((catalog, zones) -> {
        if (zones.stream().anyMatch(new MemberNames(context, catalog)::isFree)) {
          statuses.remove(catalog);
        }
      });
    }
    for (var followed : context.cluster().all(Kind.FOLLOWED_CATALOG)) {
      var catalog = ZoneId.parse(followed.getKey().getName());
      var group = context.ledGroup(catalog);
      if (group.isPresent()) {
        sync(catalog, group.get(), followed.getFollowedCatalog().getRemovalsAllowed());
      } else {
        statuses.remove(catalog);
      }
    }
  }

  private void sync(ZoneId catalog, GroupContext group, int removalsAllowed)
      throws InterruptedException {
    try (var held = group.store().lease(catalog).orElse(null)) {
      var before = Optional.ofNullable(statuses.get(catalog));
      if (held == null
          || before.filter(last -> last.getSerial() == held.get().serial()).isPresent()) {
        return;
      }
      statuses.remove(catalog); // If this run fails, the next run synchronizes the whole catalog.
      int serial = held.get().serial();
      var part = incrementalScope(group, held.get(), before);
      if (part.isPresent()) {
        apply(catalog, part.get(), serial, removalsAllowed);
        return;
      }
      refused.remove(catalog);
      switch (CatalogReader.read(held.get())) {
        case Broken(var reason) -> markBroken(catalog, serial, reason);
        case Valid(var members) when members.size() > MEMBERS_MAX ->
            markBroken(
                catalog,
                serial,
                "the catalog lists more than the maximum of " + MEMBERS_MAX + " member zones");
        case Valid(var members) ->
            apply(
                catalog,
                CatalogSyncScope.all(context.cluster(), catalog, members),
                serial,
                removalsAllowed);
      }
    }
  }

  private Optional<CatalogSyncScope> incrementalScope(
      GroupContext group, ZoneVersion zone, Optional<CatalogStanding> before)
      throws InterruptedException {
    var last =
        before.filter(known -> known.getProblem().isEmpty() && known.getRemovalsWaiting() == 0);
    if (last.isEmpty()) {
      return Optional.empty();
    }
    return group
        .state()
        .changesBetween(zone.id(), last.get().getSerial(), zone.serial())
        .flatMap(changes ->
            CatalogSyncScope.changed(
                context.cluster(),
                zone,
                new OwnerLookup(group.store().hasher()),
                changes,
                last.get()));
  }

  private void markBroken(ZoneId catalog, int serial, String reason) throws InterruptedException {
    var members = CatalogSyncScope.all(context.cluster(), catalog, Map.of()).previousStatus();
    saveStatus(catalog, members.toBuilder().setSerial(serial).setProblem(reason).build());
  }

  private void apply(ZoneId catalog, CatalogSyncScope part, int serial, int removalsAllowed)
      throws InterruptedException {
    var cluster = context.cluster();
    var source = cluster.primarySource(catalog);
    if (source.isEmpty()) {
      markBroken(
          catalog,
          serial,
          "the catalog has no primary server from which to transfer its"
              + " member zones; set one with: swarmctl catalog follow "
              + ShellCommand.word(catalog)
              + " --from ADDRESS");
      return;
    }
    var names = new MemberNames(context, catalog);
    var plan =
        CatalogPlan.of(
            part.members(),
            new MemberZoneConfig(
                catalog,
                source.get(),
                templates(cluster),
                zone -> GroupPlacement.groupFor(cluster, zone.toString())),
            new CatalogPlan.LocalState(
                part.sources(),
                part.previousStatus().getMembers(),
                cluster::primarySource,
                names::isTaken,
                name -> cluster.get(Kind.FOLLOWED_CATALOG, name).isPresent(),
                removalsAllowed));
    if (context.isPrivate(catalog)) {
      var members =
          Stream.concat(
              part.sources().keySet().stream(), plan.steps().stream().map(CatalogPlan.Step::zone));
      writer.makePrivate("catalog " + catalog, members);
    }
    boolean isMade = writer.apply("catalog " + catalog, plan.steps(), names::isUndeletedMember);
    refused.computeIfAbsent(catalog, _ -> new HashSet<>()).addAll(plan.refused());
    if (removalsAllowed > 0 && plan.removalsWaiting() == 0) {
      writer.clearRemovalAllowance(catalog);
    }
    saveStatus(catalog, part.statusAfter(catalog, plan).setSerial(serial).build());
    if (!isMade) {
      statuses.remove(catalog); // Retry in the next run.
    }
  }

  private static Map<String, CatalogTemplate> templates(Settings cluster) {
    return cluster.all(Kind.CATALOG_TEMPLATE).stream()
        .collect(
            Collectors.toMap(setting -> setting.getKey().getName(), Setting::getCatalogTemplate));
  }

  private void saveStatus(ZoneId catalog, CatalogStanding status) throws InterruptedException {
    statuses.put(catalog, status);
    var key = Settings.key(Kind.CATALOG_STANDING, catalog.toString());
    var before = context.cluster().get(Kind.CATALOG_STANDING, catalog.toString());
    var saved =
        before.map(Setting::getCatalogStanding).orElse(CatalogStanding.getDefaultInstance());
    if (before.isPresent() && saved.equals(status)) {
      return;
    }
    log(catalog, saved, status);
    var setting = Setting.newBuilder().setKey(key).setCatalogStanding(status);
    var outcome =
        context
            .settings()
            .tryChange(
                "catalog " + catalog,
                _ -> Optional.of(SettingsChange.newBuilder().addSet(setting)));
    if (outcome instanceof SettingsWriter.Outcome.Failed) {
      statuses.remove(catalog); // Retry in the next run.
    }
  }

  private static void log(ZoneId catalog, CatalogStanding before, CatalogStanding now) {
    if (!now.getProblem().isEmpty() && !now.getProblem().equals(before.getProblem())) {
      LOG.error(
          "catalog {} cannot be applied, so its member zones are left unchanged: {}",
          catalog,
          now.getProblem());
    }
    if (now.getRemovalsWaiting() > 0 && now.getRemovalsWaiting() != before.getRemovalsWaiting()) {
      LOG.error("{}", CatalogWarnings.removalsWaiting(catalog.toString(), now).text());
    }
    if (now.getWarningCount() > 0 && !now.getWarningsList().equals(before.getWarningsList())) {
      LOG.warn(
          "catalog {} lists {} zones that conflict with"
              + " existing zones and are ignored, including: {}",
          catalog,
          now.getWarningCount(),
          String.join("; ", now.getWarningsList()));
    }
  }
}
