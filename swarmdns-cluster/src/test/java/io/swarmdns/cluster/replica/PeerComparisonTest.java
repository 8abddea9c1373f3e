package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.cluster.replica.PeerComparison.Result;
import io.swarmdns.proto.CheckReplicaReply;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PeerComparisonTest {
  private static final List<String> HOLDERS = List.of("n2", "n3");

  private final Map<String, CheckReplicaReply.Builder> replies = new HashMap<>();
  private long nanos;
  private final PeerComparison comparison =
      new PeerComparison(
          node -> replies.getOrDefault(node, CheckReplicaReply.newBuilder()).build(),
          Runnable::run,
          () -> nanos);

  private Result poll() {
    nanos += Duration.ofSeconds(1).toNanos();
    comparison.poll(HOLDERS);
    return comparison.compare(HOLDERS, 7);
  }

  @Test
  void aPeerIsAheadUntilItsReplyExpires() {
    replies.put("n3", CheckReplicaReply.newBuilder().setLastIndex(8));
    assertEquals(Result.AHEAD, poll());
    replies.clear();
    assertEquals(Result.AHEAD, poll());
    nanos += PeerComparison.REPLY_LIFETIME.toNanos();
    assertEquals(Result.ACTIVE, poll());
  }

  @Test
  void theGroupHasHaltedOnlyIfEveryHolderConfirmsIt() {
    replies.put("n2", CheckReplicaReply.newBuilder().setLastIndex(7));
    assertEquals(Result.ACTIVE, poll());
    replies.put("n3", CheckReplicaReply.newBuilder().setLastIndex(7).setIntactPeerId("n3.1"));
    assertEquals(Result.ACTIVE, poll());
    replies.put("n3", CheckReplicaReply.newBuilder().setLastIndex(6));
    assertEquals(Result.HALTED, poll());
  }

  @Test
  void aLeaderIsKnownUntilItsReplyExpires() {
    replies.put("n2", CheckReplicaReply.newBuilder().setLastIndex(7));
    replies.put("n3", CheckReplicaReply.newBuilder().setLastIndex(7).addVoters("n3.1"));
    poll();
    assertEquals(Optional.of("n3"), comparison.leader());
    assertEquals(7, comparison.lastIndex());
    nanos += PeerComparison.REPLY_LIFETIME.toNanos() + 1;
    assertEquals(Optional.empty(), comparison.leader());
  }
}
