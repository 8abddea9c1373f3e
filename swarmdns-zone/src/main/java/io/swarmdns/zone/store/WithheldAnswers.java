package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The questions that a zone version must neither answer nor deny, because its data is only
/// provisional. Immutable; lookups do not allocate.
public final class WithheldAnswers {
  /// Pseudo-types in keys: the name exists, and the name has a wildcard.
  public static final int NAME = -1;

  public static final int WILDCARD = -2;

  private final Map<DomainName, List<Integer>> unresolved;
  private final long[] keys;
  private final boolean isSuspended;
  private final boolean lacksNameServers;

  private WithheldAnswers(
      ZoneVersion zone, Map<DomainName, List<Integer>> unresolved, long[] keys) {
    this.unresolved = unresolved;
    this.keys = keys;
    isSuspended = Placeholders.isSuspended(zone);
    lacksNameServers = Placeholders.lacksNameServers(zone);
  }

  /// Returns null if the version answers every question.
  ///
  /// @param changed the names whose ALIAS records or addresses may differ from those behind
  ///   `before`
  static @Nullable WithheldAnswers of(
      ZoneVersion zone,
      @Nullable WithheldAnswers before,
      Collection<DomainName> changed,
      NameHash hasher) {
    var next =
        before == null
            ? new WithheldAnswers(zone, Map.of(), new long[0])
            : new WithheldAnswers(zone, before.unresolved, before.keys);
    if (!changed.isEmpty()) {
      var unresolved = new HashMap<>(next.unresolved);
      var lookup = new OwnerLookup(hasher);
      changed.forEach(
          owner -> unresolved.put(owner, AliasFamilies.unresolved(zone, owner, lookup)));
      unresolved.values().removeIf(List::isEmpty);
      next = new WithheldAnswers(zone, Map.copyOf(unresolved), keys(unresolved, hasher));
    }
    return next.isSuspended || next.lacksNameServers || next.keys.length > 0 ? next : null;
  }

  private static long[] keys(Map<DomainName, List<Integer>> unresolved, NameHash hasher) {
    var keys = LongStream.builder();
    unresolved.forEach((owner, types) -> {
      types.forEach(type -> keys.add(hasher.hash(owner.wire()) + type));
      owner.upwards().forEach(name -> keys.add(hasher.hash(name.wire()) + NAME));
      owner
          .parent()
          .filter(_ -> owner.toString().startsWith("*."))
          .ifPresent(parent -> keys.add(hasher.hash(parent.wire()) + WILDCARD));
    });
    return keys.build().sorted().toArray();
  }

  /// Returns whether an ALIAS record without a result implies a record type, [#NAME] or [#WILDCARD]
  /// at a name.
  public boolean isUnresolved(long nameHash, int type) {
    return Arrays.binarySearch(keys, nameHash + type) >= 0;
  }

  /// See [Placeholders#isSuspended].
  public boolean isSuspended() {
    return isSuspended;
  }

  /// Returns whether the apex has only the placeholder NS record.
  public boolean lacksNameServers() {
    return lacksNameServers;
  }
}
