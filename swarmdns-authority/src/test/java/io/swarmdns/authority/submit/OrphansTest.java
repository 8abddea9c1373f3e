package io.swarmdns.authority.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.submit.Orphans.Orphan;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests the detection of inconsistencies between the zones of placement group 2 and the zone name
/// registry.
class OrphansTest {
  private static final ZoneId A = ZoneId.parse("a.");
  private static final ZoneId B = ZoneId.parse("b.");
  private static final ByteString MOVE = ByteString.copyFromUtf8("move");
  private static final PlacedZone HERE = PlacedZone.newBuilder().setGroup(2).build();
  private static final PlacedZone ELSEWHERE = PlacedZone.newBuilder().setGroup(3).build();

  private static Set<Orphan> orphans(Map<ZoneId, PlacedZone> placed, List<ZoneId> zones) {
    return Orphans.find(2, placed, zones);
  }

  @Test
  void registeredZonesAreNotOrphans() {
    assertEquals(Set.of(), orphans(Map.of(A, HERE, B, ELSEWHERE), List.of(A)));
  }

  @Test
  void unusedNamesAndUnregisteredZonesAreOrphans() {
    assertEquals(
        Set.of(new Orphans.UnusedName(A, HERE), new Orphans.UnregisteredZone(B)),
        orphans(Map.of(A, HERE), List.of(B)));
  }

  @Test
  void anUnpublishedZoneIsAnOrphan() {
    var untold = HERE.toBuilder().setMaker(MOVE).build();
    assertEquals(
        Set.of(new Orphans.UnpublishedZone(A, untold)), orphans(Map.of(A, untold), List.of(A)));
  }

  @Test
  void aMovingZoneIsNoOrphan() {
    var leaves = HERE.toBuilder().setMovesTo(3).setMove(MOVE).build();
    assertEquals(Set.of(), orphans(Map.of(A, leaves), List.of()));
    var comes = ELSEWHERE.toBuilder().setMovesTo(2).setMove(MOVE).build();
    assertEquals(Set.of(), orphans(Map.of(A, comes), List.of(A)));
  }

  @Test
  void aCopyWithoutAMoveIsAnOrphan() {
    assertEquals(
        Set.of(new Orphans.StaleCopy(A, ELSEWHERE)), orphans(Map.of(A, ELSEWHERE), List.of(A)));
    var coming = ELSEWHERE.toBuilder().setMaker(MOVE).build();
    assertEquals(Set.of(), orphans(Map.of(A, coming), List.of(A)));
  }

  @Test
  void orphansAreDueAfterTheGracePeriod() {
    var strays = new Orphans();
    Set<Orphan> stray = Set.of(new Orphans.UnregisteredZone(A));
    long patience = Orphans.GRACE_PERIOD.toMillis();
    assertEquals(List.of(), strays.due(stray, 0));
    assertEquals(List.of(), strays.due(stray, patience - 1));
    assertEquals(List.copyOf(stray), strays.due(stray, patience));
    assertEquals(List.of(), strays.due(Set.of(), patience));
    assertEquals(List.of(), strays.due(stray, 2 * patience), "the grace period restarts");
  }
}
