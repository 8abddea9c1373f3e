package io.swarmdns.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.bench.cluster.CpuTime;
import io.swarmdns.bench.load.LoadGenerator.Outcome;
import org.junit.jupiter.api.Test;

class ThroughputTest {
  private static String warning(int serverPercent, int generatorPercent) {
    var throughput = new Throughput("nsd");
    var twoSeconds = new Outcome(1000, 1000, 0, 0, 0, 500, 1, 1, 1, 2, generatorPercent / 100.0);
    throughput.add(twoSeconds, new CpuTime(serverPercent * 10_000L, serverPercent * 10_000L));
    return throughput.warning().orElse("");
  }

  @Test
  void aSaturatedServerCausesNoWarning() {
    assertEquals("", warning(99, 100));
  }

  @Test
  void theGeneratorIsTheLimitOnlyIfItIsSaturated() {
    assertTrue(warning(80, 100).contains("the load generator is the limit"));
    assertTrue(warning(50, 50).contains("other processes"));
  }
}
