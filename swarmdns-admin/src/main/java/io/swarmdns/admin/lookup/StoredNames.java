package io.swarmdns.admin.lookup;

import io.grpc.Deadline;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.state.GuardServices.ExaminedNames;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Reads the stored zones for one request, including those that are hidden from the caller. It
/// caches the names, so that both sides of a comparison see the same state, and calls an
/// unavailable placement group only once. Blocks; not thread-safe.
public final class StoredNames {
  private static final int CACHED_MAX = 100_000;
  private static final int EXAMINED_MAX = 500_000;

  private final AdminContext context;
  private final NameLookups lookups;
  private final Optional<Deadline> deadline;
  private final Map<Key, TargetState> cache = new HashMap<>();
  private final Set<Integer> unavailableGroups = new HashSet<>();
  private final ExaminedNames examined = ExaminedNames.empty();

  private record Key(ZoneId zone, DomainName name) {}

  /// @param deadline ends all calls to other nodes, which otherwise have their usual timeouts
  public StoredNames(AdminContext context, NameLookups lookups, Optional<Deadline> deadline) {
    this.context = context;
    this.lookups = lookups;
    this.deadline = deadline;
  }

  public AdminContext context() {
    return context;
  }

  public boolean isExpired() {
    return deadline.filter(Deadline::isExpired).isPresent();
  }

  public ExaminedNames examined() {
    return examined;
  }

  /// Only the check of a whole zone reaches the limit, and it does not use the examined names.
  void recordLookup(DomainName name) {
    if (examined.lookedUp().size() < EXAMINED_MAX) {
      examined.lookedUp().add(name);
    }
  }

  /// Returns a state of the kind UNKNOWN if the zone is unavailable.
  TargetState state(ZoneId zone, DomainName name) {
    var key = new Key(zone, name);
    if (!cache.containsKey(key)) {
      prefetch(zone, List.of(name));
    }
    return Objects.requireNonNull(cache.get(key));
  }

  /// Reads up to [NameLookups#NAMES_MAX] names of a zone with one call.
  void prefetch(ZoneId zone, Collection<DomainName> names) {
    if (cache.size() > CACHED_MAX) {
      cache.clear();
    }
    var missing =
        names.stream().filter(name -> !cache.containsKey(new Key(zone, name))).distinct().toList();
    if (missing.isEmpty()) {
      return;
    }
    var request = NameLookup.newBuilder().setOrigin(zone.toString());
    missing.forEach(name -> request.addTargets(name.toString()));
    var group = context.locator().groupOf(zone); // A secondary zone may have no data yet.
    var reply =
        group.isPresent()
            ? call(request.setGroup(group.getAsInt()).build())
            : Optional.<NameLookupReply>empty();
    for (int i = 0; i < missing.size(); i++) {
      cache.put(
          new Key(zone, missing.get(i)),
          reply.isPresent() ? reply.get().getTargets(i) : TargetState.getDefaultInstance());
    }
  }

  /// Searches one placement group for references; empty if that group is unavailable.
  public Optional<NameLookupReply> search(NameLookup request) {
    if (request.getGroup() == 0) { // Every search includes this group.
      request.getReferencedList().forEach(it -> examined.referenced().add(DomainName.parse(it)));
      request
          .getReferencedTreesList()
          .forEach(top -> examined.referencedTrees().add(DomainName.parse(top)));
    }
    return call(request);
  }

  private Optional<NameLookupReply> call(NameLookup request) {
    int group = request.getGroup();
    if (unavailableGroups.contains(group)) {
      return Optional.empty();
    }
    var reply = lookups.inAllZones(request, deadline);
    if (reply.isEmpty() && !lookups.isLocal(group)) {
      unavailableGroups.add(group);
    }
    return reply;
  }

  /// See [NameLookups#seesAnswersOf].
  boolean seesAnswersOf(ZoneId zone, ZoneId changed) {
    return lookups.seesAnswersOf(zone, changed);
  }
}
