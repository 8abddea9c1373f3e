package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Broken;
import io.swarmdns.authority.catalog.CatalogContent.Sound;
import io.swarmdns.authority.submit.GroupParts;
import io.swarmdns.authority.submit.SettingsDoor;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.CatalogStanding;
import io.swarmdns.proto.CatalogTemplate;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does what the catalogs say that are followed, for those whose zones this node leads, and writes
/// down how they stand. Blocks; belongs to one thread at a time.
final class FollowedCatalogs {
  private static final Logger LOG = LoggerFactory.getLogger(FollowedCatalogs.class);

  /// Zones listed by a catalog at most: each needs up to three of the swarm's settings.
  private static final int MEMBERS_MAX = Settings.COUNT_MAX / 4;

  private final Surroundings node;
  private final SourceSteps steps;

  /// How catalogs stood by the last version that was looked at.
  private final Map<DomainName, CatalogStanding> known = new HashMap<>();

  FollowedCatalogs(Surroundings node) {
    this.node = node;
    steps = new SourceSteps(node.settings());
  }

  /// @param all whether those are looked at, too, that have no new version
  void look(boolean all) throws InterruptedException {
    if (all) {
      known.clear();
    }
    for (var followed : node.swarm().all(Kind.FOLLOWED_CATALOG)) {
      var catalog = DomainName.parse(followed.getKey().getName());
      var group = node.leading(catalog);
      if (group.isPresent()) {
        look(catalog, group.get(), followed.getFollowedCatalog().getRemovalsAllowed());
      } else {
        known.remove(catalog);
      }
    }
  }

  private void look(DomainName catalog, GroupParts group, int removalsAllowed)
      throws InterruptedException {
    try (var held = group.store().lease(catalog).orElse(null)) {
      var before = Optional.ofNullable(known.get(catalog));
      if (held == null
          || before.filter(last -> last.getSerial() == held.get().serial()).isPresent()) {
        return;
      }
      known.remove(catalog); // until all is done once more, whatever gets in between
      int serial = held.get().serial();
      var part = changed(group, held.get(), before);
      if (part.isPresent()) {
        follow(catalog, part.get(), serial, removalsAllowed);
        return;
      }
      switch (CatalogReader.read(held.get())) {
        case Broken(var why) -> fail(catalog, serial, why);
        case Sound(var members) when members.size() > MEMBERS_MAX ->
            fail(catalog, serial, "it lists more than " + MEMBERS_MAX + " zones");
        case Sound(var members) ->
            follow(
                catalog, CatalogPart.all(node.swarm(), catalog, members), serial, removalsAllowed);
      }
    }
  }

  private Optional<CatalogPart> changed(
      GroupParts group, ZoneVersion zone, Optional<CatalogStanding> before)
      throws InterruptedException {
    var last =
        before.filter(known -> known.getProblem().isEmpty() && known.getRemovalsWaiting() == 0);
    if (last.isEmpty()) {
      return Optional.empty();
    }
    return group
        .state()
        .changesBetween(zone.origin(), last.get().getSerial(), zone.serial())
        .flatMap(changes ->
            CatalogPart.changed(
                node.swarm(), zone, new OwnerLookup(group.store().hasher()), changes, last.get()));
  }

  private void fail(DomainName catalog, int serial, String why) throws InterruptedException {
    var members = CatalogPart.all(node.swarm(), catalog, Map.of()).before();
    tell(catalog, members.toBuilder().setSerial(serial).setProblem(why).build());
  }

  private void follow(DomainName catalog, CatalogPart part, int serial, int removalsAllowed)
      throws InterruptedException {
    var swarm = node.swarm();
    var source = swarm.primarySource(catalog);
    if (source.isEmpty()) {
      fail(
          catalog,
          serial,
          "it comes from no primary, and so nobody knows where its members come from: swarmctl"
              + " catalog follow "
              + catalog
              + " --from ADDRESS");
      return;
    }
    var plan =
        CatalogPlan.of(
            part.members(),
            new MemberTerms(
                catalog,
                source.get(),
                templates(swarm),
                zone -> GroupPlacement.groupFor(swarm, zone.toString())),
            new CatalogPlan.Here(
                part.own(),
                part.before().getMembers(),
                swarm::primarySource,
                zone -> node.places().groupOf(zone).isPresent(),
                name -> swarm.get(Kind.FOLLOWED_CATALOG, name).isPresent(),
                removalsAllowed));
    boolean isMade = steps.make("catalog " + catalog, plan.steps());
    if (removalsAllowed > 0 && plan.removalsWaiting() == 0) {
      steps.endAllowance(catalog);
    }
    tell(catalog, part.after(catalog, plan).setSerial(serial).build());
    if (!isMade) {
      known.remove(catalog); // and once more
    }
  }

  private static Map<String, CatalogTemplate> templates(Settings swarm) {
    return swarm.all(Kind.CATALOG_TEMPLATE).stream()
        .collect(
            Collectors.toMap(setting -> setting.getKey().getName(), Setting::getCatalogTemplate));
  }

  private void tell(DomainName catalog, CatalogStanding standing) throws InterruptedException {
    known.put(catalog, standing);
    var key = Settings.key(Kind.CATALOG_STANDING, catalog.toString());
    var before = node.swarm().get(Kind.CATALOG_STANDING, catalog.toString());
    var told = before.map(Setting::getCatalogStanding).orElse(CatalogStanding.getDefaultInstance());
    if (before.isPresent() && told.equals(standing)) {
      return;
    }
    log(catalog, told, standing);
    var setting = Setting.newBuilder().setKey(key).setCatalogStanding(standing);
    var outcome =
        node.settings()
            .attempt(
                "catalog " + catalog,
                _ -> Optional.of(SettingsChange.newBuilder().addSet(setting)));
    if (outcome instanceof SettingsDoor.Outcome.NotMade) {
      known.remove(catalog); // and once more
    }
  }

  private static void log(DomainName catalog, CatalogStanding before, CatalogStanding now) {
    if (!now.getProblem().isEmpty() && !now.getProblem().equals(before.getProblem())) {
      LOG.error("catalog {} changes nothing here: {}", catalog, now.getProblem());
    }
    if (now.getRemovalsWaiting() > 0 && now.getRemovalsWaiting() != before.getRemovalsWaiting()) {
      LOG.error("{}", CatalogTexts.removalsWaiting(catalog.toString(), now));
    }
    if (now.getWarningCount() > 0 && !now.getWarningsList().equals(before.getWarningsList())) {
      LOG.warn(
          "catalog {} lists {} zones that it does not get, such as: {}",
          catalog,
          now.getWarningCount(),
          String.join("; ", now.getWarningsList()));
    }
  }
}
