package io.swarmdns.bench.transfer;

import io.swarmdns.bench.load.BenchZone;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// A kind of zone transfer that [TransferBench] measures.
enum TransferCase {
  /// The server sends the whole zone to a client by AXFR.
  AXFR_OUT(1) {
    @Override
    void prepare(KnotPrimary primary, List<BenchXfrClient> servers) {}

    @Override
    void run(BenchXfrClient server, BenchZone zone, int serial) throws IOException {
      server.axfr(zone.records());
    }
  },
  /// The server sends 1,000 changed records to a client by IXFR.
  IXFR_OUT(50) {
    @Override
    void prepare(KnotPrimary primary, List<BenchXfrClient> servers)
        throws IOException, InterruptedException {
      primary.edit(EDITS);
      for (var server : servers) {
        server.notifyAndAwait(primary.serial());
      }
    }

    @Override
    void run(BenchXfrClient server, BenchZone zone, int serial) throws IOException {
      // The response has four SOA records, plus an old and a new record per edit.
      server.ixfr(serial - 1, 4 + 2 * EDITS);
    }
  },
  /// The server receives the whole zone from its primary server by AXFR, and starts serving the new
  /// version.
  AXFR_IN(1) {
    @Override
    void prepare(KnotPrimary primary, List<BenchXfrClient> servers)
        throws IOException, InterruptedException {
      primary.replaceAll();
    }

    @Override
    void run(BenchXfrClient server, BenchZone zone, int serial)
        throws IOException, InterruptedException {
      server.notifyAndAwait(serial);
    }
  };

  private static final int EDITS = 1_000;

  private final int repetitions;

  TransferCase(int repetitions) {
    this.repetitions = repetitions;
  }

  /// Returns the value that `--case` accepts.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns the number of transfers that are averaged for one measurement.
  int repetitions() {
    return repetitions;
  }

  /// Returns whether a server can repeat the transfer without another call of [#prepare].
  boolean isRepeatable() {
    return this != AXFR_IN;
  }

  /// Changes the primary server's zone if necessary, so that every server can perform the transfer
  /// once more.
  abstract void prepare(KnotPrimary primary, List<BenchXfrClient> servers)
      throws IOException, InterruptedException;

  /// Performs the transfer on one server.
  ///
  /// @param serial the primary server's current serial
  abstract void run(BenchXfrClient server, BenchZone zone, int serial)
      throws IOException, InterruptedException;
}
