package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.edit.StallDetector;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.cluster.node.LeadingLog;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests a leader with a stalled editor thread, which never runs a task.
final class EditorMonitorTest {
  private long nanos;

  /// Returns the peers to which the stalled leader has transferred its leadership.
  private List<String> stall(String... voters) {
    var log = new LeadingLog(List.of(voters));
    var store = new ZoneStore(new NameHash(5), ZoneValidator.NONE);
    var own = new ProposedVersions(store);
    var editor =
        new Editor(
            new GroupState(store, own),
            own,
            log,
            _ -> {},
            InstantSource.system(),
            () -> 1,
            () -> FeatureLevel.CURRENT);
    var monitor =
        new EditorMonitor(new StallDetector(editor, () -> nanos), log, () -> "n1.1", Runnable::run);
    monitor.check(_ -> true);
    assertFalse(monitor.isStalled());
    assertEquals(List.of(), log.successors);
    nanos += StallDetector.STALL_AFTER.toNanos();
    monitor.check(node -> !node.equals("n2"));
    assertTrue(monitor.isStalled());
    return log.successors;
  }

  @Test
  void aStalledLeaderTransfersLeadershipToAnEligibleVoter() {
    assertEquals(List.of("n3.1"), stall("n1.1", "n2.1", "n3.1"));
  }

  @Test
  void aStalledSoleVoterIsReportedAndStaysLeader() {
    assertEquals(List.of(), stall("n1.1"));
  }
}
