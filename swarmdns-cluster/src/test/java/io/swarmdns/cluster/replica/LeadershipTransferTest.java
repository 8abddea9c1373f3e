package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.cluster.node.LeadingLog;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeadershipTransferTest {
  @ParameterizedTest
  @CsvSource({"n2.1, n3.1", "n3.1, n2.1"})
  void aFailedVoterIsSkippedEvenIfItHasAllEntries(String failed, String running) {
    var log = new LeadingLog(List.of("n1.1", "n2.1", "n3.1"));
    log.failedVoter = failed;
    LeadershipTransfer.attempt(log, "n1.1", _ -> true);
    assertEquals(List.of(running), log.successors);
  }
}
