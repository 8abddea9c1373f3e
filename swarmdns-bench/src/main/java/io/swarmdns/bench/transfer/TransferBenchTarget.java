package io.swarmdns.bench.transfer;

import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.LoadGenerator.Outcome;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/// A server under test in [TransferBench], with the query load that it receives during transfers.
///
/// @param rate the queries per second that produce the target load on the server's core
record TransferBenchTarget(
    BenchServerProcess process,
    BenchZone zone,
    LoadGenerator generator,
    Path queries,
    double rate) {
  private static final double WARM_UP_SECONDS = 3;
  private static final int WARM_UP_TRANSFERS = 5;
  private static final double BASELINE_SECONDS = 2;
  private static final double BUSY_SECONDS_MIN = 2;

  /// Warms up the server with queries, and determines the query rate for the target load.
  ///
  /// @param share the target load, as a fraction of the core
  static TransferBenchTarget of(
      BenchServerProcess process,
      BenchZone zone,
      LoadGenerator generator,
      Path queries,
      double share)
      throws IOException, InterruptedException {
    var _ = generator.saturate(process.port(), queries, WARM_UP_SECONDS);
    double rate = generator.rateAt(share, address(process), queries, process::cpuTime);
    return new TransferBenchTarget(process, zone, generator, queries, rate);
  }

  private static InetSocketAddress address(BenchServerProcess process) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), process.port());
  }

  BenchServer kind() {
    return process.kind();
  }

  BenchXfrClient client() {
    return new BenchXfrClient(process.port(), zone.origin());
  }

  /// Runs a few unmeasured transfers to warm up the JIT compiler. Does nothing if the transfer
  /// cannot be repeated ([TransferCase#isRepeatable]).
  void warmUp(TransferCase transfer, int serial) throws IOException, InterruptedException {
    for (int i = 0; i < WARM_UP_TRANSFERS && transfer.isRepeatable(); i++) {
      transfer(transfer, serial);
    }
  }

  /// The duration of a transfer.
  ///
  /// @param cpuSeconds the server's CPU time, which is more reliable than elapsed time on a busy
  ///   machine
  record Timing(double seconds, double cpuSeconds) {}

  /// Measures a transfer without query load.
  Timing measureIdle(TransferCase transfer, int serial) throws IOException, InterruptedException {
    var before = process.cpuTime();
    double seconds = transfer(transfer, serial);
    double cpuMicros = process.cpuTime().minus(before).micros();
    return new Timing(seconds, cpuMicros / 1e6 / transfer.repetitions());
  }

  /// Runs the transfer [TransferCase#repetitions] times and returns the mean seconds per transfer.
  private double transfer(TransferCase transfer, int serial)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    for (int i = 0; i < transfer.repetitions(); i++) {
      transfer.run(client(), zone, serial);
    }
    return (System.nanoTime() - startNanos) / 1e9 / transfer.repetitions();
  }

  /// Measures queries while no transfer is running.
  Outcome measureBaseline() throws IOException, InterruptedException {
    return generator.run(address(process), queries, BASELINE_SECONDS, rate);
  }

  /// Measures queries while transfers are running.
  ///
  /// @param seconds receives the duration of each transfer
  Outcome measureUnderLoad(TransferCase transfer, int serial, Measurements seconds)
      throws IOException, InterruptedException {
    return generator.during(
        address(process),
        queries,
        rate,
        () -> {
          long startNanos = System.nanoTime();
          do {
            seconds.add(transfer(transfer, serial));
          } while (transfer.isRepeatable()
              && System.nanoTime() - startNanos < BUSY_SECONDS_MIN * 1e9);
        });
  }
}
