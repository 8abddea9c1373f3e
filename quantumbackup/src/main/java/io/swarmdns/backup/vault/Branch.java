package io.swarmdns.backup.vault;

import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.Lineage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The restore points and journal segments that belong to one history of a placement group. A vault
/// has several branches after a recovery or a disk rollback. The objects from before a fork belong
/// to both branches.
///
/// @param members the objects, highest index first
/// @param spans the known spans of the history, by span ID
/// @param recovery the history's last recovery, or the default instance
/// @param unreadable the segments that may continue the branch, but cannot be read
public record Branch(
    List<Member> members,
    Map<Long, Lineage.Span> spans,
    HistoryPosition recovery,
    List<ObjectName> unreadable) {
  /// A branch that has been continued for this long after the other one ended has prevailed.
  private static final Duration CONCURRENCY_AGE_MAX = Duration.ofDays(1);

  /// Puts the branch that a restore prefers first.
  static final Comparator<Branch> PREFERENCE =
      Comparator.comparingLong((Branch branch) -> branch.recovery.getTimeMillis())
          .thenComparingLong(Branch::writtenMillis)
          .thenComparingLong(branch -> branch.tip().getTimeMillis())
          .reversed();

  /// A restore point or journal segment, with the position of its last entry.
  ///
  /// @param dateMillis the date of the restore point, or of the last entry of the segment
  public record Member(ObjectName name, HistoryPosition position, long dateMillis) {
    boolean isLinked() {
      return position.getSpan() != 0;
    }

    private long writtenMillis() {
      return Math.max(position.getTimeMillis(), name.isPoint() ? name.sequence() * 1000 : 0);
    }

    private String id() {
      return name.owner()
          + "-"
          + HexFormat.of().formatHex(ObjectName.sha256().digest(position.toByteArray()), 0, 4);
    }
  }

  /// Returns the position of the last entry.
  public HistoryPosition tip() {
    return members.getFirst().position;
  }

  /// Returns the text with which an operator selects this branch.
  public String id() {
    return members.getFirst().id();
  }

  /// Returns whether the branch has this ID, or had it before it was continued.
  public boolean hasId(String id) {
    return members.stream().map(Member::id).anyMatch(id::equals);
  }

  /// Returns the date of the last entry or restore point.
  public long endMillis() {
    var last = members.getFirst();
    return last.isLinked() ? last.dateMillis : writtenMillis();
  }

  /// Returns the highest date or sequence number, which may be in the future. The next backup
  /// exceeds this value for all branches, so the value orders them even if a clock was wrong.
  public long writtenMillis() {
    return members.stream().mapToLong(Member::writtenMillis).max().orElseThrow();
  }

  public boolean contains(HistoryPosition entry) {
    var span = spans.get(entry.getSpan());
    return span != null && Lineages.isAtOrBefore(entry, span.getLast());
  }

  /// Returns the restore points, newest first. Unlinked points are ordered by their creation times,
  /// because their indexes can belong to different histories.
  public List<ObjectName> points() {
    return members.stream()
        .filter(member -> member.name.isPoint())
        .sorted(
            Comparator.comparingLong(
                    (Member point) -> point.isLinked() ? point.position.getIndex() : -1)
                .thenComparing(Member::name)
                .reversed())
        .map(Member::name)
        .toList();
  }

  /// Returns the journal segments, including the unreadable ones.
  public List<ObjectName> segments() {
    return Stream.concat(
            members.stream().map(Member::name).filter(name -> !name.isPoint()), unreadable.stream())
        .toList();
  }

  /// Returns whether a less preferred branch was still written after this one had started, and was
  /// not fenced by a recovery. Either branch may then have the data that was last served.
  public boolean competesWith(Branch other) {
    // In a common span, a long segment can hide that a shorter one was abandoned. The spans that
    // only this branch has are therefore the better evidence.
    var shared = Set.copyOf(other.members);
    var own =
        members.stream()
            .filter(member -> member.isLinked() && !shared.contains(member))
            .map(Member::position)
            .filter(
                end -> end.getSpan() == tip().getSpan() || !other.spans.containsKey(end.getSpan()));
    long otherMillis = other.tip().getTimeMillis();
    return !hasFenced(other)
        && endMillis() - otherMillis < CONCURRENCY_AGE_MAX.toMillis()
        && own.anyMatch(end -> end.getTimeMillis() <= otherMillis);
  }

  private boolean hasFenced(Branch other) {
    return !recovery.equals(other.recovery)
        && (other.recovery.getSpan() == 0 || spans.containsKey(other.recovery.getSpan()));
  }

  /// The period in which a disk rollback may have discarded entries, excluding both ends.
  ///
  /// @param abandonedMillis the time of the last entry that is known to be discarded
  public record Revert(long afterMillis, long abandonedMillis, long beforeMillis) {
    public boolean contains(long millis) {
      return afterMillis < millis && millis < beforeMillis;
    }
  }

  /// Returns the revert that abandoned a less preferred branch. The result is empty if that branch
  /// is fenced or unlinked.
  public Optional<Revert> revertOf(Branch other) {
    if (other.spans.isEmpty() || hasFenced(other)) {
      return Optional.empty();
    }
    long commonMillis =
        members.stream()
            .filter(Set.copyOf(other.members)::contains)
            .mapToLong(member -> member.position.getTimeMillis())
            .max()
            .orElse(0);
    long knownIndex =
        other.spans.values().stream().mapToLong(Lineage.Span::getFirstIndex).min().orElseThrow();
    long restartMillis =
        spans.values().stream()
            .filter(span ->
                span.getFirstIndex() >= knownIndex
                    && !other.spans.containsKey(span.getLast().getSpan()))
            .mapToLong(Lineage.Span::getFirstTimeMillis)
            .min()
            .orElse(tip().getTimeMillis());
    return Optional.of(new Revert(commonMillis, other.tip().getTimeMillis(), restartMillis));
  }

  /// Describes the branch for an operator.
  @Override
  public String toString() {
    var end =
        tip().getSpan() == 0
            ? "written by an earlier version"
            : "last entry at " + Instant.ofEpochMilli(tip().getTimeMillis());
    var recovered =
        recovery.getSpan() == 0
            ? ""
            : ", recovered at " + Instant.ofEpochMilli(recovery.getTimeMillis());
    return id() + " (" + end + recovered + ")";
  }
}
