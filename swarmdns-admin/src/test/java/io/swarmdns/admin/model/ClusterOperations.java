package io.swarmdns.admin.model;

import static io.swarmdns.testkit.time.AlwaysTrustedClock.trustedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.submit.DeletedZoneExpiry;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.DrainTargetsRequest;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.OfferCatalogRequest;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SigningPolicySetting;
import io.swarmdns.proto.ZoneRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The operations on the nodes, the logs and the settings that belong to no zone.
final class ClusterOperations {
  private static final List<String> TARGETS = List.of("203.0.113.1", "203.0.113.2", "203.0.113.3");
  private static final Set<Kind> KEY_USERS =
      Set.of(Kind.GRANT, Kind.SECONDARY, Kind.CATALOG_TEMPLATE, Kind.VIEW);
  private static final long LAG_MILLIS = 100;

  private ClusterOperations() {}

  static void setUp(Step step) {
    var zones = " zones: " + Step.list(Model.ZONES);
    step.call(
        AdminBlockingStub::putView,
        PutViewRequest.class,
        "view {name: 'office' clients {network: '10.0.0.0/8'}}");
    for (var verb : List.of("QUERY", "TRANSFER", "UPDATE")) {
      step.call(
          AdminBlockingStub::addGrant,
          Grant.class,
          "verbs: " + verb + " networks: ['10.1.0.0/16', '172.16.0.0/16']" + zones);
    }
    step.call(
        AdminBlockingStub::createApiKey, ApiKey.class, "name: 'scoped' level: EDITOR" + zones);
    step.call(
        AdminBlockingStub::setSigningPolicy,
        SigningPolicySetting.class,
        "name: 'hashed' policy {denial: NSEC3}");
    step.model.pool = step.oneIn(2) ? Set.of(Model.UNCHECKED) : Set.of();
    changePool(step);
    // A large policy is stored once per zone.
    var networks =
        IntStream.range(0, step.oneIn(4) ? 0 : 40)
            .mapToObj(",198.18.%d.0/24"::formatted)
            .collect(Collectors.joining());
    step.dryRunAndCall(
        AdminBlockingStub::applySteering,
        ApplySteeringRequest.class,
        "pools {name: 'office' targets {address: '%s'}} pools {name: 'standby' targets {address: '%s'}} policies {name: 'geo' rules {match: 'network=10.0.0.0/8%s' pools: 'office'} default_pools: ['web', 'standby']}"
            .formatted(Model.OFFICE_ADDRESS, Model.STANDBY_ADDRESS, networks));
  }

  static void changePool(Step step) {
    step.model.pool =
        Stream.concat(
                step.some(TARGETS).stream(),
                step.model.pool.stream().filter(Model.UNCHECKED::equals))
            .collect(Collectors.toCollection(TreeSet::new));
    step.call(
        AdminBlockingStub::putPool,
        PutPoolRequest.class,
        "pool {name: 'web' check {url: 'tcp://:80'} targets: %s}"
            .formatted(step.model.pool.stream().map("{address: '%s'}"::formatted).toList()));
  }

  /// Starts or ends a drain, of the cluster or of one zone.
  static void toggleDrain(Step step) {
    var id =
        step.oneIn(3)
            ? step.pick(List.of(Model.BASE, Model.OTHER), step.model.zones::containsKey)
            : "";
    var name =
        step.pick(
            List.of("web", "web", TARGETS.getFirst(), TARGETS.getLast(), Model.STANDBY_ADDRESS));
    toggleDrain(step, id, name);
  }

  /// @param id the zone, or empty for the cluster
  static void toggleDrain(Step step, String id, String name) {
    var drains = new TreeSet<>(id.isEmpty() ? step.model.drains : step.model.zone(id).drains);
    var request = "targets: '%s' zone: '%s'".formatted(name, id);
    if (drains.remove(name)) {
      step.dryRunAndCall(AdminBlockingStub::undrainTargets, DrainTargetsRequest.class, request);
    } else {
      drains.add(name);
      step.dryRunAndCall(
          AdminBlockingStub::drainTargets, DrainTargetsRequest.class, request + " reason: 'test'");
    }
    if (id.isEmpty()) {
      step.model.drains = drains;
    } else {
      step.model.zone(id).drains = drains;
    }
  }

  static void failTarget(Step step) {
    step.model.downTarget = step.pick(TARGETS);
    step.note(step.model.downTarget);
  }

