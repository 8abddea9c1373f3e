package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.JournalEntry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Detects forks in backups from below feature level 11, which do not name their history. In one
/// history, overlapping segments agree, and terms and times do not decrease. A wrong clock can look
/// like a fork, so the operator decides what to restore.
public final class UnlinkedHistory {
  /// The suffix of the branch ID that prefers the later of two contradictory objects.
  static final String LATER = "-later";

  /// The suffix of the branch ID with which the operator states that there is no fork.
  private static final String ALL = "-all";

  private static final long CLOCK_SKEW_MAX_MILLIS = 5_000;
  private static final long COMMIT_DELAY_MAX_MILLIS = 1_000;

  private UnlinkedHistory() {}

  /// An object's statement about the log at one index.
  ///
  /// @param after the log has no entry between this index and `index`
  /// @param millis the time of the last entry up to `index`
  /// @param nextMillis the earliest possible time of the following entry
  private record Claim(long after, long index, long term, long millis, long nextMillis) {
    boolean canPrecede(Claim next) {
      if (index == next.index) {
        return term == next.term && millis == next.millis;
      }
      if (Lineages.founding(index) < Lineages.founding(next.index)) {
        return nextMillis <= next.nextMillis + CLOCK_SKEW_MAX_MILLIS;
      }
      long toleranceMillis = term == next.term ? 0 : CLOCK_SKEW_MAX_MILLIS;
      boolean isEntry = after < index;
      return term <= next.term
          && !(isEntry && index > next.after)
          && (millis == next.millis || nextMillis <= next.millis + toleranceMillis);
    }
  }

  private record Evidence(ObjectName name, List<Claim> claims) {}

  static boolean isId(int group, String id) {
    return id.equals(group + LATER) || id.equals(group + ALL);
  }

  /// Checks the objects from which the state at a time would be restored.
  ///
  /// @return the history without the objects that the operator has chosen to omit
  /// @throws AmbiguousHistoryException if the objects are contradicted, and the operator has not
  ///   decided
  public static GroupHistory check(GroupHistory history, long untilMillis, EpochKeys keys)
      throws IOException {
    var points = history.pointsUntil(untilMillis);
    if (points.isEmpty() || isExempt(history, points.getFirst())) {
      return history;
    }
    var point = points.getFirst();
    var used = new HashSet<>(Set.of(Points.name(point)));
    history.journal().segments().stream()
        .filter(name -> name.position().getIndex() > point.getIndex())
        .forEach(used::add);
    requireEqualCopies(history, used);
    var contradicted = contradicted(evidence(history, used, keys));
    if (Collections.disjoint(contradicted, used)) {
      return history;
    }
    if (!history.selection().contains(history.group() + LATER)) {
      throw ambiguous(
          history,
          "later backup data contradicts "
              + Collections.min(contradicted)
              + ". To restore the later history, add --branch "
              + history.group()
              + LATER);
    }
    return check(history.without(contradicted), untilMillis, keys);
  }

  /// Handles a replayed change that did not match its zone's digest. In a linked history, the nodes
  /// are known to have skipped that change too.
  public static void checkMismatch(GroupHistory history, BackupPoint point, long millis)
      throws AmbiguousHistoryException {
    if (!isExempt(history, point)) {
      throw ambiguous(
          history,
          "the change at "
              + Instant.ofEpochMilli(millis)
              + " does not match its zone. Use another vault, or restore an earlier state with --until");
    }
  }

  private static boolean isExempt(GroupHistory history, BackupPoint point) {
    return point.hasLineage() || history.selection().contains(history.group() + ALL);
  }

  private static AmbiguousHistoryException ambiguous(GroupHistory history, String finding) {
    return new AmbiguousHistoryException(
        history.group(),
        "an earlier version wrote these backups, and "
            + finding
            + ". If the cluster was never recovered and no disk was reverted, add --branch "
            + history.group()
            + ALL);
  }

