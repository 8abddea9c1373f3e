package io.swarmdns.admin.zone.edit;

import io.swarmdns.authority.submit.ZoneAnnotations;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.CommentPairing;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Lists the comments that a change adds and removes, each with its record if that is known.
///
/// @param before looks up the RRsets and notes of a name in the old version
/// @param after does the same in the new version
public record CommentDiff(
    Function<DomainName, Map<Integer, RRsetData>> before,
    Function<DomainName, Map<Integer, RRsetData>> after) {
  public static final CommentDiff WITHOUT_RECORDS = new CommentDiff(_ -> Map.of(), _ -> Map.of());

  /// @param subject identifies the record; empty if the comment applies to the whole RRset
  private record Comment(String subject, String content, String account) {}

  /// Reads the names with changed comments at once, so that the result needs no lease.
  ///
  /// @param result the version that the changes have produced
  public static CommentDiff of(ZoneVersion result, NameHash hasher, List<RRsetChange> changes) {
    var names = CommentPairing.names(result, hasher);
    var before = new HashMap<DomainName, Map<Integer, RRsetData>>();
    var after = new HashMap<DomainName, Map<Integer, RRsetData>>();
    changes.stream()
        .filter(change -> NoteKind.COMMENTS.has(change.type()))
        .forEach(change -> after.computeIfAbsent(change.owner(), names));
    after.forEach((owner, rrsets) -> before.put(owner, new HashMap<>(rrsets)));
    for (var change : changes) {
      var rrsets = before.get(change.owner());
      if (rrsets != null) {
        rrsets.compute(change.type(), (_, _) -> change.before());
      }
    }
    return new CommentDiff(
        owner -> before.getOrDefault(owner, Map.of()),
        owner -> after.getOrDefault(owner, Map.of()));
  }

  void addTo(DiffLines lines, RRsetChange change) {
    var from = comments(change, change.before(), before.apply(change.owner()));
    var to = comments(change, change.after(), after.apply(change.owner()));
    from.stream().filter(each -> !to.contains(each)).forEach(each -> add(lines, "-", change, each));
    to.stream().filter(each -> !from.contains(each)).forEach(each -> add(lines, "+", change, each));
  }

  private static void add(DiffLines lines, String sign, RRsetChange change, Comment comment) {
    lines.addComment(
        sign,
        change.owner(),
        NoteKind.recordType(change.type()),
        comment.content.replaceAll("[\\p{C}\\p{Z}]", " ") + comment.subject);
  }

  private static Set<Comment> comments(
      RRsetChange change, @Nullable RRsetData note, Map<Integer, RRsetData> name) {
    if (note == null) {
      return Set.of();
    }
    var stored =
        note.records().stream()
            .map(ZoneAnnotations::comment)
            .sorted(Comparator.comparingInt(RRsetComment::getPlace))
            .toList();
    var records = CommentPairing.rows(change.owner(), change.type(), name);
    var comments = new LinkedHashSet<Comment>();
    for (int i = 0; i < stored.size(); i++) {
      String subject =
          records.size() == stored.size()
              ? " (for " + records.get(i) + ")"
              : name.isEmpty() && stored.size() > 1 ? " (comment " + (i + 1) + ")" : "";
      comments.add(new Comment(subject, stored.get(i).getContent(), stored.get(i).getAccount()));
    }
    comments.removeIf(each -> each.content.isEmpty());
    return comments;
  }
}
