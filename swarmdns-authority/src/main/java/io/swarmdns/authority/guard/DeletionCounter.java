package io.swarmdns.authority.guard;

import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.RecentDeletions;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.Ownership;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts the deletions of one change for the guard mass-deletion. Only the RRsets that existed at
/// the start of its window count. Not thread-safe.
final class DeletionCounter {
  private final GroupContents state;
  private final GuardCheck check;
  private final ZoneVersion zone;
  private final List<String> examples = new ArrayList<>();
  private final List<String> textExamples = new ArrayList<>();

  /// The number of TXT RRsets with each fingerprint.
  private final Map<Integer, Integer> deletedTexts = new HashMap<>();

  private final Map<Integer, Integer> addedTexts = new HashMap<>();
  private int deleted;

  /// Set by the first deletion, so that other changes do not read the history.
  private @Nullable RecentChanges recent;

  DeletionCounter(GroupContents state, GuardCheck check, ZoneVersion before) {
    this.state = state;
    this.check = check;
    zone = before;
  }

  private RecentChanges recent() {
    if (recent == null) {
      recent =
          new RecentChanges(
              state, zone.id(), check.nowMillis() - RecentDeletions.WINDOW.toMillis());
    }
    return recent;
  }

  void add(RRsetChange change, ZoneAnswers after) {
    var old = change.before();
    var next = change.after();
    boolean isText = change.type() == RrType.TXT;
    if (old == null && next != null && isText) {
      addedTexts.merge(fingerprint(next.records()), 1, Integer::sum);
    }
    if (old == null
        || next != null
        || !check.protection().isEnabled()
        || (isText && AcmeRecords.areChallenges(change.owner(), old.records()))
        || isReplaced(change, after)
        || recent().wasAdded(change.owner(), change.type())) {
      return;
    }
    deleted++;
    var named = isText ? textExamples : examples;
    if (named.size() < GuardCheck.NAMED_MAX) {
      named.add(Protection.lock(change.owner(), change.type()));
    }
    if (isText) {
      deletedTexts.merge(fingerprint(old.records()), 1, Integer::sum);
    }
  }

  /// Identifies the data of a TXT RRset, which a controller moves to another name when the type of
  /// the record that it owns changes.
  static int fingerprint(List<byte[]> texts) {
    return texts.stream().mapToInt(Arrays::hashCode).sum();
  }

  void addWholeZone() {
    deleted = (int) countOldRRsets(Integer.MAX_VALUE);
  }

  ChangeImpact.Deletions result() {
    if (recent == null) {
      return ChangeImpact.Deletions.NONE;
    }
    int moved = 0;
    for (var texts : deletedTexts.entrySet()) {
      moved += Math.min(texts.getValue(), addedTexts.getOrDefault(texts.getKey(), 0));
    }
    int count = deleted - moved;
    var named = Stream.concat(examples.stream(), textExamples.stream()).limit(count).toList();
    long missing = Math.max(0, check.earlier().rrsets() - recent.restored());
    return new ChangeImpact.Deletions(
        true, count, named, missing, countOldRRsets(check.sizeThatAllows(count, missing)));
  }

  private long countOldRRsets(long enough) {
    return enough == 0 ? 0 : Math.max(0, countRRsets(enough + recent().added()) - recent().added());
  }

  /// Whether addresses are replaced with an alias or a source record, or the reverse.
  private static boolean isReplaced(RRsetChange change, ZoneAnswers zone) {

    var types = zone.rrsets(change.owner()).keySet();
    return AliasFamilies.TYPES.contains(change.type())
        ? types.contains(change.type()) || types.contains(RrType.CNAME)
        : (change.type() == RrType.CNAME || RrType.isPseudo(change.type()))
            && !Collections.disjoint(types, SourceRecord.DERIVED_TYPES);
  }

  /// Counts the authored RRsets of the old version, but stops once there are enough.
  private long countRRsets(long enough) {

    long count = SourceRecord.in(zone).size();
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0 && count < enough; node = nodes.next()) {
      long rrset = 0;
      for (int i = 0; i < OwnerNode.rrsetCount(node); i++) {
        rrset = i == 0 ? OwnerNode.firstRRset(node) : rrset + RRset.size(rrset);
        int type = RRset.type(rrset);
        boolean isDerived =
            !zone.notes().isEmpty()
                && Ownership.of(zone, NodeNames.absolute(node, zone.origin()), type).isDerived();
        count += isDerived || SigningPlan.isOurs(type, node == zone.apex()) ? 0 : 1;
      }
    }
    return count;
  }
}
