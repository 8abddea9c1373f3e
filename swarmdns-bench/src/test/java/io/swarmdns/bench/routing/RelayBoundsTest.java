package io.swarmdns.bench.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayBoundsTest {
  @ParameterizedTest
  @CsvSource({
    "60, 40, 128, 1, 175000, 0",
    "61, 40, 128, 1, 175000, 1",
    "60, 41, 128, 1, 175000, 1",
    "60, 40, 129, 1, 175000, 1",
    "60, 40, 128, 0, 175000, 1",
    "60, 40, 128, 1, 160000, 1"
  })
  void eachExceededBoundAndAnIneffectiveFloodFailTheRun(
      double corePercent,
      double heapMib,
      long residentMib,
      long lists,
      double floodPerSecond,
      int failures) {
    var usage = new RelayBounds.Usage(corePercent, heapMib, residentMib, lists, floodPerSecond);
    assertEquals(failures, usage.failures().size());
  }
}
