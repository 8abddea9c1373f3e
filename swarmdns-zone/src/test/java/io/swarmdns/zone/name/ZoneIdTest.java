package io.swarmdns.zone.name;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ZoneIdTest {
  private static final List<String> ORIGINS =
      List.of("example.org.", ".", "a\\..b.", "a.b\\..", "a\\\\.", "\\\\\\..");

  @Test
  void anIdInTheDefaultViewIsWrittenLikeItsOrigin() {
    for (var text : ORIGINS) {
      var origin = DomainName.parse(text);
      var zone = ZoneId.of(origin);
      assertEquals(origin.toString(), zone.toString());
      assertArrayEquals(origin.wire(), zone.encode());
      assertEquals(zone, ZoneId.parse(text));
      assertEquals(zone, ZoneId.decode(origin.wire()));
    }
    assertEquals(ZoneId.ofOrigin("a\\..b."), ZoneId.parse("a\\..b"));
    assertEquals(ZoneId.ofOrigin("example.org."), ZoneId.parse("Example.ORG"));
  }

  @Test
  void theViewSurvivesTextAndEncoding() {
    for (var text : ORIGINS) {
      var zone = new ZoneId(DomainName.parse(text), "office");
      assertEquals(text + ".office", zone.toString());
      assertEquals(zone, ZoneId.parse(zone.toString()));
      assertEquals(zone, ZoneId.decode(zone.encode()));
    }
  }

  @Test
  void aZoneInAViewIsNeverTakenForThePublicZone() {
    var inView = ZoneId.parse("example.org..office");
    var inDefault = ZoneId.of(inView.origin());
    assertNotEquals(inDefault, inView);
    assertTrue(inDefault.compareTo(inView) < 0);
    assertEquals(inView, ZoneId.parse("Example.ORG..Office"));
    assertEquals("org..office", inView.withOrigin(DomainName.parse("org")).toString());
    assertThrows(IllegalArgumentException.class, inView::requireDefaultView);
    assertThrows(IllegalArgumentException.class, () -> ZoneId.ofOrigin("example.org..office"));
  }

  @Test
  void malformedIdsAreRejected() {
    for (var text : List.of("", "..", "a..", "a...b", "a..b.c", "a..b.", "a..b c")) {
      assertThrows(IllegalArgumentException.class, () -> ZoneId.parse(text), text);
    }
    for (byte[] bytes : List.of(new byte[0], new byte[] {1, 'a'}, new byte[] {0, 0})) {
      assertThrows(IllegalArgumentException.class, () -> ZoneId.decode(bytes));
    }
  }
}
