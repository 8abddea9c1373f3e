package io.swarmdns.transport.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.CheckRunner.Assignment;
import io.swarmdns.zone.steer.CheckRunner.Report;
import io.swarmdns.zone.steer.CheckRunner.State;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.TargetCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Runs checks in virtual time against a simulated prober. No socket is opened.
class CheckSetTest {
  /// Interval 10 s, timeout 3 s, rise 2 and fall 3.
  private static final HealthCheck CHECK = HealthCheck.of(HealthCheck.Protocol.TCP, 80);

  private static final ProbeResult FAILED = new ProbeResult.Failed("connection refused");
  private static final int TICK_MILLIS = 25;

  private final MockTicker ticker = Ticker.newMockTicker();
  private final EmbeddedChannel channel = EmbeddedChannel.builder().ticker(ticker).build();
  private final List<Report> reports = new ArrayList<>();
  private final List<String> probed = new ArrayList<>();
  private final List<CompletableFuture<ProbeResult>> probes = new ArrayList<>();

  private Function<String, CompletableFuture<ProbeResult>> target = always(ProbeResult.PASSED);
  private HostResolver resolver = _ -> List.of();

  private final CheckSet checks =
      new CheckSet(
          new RunningCheck.Context(
              channel.eventLoop(),
              (_, _, address) -> {
                probed.add(address.getAddress().getHostAddress());
                probes.add(target.apply(probed.getLast()));
                return probes.getLast();
              },
              new AddressGuard(List.of(), _ -> false),
              host -> resolver.resolve(host),
              each -> new TargetCheck(each.check(), each.target(), false, ""),
              Runnable::run,
              reports::add));

  private static Function<String, CompletableFuture<ProbeResult>> always(ProbeResult result) {
    return _ -> CompletableFuture.completedFuture(result);
  }

  private static HostResolver resolvingTo(String... addresses) {
    return _ -> Stream.of(addresses).map(InetAddress::ofLiteral).toList();
  }

  private void assign(HealthCheck check, String host, State initial) {
    checks.assign(List.of(new Assignment(0, check, host, initial)));
    channel.runPendingTasks();
    channel.runPendingTasks();
  }

  /// Moves the clock in one step, as if the node had been paused.
  private void jump(long millis) {
    ticker.advanceMillis(millis);
    channel.runPendingTasks();
    channel.runPendingTasks();
  }

  private void run(Duration time) {
    for (long left = time.toMillis(); left > 0; left -= TICK_MILLIS) {
      jump(TICK_MILLIS);
    }
  }

  /// Runs one probe for each `+` (pass) or `-` (failure), and returns the states' first letters.
  private String states(String results) {
    var states = new StringBuilder();
    for (int i = 0; i < results.length(); i++) {
      target = always(results.charAt(i) == '+' ? ProbeResult.PASSED : FAILED);
      jump(10_000);
      states.append(reports.getLast().state().name().charAt(0));
    }
    return states.toString();
  }

  @Test
  void aNewTargetIsUpAfterOneImmediateProbe() {
    assign(CHECK, "192.0.2.1", State.UNKNOWN);
    assertEquals(List.of(new Report(0, State.UP, "")), reports);
  }

  @Test
  void riseAndFallCountConsecutiveResults() {
    assign(CHECK, "192.0.2.1", State.UNKNOWN);
    assertEquals("UUUUUDDDDU", states("--+---+-++"));
  }

  @Test
  void aNodeThatTakesOverHasNoOpinionUntilTheTargetHasFailedOftenEnough() {
    target = always(FAILED);
    assign(CHECK, "192.0.2.1", State.UP);
    run(Duration.ofSeconds(20));
    assertEquals(
        List.of(State.UNKNOWN, State.UNKNOWN, State.DOWN),
        reports.stream().map(Report::state).toList());
  }

  @Test
  void aNodeThatTakesOverADeadTargetAppliesRise() {
    assign(CHECK, "192.0.2.1", State.DOWN);
    assertEquals(State.DOWN, reports.getLast().state());
    assertEquals("U", states("+"));
  }

  @Test
  void aFlappingTargetReturnsLaterUntilItHasBeenStable() {
    assign(CHECK, "192.0.2.1", State.UNKNOWN);
    assertEquals("UUDDU" + "UUDDDD", states("---++" + "---+++"));
    assertEquals("flapping: passed 3 of 4 required checks", reports.getLast().error());
    assertEquals("U" + "UUDDDDDDDDU", states("+" + "---++++++++"));
    assertFalse(states("+".repeat(TargetState.STABLE_PASSES)).contains("D"));
    assertEquals("UUDDU", states("---++"));
  }

  @Test
  void aFrozenTargetIsDownAfterFallIntervalsAndOneTimeout() {
    assign(CHECK, "192.0.2.1", State.UNKNOWN);
    target = _ -> new CompletableFuture<>();
    run(Duration.ofMillis(33_000 - TICK_MILLIS));
    assertEquals(State.UP, reports.getLast().state());
    jump(TICK_MILLIS);
    assertEquals(new Report(0, State.DOWN, "timed out after 3000 ms"), reports.getLast());
  }

