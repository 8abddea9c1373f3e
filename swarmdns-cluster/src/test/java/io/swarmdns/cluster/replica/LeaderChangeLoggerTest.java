package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LeaderChangeLoggerTest {
  private static final Set<String> VOTERS = Set.of("n1", "n2", "n3");

  private final Logger logger = (Logger) LoggerFactory.getLogger(LeaderChangeLogger.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private long nanos = Long.MAX_VALUE - 5; // nanoTime may wrap
  private Set<String> silent = Set.of();
  private final LeaderChangeLogger leaderLogger = new LeaderChangeLogger(0, () -> nanos);

  @BeforeEach
  void capture() {
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.INFO);
  }

  @AfterEach
  void release() {
    logger.detachAppender(lines);
    logger.setLevel(null);
  }

  /// Reports the same leader once per second for the given time, and returns the logged messages.
  /// An empty name means no leader.
  private List<String> logged(String leader, int seconds) {
    lines.list.clear();
    for (int i = 0; i < seconds; i++) {
      nanos += TimeUnit.SECONDS.toNanos(1);
      leaderLogger.update(
          Optional.of(leader).filter(name -> !name.isEmpty()),
          VOTERS,
          name -> !silent.contains(name),
          _ -> "is silent");
    }
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void leaderChangesAndLeaderLossAreLoggedOnce() {
    assertEquals(List.of(), logged("", 10), "other nodes may still be starting");
    assertEquals(List.of("n1 leads the cluster"), logged("n1", 100));
    assertEquals(List.of(), logged("", 2), "a short election is not logged");
    assertEquals(List.of("n2 leads the cluster, replacing n1, which is silent"), logged("n2", 10));
    silent = Set.of("n1", "n3");
    assertEquals(
        List.of(
            "no leader of the cluster is reachable, so no zone can be changed"
                + " through this node: 2 of 3 voters are unreachable: [n1, n3]"),
        logged("", 40));
    assertEquals(List.of("n2 leads the cluster, after 41 s without a leader"), logged("n2", 10));
  }
}
