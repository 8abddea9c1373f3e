package io.swarmdns.backup.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeLimitTest {
  @ParameterizedTest
  @CsvSource({
    "10 12 14, 13, 2",
    "10 400 12 14, 13, 3",
    "10 400 12 14, 11, 1",
    "10 12 0 14, 11, 1",
    "10 12 0 14, 15, 4",
    "10 400 12 399 402, 401, 4"
  })
  void theStateEndsAtTheDateClosestToTheLimit(String days, long limitDays, int expected) {
    var limit = new TimeLimit(Duration.ofDays(limitDays).toMillis());
    int seen = 0;
    int included = 0;
    for (var day : days.split(" ", -1)) {
      seen++;
      if (limit.includes(Duration.ofDays(Long.parseLong(day)).toMillis())) {
        included = seen;
      }
    }
    assertEquals(expected, included);
  }

  @ParameterizedTest
  @CsvSource({
    "10 12 14, false",
    "10 400 12, true",
    "10 1 12, true",
    "10 12 1 14, true",
    "10 12 400 14, false",
    "9 1 10 12, false"
  })
  void aWrongDateNextToTheLimitIsReported(String days, boolean expected) {
    var limit = new TimeLimit(Duration.ofDays(11).toMillis());
    for (var day : days.split(" ", -1)) {
      var _ = limit.includes(Duration.ofDays(Long.parseLong(day)).toMillis());
    }
    assertEquals(expected, limit.isAmbiguous());
  }

  @Test
  void theSkewBetweenLeadersIncludesNoLaterEntry() {
    var limit = new TimeLimit(11_500);
    assertEquals(
        List.of(true, false, false),
        Stream.of(10_000L, 12_000L, 11_000L).map(limit::includes).toList());
  }
}
