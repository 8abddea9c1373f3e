package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.PlanCodec;
import io.swarmdns.zone.steer.PlanParts;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The complete derived data of one name: the addresses of an ALIAS, or the plans, health and
/// default RRsets of a steered name. The store adds the signatures.
///
/// @param source the record from which the data was derived
/// @param rrsets the RRsets and notes, by type
public record Derivation(SourceRecord source, Map<Integer, RRsetData> rrsets) {
  /// @throws IllegalArgumentException if the source record does not cover one of the RRsets
  public Derivation {
    rrsets = Map.copyOf(rrsets);
    if (!rrsets.keySet().stream()
        .allMatch(
            type -> NoteKind.PLAN_PARTS.has(type) || types(source, Map.of()).contains(type))) {
      throw new IllegalArgumentException(
          source.owner() + ": the derived data has a type that its source record does not cover");
    }
  }

  /// Derives steered RRsets, in which names share large plans.
  public static Derivation shared(SourceRecord source, List<SteeredRRset> steered) {
    var rrsets = new HashMap<Integer, RRsetData>();
    steered.forEach(each ->
        each.writeTo(
            rrsets, PlanCodec.encodeShared(each.plan(), part -> SharedPlans.add(rrsets, part))));
    return new Derivation(source, rrsets);
  }

  /// Derives plain A and AAAA records.
  ///
  /// @param addresses RDATA of 4 or 16 bytes; an address family without records is removed
  public static Derivation addresses(SourceRecord source, int ttlSeconds, List<byte[]> addresses) {
    var rrsets = new HashMap<Integer, RRsetData>();
    for (int type : List.of(RrType.A, RrType.AAAA)) {
      var records =
          addresses.stream().filter(it -> (it.length == 4) == (type == RrType.A)).toList();
      if (!records.isEmpty()) {
        rrsets.put(type, RRsetData.of(type, ttlSeconds, records));
      }
    }
    return new Derivation(source, rrsets);
  }

  /// Returns the types of all RRsets and notes that a derivation sets or removes.
  static List<Integer> types(SourceRecord source, Map<Integer, RRsetData> notes) {
    var types = new ArrayList<Integer>();
    for (int type : SourceRecord.DERIVED_TYPES) {
      if (source.covers(type, notes)) {
        types.addAll(
            List.of(
                type,
                NoteKind.PLAN.on(type),
                NoteKind.HEALTHY.on(type),
                NoteKind.NO_ADDRESSES.on(type)));
      }
    }
    return types;
  }

  /// Returns whether the zone already has exactly this data.
  public boolean isApplied(ZoneVersion zone, OwnerLookup lookup) {
    var present = DerivedData.rrsets(zone, source.owner(), lookup);
    return types(source, present).stream()
        .allMatch(type -> Objects.equals(present.get(type), rrsets.get(type)));
  }

  /// Returns the changes that give a version this data, for a [ZoneBranch].
  public List<RRsetChange> changesIn(ZoneVersion zone, OwnerLookup lookup) {
    var present = DerivedData.rrsets(zone, source.owner(), lookup);
    return types(source, present).stream()
        .filter(type -> !Objects.equals(present.get(type), rrsets.get(type)))
        .map(type -> new RRsetChange(source.owner(), type, present.get(type), rrsets.get(type)))
        .toList();
  }

  void writeTo(ZoneDraft draft) {
    try {
      types(source, draft.after(source.owner()))
          .forEach(type -> draft.put(source.owner(), type, rrsets.get(type)));
    } finally {
      // Until now, only this object may have held the parts of its plans.
      Reference.reachabilityFence(this);
    }
  }

  /// Returns the reason why the zone would reject this data, if there is one.
  public Optional<EditError> conflict(ZoneVersion zone, OwnerLookup lookup) {
    return conflict(DerivedData.authored(zone, source.owner(), lookup).keySet());
  }

  /// @param types the types at the name that are not derived
  Optional<EditError> conflict(Collection<Integer> types) {
    return rrsets.containsKey(RrType.CNAME) && !SourceChecks.allowsCname(types)
        ? Optional.of(
            EditError.at(
                    source.owner(),
                    source.type(),
                    "the targets are host names, which are served as a CNAME record, but the name has other records")
                .withAdvice("use targets with IP addresses, or another name"))
        : Optional.empty();
  }

  /// Returns the operation that stores this data, unless the source record has changed meanwhile.
  public EditOperation operation() {
    return new EditOperation.Derive(
        source.owner(), current -> Optional.of(this).filter(_ -> current.equals(source)));
  }

  /// Lists the source record and the derived data, for sending to the leader.
  public List<RRsetChange> encode() {
    var all = new TreeMap<>(rrsets);
    all.put(source.type(), source.data());
    if (source.reach() == Reach.PUBLIC_ONLY) {
      all.put(NoteKind.RESTRICTED.on(source.type()), SourceRecord.RESTRICTED);
    }
    var changes = new ArrayList<RRsetChange>();
    all.forEach((type, data) -> changes.add(new RRsetChange(source.owner(), type, null, data)));
    return changes;
  }

  /// The inverse of [#encode], for any number of names. Each part of a plan needs to be listed only
  /// once.
  ///
  /// @throws IllegalArgumentException if the data is malformed
  public static List<Derivation> decode(List<RRsetChange> encoded) {

    var parts =
        encoded.stream()
            .filter(change -> NoteKind.PLAN_PARTS.has(change.type()))
            .flatMap(change -> Stream.ofNullable(change.after()))
            .flatMap(note -> note.records().stream())
            .map(PlanParts::intern)
            .toList();
    try {
      return decodeNames(
          encoded.stream().filter(each -> !NoteKind.PLAN_PARTS.has(each.type())).toList());
    } finally {
      Reference.reachabilityFence(parts);
    }
  }

  private static List<Derivation> decodeNames(List<RRsetChange> encoded) {
    var byOwner = new LinkedHashMap<DomainName, Map<Integer, RRsetData>>();
    for (var change : encoded) {
      var rrsets = byOwner.computeIfAbsent(change.owner(), _ -> new HashMap<>());
      Optional.ofNullable(change.after()).ifPresent(data -> rrsets.put(change.type(), data));
    }
    var derivations = new ArrayList<Derivation>();
    byOwner.forEach((owner, rrsets) -> {
      var source =
          SourceRecord.of(owner, rrsets)
              .orElseThrow(() -> new IllegalArgumentException(owner + " has no source record"));
      rrsets.remove(source.type());
      rrsets.remove(NoteKind.RESTRICTED.on(source.type()));
      Map.copyOf(rrsets)
          .forEach((type, note) ->
              SharedPlans.references(type, note)
                  .forEach(id -> SharedPlans.add(rrsets, PlanParts.get(id))));
      var _ = SteeredRRset.in(rrsets); // Every node will decode the plans, so they must be valid.
      derivations.add(new Derivation(source, rrsets));
    });
    return derivations;
  }
}