  /// Two histories can use the same name, and a [JoinedVault] would return either object.
  private static void requireEqualCopies(GroupHistory history, Set<ObjectName> names)
      throws IOException {
    if (history.journal().vault() instanceof JoinedVault(var vaults, var check)
        && vaults.size() > 1) {
      for (var name : names) {
        var copies =
            vaults.stream().flatMap(vault -> read(vault, name).stream()).distinct().toList();
        if (copies.size() > 1
            && copies.stream().filter(copy -> check.isGood(name, copy.toByteArray())).count() > 1) {
          throw ambiguous(
              history,
              "the vaults have different objects named "
                  + name
                  + ". Use only the vaults of the nodes that ran last");
        }
      }
    }
  }

  private static Optional<ByteString> read(Vault vault, ObjectName name) {
    try {
      return Optional.of(ByteString.copyFrom(vault.read(name, Journal.SEGMENT_BYTES_MAX)));
    } catch (IOException e) {
      return Optional.empty(); // the restore reports an object that no vault can provide
    }
  }

  /// Returns the segments at which a branch could start or end. A later branch can have lower
  /// indexes than the newest restore point, and reading all older segments would take too long.
  static List<ObjectName> possibleForks(List<ObjectName> segments) {
    Function<ObjectName, String> start =
        name -> name.siblings() + name.span().orElseThrow().after();
    var starts = segments.stream().collect(Collectors.groupingBy(start, Collectors.counting()));
    return segments.stream()
        .filter(name ->
            starts.getOrDefault(start.apply(name), 0L) > 1
                || !starts.containsKey(name.siblings() + name.position().getIndex()))
        .toList();
  }

  private static List<Evidence> evidence(
      GroupHistory history, Set<ObjectName> used, EpochKeys keys) {
    var evidence = new ArrayList<Evidence>();
    for (var point : history.points()) {
      long nextMillis =
          Math.max(point.getTimeMillis(), point.getSequence() * 1000 - COMMIT_DELAY_MAX_MILLIS);
      if (!point.hasLineage()) {
        evidence.add(
            new Evidence(
                Points.name(point),
                List.of(
                    new Claim(
                        point.getIndex(),
                        point.getIndex(),
                        point.getTerm(),
                        point.getTimeMillis(),
                        nextMillis))));
      }
    }
    var segments = new TreeSet<>(possibleForks(history.journal().segments()));
    segments.addAll(used);
    segments.removeIf(name -> name.isPoint() || name.position().getSpan() != 0);
    for (var name : segments) {
      history
          .journal()
          .open(name, keys, new ArrayList<>())
          .filter(segment -> !segment.entries().isEmpty())
          .ifPresent(segment -> evidence.add(new Evidence(name, claims(name, segment.entries()))));
    }
    return evidence;
  }

  private static List<Claim> claims(ObjectName segment, List<JournalEntry> entries) {
    var claims = new ArrayList<Claim>();
    long after = segment.span().orElseThrow().after();
    for (var entry : entries) {
      claims.add(
          new Claim(
              after,
              entry.getIndex(),
              entry.getTerm(),
              entry.getTimeMillis(),
              entry.getTimeMillis()));
      after = entry.getIndex();
    }
    return claims;
  }

  /// Returns the objects that contradict a later object.
  private static Set<ObjectName> contradicted(List<Evidence> evidence) {
    var contradicted = new HashSet<ObjectName>();
    var accepted = new TreeMap<Long, Claim>();
    evidence.sort(Comparator.comparingLong(object -> -object.claims.getLast().nextMillis));
    for (var object : evidence) {
      if (object.claims.stream().allMatch(claim -> fits(claim, accepted))) {
        object.claims.forEach(claim -> accepted.putIfAbsent(claim.index, claim));
      } else {
        contradicted.add(object.name);
      }
    }
    return contradicted;
  }

  private static boolean fits(Claim claim, NavigableMap<Long, Claim> accepted) {
    var before = accepted.floorEntry(claim.index);
    var next = accepted.higherEntry(claim.index);
    return (before == null || before.getValue().canPrecede(claim))
        && (next == null || claim.canPrecede(next.getValue()));
  }
}
