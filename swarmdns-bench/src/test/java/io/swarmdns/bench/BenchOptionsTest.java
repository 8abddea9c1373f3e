package io.swarmdns.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.bench.faults.FaultTotals;
import io.swarmdns.bench.faults.FaultsSoak;
import io.swarmdns.bench.faults.NodeFault;
import io.swarmdns.bench.membership.PartitionsSoak;
import io.swarmdns.bench.oncall.AlertScenarioRunner;
import io.swarmdns.bench.oncall.OnCallSoak;
import io.swarmdns.bench.routing.RelayBench;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BenchOptionsTest {
  private static Object parse(BenchCommand command, String option, String value) {
    return new CommandLine(command)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(option, value)
        .matchedOption(option)
        .getValue();
  }

  @Test
  void renamedConstantsKeepTheirOptionValues() {
    assertEquals(Set.of(RelayBench.Part.PEER_FAULTS), parse(new RelayBench(), "--only", "trouble"));
    assertEquals(
        Set.of(PartitionsSoak.Case.PARTITIONS), parse(new PartitionsSoak(), "--cases", "cuts"));
    assertEquals(Set.of(NodeFault.CUT), parse(new FaultsSoak(), "--kinds", "cut"));
    assertEquals(AlertScenarioRunner.Until.REPAIRED, parse(new OnCallSoak(), "--until", "mended"));
  }

  @Test
  void aPartitionIsCountedAsCut() {
    assertTrue(new FaultTotals().toString().contains(" cut=0"));
  }
}
