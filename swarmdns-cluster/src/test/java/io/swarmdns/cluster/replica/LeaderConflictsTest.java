package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.node.LeadingLog;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaderConflictsTest {
  @Test
  void aLeaderWithdrawsForAWhileOnceMostVotersConflict() {
    var nanos = new AtomicLong();
    var conflicts = new LeaderConflicts(nanos::get);
    var leader = new LeadingLog(List.of("n1.1", "n2.1", "n3.1")).status();

    List.of("n2", "n2", "listener").forEach(node -> conflicts.add(node, leader));
    assertFalse(conflicts.isWithdrawn());
    conflicts.add("n3", leader);
    assertTrue(conflicts.isWithdrawn());
    nanos.addAndGet(LeaderConflicts.WITHDRAWAL.toNanos());
    assertFalse(conflicts.isWithdrawn());
  }
}
