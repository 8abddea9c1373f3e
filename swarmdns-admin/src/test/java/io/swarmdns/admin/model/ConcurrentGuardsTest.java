package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.authority.state.GuardServices.Assessment;
import io.swarmdns.authority.state.GuardServices.ExaminedNames;
import io.swarmdns.authority.state.GuardServices.Inquiry;
import io.swarmdns.authority.state.GuardServices.Review;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A request must not pass on evidence that another request has outdated meanwhile.
@Tag("slow")
class ConcurrentGuardsTest {
  /// The second change is committed after the worker has gathered the evidence for the first one.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          delete green A         | set shop CNAME green        | REFUSED | 2
          set shop CNAME green   | delete green A              | REFUSED | 2
          delete idle A          | set shop CNAME old          | REFUSED | 2
          set shop CNAME old     | delete idle A               | REFUSED | 2
          set @ MX 10 green      | delete green A & add green TXT text | REFUSED | 2
          delete green A         | add other CNAME green       | NOERROR | 2
          delete green A         | add pc1 A 192.0.2.4         | NOERROR | 1
          set shop CNAME green   | set green A 192.0.2.4       | NOERROR | 1
          """)
  void outdatedEvidenceIsGatheredAgain(
      String first, String second, String rcode, int rounds, @TempDir Path home) throws Exception {
    try (var company = new GuardedCompany(home)) {
      var state = company.cluster.node("n1").node.state;
      var reviews = new AtomicInteger();
      var isInterrupting = new AtomicBoolean();
      Runnable interruption =
          () -> {
            if (!isInterrupting.get() && reviews.incrementAndGet() == 1) {
              isInterrupting.set(true);
              assertEquals("NOERROR", assertDoesNotThrow(() -> company.update("", second)));
              isInterrupting.set(false);
            }
          };
      state.setGuardServices(new Interrupted(state.guardServices().orElseThrow(), interruption));

      assertEquals(rcode, company.update("", first));
      assertEquals(rounds, reviews.get());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          delete c.test spare A                 | set a.test shop CNAME spare.c.test. | 3 | 2
          set a.test shop CNAME spare.c.test.   | delete c.test spare A               | 3 | 2
          delete c.test spare A                 | set a.test shop CNAME green         | 0 | 1
          """)
  void aChangeOfAnotherZoneOutdatesTheEvidenceToo(
      String first, String second, int code, int rounds, @TempDir Path home) throws Exception {
    try (var company = new GuardedCompany(home)) {
      var file = company.file(ZoneOperations.apex(1) + "spare A 192.0.2.1");
      company.command.expect(0, "zone", "import", "c.test", file, "--group", 0, "--yes");
      company.ctl(0, "zone set c.test --protect");
      var state = company.cluster.node("n1").node.state;
      var reviews = new AtomicInteger();
      var isInterrupting = new AtomicBoolean();
      Runnable interruption =
          () -> {
            if (!isInterrupting.get() && reviews.incrementAndGet() == 1) {
              isInterrupting.set(true);
              assertDoesNotThrow(() -> company.ctl(0, "record " + second));
              isInterrupting.set(false);
            }
          };
      state.setGuardServices(new Interrupted(state.guardServices().orElseThrow(), interruption));

      company.ctl(code, "record " + first);
      assertEquals(rounds, reviews.get());
    }
  }

  /// Runs an action at the end of each review.
  private record Interrupted(GuardServices real, Runnable action) implements GuardServices {
    @Override
    public Review review(PlannedZones plan, Predicate<ZoneId> isReadable) {
      var review = real.review(plan, isReadable);
      return new Review() {
        @Override
        public Assessment assess(Inquiry inquiry) throws InterruptedException {
          return review.assess(inquiry);
        }

        @Override
        public List<NameReference> lostTargets(
            ZoneId zone, List<RRsetChange> changes, long sinceMillis) {
          return review.lostTargets(zone, changes, sinceMillis);
        }

        @Override
        public List<TextProblem> harm(GuardedAuthor author) {
          return review.harm(author);
        }

        @Override
        public ExaminedNames examinedNames() {
          action.run();
          return review.examinedNames();
        }
      };
    }

    @Override
    public Executor workers() {
      return real.workers();
    }

    @Override
    public Optional<ZoneVersion> copyOf(ZoneId zone) {
      return real.copyOf(zone);
    }

    @Override
    public void refused(ZoneId zone, GuardEvent refusal) {
      real.refused(zone, refusal);
    }

    @Override
    public void passed(ZoneId zone, Guard guard, String author) {
      real.passed(zone, guard, author);
    }
  }
}
