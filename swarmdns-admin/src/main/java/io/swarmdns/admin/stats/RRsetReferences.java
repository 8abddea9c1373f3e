package io.swarmdns.admin.stats;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.authority.state.ZoneTargetLookup.Match;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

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
    var dnameKeys =
        rrsets.stream()
            .flatMap(rrset -> DomainName.parse(rrset.getOwner()).upwards().skip(1))
            .distinct()
            .flatMap(ancestor -> Dependencies.below(ancestor).stream())
            .map(DomainName::toString)
            .collect(Collectors.toSet());
    var found = search(zone, rrsets, dnameKeys);
    var result = assign(zone, rrsets, found);
    for (var reference : found) {
      if (reference.getType().equals("DNAME") && dnameKeys.contains(reference.getTarget())) {
        addRedirected(reference, result);
      }
    }
    return result;
  }

  private Map<RRsetKey, List<NameReference>> assign(
      ZoneId zone, Collection<RRsetKey> rrsets, List<NameReference> references) {
    var byOwner = byAnsweringOwner(zone, references);
    var result = new HashMap<RRsetKey, List<NameReference>>();
    for (var rrset : rrsets) {
      result.put(
          rrset,
          byOwner.getOrDefault(rrset.getOwner(), Set.of()).stream()
              .filter(reference -> needs(reference, rrset))
              .collect(Collectors.toCollection(ArrayList::new)));
    }
    return result;
  }

  /// Adds the references that reach the RRsets through a DNAME record (RFC 6672 §2.2).
  private void addRedirected(NameReference dname, Map<RRsetKey, List<NameReference>> result) {
    var target = DomainName.parse(dname.getTarget()).parent().orElseThrow();
    int growth = DomainName.parse(dname.getOwner()).wireLength() - target.wireLength();
    var byAlias = new HashMap<RRsetKey, RRsetKey>();
    for (var rrset : result.keySet()) {
      var owner = DomainName.parse(rrset.getOwner());
      if (owner.isAtOrBelow(target)
          && !owner.equals(target)
          && !target.equals(DomainName.ROOT)
          && owner.wireLength() + growth <= DomainName.LENGTH_MAX) {
        var prefix = owner.toString().substring(0, owner.toString().lastIndexOf(target.toString()));
        byAlias.put(rrset.toBuilder().setOwner(prefix + dname.getOwner()).build(), rrset);
      }
    }
    var zone = ZoneId.parse(dname.getZone());
    var redirected = assign(zone, byAlias.keySet(), search(zone, byAlias.keySet(), Set.of()));
    byAlias.forEach((alias, rrset) ->
        Objects.requireNonNull(result.get(rrset))
            .addAll(redirected.getOrDefault(alias, List.of())));
  }

  /// Whether further records have the same target, which were not returned.
  boolean isOneOfMany(NameReference reference) {
    return truncated.contains(reference.getTarget());
  }

  /// Returns the reasons why references may have been missed so far.
  public List<String> limits() {
    return List.copyOf(limits);
  }

  private List<NameReference> search(
      ZoneId zone, Collection<RRsetKey> rrsets, Set<String> furtherNames) {
    var names = new LinkedHashSet<>(furtherNames);
    var trees = new LinkedHashSet<String>();
    for (var rrset : rrsets) {
      var owner = rrset.getOwner();
      if (owner.startsWith("*.")) {
        trees.add(DomainName.parse(owner).parent().orElseThrow().toString());
      } else if (isCut(rrset) && !owner.equals(zone.origin().toString())) {
        trees.add(owner);
      } else {
        names.add(owner);
      }
    }
    var found = NameLookupReply.newBuilder();
    var all = Stream.concat(names.stream(), trees.stream()).distinct();
    for (var batch : all.gather(Gatherers.windowFixed(NAMES_PER_CALL)).toList()) {
      var request = NameLookup.newBuilder().setOrigin(zone.toString());
      for (var name : batch) {
        if (trees.contains(name)) {
          request.addReferencedTrees(name);
        } else {
          request.addReferenced(name);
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
          case "NAPTR" -> type.equals("SRV") || type.equals("NAPTR");
          case "HTTPS", "SVCB" -> type.equals(reference.getType());
          default -> false;
        };
  }
}
