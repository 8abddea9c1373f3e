package io.swarmdns.ctl.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.RRsetText;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AnswerConflictsTest {
  private static RRsetText rrset(String text) {
    var parts = text.split(" ", 2);
    return RRsetText.newBuilder().setType(parts[0]).addRecords(parts[1]).build();
  }

  private static List<String> conflicts(String wanted, String... existing) {
    var rrsets = Stream.of(existing).map(AnswerConflictsTest::rrset).toList();
    return AnswerConflicts.of(rrset(wanted), rrsets).stream().map(RRsetText::getType).toList();
  }

  @Test
  void onlyRecordsThatAnswerTheSameQueriesConflict() {
    assertEquals(List.of("A", "AAAA"), conflicts("pool eu", "A 192.0.2.1", "AAAA ::1", "TXT x"));
    assertEquals(List.of("A"), conflicts("LUA A \"x\"", "A 192.0.2.1", "AAAA ::1"));
    assertEquals(List.of("ALIAS"), conflicts("STEER shop", "ALIAS lb.example."));
    assertEquals(List.of(), conflicts("AAAA ::1", "A 192.0.2.1"));
    assertEquals(List.of(), conflicts("AAAA ::1", "LUA A \"x\""));
    assertEquals(List.of(), conflicts("pool eu", "POOL us"));
    assertEquals(List.of(), conflicts("TXT x", "CNAME lb.example."));
  }
}
