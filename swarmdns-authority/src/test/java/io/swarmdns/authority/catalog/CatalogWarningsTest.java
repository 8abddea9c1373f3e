package io.swarmdns.authority.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.CatalogStanding;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogWarningsTest {
  @ParameterizedTest
  @CsvSource({"1000, false", "1001, true"})
  void theWarningMentionsTheUndeleteLimit(int waiting, boolean isSaid) {
    var standing = CatalogStanding.newBuilder().setMembers(5_000).setRemovalsWaiting(waiting);
    var text = CatalogWarnings.removalsWaiting("catalog.example.", standing.build()).text();
    assertEquals(isSaid, text.contains("only the last 1000 zones"), text);
  }
}
