package io.swarmdns.backup.vault;

import io.swarmdns.system.Internal;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Deletes the objects that a vault's retention policy no longer covers. No request can make a
/// vault delete an object earlier.
///
/// A restore point is deleted together with the journal segments between it and the next restore
/// point. An unreferenced object is deleted only when it is more than a day old, because it may
/// belong to a backup in progress. If the vault locks its objects, everything is kept at least for
/// the lock period.
public final class Retention {
  /// The number of bytes at the start of a journal segment that suffice to identify its epoch key.
  public static final int BEGINNING_BYTES = 1024;

  private static final Duration UNNAMED = Duration.ofDays(1);

  /// How long a damaged object stays in quarantine. After this time the damaged copy is deleted,
  /// and no longer triggers attempts to fetch a replacement.
  private static final Duration ASIDE = Duration.ofDays(30);

  private final OwnVault vault;
  private final Contents contents;
  private final long nowSeconds;

  /// The age up to which an object is kept even if no restore point refers to it.
  private final long unnamedSeconds;

  private final Set<ObjectName> deletable;
  private final Set<ObjectName> needed = new HashSet<>();
  private final RetainedBackups retained;

  /// @param nowSeconds the time by the clock that dates the files of the vault
  private Retention(
      OwnVault vault, Keeping keeping, Contents contents, BackupAges ages, long nowSeconds)
      throws IOException {
    this.vault = vault;
    this.contents = contents;
    this.nowSeconds = nowSeconds;
    long lockSeconds = vault.lockSeconds();
    unnamedSeconds = Math.max(UNNAMED.toSeconds(), lockSeconds);
    long lockedSinceSeconds =
        lockSeconds > 0 ? ages.nowSeconds() - lockSeconds - UNNAMED.toSeconds() : Long.MAX_VALUE;
    var points = vault.list(ObjectName.POINTS);
    retained = new RetainedBackups(vault, points, contents, keeping, ages, lockedSinceSeconds);
    deletable = new HashSet<>(points);
    deletable.removeAll(retained.points());
    retained.points().forEach(point -> needed.addAll(retained.metadata(point).objects()));
  }

  /// Returns the restore points that the retention policy keeps.
  public static Set<ObjectName> kept(
      Collection<ObjectName> points, Keeping keeping, long nowSeconds) {
    return kept(
        points,
        point -> keeping.period(point.sequence(), point.sequence(), nowSeconds - point.sequence()));
  }

  static Set<ObjectName> kept(Collection<ObjectName> points, Function<ObjectName, String> periods) {
    var kept = new HashSet<ObjectName>();
    // For each owner, the period of the previously visited (newer) restore point.
    Map<String, String> lastPeriod = new HashMap<>();
    for (var point : points.stream().sorted(Comparator.reverseOrder()).toList()) {
      String period = periods.apply(point);
      String last = lastPeriod.put(point.owner(), period);
      boolean newest = last == null;
      if (newest || (!period.isEmpty() && !period.equals(last))) {
        kept.add(point);
      }
    }
    return kept;
  }

  /// Determines which objects a vault must keep, without deleting anything.
  ///
  /// @throws IOException if a restore point cannot be read, because the objects that it needs are
  ///   then unknown
  public static Retention look(OwnVault vault, Keeping keeping, Contents contents, long nowSeconds)
      throws IOException {
    return new Retention(vault, keeping, contents, BackupAges.byCalendar(nowSeconds), nowSeconds);
  }

  /// Determines the objects to keep without the calendar. The vault's own clock decides the age of
  /// unreferenced objects, because that clock has dated them.
  @Internal
  public static Retention look(OwnVault vault, Keeping keeping, Contents contents, BackupAges ages)
      throws IOException {
    return new Retention(vault, keeping, contents, ages, vault.nowSeconds());
  }

  /// Returns the restore points that [#apply] deletes.
  @Internal
  public List<ObjectName> expiredPoints() {
    return deletable.stream().sorted().toList();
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
    vault.forgetAside(nowSeconds - ASIDE.toSeconds());
    // This order is safe if the run is interrupted. Journal segments are deleted before their
    // restore point, or they would appear to belong to the previous one. A restore point is deleted
    // before the objects that it refers to.

    int count =
        delete(
            ObjectName.JOURNALS,
            name -> !needs(name) && (retained.followsExpiredPoint(name) || isOld(name)));
    count += delete(ObjectName.POINTS, deletable::contains);
    var expired = new HashSet<ObjectName>();
    deletable.forEach(point -> expired.addAll(retained.metadata(point).objects()));
    count +=
        delete(
            ObjectName.OBJECTS,
            name -> !needed.contains(name) && (expired.contains(name) || isOld(name)));
    var keys = new HashSet<>(vault.list(ObjectName.KEYS));
    keys.removeAll(needed);
    keys.removeAll(keysOfJournals(keys));
    return count + delete(ObjectName.KEYS, name -> keys.contains(name) && isOld(name));
  }

  /// Decides whether an object should be deleted.
  @FunctionalInterface
  private interface DeletionRule {
    boolean isObsolete(ObjectName name) throws IOException;
  }

  private int delete(String start, DeletionRule judgement) throws IOException {
    int count = 0;
    for (var name : vault.list(start)) {
      if (judgement.isObsolete(name)) {
        vault.delete(name);
        count++;
      }
    }
    return count;
  }

  /// Finds out which of the epoch keys in `keys` are used by journal segments. The result contains
  /// every such key, and can also contain other keys in use. Reading stops as soon as all of `keys`
  /// are found.
  private Set<ObjectName> keysOfJournals(Set<ObjectName> keys) throws IOException {
    var found = new HashSet<ObjectName>();
    if (!keys.isEmpty()) {
      for (var name : vault.list(ObjectName.JOURNALS)) {
        found.add(contents.keyOfJournal(vault.readPrefix(name, BEGINNING_BYTES)));
        if (found.containsAll(keys)) {
          break;
        }
      }
    }
    return found;
  }

  private boolean isOld(ObjectName name) throws IOException {
    try {
      return nowSeconds - vault.modifiedSeconds(name) > unnamedSeconds;
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
