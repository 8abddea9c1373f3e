package io.swarmdns.cluster.node;

import io.swarmdns.gossip.identity.ClockSkew;
import io.swarmdns.gossip.identity.HostPort;
import io.swarmdns.gossip.identity.NodeStatusClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks the other nodes for the time, now and then. A node with a wrong clock is refused by the
/// others, and refuses them: somebody must say that it is the clock, and whose. Thread-safe.
public final class ClockSkewMonitor {
  private static final Duration INITIAL_DELAY = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);

  /// A clock that was set should not be complained of for long.
  private static final Duration SKEWED_POLL_INTERVAL = Duration.ofSeconds(30);

  /// Enough for a majority that is right.
  private static final int POLLED_NODES_MAX = 16;

  private static final Logger LOG = LoggerFactory.getLogger(ClockSkewMonitor.class);

  private final String name;
  private final Supplier<List<HostPort>> controlPorts;
  private final Function<HostPort, Optional<NodeStatusClient.ClockOffset>> query;
  private final Executor workers;
  private volatile ClockSkew last = new ClockSkew(Map.of());

  /// @param name this node's
  /// @param controlPorts the other nodes' control ports
  /// @param query blocks
  /// @param workers run what blocks
  ClockSkewMonitor(
      String name,
      Supplier<List<HostPort>> controlPorts,
      Function<HostPort, Optional<NodeStatusClient.ClockOffset>> query,
      Executor workers) {
    this.name = name;
    this.controlPorts = controlPorts;
    this.query = query;
    this.workers = workers;
  }

  /// Those of the nodes that have a part in the log, whether they can be reached otherwise or not.
  public static ClockSkewMonitor of(ClusterContext context) {
    var identity = context.trust().identity();
    var standing =
        new NodeStatusClient(identity.root(), identity.subject().enrolment(), context.clock());
    return new ClockSkewMonitor(
        context.name(), () -> controlPorts(context), standing::clock, context.workers());
  }

  private static List<HostPort> controlPorts(ClusterContext context) {
    if (context.options().isStandalone()) {
      return List.of();
    }
    var own = new HostPort(context.options().host(), context.options().controlPort());
    return context.log().status().members().stream()
        // The control port is the first of a node's, and that of the first log the third.
        .filter(member -> member.port() > 2)
        .map(member -> new HostPort(member.host(), member.port() - 2))
        .filter(control -> !control.equals(own))
        .toList();
  }

  /// What the clocks showed when they were asked last.
  public ClockSkew last() {
    return last;
  }

  /// Asks all at once. Blocks for some seconds when one does not answer.
  ClockSkew poll() {
    var answers =
        controlPorts.get().stream()
            .limit(POLLED_NODES_MAX)
            .map(control -> CompletableFuture.supplyAsync(() -> query.apply(control), workers))
            .toList();
    var ahead = new HashMap<String, Duration>();
    answers.forEach(
        answer -> answer.join().ifPresent(clock -> ahead.put(clock.node(), clock.offset())));
    ahead.put(name, Duration.ZERO);
    var now = new ClockSkew(ahead);
    var warning = now.warning();
    if (warning.isPresent() && last.warning().isEmpty()) {
      LOG.warn("{}", warning.get());
    } else if (warning.isEmpty() && last.warning().isPresent()) {
      LOG.info("the clocks of all nodes that answer agree again");
    }
    last = now;
    return now;
  }

  /// Asks from now on, until the timer ends.
  public void schedule(ScheduledExecutorService timer) {
    schedule(timer, INITIAL_DELAY);
  }

  private void schedule(ScheduledExecutorService timer, Duration pause) {
    try {
      var _ =
          timer.schedule(
              () -> workers.execute(() -> schedule(timer, pollAndGetDelay())),
              pause.toMillis(),
              TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("clocks are compared no more: the node ends");
    }
  }

  private Duration pollAndGetDelay() {
    try {
      return poll().warning().isPresent() ? SKEWED_POLL_INTERVAL : POLL_INTERVAL;
    } catch (RuntimeException e) {
      LOG.warn("the other nodes cannot be asked for the time", e);
      return POLL_INTERVAL;
    }
  }
}
