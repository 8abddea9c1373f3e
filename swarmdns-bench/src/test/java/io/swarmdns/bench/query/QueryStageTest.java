package io.swarmdns.bench.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class QueryStageTest {
  @Test
  void theInnermostMatchingFrameDeterminesTheStage() {
    assertEquals(
        QueryStage.HASH,
        QueryStage.of(List.of("Memory.getInt", "NameHash.mix", "Query.parse", "Responder.locate")));
    assertEquals(
        QueryStage.LIMIT,
        QueryStage.of(
            List.of("RateTable.take", "Responder.isWithinRateLimit", "Responder.respond")));
  }

  @Test
  void unmatchedFramesCountForTheEventLoop() {
    assertEquals(QueryStage.LOOP, QueryStage.of(List.of("Native.epollWait", "EpollIoHandler.run")));
  }
}