  @Test
  void aFailureDuringAPauseOfThisNodeIsDiscardedAndTheProbeRepeated() {
    target = _ -> new CompletableFuture<>();
    assign(CHECK, "192.0.2.1", State.UNKNOWN);
    target = always(ProbeResult.PASSED);
    ticker.advanceMillis(60_000);
    probes.getFirst().complete(FAILED);
    jump(0);
    assertEquals(List.of(new Report(0, State.UP, "")), reports);
  }

  @Test
  void theTimeoutGrowsWhileThisNodeIsOverloaded() {
    target = _ -> new CompletableFuture<>();
    assign(CHECK, "192.0.2.1", State.UNKNOWN);
    for (int second = 0; second < 7; second++) {
      jump(1_000);
    }
    probes.getFirst().complete(ProbeResult.PASSED);
    assertEquals(List.of(new Report(0, State.UP, "")), reports);
  }

  @Test
  void checksAreSpreadOverTheirInterval() {
    var all =
        new SplittableRandom(1)
            .longs(500)
            .mapToObj(id -> new Assignment(id, CHECK, "192.0.2.1", State.UNKNOWN))
            .toList();
    checks.assign(all);
    run(Duration.ofSeconds(11));
    checks.assign(all); // must not restart the checks
    int total = 0;
    for (int second = 0; second < 10; second++) {
      probed.clear();
      run(Duration.ofSeconds(1));
      assertTrue(probed.size() < 80, probed.size() + " probes in one second");
      total += probed.size();
    }
    assertEquals(all.size(), total);
  }

  @Test
  void probesStartInTenBatchesPerSecond() {
    checks.assign(
        new SplittableRandom(1)
            .longs(500)
            .mapToObj(id -> new Assignment(id, CHECK, "192.0.2.1", State.UNKNOWN))
            .toList());
    run(Duration.ofSeconds(11));
    int batches = 0;
    for (int millis = 0; millis < 1_000; millis++) {
      probed.clear();
      jump(1);
      batches += probed.isEmpty() ? 0 : 1;
    }
    assertEquals(10, batches);
  }

  @Test
  void aRemovedCheckEndsItsProbeAndReportsNothing() {
    target = _ -> new CompletableFuture<>();
    assign(CHECK, "192.0.2.1", State.UNKNOWN);
    checks.assign(List.of());
    run(Duration.ofSeconds(30));
    assertEquals(1, probes.size());
    assertTrue(probes.getFirst().isDone());
    assertEquals(List.of(), reports);
  }

  @Test
  void aNameThatMovesToARestrictedAddressIsRefusedWithoutAProbe() {
    resolver = resolvingTo("127.0.0.1", "192.0.2.1");
    assign(CHECK, "lb.example.net.", State.UNKNOWN);
    resolver = resolvingTo("127.0.0.1");
    assertEquals("RRRR", states("++++"));
    assertEquals(List.of("192.0.2.1"), probed);
  }

  @Test
  void aScopedKeyDoesNotLearnTheAddressOfAnInternalName() {
    resolver = resolvingTo("10.1.2.3");
    assign(CHECK.withReach(HealthCheck.Reach.PUBLIC_ONLY), "db.example.net.", State.UNKNOWN);
    assertEquals(State.REFUSED, reports.getLast().state());
    assertFalse(reports.getLast().error().contains("10.1.2.3"));
    assertEquals(List.of(), probed);
  }

  @Test
  void aResolverFailureIsNotAFailureOfTheTarget() {
    HostResolver failing =
        _ -> {
          throw new IOException("timed out");
        };
    resolver = failing;
    assign(CHECK, "lb.example.net.", State.UNKNOWN);
    run(Duration.ofSeconds(30));
    assertEquals(State.UNKNOWN, reports.getLast().state());
    resolver = resolvingTo("192.0.2.1");
    run(Duration.ofSeconds(10));
    resolver = failing;
    run(Duration.ofSeconds(40));
    assertEquals(new Report(0, State.UP, ""), reports.getLast());
  }

  @Test
  void aNameWithoutAddressesIsDown() {
    assign(CHECK, "gone.example.net.", State.UNKNOWN);
    run(Duration.ofSeconds(20));
    assertEquals(new Report(0, State.DOWN, "the host name has no address"), reports.getLast());
  }

  @Test
  void aNameIsUpWhileOneOfItsAddressesPasses() {
    resolver = resolvingTo("192.0.2.2", "192.0.2.1");
    target = address -> always(address.endsWith(".1") ? FAILED : ProbeResult.PASSED).apply(address);
    assign(CHECK, "lb.example.net.", State.UNKNOWN);
    run(Duration.ofSeconds(20));
    assertEquals(List.of("192.0.2.1", "192.0.2.2", "192.0.2.2"), probed);
    assertEquals(State.UP, reports.getLast().state());
  }
}
