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

final class HeapRoomTest {
  private double used = 0.95;
  private double alive = 0.9;
  private long nanos;
  private int collections;
  private Optional<String> fullVoter = Optional.empty();
  private final HeapRoom room =
      new HeapRoom(
          () -> used,
          () -> {
            used = alive;
            collections++;
          },
          () -> nanos);

  private boolean takes(ZoneEdit.Builder zone, boolean bulk) {
    return room.obstacle(
            SubmitRequest.newBuilder()
                .setBulk(bulk)
                .setChangeset(Changeset.newBuilder().addZones(zone))
                .build(),
            () -> fullVoter)
        .isEmpty();
  }

  @Test
  void aFullHeapStopsGrowthUntilThereIsRoom() {
    var creation = ZoneEdit.newBuilder().setCreate(ZoneText.getDefaultInstance());
    var change = ZoneEdit.newBuilder().setOperations(Operations.getDefaultInstance());
    assertTrue(takes(creation, false), "it may be garbage");

    nanos += HeapRoom.TIGHT_NANOS;
    assertFalse(takes(creation, false));
    assertFalse(takes(change, true));
    assertTrue(takes(change, false));
    assertTrue(takes(ZoneEdit.newBuilder().setRemove(true), true));
    assertEquals(1, collections);

    alive = 0.5;
    nanos += HeapRoom.MEASURE_NANOS;
    assertTrue(takes(creation, true));
  }

  @Test
  void anotherVotersFullHeapStopsGrowthToo() {
    used = 0.1;
    fullVoter = Optional.of("n2");
    assertFalse(takes(ZoneEdit.newBuilder().setCreate(ZoneText.getDefaultInstance()), false));
    assertTrue(takes(ZoneEdit.newBuilder().setRemove(true), true));
  }

  @Test
  void aFullFollowerIsNotStoppedAgainAndAgain() {
    assertFalse(room.isFull());
    for (int i = 0; i < 20; i++) {
      nanos += HeapRoom.MEASURE_NANOS;
      assertTrue(room.isFull());
    }
    used = 0.7;
    assertFalse(room.isFull());
    assertEquals(1, collections);
  }
}
