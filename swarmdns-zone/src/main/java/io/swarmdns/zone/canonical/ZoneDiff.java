package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.SortKey;
import io.swarmdns.zone.store.NodeCursor;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Computes the differences between two versions of a zone in one pass over both, in canonical
/// order. Nodes that both versions share are skipped.
public final class ZoneDiff {
  private final ZoneVersion before;
  private final Predicate<RRsetChange> visitor;
  private final NodeRRsets oldSide;
  private final NodeRRsets newSide;
  private boolean wanted = true;
  private boolean isCaseSensitive;

  private ZoneDiff(ZoneVersion before, Predicate<RRsetChange> visitor) {
    this.before = before;
    this.visitor = visitor;
    oldSide = new NodeRRsets(before.origin());
    newSide = new NodeRRsets(before.origin());
  }

  /// Returns the changes that transform `before` into `after`, in canonical order, or empty if
  /// there are more than `changesMax`. The caller must hold a lease on both versions.
  ///
  /// @throws IllegalArgumentException if the versions belong to different zones
  public static Optional<List<RRsetChange>> between(
      ZoneVersion before, ZoneVersion after, int changesMax) {
    var changes = new ArrayList<RRsetChange>();
    each(
        before,
        after,
        change -> {
          changes.add(change);
          return changes.size() <= changesMax;
        });
    return changes.size() > changesMax ? Optional.empty() : Optional.of(changes);
  }

  /// Passes each change that transforms `before` into `after` to the visitor, in canonical order
  /// and without a limit. The caller must hold a lease on both versions.
  ///
  /// @param visitor returns true to continue, or false to stop
  /// @throws IllegalArgumentException if the versions belong to different zones
  public static void each(ZoneVersion before, ZoneVersion after, Predicate<RRsetChange> visitor) {
    if (!before.origin().equals(after.origin())) {
      throw new IllegalArgumentException(
          "cannot compare versions of different zones: "
              + before.origin()
              + " and "
              + after.origin());
    }
    new ZoneDiff(before, visitor).walk(new Side(before.nodes()), new Side(after.nodes()));
  }

  /// Like [#each], but also reports RRsets that differ only in the letter case of their data.
  public static void eachCaseSensitive(
      ZoneVersion before, ZoneVersion after, Predicate<RRsetChange> visitor) {
    var diff = new ZoneDiff(before, visitor);
    diff.isCaseSensitive = true;
    diff.walk(new Side(before.nodes()), new Side(after.nodes()));
  }

  /// A cursor over the nodes of one version, with the sort key of the current node.
  private static final class Side {
    private final NodeCursor nodes;
    private final byte[] key = new byte[SortKey.LENGTH_MAX];
    private int keyLength;
    private long node;

    Side(NodeCursor nodes) {
      this.nodes = nodes;
      next();
    }

    void next() {
      node = nodes.next();
      if (node != 0) {
        keyLength = SortKey.write(OwnerNode.name(node), OwnerNode.nameLength(node), key);
      }
    }

    /// Compares the current nodes of two cursors in canonical order. An exhausted cursor sorts
    /// last.
    int compare(Side other) {
      if (node == 0 || other.node == 0) {
        return Boolean.compare(node == 0, other.node == 0);
      }
      return Arrays.compareUnsigned(key, 0, keyLength, other.key, 0, other.keyLength);
    }
  }

  private void walk(Side from, Side to) {
    while (wanted && (from.node != 0 || to.node != 0)) {
      int order = from.compare(to);
      if (order != 0 || from.node != to.node) {
        compare(order <= 0 ? from.node : 0, order >= 0 ? to.node : 0);
      }
      if (order <= 0) {
        from.next();
      }
      if (order >= 0) {
        to.next();
      }
    }
  }

  /// Compares the old and new RRsets of one name. A node address of 0 means that the name does not
  /// exist in that version.
  private void compare(long from, long to) {
    int oldCount = count(oldSide, from);
    int youngCount = count(newSide, to);
    int i = 0;
    int j = 0;
    while (wanted && (i < oldCount || j < youngCount)) {
      int order =
          i == oldCount
              ? 1
              : j == youngCount ? -1 : Integer.compare(oldSide.type(i), newSide.type(j));
      if (order != 0 || !isSame(i, j)) {
        var owner = NodeNames.absolute(from == 0 ? to : from, before.origin());
        wanted =
            visitor.test(
                new RRsetChange(
                    owner,
                    order <= 0 ? oldSide.type(i) : newSide.type(j),
                    order <= 0 ? oldSide.data(i) : null,
                    order >= 0 ? newSide.data(j) : null));
      }
      i += order <= 0 ? 1 : 0;
      j += order >= 0 ? 1 : 0;
    }
  }

  private static int count(NodeRRsets rrsets, long node) {
    if (node == 0) {
      return 0;
    }
    rrsets.read(node);
    return rrsets.count();
  }

  private boolean isSame(int i, int j) {
    return oldSide.isSame(i, newSide, j)
        && (!isCaseSensitive
            || Arrays.deepEquals(
                oldSide.data(i).records().toArray(), newSide.data(j).records().toArray()));
  }
}
