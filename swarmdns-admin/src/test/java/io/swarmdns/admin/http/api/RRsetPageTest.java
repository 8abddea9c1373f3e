package io.swarmdns.admin.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ZoneInfo;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RRsetPageTest {
  private static final ZoneInfo SMALL = ZoneInfo.newBuilder().setRecords(4).build();
  private static final List<NotedRRset> RRSETS =
      List.of(
          rrset("a.test.", "TXT", 300, "\"two words\""),
          rrset("b.test.", "A", 3600, "192.0.2.10"),
          rrset("c\\032c.test.", "A", 60, "192.0.2.9"),
          rrset("d.test.", "MX", 300, "5 mail.test."));

  private static NotedRRset rrset(String owner, String type, int ttlSeconds, String data) {
    return NotedRRset.newBuilder()
        .setOwner(owner)
        .setType(type)
        .setTtlSeconds(ttlSeconds)
        .addRecords(data)
        .build();
  }

  private static RRsetPage filled(String type, String sort, String after) {
    var page = new RRsetPage(type, sort, after, 1);
    RRSETS.forEach(page::add);
    return page;
  }

  /// Follows the cursors through pages of one RRset, and returns the first letter of each name.
  private static String initials(String type, String sort) {
    var initials = new StringBuilder();
    var after = "";
    do {
      var page = JsonFields.parse(Json.text(filled(type, sort, after).toJson(SMALL)));
      assertEquals(initials.length(), page.number("skipped", RRSETS.size()));
      initials.append(page.objects("rrsets").getFirst().text("owner").charAt(0));
      after = page.text("next", "");
    } while (!after.isEmpty());
    return initials.toString();
  }

  @Test
  void thePagesContainEachRRsetOnceInTheRequestedOrder() {
    assertEquals("abcd", initials("", ""));
    assertEquals("dcba", initials("", "-name"));
    assertEquals("bcda", initials("", "type"));
    assertEquals("bdac", initials("", "-ttl"));
    assertEquals("adcb", initials("", "data"));
    assertEquals("cb", initials("a", "data"));
  }

  @Test
  void theCountsCoverAllTypesAndPages() {
    assertEquals(
        Map.of("A", 2, "MX", 1, "TXT", 1), filled("A", "", "").toJson(SMALL).get("counts"));
  }

  @Test
  void aLargeZoneIsReadToItsEndOnlyIfItMustBeSorted() {
    var large = ZoneInfo.newBuilder().setRecords(1_000_000).build();
    assertFalse(filled("", "name", "").needsMore(large));
    assertFalse(filled("", "name", "").toJson(large).containsKey("counts"));
    assertTrue(filled("", "-name", "").needsMore(large));
  }

  @Test
  void anUnknownOrderOrCursorIsRejected() {
    assertThrows(ApiException.class, () -> filled("", "size", ""));
    assertThrows(ApiException.class, () -> filled("", "", "a.test."));
  }
}
