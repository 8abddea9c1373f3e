package io.swarmdns.cluster.clock;

import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.enrolment.NodeStatusClient;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.system.SharedTimer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically queries the other nodes for their time. A node with a wrong clock and its peers
/// reject each other's certificates, so this monitor identifies clock skew as the cause and names
/// the affected node. Thread-safe.
public final class ClockSkewMonitor {
  private static final Duration INITIAL_DELAY = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);

  /// Polling is more frequent during a warning, so that the warning ends soon after the clock is
  /// corrected.
  private static final Duration SKEWED_POLL_INTERVAL = Duration.ofSeconds(10);

  /// Enough nodes to expect a majority with correct clocks.
  public static final int POLLED_NODES_MAX = 16;

  /// Unreachable nodes time out only a few at a time.
  private static final Duration POLL_MAX = Duration.ofMinutes(5);

  private static final Logger LOG = LoggerFactory.getLogger(ClockSkewMonitor.class);

  private final String name;
  private final Supplier<List<HostPort>> controlPorts;
  private final Function<HostPort, Optional<NodeStatusClient.ClockOffset>> query;
  private final Executor workers;
  private final AtomicLong nextPollMillis = new AtomicLong();
  private volatile ClockSkew last = new ClockSkew(Map.of());

  /// @param name this node's name
  /// @param controlPorts supplies the control ports of the other nodes
  /// @param query queries one node for its time, and blocks
  /// @param workers runs the blocking queries
  public ClockSkewMonitor(
      String name,
      Supplier<List<HostPort>> controlPorts,
      Function<HostPort, Optional<NodeStatusClient.ClockOffset>> query,
      Executor workers) {
    this.name = name;
    this.controlPorts = controlPorts;
    this.query = query;
    this.workers = workers;
  }

  /// Returns the result of the last poll.
  public ClockSkew last() {
    return last;
  }

  /// Queries the nodes in parallel. Blocks for a few seconds if a node does not respond.
  public ClockSkew poll() {
    var answers =
        PeerPoller.callAll(controlPorts.get().stream().limit(POLLED_NODES_MAX).toList(), query);
    var ahead = new HashMap<String, Duration>();
    answers.forEach(clock -> ahead.put(clock.node(), clock.offset()));
    ahead.put(name, Duration.ZERO);
    var now = new ClockSkew(ahead);
    var warning = now.warning();
    if (warning.isPresent() && last.warning().isEmpty()) {
      LOG.warn("{}", warning.get());
    } else if (warning.isEmpty() && last.warning().isPresent()) {
      LOG.info("the clocks of all reachable nodes agree again");
    }
    last = now;
    return now;
  }

  /// Polls periodically and after each step of the clock, until the timer is shut down.
  public void start(SharedTimer timer, ClockMonitor clock) {
    clock.onStep(() -> nextPollMillis.set(0));
    timer
        .repeatOn(
            "clock comparison",
            workers,
            INITIAL_DELAY,
            INITIAL_DELAY,
            () -> {
              long dueMillis = nextPollMillis.get();
              if (clock.monotonic().millis() >= dueMillis) {
                var delay = poll().warning().isPresent() ? SKEWED_POLL_INTERVAL : POLL_INTERVAL;
                clock.setAgreement(last.agreementOf(name));
                nextPollMillis.compareAndSet(
                    dueMillis, clock.monotonic().millis() + delay.toMillis());
              }
            })
        .allow(POLL_MAX);
  }
}
