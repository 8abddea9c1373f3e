package io.swarmdns.system.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeParserTest {
  private static TimeParser at(String now, String zone) {
    return new TimeParser(Instant.parse(now), ZoneId.of(zone).getRules()::getOffset);
  }

  private static TimeParser in(String zone) {
    return at("2026-02-01T00:00:00.5Z", zone);
  }

  private static Instant parse(String text, String now) {
    return at(now, "Europe/Berlin").future(text);
  }

  private static Instant parse(String text) {
    return parse(text, "2027-03-01T21:30:00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "22:30, 2027-03-01T21:30:00Z, 2027-03-02T21:30:00Z",
    "0:15, 2027-03-01T23:00:00Z, 2027-03-01T23:15:00Z",
    "23:00Z, 2027-03-01T23:30:00Z, 2027-03-02T23:00:00Z",
    "12:00, 2027-03-27T12:00:00Z, 2027-03-28T10:00:00Z"
  })
  void aTimeWithoutADateIsTheNextSuchTime(String text, String now, Instant expected) {
    assertEquals(expected, parse(text, now));
  }

  @ParameterizedTest
  @CsvSource({
    "15:06, 2027-03-01T14:06:00Z, 2027-03-01T14:06:00Z",
    "15:06, 2027-03-01T14:05:00Z, 2027-02-28T14:06:00Z",
    "9:06Z, 2027-03-01T14:05:00Z, 2027-03-01T09:06:00Z",
    "2:15, 2027-10-31T00:30:00Z, 2027-10-31T00:15:00Z",
    "2:15, 2027-10-31T05:00:00Z, 2027-10-31T01:15:00Z",
    "2:15, 2027-03-29T00:00:00Z, 2027-03-27T01:15:00Z",
    "2h, 2027-03-29T00:00:00Z, 2027-03-28T22:00:00Z",
    "1h30m, 2027-03-29T00:00:00Z, 2027-03-28T22:30:00Z"
  })
  void aPastTimeIsTheMostRecentSuchTimeOrAnAge(String text, String now, Instant expected) {
    assertEquals(expected, at(now, "Europe/Berlin").past(text));
  }

  @ParameterizedTest
  @CsvSource({
    "Asia/Tokyo, 2026-01-31T12:00, 2026-01-31T12:00, +09:00",
    "Asia/Tokyo, 2026-01-31 4:03:00.000, 2026-01-31T04:03:00.000, +09:00",
    "America/New_York, 2026-01-31, 2026-01-31T00:00, -05:00",
    "Europe/London, 2025-07-01T12:00, 2025-07-01T12:00, +01:00",
    "Europe/London, 2025-03-30T01:30, 2025-03-30T01:30, +01:00",
    "Europe/London, 2025-10-26T01:30, 2025-10-26T01:30, +01:00"
  })
  void aDateWithoutAnOffsetIsRefusedWithBothSpellings(
      String zone, String text, String iso, String offset) {
    var error = assertThrows(IllegalArgumentException.class, () -> in(zone).past(text));
    assertEquals(
        "has no offset; write " + iso + "Z for UTC, or " + iso + offset + " for local time",
        error.getMessage());
    assertEquals(OffsetDateTime.parse(iso + "Z").toInstant(), in(zone).past(iso + "Z"));
    assertEquals(OffsetDateTime.parse(iso + offset).toInstant(), in(zone).past(iso + offset));
  }

  @ParameterizedTest
  @CsvSource({
    "UTC, 2026-01-31, 2026-01-31T00:00:00Z",
    "UTC, 2026-01-31 12:00, 2026-01-31T12:00:00Z",
    "Europe/London, 2026-01-31T12:00, 2026-01-31T12:00:00Z",
    "Asia/Tokyo, 2026-01-31Z, 2026-01-31T00:00:00Z",
    "Asia/Tokyo, 2026-01-31-05:00, 2026-01-31T05:00:00Z",
    "Asia/Tokyo, 2026-01-31 12:00:00Z, 2026-01-31T12:00:00Z",
    "Asia/Tokyo, 2026-01-31t12:00z, 2026-01-31T12:00:00Z",
    "Asia/Tokyo, 2026-01-31T13:00:00+01:00, 2026-01-31T12:00:00Z"
  })
  void aDateIsAcceptedWithAnOffsetOrWhereLocalTimeIsUtc(
      String zone, String text, Instant expected) {
    assertEquals(expected, in(zone).past(text));
    assertEquals(expected, in(zone).date(text));
  }

  @ParameterizedTest
  @CsvSource({
    "2026-01-31T12:00:00Z, 2026-01-31T12:00:00.999Z",
    "12:00, 2026-01-31T12:00:00.999Z",
    "2026-01-31T12:00:00.000Z, 2026-01-31T12:00:00Z",
    "2026-01-31T12:00:00.25Z, 2026-01-31T12:00:00.250Z",
    "12h, 2026-01-31T12:00:00.500Z"
  })
  void aLimitWithoutAFractionIncludesItsSecond(String text, Instant expected) {
    assertEquals(expected, in("UTC").pastInclusive(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "yesterday",
        "31.01.2026",
        "2026-02-30",
        "2026-01-31T25:00",
        "+01:00",
        "-2h",
        "366d"
      })
  void otherTextIsNoPastTime(String text) {
    assertThrows(IllegalArgumentException.class, () -> in("UTC").past(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"12:00", "2h"})
  void aDateDoesNotDependOnTheCurrentTime(String text) {
    assertThrows(IllegalArgumentException.class, () -> in("UTC").date(text));
  }

  @Test
  void aTimeThatOccursAgainTodayIsAmbiguous() {
    assertThrows(IllegalArgumentException.class, () -> parse("2:15", "2027-10-31T00:30:00Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-03-01T22:00Z",
        "2027-03-01t22:00:00z",
        " 2027-03-01  22:00 UTC ",
        "2027-03-01 23:00",
        "23:00",
        "22:00 utc",
        "3:00+05:00",
        "2027-03-01T17:00-05:00",
        "2027-03-02 3:00+05:00",
        "2027-03-02 00:00:00 +0200"
      })
  void allSpellingsGiveTheSameTime(String text) {
    assertEquals(Instant.parse("2027-03-01T22:00:00Z"), parse(text));
  }

  @ParameterizedTest
  @CsvSource({
    "2027-10-31T02:30, write 2027-10-31T02:30+02:00 or 2027-10-31T02:30+01:00",
    "2027-03-28T02:30, does not exist",
    "2027-03-01, not a date with a time",
    "24:30, not a date with a time",
    "2027-02-30T22:00, not a date with a time",
    "2027-03-01 22:00 CET, not a date with a time",
    "+999999999-03-01T22:00Z, not a date with a time"
  })
  void anUnclearTimeIsRejected(String text, String reason) {
    var error = assertThrows(IllegalArgumentException.class, () -> parse(text));
    assertTrue(String.valueOf(error.getMessage()).contains(reason), error.getMessage());
  }
}
