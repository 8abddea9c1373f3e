package io.swarmdns.authority.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.submit.Strays.Stray;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What does not belong together in placement group 2.
class StraysTest {
  private static final DomainName A = DomainName.parse("a.");
  private static final DomainName B = DomainName.parse("b.");
  private static final ByteString MOVE = ByteString.copyFromUtf8("move");
  private static final PlacedZone HERE = PlacedZone.newBuilder().setGroup(2).build();
  private static final PlacedZone ELSEWHERE = PlacedZone.newBuilder().setGroup(3).build();
  private static final PlacedZone MARK = PlacedZone.newBuilder().setMove(MOVE).build();

  private static Set<Stray> strays(
      Map<DomainName, PlacedZone> placed,
      List<DomainName> zones,
      Map<DomainName, PlacedZone> marks) {
    return Strays.in(2, placed, zones, marks);
  }

  @Test
  void zonesWithTheirNamesAreWhereTheyBelong() {
    assertEquals(Set.of(), strays(Map.of(A, HERE, B, ELSEWHERE), List.of(A), Map.of()));
  }

  @Test
  void aNameWithoutAZoneAndAZoneWithoutANameAreAstray() {
    assertEquals(
        Set.of(new Strays.Name(A, HERE), new Strays.Nameless(B)),
        strays(Map.of(A, HERE), List.of(B), Map.of()));
  }

  @Test
  void aZoneOfWhichNobodyWasToldIsAstray() {
    var untold = HERE.toBuilder().setMaker(MOVE).build();
    assertEquals(
        Set.of(new Strays.Untold(A, untold)), strays(Map.of(A, untold), List.of(A), Map.of()));
  }

  /// A copy of a zone that is elsewhere is its move's affair.
  @Test
  void whoeverHasTheZoneSeesToItsMove() {
    var leaves = HERE.toBuilder().setMovesTo(3).setMove(MOVE).build();
    assertEquals(
        Set.of(new Strays.Move(A, leaves)), strays(Map.of(A, leaves), List.of(A), Map.of(A, MARK)));
    var comes = ELSEWHERE.toBuilder().setMovesTo(2).setMove(MOVE).build();
    assertEquals(Set.of(), strays(Map.of(A, comes), List.of(A), Map.of(A, MARK)));
  }

  @Test
  void aCopyOfWhichNoMoveKnowsIsAstray() {
    assertEquals(
        Set.of(new Strays.Copy(A, ELSEWHERE)), strays(Map.of(A, ELSEWHERE), List.of(A), Map.of()));
    var coming = ELSEWHERE.toBuilder().setMaker(MOVE).build();
    assertEquals(Set.of(), strays(Map.of(A, coming), List.of(A), Map.of()));
  }

  @Test
  void aMarkOfAMoveThatIsOverIsAstray() {
    assertEquals(
        Set.of(new Strays.Mark(A, MARK)), strays(Map.of(A, HERE), List.of(A), Map.of(A, MARK)));
  }

  @Test
  void onlyWhatStaysAstrayIsCleared() {
    var strays = new Strays();
    Set<Stray> stray = Set.of(new Strays.Nameless(A));
    long patience = Strays.PATIENCE.toMillis();
    assertEquals(List.of(), strays.due(stray, 0));
    assertEquals(List.of(), strays.due(stray, patience - 1));
    assertEquals(List.copyOf(stray), strays.due(stray, patience));
    assertEquals(List.of(), strays.due(Set.of(), patience));
    assertEquals(List.of(), strays.due(stray, 2 * patience), "it begins anew");
  }
}
