package io.swarmdns.bench.availability;

import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Counts and prints the increases of the groups' terms.
final class ElectionMonitor {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// The nodes log a new leader with a short delay.
  private static final Duration LOG_DELAY = Duration.ofSeconds(2);

  private static final int LOG_LINES_MAX = 20;

  private final BenchCluster cluster;
  private final Map<String, Integer> printedLines = new HashMap<>();
  private Map<Integer, GroupTerm> terms;
  private long elections;

  /// @param terms the terms of the settled cluster, by group
  ElectionMonitor(BenchCluster cluster, Map<Integer, GroupTerm> terms) throws IOException {
    this.cluster = cluster;
    this.terms = terms;
    for (BenchNode node : cluster.nodes()) {
      printedLines.put(node.name(), relevantLogLines(node).size());
    }
  }

  long elections() {
    return elections;
  }

  long groupsLedBy(String node) {
    return terms.values().stream().filter(term -> term.isLedBy(node)).count();
  }

  /// Polls the terms for the given time.
  ///
  /// @throws IOException if a node has exited
  void observe(Duration duration) throws IOException, InterruptedException {
    long endNanos = System.nanoTime() + duration.toNanos();
    while (System.nanoTime() - endNanos < 0) {
      Thread.sleep(POLL_INTERVAL);
      for (BenchNode node : cluster.nodes()) {
        if (!node.isRunning()) {
          throw new IOException("node " + node.name() + " has exited:\n" + node.logTail());
        }
      }
      if (pollTerms()) {
        Thread.sleep(LOG_DELAY);
        printNewLogLines();
      }
    }
  }

  /// @return whether a term has increased
  private boolean pollTerms() throws IOException {
    long electionsBefore = elections;
    var current = GroupTerm.read(cluster);
    for (var entry : terms.entrySet()) {
      GroupTerm before = entry.getValue();
      GroupTerm now = current.get(entry.getKey());
      if (now == null) {
        throw new IOException("no node stores a term of group " + entry.getKey() + " any longer");
      }
      if (now.term() > before.term()) {
        elections += now.term() - before.term();
        System.out.printf(
            "FALSE ELECTION at %s in group %d: from %s to %s%n",
            OffsetDateTime.now(ZoneId.systemDefault()), entry.getKey(), before, now);
      }
    }
    terms = current;
    return elections > electionsBefore;
  }

  private void printNewLogLines() throws IOException {
    for (BenchNode node : cluster.nodes()) {
      List<String> lines = relevantLogLines(node);
      int printed = Objects.requireNonNull(printedLines.put(node.name(), lines.size()));
      int first = Math.max(printed, lines.size() - LOG_LINES_MAX);
      for (String line : lines.subList(first, lines.size())) {
        System.out.println("  " + node.name() + ": " + line);
      }
    }
  }

  /// Omits the line that a node logs for every change.
  private static List<String> relevantLogLines(BenchNode node) throws IOException {
    return Files.readAllLines(node.home().log()).stream()
        .filter(line -> !line.contains(" AuditLogger: "))
        .toList();
  }
}
