package io.swarmdns.admin.lookup;

import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.UpdatedRRsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Recognizes the references that a zone already had at a given time, according to its history.
final class EarlierReferences {
  /// The first change of each RRset since that time.
  private final Map<UpdatedRRsets.Key, RRsetChange> firstChanges = new HashMap<>();

  private boolean reachesBack;

  /// @param millis 0 to recognize no reference
  EarlierReferences(GroupContents state, ZoneId zone, long millis) {
    for (var step :
        millis == 0 ? List.<HistoryRecord>of() : state.history(zone).orElse(List.of())) {
      reachesBack = step.getTimeMillis() < millis;
      if (reachesBack || !step.hasChanges()) {
        break;
      }
      for (var change : ZoneMessages.changes(step.getChanges().getChangesList())) {
        firstChanges.put(new UpdatedRRsets.Key(change.owner(), change.type()), change);
      }
    }
  }

  /// Appends changes that the history may lack.
  EarlierReferences followedBy(List<RRsetChange> edit) {
    edit.forEach(change ->
        firstChanges.putIfAbsent(new UpdatedRRsets.Key(change.owner(), change.type()), change));
    return this;
  }

  /// Whether a served record is an earlier one. Returns false if the history cannot tell.
  boolean includesServed(RecordTarget record) {
    var key = new UpdatedRRsets.Key(record.owner(), record.type());
    return firstChanges.containsKey(key) ? isRestoredBy(key, record.target()) : reachesBack;
  }

  /// Whether a future reference only restores an earlier one.
  boolean isRestoredBy(UpdatedRRsets.Key rrset, DomainName target) {
    var change = firstChanges.get(rrset);
    return reachesBack
        && change != null
        && Dependencies.of(change, change.before()).stream()
            .anyMatch(it -> it.target().equals(target));
  }
}
