package io.swarmdns.backup.vault;

import io.swarmdns.backup.vault.Branch.Member;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Divides the restore points and journal segments of one placement group into [Branch]es. The name
/// of a segment includes its position, so only the last segment of each branch is read, and nothing
/// is decrypted. Not thread-safe.
public final class BranchFinder {
  private static final Comparator<Member> BY_INDEX =
      Comparator.comparingLong(member -> member.position().getIndex());
  private static final Comparator<Member> BY_TIME =
      Comparator.comparingLong(member -> member.position().getTimeMillis());

  private final List<Member> objects = new ArrayList<>();
  private final Map<ObjectName, Lineage> lineages = new HashMap<>();
  private final Set<Member> unreadable = new LinkedHashSet<>();
  private final SegmentReader reader;

  /// Reads the lineage of a linked journal segment.
  @FunctionalInterface
  public interface SegmentReader {
    /// Returns an empty result if the segment belongs to another cluster.
    Optional<Lineage> lineage(ObjectName segment) throws IOException;
  }

  public BranchFinder(List<ObjectName> segments, SegmentReader reader) {
    this.reader = reader;
    segments.forEach(
        name -> objects.add(new Member(name, name.position(), name.position().getTimeMillis())));
  }

  public void addPoint(ObjectName name, long index, Lineage lineage, PointDates dates) {
    objects.add(
        new Member(
            name,
            Lineages.end(lineage).toBuilder().setIndex(index).build(),
            dates.calendarMillis(name)));
    lineages.put(name, lineage);
  }

  /// Returns the branches, starting with the one that a restore prefers.
  public List<Branch> find() {
    objects.sort(BY_INDEX.thenComparing(Member::name).reversed());
    var branches = new ArrayList<Branch>();
    var assigned = new HashSet<Member>();
    for (var object : objects) {
      // An object is the tip of a branch if it precedes no object with a higher index.
      if (!assigned.contains(object)) {
        lineage(object)
            .map(lineage -> trace(object, lineage))
            .ifPresent(branch -> {
              branches.add(branch);
              assigned.addAll(branch.members());
            });
      }
    }
    return branches.stream().map(this::withUnreadable).sorted(Branch.PREFERENCE).toList();
  }

  private Optional<Lineage> lineage(Member object) {
    if (!object.isLinked() || object.name().isPoint()) {
      return Optional.of(lineages.getOrDefault(object.name(), Lineage.getDefaultInstance()));
    }
    try {
      return reader.lineage(object.name());
    } catch (IOException e) {
      unreadable.add(object); // a restore reports the branch as incomplete
      return Optional.empty();
    }
  }

  /// Collects the predecessors of a tip. Each restore point extends the known history backwards.
  /// Where that knowledge ends, the branch continues with the next lower object.
  private Branch trace(Member tip, Lineage tipLineage) {
    var spans = new HashMap<Long, Lineage.Span>();
    long startIndex = addSpans(tipLineage, spans);
    var members = new ArrayList<>(List.of(tip));
    for (var object : objects.subList(objects.indexOf(tip) + 1, objects.size())) {
      var span = spans.get(object.position().getSpan());
      boolean isOlder =
          object.position().getIndex() < startIndex && (tip.isLinked() || !object.isLinked());
      if (isOlder || (span != null && Lineages.isAtOrBefore(object.position(), span.getLast()))) {
        members.add(object);
        if (isOlder || object.name().isPoint()) {
          startIndex = Math.min(startIndex, addSpans(lineage(object).orElse(tipLineage), spans));
        }
      }
    }
    members.removeAll(reverted(members));
    return new Branch(members, spans, tipLineage.getRecovery(), List.of());
  }

  private static long addSpans(Lineage lineage, Map<Long, Lineage.Span> spans) {
    lineage.getSpansList().forEach(span -> spans.putIfAbsent(span.getLast().getSpan(), span));
    return Lineages.startIndex(lineage);
  }

  /// Finds the objects whose indexes were used again later in the same span. Such a fork arises if
  /// a machine is reverted with its memory, so that the leadership continues.
  private static Set<Member> reverted(List<Member> members) {
    var reverted = new HashSet<Member>();
    var successors = new HashMap<Long, HistoryPosition>();
    for (var member :
        members.stream()
            .filter(Member::isLinked)
            .sorted(BY_TIME.thenComparing(BY_INDEX).reversed())
            .toList()) {
      var position = member.position();
      if (Lineages.isAtOrBefore(position, successors.getOrDefault(position.getSpan(), position))) {
        successors.put(position.getSpan(), position);
      } else {
        reverted.add(member);
      }
    }
    return reverted;
  }

  private Branch withUnreadable(Branch branch) {
    var later =
        unreadable.stream()
            .filter(segment ->
                !branch.contains(segment.position()) && mayFollow(segment.position(), branch))
            .map(Member::name)
            .toList();
    return new Branch(branch.members(), branch.spans(), branch.recovery(), later);
  }

  /// A later entry has an earlier date if a clock was set back, which starts a new span.
  private boolean mayFollow(HistoryPosition end, Branch branch) {
    boolean isUnknownSpan =
        objects.stream()
            .noneMatch(object ->
                object.position().getSpan() == end.getSpan() && !unreadable.contains(object));
    return end.getTimeMillis() >= branch.tip().getTimeMillis()
        || (isUnknownSpan
            && !branch.spans().containsKey(end.getSpan())
            && end.getIndex() > branch.tip().getIndex());
  }
}
