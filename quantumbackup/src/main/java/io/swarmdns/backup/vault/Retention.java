package io.swarmdns.backup.vault;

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

/// Deletes what a vault need not keep any more, by its own clock. Nobody can ask a vault to delete
/// anything sooner.
///
/// A point goes with the journal behind it, up to the next point. What no point takes goes only
/// when it is older than a day: what is being written, and has no point yet, stays. Where a vault
/// locks its objects, everything stays for as long.
public final class Retention {
  /// Enough of a journal's part to tell its key.
  public static final int BEGINNING_BYTES = 1024;

  private static final Duration UNNAMED = Duration.ofDays(1);

  /// What is damaged, and nobody has had for so long, is given up.
  private static final Duration ASIDE = Duration.ofDays(30);

  private static final int POINT_BYTES_MAX = 16 << 20;

  private final OwnVault vault;
  private final Contents contents;
  private final long nowSeconds;

  /// What is younger stays, if no point takes it.
  private final long unnamedSeconds;

  private final Set<ObjectName> deletable;
  private final Set<ObjectName> needed = new HashSet<>();
  private final NeededJournals journals = new NeededJournals();

  private Retention(
      OwnVault vault,
      Contents contents,
      long nowSeconds,
      long unnamedSeconds,
      Set<ObjectName> deletable) {
    this.vault = vault;
    this.contents = contents;
    this.nowSeconds = nowSeconds;
    this.unnamedSeconds = unnamedSeconds;
    this.deletable = deletable;
  }

  /// Which of some points are kept.
  public static Set<ObjectName> kept(
      Collection<ObjectName> points, Keeping keeping, long nowSeconds) {
    var kept = new HashSet<ObjectName>();
    Map<String, String> lastPeriod = new HashMap<>(); // by owner, of the newer point before
    for (var point : points.stream().sorted(Comparator.reverseOrder()).toList()) {
      String period = keeping.period(point.sequence(), nowSeconds - point.sequence());
      String last = lastPeriod.put(point.owner(), period);
      boolean newest = last == null;
      if (newest || (!period.isEmpty() && !period.equals(last))) {
        kept.add(point);
      }
    }
    return kept;
  }

  /// Finds out what a vault has to keep.
  ///
  /// @throws IOException when a point cannot be read: what it takes is not known then
  public static Retention look(OwnVault vault, Keeping keeping, Contents contents, long nowSeconds)
      throws IOException {
    var points = vault.list(ObjectName.POINTS);
    var kept = kept(points, keeping, nowSeconds);
    long lockSeconds = vault.lockSeconds();
    if (lockSeconds > 0) {
      kept.addAll(locked(points, nowSeconds - lockSeconds - UNNAMED.toSeconds()));
    }
    var deletable = new HashSet<>(points);
    deletable.removeAll(kept);
    var retention =
        new Retention(
            vault, contents, nowSeconds, Math.max(UNNAMED.toSeconds(), lockSeconds), deletable);
    for (var point : points) {
      var taken = contents.point(vault.read(point, POINT_BYTES_MAX));
      retention.journals.add(point.owner(), taken.index(), kept.contains(point));
      if (kept.contains(point)) {
        retention.needed.addAll(taken.objects());
      }
    }
    return retention;
  }

  /// Points that cannot be deleted yet with all that belongs to them: the journal behind a point is
  /// about as old as the next one.
  ///
  /// @param points in order
  /// @param lockedSince what came since then may be locked, in seconds since 1970
  private static Set<ObjectName> locked(List<ObjectName> points, long lockedSince) {
    var locked = new HashSet<ObjectName>();
    for (int i = 1; i < points.size(); i++) {
      var next = points.get(i);
      var point = points.get(i - 1);
      if (next.owner().equals(point.owner()) && next.sequence() > lockedSince) {
        locked.add(point);
      }
    }
    return locked;
  }

  /// Whether a part of a journal is to be kept.
  public boolean needs(ObjectName journal) {
    return journals.isNeeded(journal);
  }

  /// Deletes what is not to be kept.
  ///
  /// @return how many objects
  public int apply() throws IOException {
    vault.forgetDrafts(nowSeconds - UNNAMED.toSeconds());
    vault.forgetAside(nowSeconds - ASIDE.toSeconds());
    // In this order, whatever interrupts it: a journal goes before its point, or it would seem to
    // belong to the point before that; a point goes before what it takes.
    var covered = CoveredJournals.among(vault.list(ObjectName.JOURNALS));
    int count =
        delete(
            ObjectName.JOURNALS, name -> (covered.contains(name) || !needs(name)) && isOld(name));
    count += delete(ObjectName.POINTS, deletable::contains);
    count += delete(ObjectName.OBJECTS, name -> !needed.contains(name) && isOld(name));
    var keys = new HashSet<>(vault.list(ObjectName.KEYS));
    keys.removeAll(needed);
    keys.removeAll(keysOfJournals(keys));
    return count + delete(ObjectName.KEYS, name -> keys.contains(name) && isOld(name));
  }

  /// Tells whether something is to go.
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

  /// Those of some keys that a part of a journal is sealed with. Reads only as much as that takes.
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
