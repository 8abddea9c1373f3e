package io.swarmdns.admin.stats;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.authority.state.ZoneTargetLookup.Match;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Gatherers;

/// Finds the records in all zones that depend on given RRsets. Blocks; not thread-safe.
public final class RRsetReferences {
  private static final int NAMES_PER_CALL = 1_000;
  private static final Set<String> HOST_TYPES =
      Set.of("A", "AAAA", "CNAME", "ALIAS", "POOL", "STEER", "LUA");

  private final AdminContext context;
  private final Function<NameLookup, Optional<NameLookupReply>> lookups;
  private final Set<String> truncated = new HashSet<>();
  private final Set<Integer> unavailableGroups = new HashSet<>();

  private final Set<String> limits = new LinkedHashSet<>();

  /// @param lookups searches one placement group, including the zones that are hidden from the
  ///   caller
  public RRsetReferences(
      AdminContext context, Function<NameLookup, Optional<NameLookupReply>> lookups) {
    this.context = context;
    this.lookups = lookups;
  }

  public Map<RRsetKey, List<NameReference>> to(ZoneId zone, Collection<RRsetKey> rrsets) {
    var byOwner = byAnsweringOwner(zone, search(zone, rrsets));
    var result = new HashMap<RRsetKey, List<NameReference>>();
    for (var rrset : rrsets) {
      result.put(
          rrset,
          byOwner.getOrDefault(rrset.getOwner(), Set.of()).stream()
              .filter(reference -> needs(reference, rrset))
              .toList());
    }
    return result;
  }

  /// Whether further records have the same target, which were not returned.
  boolean isOneOfMany(NameReference reference) {
    return truncated.contains(reference.getTarget());
  }

  /// Returns the reasons why references may have been missed so far.
  public List<String> limits() {
    return List.copyOf(limits);
  }

  private List<NameReference> search(ZoneId zone, Collection<RRsetKey> rrsets) {
    var found = NameLookupReply.newBuilder();
    for (var batch : rrsets.stream().gather(Gatherers.windowFixed(NAMES_PER_CALL)).toList()) {
      var request = NameLookup.newBuilder().setOrigin(zone.toString());
      for (var rrset : batch) {
        var owner = rrset.getOwner();
        if (owner.startsWith("*.")) {
          request.addReferencedTrees(DomainName.parse(owner).parent().orElseThrow().toString());
        } else if (isCut(rrset) && !owner.equals(zone.origin().toString())) {
          request.addReferencedTrees(owner);
        } else {
          request.addReferenced(owner);
        }
      }
      searchGroup(request.setGroup(0).build(), found);
      context
          .clusterSettings()
          .groups()
          .keySet()
          .forEach(group -> searchGroup(request.setGroup(group).build(), found));
    }
    if (found.getIncomplete()) {
      limits.add("some zones are too large to be searched for references");
    }
    truncated.addAll(found.getTruncatedList());
    return found.getReferencesList();
  }

  private void searchGroup(NameLookup request, NameLookupReply.Builder found) {
    int group = request.getGroup();
    if (!unavailableGroups.contains(group)) {
      lookups
          .apply(request)
          .ifPresentOrElse(
              found::mergeFrom,
              () -> {
                unavailableGroups.add(group);
                limits.add("placement group " + group + " could not be searched for references");
              });
    }
  }

  /// Assigns each reference to its target, and to the wildcard, delegation or DNAME record that
  /// answers the target.
  private Map<String, Set<NameReference>> byAnsweringOwner(
      ZoneId zone, List<NameReference> references) {
    var byOwner = new HashMap<String, Set<NameReference>>();
    try (var held = context.state().leaseInAnyGroup(zone).orElse(null)) {
      var names =
          Optional.ofNullable(held)
              .map(lease -> new ZoneTargetLookup(lease.get(), context.state().hasher()));
      for (var reference : references) {
        var target = DomainName.parse(reference.getTarget());
        for (var owner :
            List.of(target, names.map(it -> it.match(target)).map(Match::owner).orElse(target))) {
          byOwner.computeIfAbsent(owner.toString(), _ -> new LinkedHashSet<>()).add(reference);
        }
      }
    }
    return byOwner;
  }

  private static boolean isCut(RRsetKey rrset) {
    return rrset.getType().equals("NS") || rrset.getType().equals("DNAME");
  }

  private static boolean needs(NameReference reference, RRsetKey rrset) {
    var type = rrset.getType();
    if (reference.getOwner().equals(rrset.getOwner()) && reference.getType().equals(type)) {
      return false;
    }
    if (reference.getTargetTypesCount() > 0 && Set.of("A", "AAAA", "MX", "TXT").contains(type)) {
      return reference.getTargetTypesList().contains(type);
    }
    return HOST_TYPES.contains(type)
        || isCut(rrset)
        || switch (reference.getType()) {
          // An alias such as `_dmarc` stands for any type, but the alias of a host does not need
          // its TXT records.
          case "CNAME" -> type.equals("PTR") || ("." + reference.getOwner()).contains("._");
          case "TXT" -> type.equals("TXT") || type.equals("MX");
          case "HTTPS", "SVCB" -> type.equals(reference.getType());
          default -> false;
        };
  }
}
