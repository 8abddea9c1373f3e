package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ProposalsTest {
  private Duration now = Duration.ZERO;
  private final Proposals proposals = new Proposals(10, 100, () -> now.toNanos());

  @Test
  void aProposalAgesWhileEarlierOnesCommit() {
    var first = proposals.begin(1);
    var _ = proposals.begin(1);
    now = now.plusSeconds(4);
    proposals.committed(first, 1);
    now = now.plusSeconds(3);
    assertEquals(Duration.ofSeconds(7), proposals.commitDelay());
  }

  @Test
  void aSlowCommitCountsUntilAFastOneFollows() {
    commitAfter(8);
    assertEquals(Duration.ofSeconds(8), proposals.commitDelay());
    commitAfter(0);
    assertEquals(Duration.ZERO, proposals.commitDelay());
  }

  @Test
  void anIdleLogForgetsASlowCommit() {
    commitAfter(8);
    now = now.plusSeconds(5);
    assertEquals(Duration.ZERO, proposals.commitDelay());
  }

  private void commitAfter(int seconds) {
    var proposal = proposals.begin(1);
    now = now.plusSeconds(seconds);
    proposals.committed(proposal, 1);
  }
}
