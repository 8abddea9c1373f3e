package io.swarmdns.authority.xfrout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.ZoneHistory;
import io.swarmdns.authority.xfrout.XfrResult.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetEdit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Checks that an IXFR request is answered with the whole zone if its serial has identified more
/// than one version.
class RepeatedSerialTest {
  private static final DomainName EDITED = DomainName.parse("busy.example.org");
  private static final int DATE = 2026010100;

  private EditedZone zone = new EditedZone("example.org", text(100), List.of());
  private int edits;

  private static String text(int serial) {
    return "@ 60 SOA ns m "
        + serial
        + " 60 60 600 60\n@ 60 NS ns\nns 60 A 192.0.2.1\n"
        + IntStream.range(0, 20)
            .mapToObj(i -> "n" + i + " 60 A 192.0.2.1\n")
            .collect(Collectors.joining());
  }

  private void editUntil(int serial) {
    while (zone.serial() < serial) {
      edits++;
      byte[] address = {10, 0, (byte) (edits >> 8), (byte) edits};
      zone.edit(List.of(new RRsetEdit(EDITED, RrType.A, 60, List.of(address))));
    }
  }

  private Kind answer(int serial) throws Exception {
    try (var version = zone.lease()) {
      return new XfrTestClient(zone.responder())
          .transfer(XfrTestClient.ixfr(zone.origin, serial, 16_000), version.get())
          .kind();
    }
  }

  private void assertIxfrOnlyAbove(int serial) throws Exception {
    assertEquals(Kind.AXFR, answer(serial - 1));
    assertEquals(Kind.AXFR, answer(serial));
    assertEquals(Kind.IXFR, answer(serial + 1));
  }

  @Test
  void serialsThatRepeatAfterAFallGetNoIxfr() throws Exception {
    editUntil(105);
    zone.replace(text(101), List.of());
    assertTrue(zone.hadHigherSerial());
    editUntil(108);

    assertIxfrOnlyAbove(105);
    assertFalse(zone.hadHigherSerial());
  }

  @Test
  void aFallIsDetectedInEntriesWithoutSummaries() throws Exception {
    zone.featureLevel = 9;
    editUntil(105);
    zone.replace(text(101), List.of());
    editUntil(108);
    zone.restart();

    assertIxfrOnlyAbove(105);
    assertTrue(zone.history().stream().allMatch(step -> step.getReusedSerialsCount() == 0));
  }

  @Test
  void aFallIsRememberedBeyondTheHistoryAcrossRestartsAndMoves() throws Exception {
    int highest = 200 + ZoneHistory.COUNT_MAX;
    zone.replace(text(highest), List.of());
    zone.replace(text(100), List.of());
    editUntil(highest + 2);

    zone.restart();
    assertIxfrOnlyAbove(highest);

    zone = new EditedZone("example.org", text(highest + 5), zone.history());
    zone.replace(text(highest + 6), List.of());
    assertEquals(List.of(highest), zone.history().getLast().getReusedSerialsList());
  }

  @Test
  void serialsOfADeletedZoneGetNoIxfr() throws Exception {
    editUntil(105);
    zone.delete();
    zone.replace(text(101), List.of());
    editUntil(108);

    assertIxfrOnlyAbove(105);
  }

  @Test
  void ixfrResumesAfterAFallFromADate() throws Exception {
    editUntil(105);
    zone.replace(text(DATE), List.of());
    zone.replace(text(101), List.of());
    editUntil(108);

    assertIxfrOnlyAbove(105);
    assertTrue(zone.hadHigherSerial());
  }
}
