package io.swarmdns.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.bench.BuildComparison.Figure;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BuildComparisonTest {
  @Test
  void peerAndMachineMetricsAreIgnored() {
    String line =
        "RESULT answer case=positive/135k/udp ours_qps=1200 ours_user_us=1.25 nsd_qps=900"
            + " echo_qps=2000 ratio=1.33";

    assertEquals(
        Map.of(
            new Figure("answer case=positive/135k/udp", "ours_qps"), 1200.0,
            new Figure("answer case=positive/135k/udp", "ours_user_us"), 1.25),
        BuildComparison.figures(line));
  }

  @Test
  void nonNumericValuesAreIgnored() {
    assertEquals(Map.of(), BuildComparison.figures("RESULT commit case=8 knot_eps=NaN equal=true"));
  }

  @Test
  void comparisonOptionsAreRemovedForASingleRun() {
    assertEquals(
        List.of("answer", "--quick"),
        Bench.withoutBeside(List.of("answer", "--beside", "old.tar.gz", "--quick", "--turns=5")));
  }
}
