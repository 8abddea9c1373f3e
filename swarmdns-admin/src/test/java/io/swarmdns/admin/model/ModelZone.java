package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The authored data and the settings of one zone.
final class ModelZone {
  /// The group of a deleted zone whose content was lost with its placement group.
  static final int LOST_GROUP = -1;

  /// In an overlay, only the overrides; an override without records hides an RRset.
  final Map<RRsetKey, ModelRRset> rrsets = new TreeMap<>();

  /// The timed changes, by ID.
  final Map<String, ModelTimedChange> timed = new TreeMap<>();

  Set<String> ptrSources = Set.of();
  int group;
  boolean isOverlay;
  boolean isPrivate;
  boolean isSigned;
  boolean isSecondary;
  boolean hasMetadata;
  boolean hasOwnPool;

  /// The earlier states of the zone, by serial.
  final Map<Integer, ModelZone> versions = new TreeMap<>();

  Set<String> drains = Set.of();
  ModelProtection protection = ModelProtection.NONE;

  ModelZone copy() {
    var copy = new ModelZone();
    copy.copyContent(this);
    copy.group = group;
    copy.drains = drains;
    copy.protection = protection;
    copy.isOverlay = isOverlay;
    copy.isPrivate = isPrivate;
    copy.isSigned = isSigned;
    copy.isSecondary = isSecondary;
    copy.hasMetadata = hasMetadata;
    copy.hasOwnPool = hasOwnPool;
    copy.versions.putAll(versions);
    return copy;
  }

  /// Returns the content and the settings, without the history, for comparisons.
  List<Object> features() {
    return List.of(
        Map.copyOf(rrsets),
        Map.copyOf(timed),
        ptrSources,
        group,
        drains,
        protection,
        isOverlay,
        isPrivate,
        isSigned,
        isSecondary,
        hasMetadata,
        hasOwnPool);
  }

  void copyContent(ModelZone other) {
    rrsets.clear();
    rrsets.putAll(other.rrsets);
    timed.clear();
    timed.putAll(other.timed);
    ptrSources = other.ptrSources;
  }

  List<ModelTimedChange> timedChanges(RRsetKey key) {
    return timed.values().stream().filter(change -> change.key().equals(key)).toList();
  }

  ModelRRset get(RRsetKey key) {
    return rrsets.getOrDefault(key, ModelRRset.NONE);
  }

  Optional<RRsetKey> source(String owner) {
    return RRsetKey.SOURCE_TYPES.stream()
        .map(type -> new RRsetKey(owner, type))
        .filter(key -> get(key).exists())
        .findFirst();
  }

  /// Returns whether a POOL or STEER record stands beside addresses or another source record.
  boolean hasConflict() {
    var owners =
        rrsets.keySet().stream()
            .filter(key ->
                get(key).exists()
                    && (key.isSource()
                        || (key.type().equals("A")
                            && !get(new RRsetKey(key.owner(), "ALIAS")).exists())))
            .map(RRsetKey::owner)
            .toList();
    return Set.copyOf(owners).size() < owners.size();
  }
}
