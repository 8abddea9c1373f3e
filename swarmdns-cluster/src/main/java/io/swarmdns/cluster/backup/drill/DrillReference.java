package io.swarmdns.cluster.backup.drill;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.proto.DrilledGroup;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The states through which a live placement group passes while a drill lists its backups. The
/// backups can end at any of these states. Thread-safe.
final class DrillReference implements GroupState.AppliedListener, AutoCloseable {
  /// Only the first states are needed, because the listing is not updated.
  private static final int STATES_MAX = 100_000;

  private final GroupState state;
  private final NavigableMap<Long, ByteString> digests = new TreeMap<>();

  private DrillReference(GroupState state) {
    this.state = state;
  }

  /// Starts recording with the current state.
  static DrillReference of(GroupState state) {
    var reference = new DrillReference(state);
    state.subscribe(reference);
    reference.applied(state.position(), Map.of());
    return reference;
  }

  @Override
  public synchronized void applied(
      GroupState.Position position, Map<ByteString, ApplyResult> results) {
    if (digests.size() < STATES_MAX) {
      digests.put(position.index(), position.digest());
    }
  }

  /// Returns whether a restored group belongs to the live history, and has every zone change that
  /// was applied before the drill.
  synchronized boolean matches(DrilledGroup restored) {
    return restored
            .getDigest()
            .equals(digests.get(Math.max(restored.getIndex(), digests.firstKey())))
        && !Lineages.excludes(state.lineage(), restored.getPosition());
  }

  @Override
  public void close() {
    state.unsubscribe(this);
  }
}
