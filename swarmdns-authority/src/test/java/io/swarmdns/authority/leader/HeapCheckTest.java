package io.swarmdns.authority.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HeapCheckTest {
  private double used = 0.95;
  private double alive = 0.9;
  private long nanos;
  private int collections;
  private Optional<String> fullVoter = Optional.empty();
  private final HeapCheck guard =
      new HeapCheck(
          () -> used,
          () -> {
            used = alive;
            collections++;
          },
          () -> nanos);

  private boolean accepts(ZoneEdit.Builder zone, boolean bulk) {
    return guard
        .rejection(
            SubmitRequest.newBuilder()
                .setBulk(bulk)
                .setChangeset(Changeset.newBuilder().addZones(zone))
                .build(),
            () -> fullVoter)
        .isEmpty();
  }

  @Test
  void aFullHeapRejectsGrowthUntilMemoryIsFreed() {
    var creation = ZoneEdit.newBuilder().setCreate(ZoneText.getDefaultInstance());
    var change = ZoneEdit.newBuilder().setOperations(Operations.getDefaultInstance());
    assertTrue(
        accepts(creation, false), "the heap usage may be garbage that has not been collected yet");

    nanos += HeapCheck.GC_DELAY_NANOS;
    assertFalse(accepts(creation, false));
    assertFalse(accepts(change, true));
    assertTrue(accepts(change, false));
    assertTrue(accepts(ZoneEdit.newBuilder().setRemove(true), true));
    assertEquals(1, collections);

    alive = 0.5;
    nanos += HeapCheck.MEASURE_NANOS;
    assertTrue(accepts(creation, true));
  }

  @Test
  void anotherVotersFullHeapStopsGrowthToo() {
    used = 0.1;
    fullVoter = Optional.of("n2");
    assertFalse(accepts(ZoneEdit.newBuilder().setCreate(ZoneText.getDefaultInstance()), false));
    assertTrue(accepts(ZoneEdit.newBuilder().setRemove(true), true));
  }

  @Test
  void aFullFollowerDoesNotCollectRepeatedly() {
    assertFalse(guard.isFull());
    for (int i = 0; i < 20; i++) {
      nanos += HeapCheck.MEASURE_NANOS;
      assertTrue(guard.isFull());
    }
    used = 0.7;
    assertFalse(guard.isFull());
    assertEquals(1, collections);
  }
}
