package io.swarmdns.authority.guard;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.RRsetData;
import io.swarmdns.proto.RecentDeletion;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.SourceRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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

  /// RRsets with the same role can replace each other.
  private sealed interface Role {
    record Host(ByteString owner) implements Role {}

    record Text(int fingerprint) implements Role {}
  }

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

  /// Returns the old RRsets that the step deletes without a replacement. A replacement inherits the
  /// age, so that two changes cannot delete what one change may not.
  private List<Key> add(HistoryRecord step) {
    var deleted = new LinkedHashMap<Key, Optional<Role>>();
    var gained = new LinkedHashMap<Key, Optional<Role>>();
    for (var change : AutomaticChanges.authored(step)) {
      if (change.hasBefore() == change.hasAfter() || !isAuthored(change)) {
        continue;
      }
      var key = new Key(change.getOwner(), change.getType());
      boolean isOld = existedAtStart.computeIfAbsent(key, _ -> change.hasBefore());
      if (change.hasAfter()) {
        gained.put(key, role(key, change.getAfter()));
      } else if (!isOld) {
        added--;
      } else if (!isChallenge(key, change.getBefore())) {
        deleted.put(key, role(key, change.getBefore()));
      }
    }
    var oldRoles = deleted.values().stream().flatMap(Optional::stream).collect(Collectors.toSet());
    gained.forEach((key, role) -> {
      if (role.filter(oldRoles::contains).isPresent()) {
        existedAtStart.put(key, true);
      }
      if (existedAtStart.getOrDefault(key, true)) {
        restored += countedAsMissing.remove(key) ? 1 : 0;
      } else {
        added++;
      }
    });
    var newRoles = gained.values().stream().flatMap(Optional::stream).collect(Collectors.toSet());
    deleted.values().removeIf(role -> role.filter(newRoles::contains).isPresent());
    return List.copyOf(deleted.keySet());
  }

  private static Optional<Role> role(Key key, RRsetData data) {
    if (key.type() == RrType.TXT) {
      return Optional.of(new Role.Text(DeletionCounter.fingerprint(records(data))));
    }
    return SourceRecord.DERIVED_TYPES.contains(key.type()) || RrType.isPseudo(key.type())
        ? Optional.of(new Role.Host(key.owner()))
        : Optional.empty();
  }

  private static boolean isChallenge(Key key, RRsetData data) {
    return key.type() == RrType.TXT
        && AcmeRecords.areChallenges(ZoneMessages.name(key.owner()), records(data));
  }

  private static List<byte[]> records(RRsetData data) {
    return data.getRecordsList().stream().map(ByteString::toByteArray).toList();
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
