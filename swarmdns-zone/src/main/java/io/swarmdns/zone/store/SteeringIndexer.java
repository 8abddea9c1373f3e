package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.select.Steering;
import io.swarmdns.zone.select.VariantIndex;
import io.swarmdns.zone.select.Variants;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Derives [ZoneVersion#steered] from a version's notes. Every version is indexed just before it is
/// published, whether it comes from an edit, a snapshot or another placement group.
record SteeringIndexer(NameHash hasher, Steering steering) {
  /// Indexes all steered RRsets of a version.
  void index(ZoneVersion version) {
    update(VariantIndex.EMPTY, version, version.notes().byOwner().keySet());
  }

  /// Indexes the result of an edit, reading only the names whose derived notes have changed.
  void index(ZoneVersion before, List<RRsetChange> changes, ZoneVersion after) {
    var owners =
        changes.stream()
            .filter(change -> NoteKind.isDerived(change.type()))
            .map(RRsetChange::owner)
            .distinct()
            .toList();
    var index = before.steered();
    if (owners.isEmpty()) {
      after.rememberSteered(index);
    } else {
      update(index == null ? VariantIndex.EMPTY : index, after, owners);
    }
  }

  private void update(VariantIndex base, ZoneVersion version, Collection<DomainName> owners) {
    var index = base;
    for (var owner : owners) {
      long hash = hasher.hash(owner.wire());
      var notes = version.notes().at(owner);
      for (int type : SourceRecord.DERIVED_TYPES) {
        index = index.with(hash, type, variants(notes, type));
      }
    }
    version.rememberSteered(index.isEmpty() ? null : index);
  }

  private @Nullable Variants variants(Map<Integer, RRsetData> notes, int type) {
    var steered = SteeredRRset.read(notes, type);
    if (steered == null) {
      return null;
    }
    int ttl = steered.ttlSeconds();
    var signatures = new HashMap<RRsetData, List<byte[]>>();
    steered.signedVariants(notes).forEach(each -> signatures.put(each.rrset(), each.signatures()));
    return steering.compile(
        steered.plan(),
        ttl,
        steered.healthy(),
        rdata -> signatures.getOrDefault(RRsetData.of(type, ttl, rdata), List.of()));
  }
}
