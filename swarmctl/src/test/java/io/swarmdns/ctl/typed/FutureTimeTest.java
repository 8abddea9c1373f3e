package io.swarmdns.ctl.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class FutureTimeTest {
  private static Instant parse(String text, String now) {
    return FutureTime.parse(
        text, Instant.parse(now), ZoneId.of("Europe/Berlin").getRules()::getOffset);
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
    "2h, 2027-03-29T00:00:00Z,",
    "2027-03-01 15:06, 2027-03-29T00:00:00Z,"
  })
  void aPastTimeIsTheMostRecentSuchTime(String text, Instant now, @Nullable Instant expected) {
    assertEquals(
        Optional.ofNullable(expected),
        PastTime.parse(text, now, ZoneId.of("Europe/Berlin").getRules()::getOffset));
  }

  @Test
  void aTimeThatOccursAgainTodayIsAmbiguous() {
    assertThrows(TypeConversionException.class, () -> parse("2:15", "2027-10-31T00:30:00Z"));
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
    var error = assertThrows(TypeConversionException.class, () -> parse(text));
    assertTrue(String.valueOf(error.getMessage()).contains(reason), error.getMessage());
  }
}
