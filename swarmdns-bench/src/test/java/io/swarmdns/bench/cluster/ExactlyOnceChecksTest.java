package io.swarmdns.bench.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.bench.cluster.CounterHistory.Increment;
import io.swarmdns.bench.cluster.CounterHistory.Outcome;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ZoneSerial;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExactlyOnceChecksTest {
  private static final List<Set<String>> EMPTY_ZONE = List.of(Set.of());

  private final CounterHistory counter = new CounterHistory();
  private final ReplayHistory replays = new ReplayHistory();

  private Increment increment(int from, String label, Outcome outcome) {
    var increment = new Increment(from, label, outcome);
    counter.add(increment);
    return increment;
  }

  private ReplayHistory.Undone undone(String label, int serial) {
    var request =
        new ReplayHistory.Undone(
            label, EditRequest.getDefaultInstance(), commit(serial).build(), /* moves= */ 0);
    replays.add(request);
    return request;
  }

  private static Committed.Builder commit(int serial) {
    return Committed.newBuilder().addZones(ZoneSerial.newBuilder().setSerial(serial));
  }

  private static AttemptResult done(Committed.Builder commit) {
    return new AttemptResult.Done(commit.build(), 0, -1);
  }

  @Test
  void anAcknowledgedIncrementIsLostIfAnyCopyLacksIt() {
    increment(0, "kept", Outcome.ACKNOWLEDGED);
    increment(1, "unknown", Outcome.UNKNOWN);
    var lost = increment(1, "lost", Outcome.ACKNOWLEDGED);
    assertEquals(List.of(lost), counter.lost(List.of(Set.of("kept", "lost"), Set.of("kept"))));
  }

  @Test
  void onlyOneIncrementMaySucceedFromAValue() {
    increment(0, "first", Outcome.ACKNOWLEDGED);
    increment(0, "refused", Outcome.REFUSED);
    increment(0, "unknown", Outcome.UNKNOWN);
    var acknowledged = increment(0, "acknowledged", Outcome.ACKNOWLEDGED);
    var applied = increment(0, "applied", Outcome.UNKNOWN);
    assertEquals(
        List.of(acknowledged, applied), counter.doubled(List.of(Set.of("first", "applied"))));
  }

  @Test
  void aRefusedIncrementMustNotBeApplied() {
    increment(0, "refused", Outcome.REFUSED);
    var applied = increment(0, "applied", Outcome.REFUSED);
    assertEquals(List.of(applied), counter.appliedDespiteRefusal(List.of(Set.of("applied"))));
  }

  @Test
  void aReplayMayGetItsFirstResultOrARefusal() {
    var request = undone("a", 2);
    replays.addReplay(request, done(commit(2).setRepeated(true)));
    replays.countMove();
    replays.addReplay(request, new AttemptResult.Rejected(Refused.getDefaultInstance()));
    replays.addReplay(request, new AttemptResult.Unknown("timed out"));
    assertEquals(Set.of(), replays.appliedAgain(EMPTY_ZONE));
    assertEquals(new ReplayHistory.Counts(2, 1, 1, 1), replays.counts());
  }

  @Test
  void aNewResultOrARestoredNameShowsThatAReplayWasApplied() {
    replays.addReplay(undone("not-repeated", 2), done(commit(2)));
    replays.addReplay(undone("new-serial", 4), done(commit(9).setRepeated(true)));
    undone("restored", 6);
    assertEquals(
        Set.of("not-repeated", "new-serial", "restored"),
        replays.appliedAgain(List.of(Set.of(), Set.of("restored"))));
  }
}
