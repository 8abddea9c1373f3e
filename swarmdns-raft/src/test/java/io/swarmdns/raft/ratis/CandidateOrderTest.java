package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

final class CandidateOrderTest {
  private static final List<RaftPeer> VOTERS =
      List.of(
          peer("a", Vote.WITNESS),
          peer("b", Vote.VOTER),
          peer("c", Vote.VOTER),
          peer("d", Vote.VOTER),
          peer("leader", Vote.VOTER));

  private static final List<UUID> GROUPS =
      LongStream.range(0, 16).mapToObj(number -> new UUID(7, number)).toList();

  private static RaftPeer peer(String id, Vote vote) {
    return RatisPeers.peer(new LogMember(id, "127.0.0.1", 7533, vote));
  }

  private static List<String> order(UUID group, List<RaftPeer> voters) {
    return CandidateOrder.of(group, voters, RaftPeerId.valueOf("leader")).stream()
        .map(RaftPeerId::toString)
        .toList();
  }

  @Test
  void theOrderOfTheConfigurationDoesNotMatter() {
    for (var group : GROUPS) {
      assertEquals(order(group, VOTERS), order(group, VOTERS.reversed()));
    }
  }

  @Test
  void theLeaderIsMissingAndAWitnessIsLast() {
    for (var group : GROUPS) {
      var order = order(group, VOTERS);
      assertEquals(Set.of("b", "c", "d"), Set.copyOf(order.subList(0, 3)));
      assertEquals(List.of("a"), order.subList(3, order.size()));
    }
  }

  @Test
  void theGroupsHaveDifferentFirstCandidates() {
    assertEquals(
        Set.of("b", "c", "d"),
        GROUPS.stream().map(group -> order(group, VOTERS).getFirst()).collect(Collectors.toSet()));
  }
}
