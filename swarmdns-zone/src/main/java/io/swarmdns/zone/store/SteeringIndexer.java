package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.select.Steering;
import io.swarmdns.zone.select.VariantIndex;
import io.swarmdns.zone.select.Variants;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Derives [ZoneVersion#steered] and [ZoneVersion#withheld] from a version's notes. Every version
/// is indexed just before it is published, whether it comes from an edit, a snapshot or another
/// placement group.
record SteeringIndexer(NameHash hasher, Steering steering) {
  /// Indexes all steered RRsets of a version.
  void index(ZoneVersion version) {
    var owners = SourceRecord.in(version).stream().map(SourceRecord::owner).toList();
    update(VariantIndex.EMPTY, version, owners);
    version.rememberWithheld(WithheldAnswers.of(version, null, owners, hasher));
  }

  /// Indexes the result of an edit, reading only the names whose derived notes have changed.
  void index(ZoneVersion before, List<RRsetChange> changes, ZoneVersion after) {
    var owners =
        changes.stream()
            .filter(change -> NoteKind.isDerived(change.type()))
            .map(RRsetChange::owner)
            .distinct()
            .toList();
    var aliases =
        before.notes().isEmpty() && after.notes().isEmpty()
            ? List.<DomainName>of()
            : changes.stream()
                .filter(change ->
                    change.type() == RrType.ALIAS
                        || (change.type() != RrType.SOA
                            && after.notes().at(change.owner()).containsKey(RrType.ALIAS)))
                .map(RRsetChange::owner)
                .distinct()
                .toList();
    after.rememberWithheld(WithheldAnswers.of(after, before.withheld(), aliases, hasher));
    var index = before.steered();
    if (owners.isEmpty()) {
      after.rememberSteered(index);
    } else {
      update(index == null ? VariantIndex.EMPTY : index, after, owners);
    }
  }

  private void update(VariantIndex base, ZoneVersion version, Collection<DomainName> owners) {
    var index = base;
    var zones = owners.isEmpty() ? List.<String>of() : version.steeringScopes();
    for (var owner : owners) {
      long hash = hasher.hash(owner.wire());
      var notes = version.notes().at(owner);
      for (int type : SourceRecord.DERIVED_TYPES) {
        index = index.with(hash, type, variants(notes, type, zones));
      }
    }
    version.rememberSteered(index.isEmpty() ? null : index);
  }

  private @Nullable Variants variants(Map<Integer, RRsetData> notes, int type, List<String> zones) {
    var steered = SteeredRRset.read(notes, type);
    if (steered == null) {
      return null;
    }
    int ttl = steered.ttlSeconds();
    var signatures = new HashMap<RRsetData, List<byte[]>>();
    if (notes.containsKey(NoteKind.VARIANT_SIGNATURES.on(type))) {
      steered
          .signedVariants(notes)
          .forEach(each -> signatures.put(each.rrset(), each.signatures()));
    }
    return steering.compile(
        steered.plan(),
        ttl,
        steered.healthy(),
        zones,
        rdata -> signatures.getOrDefault(RRsetData.of(type, ttl, rdata), List.of()));
  }
}
