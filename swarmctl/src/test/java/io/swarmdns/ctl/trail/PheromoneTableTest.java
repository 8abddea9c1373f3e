package io.swarmdns.ctl.trail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.Trail;
import java.util.List;
import org.junit.jupiter.api.Test;

class PheromoneTableTest {
  @Test
  void theNoteExplainsWhyANearPeerGetsNoQueries() {
    var trail = Trail.newBuilder().setConnected(true);
    assertEquals("", PheromoneTable.note(trail.build(), "failing"));
    trail.addAllLaggingGroups(List.of(3, 1));
    assertEquals(
        "lagging: used last for group 1, 3", PheromoneTable.note(trail.build(), "failing"));
    assertEquals("failing", PheromoneTable.note(trail.setEjected(true).build(), "failing"));
  }
}
