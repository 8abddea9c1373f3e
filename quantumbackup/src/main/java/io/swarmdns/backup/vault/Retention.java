package io.swarmdns.backup.vault;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Deletes the objects that a vault's retention policy no longer covers. No request can make a
/// vault delete an object earlier.
///
/// A restore point is deleted together with the journal segments between it and the next restore
/// point. An unreferenced object is deleted only when it is more than a day old, because it may
/// belong to a backup in progress. It stays while an unreadable restore point or another cluster
/// could need it. If the vault locks its objects, everything is kept at least for the lock period.
public final class Retention {
  private static final Duration UNNAMED = Duration.ofDays(1);

  /// How long a damaged object stays in quarantine. After this time the damaged copy is deleted,
  /// and no longer triggers attempts to fetch a replacement.
  private static final Duration ASIDE = Duration.ofDays(30);

  private final OwnVault vault;
  private final Inventory inventory;
  private final long nowSeconds;

  /// The age up to which an object is kept even if no restore point refers to it.
  private final long unnamedSeconds;

  private final RetainedBackups retained;
  private final Set<ObjectName> objectsOfRetained = new HashSet<>();
  private final Set<ObjectName> objectsOfExpired = new HashSet<>();
  private final Set<ObjectName> expired = new TreeSet<>();

  /// @param nowSeconds the time by the clock that dates the files of the vault
  Retention(OwnVault vault, Inventory inventory, RetentionPolicy policy, long nowSeconds)
      throws IOException {
    this.vault = vault;
    this.inventory = inventory;
    this.nowSeconds = nowSeconds;
    long lockSeconds = vault.lockSeconds();
    unnamedSeconds = Math.max(UNNAMED.toSeconds(), lockSeconds);
    long lockedSinceSeconds =
        lockSeconds > 0
            ? policy.ages().nowSeconds() - lockSeconds - UNNAMED.toSeconds()
            : RetainedBackups.UNLOCKED;
    var points = inventory.points();
    retained =
        new RetainedBackups(
            points,
            inventory::isComplete,
            inventory.segments(),
            inventory,
            policy,
            lockedSinceSeconds);
    for (var point : points) {
      if (retained.points().contains(point.name())) {
        objectsOfRetained.addAll(point.objects());
      } else {
        expired.add(point.name());
        objectsOfExpired.addAll(point.objects());
      }
    }
    long longestSeconds = policy.keeping().longest().toSeconds();
    long limitSeconds = Math.min(policy.ages().nowSeconds() - longestSeconds, lockedSinceSeconds);
    expireDamaged(
        points.stream()
            .filter(point ->
                inventory.isComplete(point) && policy.createdSeconds(point) <= limitSeconds)
            .toList());
  }

  /// The date of a damaged restore point is unknown, but the point has expired if a later backup is
  /// older than every retention period.
  ///
  /// @param old the complete backups of that age
  private void expireDamaged(List<RestorePoint> old) {
    var damaged = new HashSet<>(inventory.owned(ObjectName.POINTS));
    inventory.points().forEach(point -> damaged.remove(point.name()));
    for (var name : damaged) {
      if (old.stream()
          .map(RestorePoint::name)
          .anyMatch(
              later -> later.owner().equals(name.owner()) && later.sequence() > name.sequence())) {
        expired.add(name);
      }
    }
  }

  /// Determines which of a cluster's objects to keep. The vault's own clock decides the age of
  /// unreferenced objects, because that clock has dated them.
  public static Retention look(OwnVault vault, Inventory inventory, RetentionPolicy policy)
      throws IOException {
    return new Retention(vault, inventory, policy, vault.nowSeconds());
  }

  /// Returns the restore points that [#apply] deletes.
  public List<ObjectName> expiredPoints() {
    return List.copyOf(expired);
  }

  /// Returns whether a journal segment must be kept.
  public boolean needs(ObjectName journal) {
    return retained.needs(journal);
  }

  /// Deletes the objects that are no longer needed.
  ///
  /// @return the number of deleted objects
  public int apply() throws IOException {
    vault.forgetDrafts(nowSeconds - UNNAMED.toSeconds());
    if (!inventory.isShared()) {
      vault.forgetAside(nowSeconds - ASIDE.toSeconds());
    }
    // This order is safe if the run is interrupted. Journal segments are deleted before their
    // restore point, or they would appear to belong to the previous one. A restore point is deleted
    // before the objects that it refers to.
    var segments = delete(ObjectName.JOURNALS, this::isObsoleteSegment);
    int count = segments.size();
    count += delete(ObjectName.POINTS, expired::contains).size();
    count += delete(ObjectName.OBJECTS, this::isObsoleteData).size();
    var keys = unusedKeys(segments);
    return count + delete(ObjectName.KEYS, name -> keys.contains(name) && isOld(name)).size();
  }

  private boolean isObsoleteSegment(ObjectName name) throws IOException {
    boolean mayFollowUnknownPoint = inventory.hasUnknownPoints() && !retained.followsPoint(name);
    return !needs(name)
        && !mayFollowUnknownPoint
        && (retained.followsExpiredPoint(name) || isOld(name));
  }

  private boolean isObsoleteData(ObjectName name) throws IOException {
    boolean mayHaveUnknownUser = inventory.hasUnknownPoints() || inventory.isShared();
    return !objectsOfRetained.contains(name)
        && (objectsOfExpired.contains(name) || (!mayHaveUnknownUser && isOld(name)));
  }

  /// Decides whether an object should be deleted.
  @FunctionalInterface
  private interface DeletionRule {
    boolean isObsolete(ObjectName name) throws IOException;
  }

  private Set<ObjectName> delete(String start, DeletionRule rule) throws IOException {
    var deleted = new HashSet<ObjectName>();
    for (var name : inventory.owned(start)) {
      if (rule.isObsolete(name) && vault.tryDelete(name)) {
        deleted.add(name);
      }
    }
    return deleted;
  }

  /// Returns the epoch keys that no remaining restore point or journal segment can need.
  private Set<ObjectName> unusedKeys(Set<ObjectName> deletedSegments) throws IOException {
    if (inventory.hasUnknownPoints() || inventory.hasUnknownSegments()) {
      return Set.of();
    }
    var keys = new HashSet<>(inventory.owned(ObjectName.KEYS));
    keys.removeAll(objectsOfRetained);
    for (var segment : inventory.owned(ObjectName.JOURNALS)) {
      if (!keys.isEmpty() && !deletedSegments.contains(segment)) {
        inventory.keyOf(segment).ifPresent(keys::remove);
      }
    }
    return keys;
  }

  private boolean isOld(ObjectName name) throws IOException {
    try {
      return nowSeconds - vault.modifiedSeconds(name) > unnamedSeconds;
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
