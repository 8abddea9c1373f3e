package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotConflictsTest {
  private final GroupState state = state(1, 1, 1, 2);
  private final SnapshotConflicts conflicts = new SnapshotConflicts(state);
  private final List<Long> exportedFrom = new ArrayList<>();

  /// Returns a state with one entry for each given leadership ID.
  private static GroupState state(int... leaderships) {
    var store = new ZoneStore(new NameHash(119), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    for (int i = 0; i < leaderships.length; i++) {
      state.apply(
          1,
          i + 1L,
          LogEntry.newBuilder()
              .setFormat(FeatureLevel.CURRENT)
              .setLeadership(leaderships[i])
              .build()
              .toByteArray());
    }
    return state;
  }

  private boolean conflictsWith(int... leaderships) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var snapshot = state(leaderships).snapshot().orElseThrow()) {
      snapshot.writeTo(bytes);
    }
    state.setReplacementCheck(conflicts);
    return state.prepareReplacement(new ByteArrayInputStream(bytes.toByteArray()));
  }

  @Test
  void anEarlierOrLaterSnapshotOfTheSameHistoryLosesNothing() throws IOException {
    assertFalse(conflictsWith(1, 1));
    assertFalse(conflictsWith(1, 1, 1, 2, 2, 3));
  }

  @Test
  void aSnapshotOfAnotherHistoryIsRejectedUntilTheChangesAreListed() throws IOException {
    assertThrows(IOException.class, () -> conflictsWith(1, 1, 3, 3, 3));
    assertTrue(conflicts.failure().isPresent());

    conflicts.start(point -> exportedFrom.add(point.getNextIndex()));
    assertTrue(conflictsWith(1, 1, 3, 3, 3));
    assertEquals(List.of(3L), exportedFrom);
    assertTrue(conflicts.failure().isEmpty());
  }
}
