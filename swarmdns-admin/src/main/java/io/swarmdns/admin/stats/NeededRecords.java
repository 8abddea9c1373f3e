package io.swarmdns.admin.stats;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.guard.EffectText;
import io.swarmdns.authority.guard.ZoneNeighbours;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetUsage;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.usage.ResponseClass;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Completes the definition of "in use" for listings, previews and guards: an RRset is in use if it
/// has answered, or if a record in use needs it. Blocks; not thread-safe.
public final class NeededRecords {
  /// Each step searches one zone's references, and requests the statistics of all nodes.
  private static final int STEPS_MAX = 100;

  private static final int DEPTH_MAX = 8;

  private final AdminContext context;
  private final RRsetReferences references;
  private final Predicate<ZoneId> isReadable;

  private final long sinceMillis;

  /// The origins of all zones; filled on first use.
  private final NavigableSet<DomainName> origins = new TreeSet<>();

  private int steps;

  /// @param isReadable selects the zones whose records may be named to the caller

  public NeededRecords(
      AdminContext context,
      RRsetReferences references,
      long sinceMillis,
      Predicate<ZoneId> isReadable) {
    this.context = context;
    this.references = references;
    this.sinceMillis = Math.max(0, sinceMillis);
    this.isReadable = isReadable;
  }

  /// Adds `needed_by` to the usage of the RRsets that have not answered in the period.
  public Map<RRsetKey, RRsetUsage> complete(ZoneId zone, Map<RRsetKey, RRsetUsage> usage)
      throws InterruptedException {
    steps = 0;
    var completed = new HashMap<>(usage);
    needs(zone, idle(usage), 0)
        .forEach((rrset, user) ->
            completed.computeIfPresent(
                rrset,
                (_, known) -> known.toBuilder().setNeededBy(user).setRequired(true).build()));
    return completed;
  }

  private Set<RRsetKey> idle(Map<RRsetKey, RRsetUsage> usage) {
    return usage.entrySet().stream()
        .filter(each ->
            each.getValue().getLastQueryMillis() <= sinceMillis && !each.getValue().getRequired())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /// Returns the description of a user for each RRset that has one.
  private Map<RRsetKey, String> needs(ZoneId zone, Set<RRsetKey> rrsets, int depth)
      throws InterruptedException {
    var users = new HashMap<RRsetKey, String>();
    for (var rrset : rrsets) {
      var child =
          rrset.getType().equals("NS")
              ? ZoneNeighbours.at(context.state(), zone, DomainName.parse(rrset.getOwner()))
              : Optional.<ZoneId>empty();
      var user = child.isPresent() ? queriedZoneAtOrBelow(child.get()) : child;
      user.ifPresent(it -> users.put(rrset, isReadable.test(it) ? "zone " + it : "another zone"));
    }
    var found =
        references.to(zone, rrsets.stream().filter(rrset -> !users.containsKey(rrset)).toList());
    var inUse = inUse(found.values().stream().flatMap(List::stream).toList(), depth);
    found.forEach((rrset, all) ->
        all.stream()
            .filter(inUse::contains)
            .findFirst()
            .ifPresent(user -> users.put(rrset, describe(user))));
    return users;
  }

  /// A resolver needs the NS records of a zone and of its ancestors, but a server that has the zone
  /// never sends a referral.
  private Optional<ZoneId> queriedZoneAtOrBelow(ZoneId top) throws InterruptedException {
    if (mayBeQueried(top)) {
      return Optional.of(top);
    }
    if (origins.isEmpty()) {
      context.locator().names().forEach(zone -> origins.add(zone.origin()));
    }
    for (var origin : origins.tailSet(top.origin(), false)) {
      if (!origin.isAtOrBelow(top.origin())) {
        break;
      }
      var zone = ZoneNeighbours.at(context.state(), top, origin);
      if (zone.isPresent() && mayBeQueried(zone.get())) {
        return zone;
      }
    }
    return Optional.empty();
  }

  private boolean mayBeQueried(ZoneId zone) throws InterruptedException {
    var twins =
        context.served().views().names().stream()
            .map(view -> new ZoneId(zone.origin(), view))
            .filter(twin -> zone.isInDefaultView() && context.locator().isKnown(twin));
    for (var each : Stream.concat(Stream.of(zone), twins).distinct().toList()) {
      if (++steps > STEPS_MAX
          || new AnswerUsage(context, each).lastResponseMillis(List.of(ResponseClass.values()))
              > sinceMillis) {
        return true;
      }
    }
    return false;
  }

  /// A reference that is not examined, or that a timed change will write, counts as in use.
  private Set<NameReference> inUse(List<NameReference> all, int depth) throws InterruptedException {
    var inUse = new HashSet<>(all);
    var byZone =
        all.stream()
            .filter(reference ->
                !references.isOneOfMany(reference) && reference.getTimedChange().isEmpty())
            .collect(Collectors.groupingBy(NameReference::getZone));
    for (var ofZone : byZone.entrySet()) {
      if (++steps > STEPS_MAX) {
        break;
      }
      var zone = ZoneId.parse(ofZone.getKey());
      var usage =
          new AnswerUsage(context, zone)
              .read(ofZone.getValue().stream().map(NeededRecords::rrset).distinct().toList());
      if (lacksAllHolders(zone, usage.missingNodes())) {
        continue;
      }
      var idle = idle(usage.byRRset());
      var needed = depth < DEPTH_MAX ? needs(zone, idle, depth + 1) : Map.<RRsetKey, String>of();
      ofZone.getValue().stream()
          .filter(
              reference -> idle.contains(rrset(reference)) && !needed.containsKey(rrset(reference)))
          .forEach(inUse::remove);
    }
    return inUse;
  }

  private boolean lacksAllHolders(ZoneId zone, List<String> missingNodes) {
    var settings = context.clusterSettings();
    var group = settings.groups().get(settings.placedZone(zone).getGroup());
    return group != null && missingNodes.containsAll(group.getNodesList());
  }

  private static RRsetKey rrset(NameReference reference) {
    return RRsetKey.newBuilder()
        .setOwner(reference.getOwner())
        .setType(reference.getType())
        .build();
  }

  private String describe(NameReference user) {
    var zone = ZoneId.parse(user.getZone());
    var text =
        isReadable.test(zone)
            ? EffectText.of(user) + (zone.isInDefaultView() ? "" : " in zone " + zone)
            : "another record";
    return references.isOneOfMany(user) ? text + " and many others" : text;
  }
}
