package io.swarmdns.bench.change;

import io.swarmdns.bench.Bench;
import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.servers.PowerDnsServer;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The single-record edits per second that a standalone third-party DNS server achieves, by number
/// of concurrent writers.
///
/// @param byWriters the rates; empty if the server is not installed
record PeerEditRates(Map<Integer, Double> byWriters) {
  static final PeerEditRates NONE = new PeerEditRates(Map.of());

  PeerEditRates {
    byWriters = Map.copyOf(byWriters);
  }

  /// Returns the rate for the given number of writers, or NaN if it was not measured.
  double of(int writers) {
    return byWriters.getOrDefault(writers, Double.NaN);
  }

  /// Measures PowerDNS through its HTTP API, with the SQLite backend and default settings.
  static PeerEditRates powerDns(Path home, Bench bench, List<Integer> counts, double seconds)
      throws IOException, InterruptedException {
    for (var program : PowerDnsServer.PROGRAMS) {
      if (isMissing(program)) {
        return NONE;
      }
    }
    try (var peer =
        PowerDnsServer.start(
            home.resolve("powerdns"), bench.firstPort + 20, PowerDnsServer.Backend.SQLITE, 0)) {
      return measure("PowerDNS", peer.edits()::writer, counts, seconds);
    }
  }

  /// Measures Knot DNS with dynamic updates (RFC 2136) over UDP and default settings.
  static PeerEditRates knot(Path home, Bench bench, List<Integer> counts, double seconds)
      throws IOException, InterruptedException {
    if (isMissing(Knot.PROGRAM)) {
      return NONE;
    }
    try (var peer = DynamicUpdatePeer.knot(home.resolve("knot"), bench.firstPort + 22)) {
      return measure("Knot DNS", peer::writer, counts, seconds);
    }
  }

  /// Measures BIND with dynamic updates (RFC 2136) over UDP and default settings.
  static PeerEditRates bind(Path home, Bench bench, List<Integer> counts, double seconds)
      throws IOException, InterruptedException {
    if (isMissing(Bind.PROGRAM)) {
      return NONE;
    }
    try (var peer = DynamicUpdatePeer.bind(home.resolve("bind"), bench.firstPort + 24)) {
      return measure("BIND", peer::writer, counts, seconds);
    }
  }

  private static boolean isMissing(Program program) {
    program
        .missing()
        .ifPresent(why -> System.err.println("SKIPPED the comparison with one server: " + why));
    return program.missing().isPresent();
  }

  /// Creates the writer with the given index.
  @FunctionalInterface
  interface Writers {
    ClosedLoop.Writer of(int index) throws IOException;
  }

  static PeerEditRates measure(String name, Writers writers, List<Integer> counts, double seconds)
      throws IOException, InterruptedException {
    var rates = new HashMap<Integer, Double>();
    for (int count : counts) {
      ClosedLoop.Outcome outcome;
      try {
        var all = new ArrayList<ClosedLoop.Writer>();
        for (int i = 0; i < count; i++) {
          all.add(writers.of(i));
        }
        outcome = ClosedLoop.run(all, seconds);
      } catch (IOException e) { // Some servers accept no more connections than they have threads.
        System.out.printf(
            "standalone %s failed with %d concurrent writers: %s%n",
            name, count, ExceptionText.of(e.getCause() == null ? e : e.getCause()));
        continue;
      }
      System.out.printf(
          "standalone %s, %d writers: %.0f changes per second,"
              + " median latency %.1f ms (p99: %.1f)%n",
          name, count, outcome.perSecond(), outcome.p50Millis(), outcome.p99Millis());
      rates.put(count, outcome.perSecond());
    }
    return new PeerEditRates(rates);
  }
}
