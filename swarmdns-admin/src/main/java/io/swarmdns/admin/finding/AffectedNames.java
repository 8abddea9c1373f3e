package io.swarmdns.admin.finding;

import io.swarmdns.admin.lookup.ClusterView;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.lookup.PlannedReferences;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.guard.TargetStates;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.proto.NameReference;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Gatherers;

/// Finds the names whose findings a request can alter: the changed names, the names below them, and
/// the records that lead to them in any zone. Blocks; not thread-safe.
final class AffectedNames {
  /// Bounds the time for a host that very many aliases refer to.
  private static final int REFERENCES_MAX = 20_000;

  /// The limit on the references to a name that are followed only to find address hints.
  private static final int HINT_REFERENCES_MAX = 100;

  /// The name of an ALIAS record can have a hint for its own addresses.
  private static final Set<String> HINT_TYPES = Set.of("SVCB", "HTTPS", "ALIAS");

  /// The records through which a chain of aliases or of SPF includes continues.
  private static final Set<String> FORWARDING_TYPES =
      Set.of("CNAME", "DNAME", "ALIAS", "POOL", "STEER", "LUA", "TXT");

  private final AdminContext context;
  private final PlannedZones plan;
  private final PlannedReferences references;

  /// The names in the zones that the request changes.
  final Map<ZoneId, Set<DomainName>> inPlannedZones = new LinkedHashMap<>();

  /// The records in the other zones.
  final Map<ZoneId, Set<NameReference>> inOtherZones = new TreeMap<>();

  /// The reasons why records may be missing.
  final Set<String> limits = new LinkedHashSet<>();

  /// The names of which only some references were found.
  final Set<DomainName> truncated = new HashSet<>();

  /// Whether some zones were too large to be searched for references.
  boolean hasUnsearchedZones;

  private final Set<Target> known = new HashSet<>();
  private final List<Target> unsearched = new ArrayList<>();
  private int referenceCount;

  /// The names that merely get other addresses, which can affect nothing but address hints.
  private final List<DomainName> renumbered = new ArrayList<>();

  private boolean isForHints;

  /// @param isTree whether the names below count too
  private record Target(DomainName name, boolean isTree) {}

  AffectedNames(AdminContext context, PlannedZones plan, PlannedReferences references) {
    this.context = context;
    this.plan = plan;
    this.references = references;
  }

  /// Adds a changed name, without the records that depend on it.
  void addOwner(ZoneId zone, DomainName owner) {
    inPlannedZones.computeIfAbsent(zone, _ -> new TreeSet<>()).add(owner);
  }

  /// Adds a zone that appears or disappears, and so changes the answers for all of its names.
  void addZone(PlannedZone zone) {
    var origin = zone.id().origin();
    search(origin, /* isTree= */ true);
    for (var name : origin.upwards().skip(1).toList()) {
      for (var above : inAllViews(name)) {
        if (plan.isJudgedHere(above)) {
          addOwner(above, origin); // The delegation.
          if (!zone.exists(Side.AFTER)) {
            // The deleted zone has hidden these names.
            plan.find(above)
                .flatMap(it -> it.version(Side.AFTER))
                .ifPresent(version -> new Edit(version, version).addSubtree(origin));
          }
        }
      }
    }
  }

  private List<ZoneId> inAllViews(DomainName origin) {
    var zones = new ArrayList<>(List.of(ZoneId.of(origin)));
    context
        .clusterSettings()
        .views()
        .forEach(view -> zones.add(new ZoneId(origin, view.getName())));
    return zones;
  }

  /// Adds the changes of an existing zone, with everything that depends on them.
  void addChanges(PlannedZone zone, List<RRsetChange> changes) {
    var before = zone.version(Side.BEFORE);
    var after = zone.version(Side.AFTER);
    if (before.isPresent() && after.isPresent()) {
      var edit = new Edit(before.get(), after.get());
      changes.forEach(edit::add);
    }
  }

  private final class Edit {
    private final ZoneVersion zone;
    private final ZoneTargetLookup before;
    private final ZoneTargetLookup after;
    private final OwnerLookup lookup = new OwnerLookup(context.state().hasher());
    private final Set<DomainName> subtrees = new HashSet<>();

    Edit(ZoneVersion oldVersion, ZoneVersion newVersion) {
      zone = newVersion;
      before = new ZoneTargetLookup(oldVersion, context.state().hasher());
      after = new ZoneTargetLookup(newVersion, context.state().hasher());
    }

    void add(RRsetChange change) {
      var owner = change.owner();
      addOwner(zone.id(), owner);
      if (change.type() == RrType.NS) {
        addNameServers(change);
      }
      boolean isCut = change.type() == RrType.NS && !owner.equals(zone.origin());
      var top = highestToggledName(owner);
      if (isCut || change.type() == RrType.DNAME) {
        addSubtree(owner);
        search(top.orElse(owner), /* isTree= */ true);
      } else if (top.isPresent()) {
        // The existence of a name decides which names a wildcard matches.
        search(top.get(), /* isTree= */ true);
      }
      addAnswers(owner);

      if (change.before() == null || change.after() == null) {
        addWildcardNeighbours(owner);
      }
    }

    /// An address below a delegation is glue only while some NS record names it.
    private void addNameServers(RRsetChange change) {
      for (var data : new RRsetData[] {change.before(), change.after()}) {
        for (var record : Dependencies.of(change, data)) {
          var server = record.target();
          if (server.isAtOrBelow(zone.origin())) {
            addOwner(zone.id(), server);
            search(server, /* isTree= */ false);
          }
        }
      }
    }