  /// Adds or removes several settings, bypassing the handlers' checks as a concurrent request does.
  /// The leader must keep the references to the TSIG key valid.
  static void toggleSettings(Step step) throws InterruptedException {
    var change = SettingsChange.newBuilder().setRemovesOnlyUnused(true);
    var settings = step.model.settings;
    for (var sample : SettingSamples.ALL) {
      var key = sample.setting().getKey();
      boolean isAbsent = !settings.containsKey(key);
      if (step.oneIn(3) != (isAbsent && key.getKind() == Kind.TSIG_KEY)) {
        step.note(key.getKind());
        if (isAbsent) {
          settings.put(key, sample.setting());
          change.addSet(sample.setting());
        } else {
          settings.remove(key);
          change.addRemove(key);
        }
      }
    }
    var kinds = settings.keySet().stream().map(SettingKey::getKind).toList();
    step.mustRefuseIf(!kinds.contains(Kind.TSIG_KEY) && !Collections.disjoint(kinds, KEY_USERS));
    if (step.at.context.settings().tryChange("test", _ -> Optional.of(change))
        instanceof SettingsWriter.Outcome.Failed failed) {
      step.refused(failed);
    }
    step.accepted();
  }

  static void offerCatalog(Step step) {
    step.model.offersCatalog = true;
    step.call(
        AdminBlockingStub::offerCatalog,
        OfferCatalogRequest.class,
        "origin: '" + Model.OFFERED_CATALOG + "'");
  }

  /// Follows a catalog, whose only member comes and goes.
  static void followCatalog(Step step) throws IOException {
    var model = step.model;
    var primary = step.cluster.primary;
    var origin = "origin: '" + Model.FOLLOWED_CATALOG + "'";
    model.hasMember = !model.hasMember;
    primary.serve(Model.MEMBER, ZoneOperations.apex(1));
    primary.serve(
        Model.FOLLOWED_CATALOG,
        ZoneOperations.apex(step.cluster.nextPrimarySerial())
            + "version 0 TXT 2\n"
            + (model.hasMember ? "one.zones 0 PTR " + Model.MEMBER : ""));
    if (model.followsCatalog) {
      step.call(AdminBlockingStub::refreshZone, ZoneRequest.class, origin);
    } else {
      step.call(
          AdminBlockingStub::followCatalog,
          FollowCatalogRequest.class,
          "source {%s addresses: '%s' group: %d}"
              .formatted(origin, primary.address(), step.random.nextInt(2)));
    }
    model.followsCatalog = true;
  }

  static void snapshot(Step step) throws IOException {
    for (var group : step.at.groups.values()) {
      if (group.state.position().index() >= 0) {
        group.log.takeSnapshot();
      }
    }
  }

  /// Merges the recent edits of all zones into their images.
  static void compact(Step step) {
    step.at
        .groups
        .values()
        .forEach(
            group -> group.store.current().zones().forEach(zone -> group.store.fold(zone.id())));
  }

  static void restart(Step step) throws Exception {
    step.cluster.restart(step.at.name);
  }

  static void changeLeader(Step step) {
    int group = step.random.nextInt(ModelCluster.LAST_GROUP);
    step.note("group " + group);
    step.cluster.log(group).elect(otherThan(step.cluster.log(group).leader()));
  }

  private static String otherThan(String node) {
    return node.equals("n1") ? "n2" : "n1";
  }

  /// Some repairs need two runs.
  static void cleanUp(Step step) {
    step.at.cleanUp();
    step.at.cleanUp();
  }

  /// Confirms a jump of the time beyond the retention of all deleted zones.
  static void expireDeleted(Step step) throws InterruptedException {
    var node = step.cluster.holder().node;
    long nowMillis = node.context.clock().millis();
    long laterMillis = nowMillis + Duration.ofDays(31).toMillis();
    var expiry =
        new DeletedZoneExpiry(
            RetentionTime.start(nowMillis, nowMillis).confirm(laterMillis), trustedAt(laterMillis));
    for (int number : node.groups.keySet()) {
      var group = node.context.groups().apply(number).orElseThrow();
      node.context
          .settings(group)
          .change("test", _ -> Optional.of(DeletedZoneExpiry.removal(expiry.zones(group.state()))));
      assertEquals(List.of(), group.state().deletedZones());
    }
    step.model.deleted.clear();
  }

  /// Releases a zone and edits it at once, while the other node's copy of group 0 lags.
  static void releaseWithLag(Step step) throws Exception {
    var id = step.zone(zone -> zone.isSecondary);
    var leader = step.cluster.log(0).leader();
    var lagging = step.cluster.node(otherThan(leader)).node.log;
    step.at = step.cluster.node(leader).node;
    lagging.pause();
    ZoneOperations.release(step);
    var resumed =
        step.at.context.timer().schedule(lagging::resume, LAG_MILLIS, TimeUnit.MILLISECONDS);
    if (step.oneIn(2)) {
      step.edit(id, "operations {operations {remove_name: 'absent'}}");
    } else {
      ZoneOperations.exportAndImport(step);
    }
    resumed.get();
  }
}
