package io.swarmdns.admin.steer;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SteeringUses;
import io.swarmdns.proto.SteeringUsesRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the records and steering policies that use a pool or a policy, including the records that
/// timed changes will write. Blocks.
public record SteeringUsesHandler(AdminContext context, GroupHandlerRegistry groups) {
  private static final int OWNERS_MAX = 10;

  /// Searches all placement groups, or only one group if another node forwarded the call.
  public SteeringUses find(SteeringUsesRequest request) {
    var kind = request.getPolicy() ? Kind.STEERING_POLICY : Kind.POOL;
    var key = SteeringHandler.key(kind, request.getZone(), request.getName());
    if (ForwardedCallInterceptor.group().isEmpty()) {
      return withoutHiddenZones(find(key));
    }
    return search(groups.current().group(), key);
  }

  /// The records in zones that are hidden from the caller are counted, but not listed.
  private SteeringUses withoutHiddenZones(SteeringUses uses) {
    Predicate<String> isHidden = ZoneVisibility.ofCaller(context)::mentionsHiddenZone;
    return SteeringUses.newBuilder()
        .setCount(uses.getCount())
        .addAllOwners(uses.getOwnersList().stream().filter(isHidden.negate()).toList())
        .addAllPolicies(uses.getPoliciesList().stream().filter(isHidden.negate()).toList())
        .build();
  }

  /// @throws io.grpc.StatusRuntimeException UNAVAILABLE if a placement group cannot be searched
  public SteeringUses find(SettingKey key) {
    var request =
        SteeringUsesRequest.newBuilder()
            .setName(SteeringSettings.name(key))
            .setZone(SteeringSettings.zone(key))
            .setPolicy(key.getKind() == Kind.STEERING_POLICY)
            .build();
    var uses = search(context.rootGroup(), key).toBuilder();
    for (int number : context.clusterSettings().groups().keySet()) {
      var found =
          groups
              .find(number)
              .map(held -> search(held.group(), key))
              .orElseGet(
                  () -> context.remoteGroups().call(number, node -> node.getSteeringUses(request)));
      uses.setCount(uses.getCount() + found.getCount()).addAllZones(found.getZonesList());
      found.getOwnersList().stream()
          .limit(OWNERS_MAX - uses.getOwnersCount())
          .forEach(uses::addOwners);
    }
    var settings = new SteeringSettings(context.clusterSettings());
    for (var setting : settings.all(Kind.STEERING_POLICY)) {
      var policy = setting.getSteering().getPolicy();
      if (key.getKind() == Kind.POOL
          && SteeringSettings.poolNames(policy).contains(request.getName())
          && isVisible(key, List.of(policy.getZone()))) {
        uses.addPolicies(SteeringSettings.describe(setting.getKey()));
      }
    }
    return uses.build();
  }

  private SteeringUses search(GroupContext group, SettingKey key) {
    group.catchUp();
    var uses = SteeringUses.newBuilder();
    for (var zone : group.store().current().zones()) {
      try (var version = group.store().lease(zone.id()).orElse(null)) {
        if (version != null
            && !version.get().notes().isEmpty()
            && isVisible(key, version.get().steeringScopes())) {
          long before = uses.getCount();
          count(zone.id(), sources(version.get()), key, uses);
          if (uses.getCount() > before) {
            uses.addZones(zone.id().toString());
          }
        }
      }
    }
    return uses.build();
  }

  private static List<SourceRecord> sources(ZoneVersion zone) {
    var sources = new ArrayList<>(SourceRecord.ownIn(zone));
    sources.addAll(TimedNotes.pendingSources(zone.notes()));
    return sources;
  }

  private static void count(
      ZoneId zone, List<SourceRecord> sources, SettingKey key, SteeringUses.Builder uses) {
    var counted = new HashSet<DomainName>();
    for (var source : sources) {
      if (SourcePlans.kind(source).equals(Optional.of(key.getKind()))
          && source.name().equals(SteeringSettings.name(key))
          && counted.add(source.owner())) {
        uses.setCount(uses.getCount() + 1);
        if (uses.getOwnersCount() < OWNERS_MAX) {
          uses.addOwners(SourcePlans.describe(zone, source.owner()));
        }
      }
    }
  }

  /// Whether the key's name refers to that key's setting in a zone, or will once the setting
  /// exists.
  private boolean isVisible(SettingKey key, List<String> zones) {
    var settings = new SteeringSettings(context.clusterSettings());
    return Stream.concat(zones.stream(), Stream.of(""))
        .map(zone -> SteeringSettings.key(key.getKind(), zone, SteeringSettings.name(key)))
        .filter(each -> each.equals(key) || settings.get(each).isPresent())
        .findFirst()
        .equals(Optional.of(key));
  }

  /// Returns a phrase such as `www.example.org. and 12 more`.
  public static String owners(SteeringUses uses) {
    long more = uses.getCount() - uses.getOwnersCount();
    return String.join(", ", uses.getOwnersList()) + (more == 0 ? "" : " and " + more + " more");
  }
}
