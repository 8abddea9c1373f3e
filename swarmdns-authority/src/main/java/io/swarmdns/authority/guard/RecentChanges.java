package io.swarmdns.authority.guard;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.RecentDeletion;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NoteKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The RRsets that a zone has gained or regained since a given time, according to its history.
/// After the creation or replacement of the whole zone, and beyond the end of the history, every
/// RRset counts as old.
final class RecentChanges {
  private final DomainName origin;

  /// Whether each RRset that has appeared or disappeared existed at the start.
  private final Map<Key, Boolean> existedAtStart = new HashMap<>();

  private final Set<Key> countedAsMissing = new HashSet<>();
  private int added;
  private int restored;

  private record Key(ByteString owner, int type) {}

  RecentChanges(GroupContents state, ZoneId zone, long sinceMillis) {
    origin = zone.origin();
    var history = state.history(zone).orElse(List.of());
    var recent =
        history.stream()
            .takeWhile(step -> step.getTimeMillis() > sinceMillis && step.hasChanges())
            .toList();
    var sum =
        recent.size() < history.size()
            ? lastInterval(history.get(recent.size()))
            : Optional.<RecentDeletion>empty();
    for (var step : recent.reversed()) {
      var next = lastInterval(step);
      boolean hasNewSum = next.isPresent() && !next.equals(sum);
      var counted = add(step);
      if (hasNewSum && next.get().getRrsets() == 0) {
        // An override has confirmed all deletions so far.
        countedAsMissing.clear();
        restored = 0;
      } else if (hasNewSum) {
        countedAsMissing.addAll(counted);
      }
      sum = next;
    }
  }

  private static Optional<RecentDeletion> lastInterval(HistoryRecord step) {
    return step.getRecentDeletionsList().reversed().stream().findFirst();
  }

  /// Returns the old RRsets that the step deletes without a replacement at their name.
  private List<Key> add(HistoryRecord step) {
    var deleted = new ArrayList<Key>();
    var gainers = new HashSet<ByteString>();
    for (var change : AutomaticChanges.authored(step)) {
      if (change.hasBefore() == change.hasAfter() || !isAuthored(change)) {
        continue;
      }
      var key = new Key(change.getOwner(), change.getType());
      if (!existedAtStart.computeIfAbsent(key, _ -> change.hasBefore())) {
        added += change.hasAfter() ? 1 : -1;
      } else if (change.hasAfter()) {
        restored += countedAsMissing.remove(key) ? 1 : 0;
      } else {
        deleted.add(key);
      }
      if (change.hasAfter()) {
        gainers.add(key.owner());
      }
    }
    deleted.removeIf(key ->
        gainers.contains(key.owner())
            || AnswerDiff.isAcmeChallenge(ZoneMessages.name(key.owner())));
    return deleted;
  }

  private boolean isAuthored(RRsetChange change) {
    int type = change.getType();
    return NoteKind.isNote(type)
        ? RrType.isPseudo(type)
        : !SigningPlan.isOurs(type, change.getOwner().size() == origin.wireLength());
  }

  /// Whether an RRset did not exist at the start.
  boolean wasAdded(DomainName owner, int type) {
    return !existedAtStart.getOrDefault(new Key(ByteString.copyFrom(owner.wire()), type), true);
  }

  /// The number of present RRsets that did not exist at the start.
  int added() {
    return added;
  }

  /// The number of deletions in the sum of mass-deletion whose RRsets have returned.
  int restored() {
    return restored;
  }
}
