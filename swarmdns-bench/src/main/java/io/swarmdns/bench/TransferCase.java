package io.swarmdns.bench;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// What is measured of zone transfers.
enum TransferCase {
  /// A client gets the whole zone.
  AXFR_OUT(1) {
    @Override
    void prepare(KnotPrimary primary, List<BenchXfrClient> servers) {}

    @Override
    void run(BenchXfrClient server, BenchZone zone, int serial) throws IOException {
      server.axfr(zone.records());
    }
  },
  /// A client gets what 1,000 edits have changed.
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
      server.ixfr(serial - 1, 4 + 2 * EDITS); // the old records and the new ones, each with SOAs
    }
  },
  /// The server gets a whole zone from its primary, and answers with it.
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

  /// As options name it.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// How often it is done for one figure.
  int repetitions() {
    return repetitions;
  }

  /// Whether a server can do it again without preparation.
  boolean isRepeatable() {
    return this != AXFR_IN;
  }

  /// Makes that all servers can do it once more.
  abstract void prepare(KnotPrimary primary, List<BenchXfrClient> servers)
      throws IOException, InterruptedException;

  /// Has a server do it.
  ///
  /// @param serial that the primary has
  abstract void run(BenchXfrClient server, BenchZone zone, int serial)
      throws IOException, InterruptedException;
}
