package io.swarmdns.bench.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.bench.availability.GroupTerm.Vote;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GroupTermTest {
  @Test
  void theCandidateWithAMajorityLeads() {
    var votes = List.of(new Vote(4, "n1"), new Vote(4, "n2"), new Vote(4, "n2"));
    assertEquals(new GroupTerm(4, Optional.of("n2")), GroupTerm.of(votes));
  }

  @Test
  void oneCandidateRaisesTheTermAndEarlierVotesDoNotCount() {
    var votes = List.of(new Vote(4, "n1"), new Vote(4, "n1"), new Vote(5, "n3"));
    assertEquals(new GroupTerm(5, Optional.of("n3")), GroupTerm.of(votes));
  }

  @Test
  void aFounderLeadsWithItsOwnVote() {
    var votes = List.of(new Vote(4, ""), new Vote(4, ""), new Vote(4, "n3"));
    assertEquals(new GroupTerm(4, Optional.of("n3")), GroupTerm.of(votes));
  }

  @Test
  void aSplitVoteElectsNoLeader() {
    var votes = List.of(new Vote(4, "n1"), new Vote(4, ""), new Vote(4, "n3"));
    assertEquals(new GroupTerm(4, Optional.empty()), GroupTerm.of(votes));
  }
}
