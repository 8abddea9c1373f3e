package io.swarmdns.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PluralTest {
  @Test
  void onlyACountOfOneTakesTheSingular() {
    assertEquals("0 groups", Plural.of(0, "group"));
    assertEquals("1 group", Plural.of(1, "group"));
    assertEquals("21 groups", Plural.of(21, "group"));
    assertEquals("1 query was", Plural.of(1, "query was", "queries were"));
    assertEquals(
        "%,d queries were".formatted(2_000), Plural.of(2_000, "query was", "queries were"));
  }
}