    /// Returns the highest name that appears or disappears with the owner.
    private Optional<DomainName> highestToggledName(DomainName owner) {
      return owner
          .upwards()
          .takeWhile(
              name -> !name.equals(zone.origin()) && before.exists(name) != after.exists(name))
          .reduce((_, higher) -> higher);
    }

    private void addAnswers(DomainName owner) {
      var old = TargetStates.of(before, owner);
      var next = TargetStates.of(after, owner);
      // The state of a name below a delegation does not show its glue.
      if (next.getKind() == Kind.DELEGATED
          || !withoutAddresses(next).equals(withoutAddresses(old))) {
        searchAnswers(owner);
      } else if (!next.equals(old)) {
        renumbered.add(owner);
      }
    }

    private static TargetState withoutAddresses(TargetState state) {
      return state.toBuilder().clearAddresses().build();
    }

    /// A name such as `_443._tcp.www` has a finding if a wildcard exists beside an empty `www`.
    private void addWildcardNeighbours(DomainName owner) {
      var parent = owner.parent().filter(_ -> !owner.equals(zone.origin()));
      var wildcard = parent.flatMap(Dependencies::below);
      if (wildcard.equals(Optional.of(owner))) {
        if (before.exists(owner) != after.exists(owner)) {
          addSubtree(parent.orElseThrow());
        }
      } else if (wildcard.filter(after::exists).isPresent()) {
        addSubtree(owner);
      }
    }

    private void addSubtree(DomainName top) {
      if (subtrees.add(top) && after.exists(top)) {
        var names = Objects.requireNonNull(inPlannedZones.get(zone.id()));
        lookup.forEachAtOrBelow(
            zone,
            top,
            name -> {
              if (names.size() < 2 * PlannedZone.CHANGES_MAX) {
                names.add(name);
              } else {
                limits.add(
                    "not all names below " + top + " were checked, because they are too many");
              }
            });
      }
    }
  }

  /// Searches the references to the names that the records of an owner answer.
  private void searchAnswers(DomainName owner) {
    var top = Dependencies.answeredTree(owner);
    search(top, /* isTree= */ !top.equals(owner));
  }

  private void search(DomainName name, boolean isTree) {
    if (queue(new Target(name, isTree))) {
      // A DNAME record leads to every name below its target.
      name.upwards()
          .skip(1)
          .flatMap(ancestor -> Dependencies.below(ancestor).stream())
          .forEach(key -> queue(new Target(key, /* isTree= */ false)));
    }
  }

  private boolean queue(Target target) {
    return known.add(target) && unsearched.add(target);
  }

  /// Adds the records that refer to the changed names, directly or through aliases.
  void followReferences() {
    searchQueued();
    isForHints = true;
    renumbered.forEach(this::searchAnswers);
    searchQueued();
  }

  private void searchQueued() {

    for (int hops = 0; hops < ClusterView.HOPS_MAX && !unsearched.isEmpty(); hops++) {
      var round = List.copyOf(unsearched);
      unsearched.clear();
      round.stream()
          .gather(Gatherers.windowFixed(NameLookups.NAMES_MAX))
          .forEach(this::searchAllGroups);
    }
  }

  private void searchAllGroups(List<Target> targets) {
    // Nodes before version 0.4.0 search only the zones that share a view with this zone.
    var origin = plan.zones().getFirst().id();
    var request = NameLookup.newBuilder().setOrigin(origin.toString()).setForCheck(true);
    if (isForHints) {
      request.setReferencesMax(HINT_REFERENCES_MAX);
    }

    for (var target : targets) {
      if (target.isTree()) {
        request.addReferencedTrees(target.name().toString());
      } else {
        request.addReferenced(target.name().toString());
      }
    }
    var groups = new TreeSet<>(context.clusterSettings().groups().keySet());
    groups.add(0);
    for (int group : groups) {
      if (referenceCount > REFERENCES_MAX) {
        limits.add(
            "not all references to the changed names were checked, because they are too many");
        return;
      }
      references
          .search(request.setGroup(group).build())
          .ifPresentOrElse(
              this::add,
              () ->
                  limits.add(
                      "the references in placement group %d were not checked, because it is unavailable"
                          .formatted(group)));
    }
  }

  private void add(NameLookupReply reply) {
    referenceCount += reply.getReferencesCount();
    for (var reference : reply.getReferencesList()) {
      var owner = DomainName.parse(reference.getOwner());
      if (!isForHints || HINT_TYPES.contains(reference.getType())) {
        addRecord(owner, reference);
      }
      if (reference.getType().equals("DNAME")) {
        search(owner, /* isTree= */ true);
      } else if (FORWARDING_TYPES.contains(reference.getType())) {
        searchAnswers(owner);
      }
    }
    reply.getTruncatedList().forEach(name -> truncated.add(DomainName.parse(name)));
    hasUnsearchedZones |= reply.getIncomplete();
  }

  private void addRecord(DomainName owner, NameReference reference) {
    var zone = ZoneId.parse(reference.getZone());
    if (plan.isJudgedHere(zone)) {
      addOwner(zone, owner);
    } else if (!reference.getRdata().isEmpty()) {
      inOtherZones.computeIfAbsent(zone, _ -> new LinkedHashSet<>()).add(reference);
    }
  }
}
