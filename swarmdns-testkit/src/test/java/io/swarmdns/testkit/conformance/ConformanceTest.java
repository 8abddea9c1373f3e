package io.swarmdns.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.Program;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares our responses with those of NSD, Knot and BIND. This is a short version of
/// `scripts/soak conformance`.
@Tag("slow")
final class ConformanceTest {
  private static final long SEED = 5_000;
  private static final int FAMILIES = 150;
  private static final int QUERIES_PER_FAMILY = 200;

  /// The other servers' own quirks cause a difference in about one of 14,000 queries (see
  /// docs/conformance.md).
  private static final int QUERIES_PER_DIFFERENCE = 5_000;

  private static final int PORT = 25_200;

  @Test
  void answersEqualThoseOfNsdKnotOrBind(@TempDir Path directory) throws Exception {
    for (Program program : List.of(Nsd.PROGRAM, Knot.PROGRAM, Bind.PROGRAM)) {
      program.assumeInstalled();
    }
    List<Implementation> peers =
        List.of(
            new ExternalImplementation(new Nsd()),
            new ExternalImplementation(new Knot()),
            new ExternalImplementation(new Bind()));
    var run =
        new ConformanceRun(
            new InProcessImplementation(),
            peers,
            SEED,
            FAMILIES,
            QUERIES_PER_FAMILY,
            directory,
            PORT);
    var report = run.run();
    assertTrue(report.queries() > FAMILIES * QUERIES_PER_FAMILY / 2, report.summary(10));
    assertTrue(
        report.differences() <= report.queries() / QUERIES_PER_DIFFERENCE,
        () -> report.summary(20) + report.firstExample());
  }
}
