package io.swarmdns.bench.change;

import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.testkit.wire.UdpClient;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/// Edits random RRsets of a zone one at a time, through the regular [ZoneStore] commit.
///
/// The measured time is the duration of the commit call; every query received after the call
/// returns sees the new data. Edits of hosts, but not of delegations, are also verified with a UDP
/// query. In the default zone, about 5 % of the edits are of hosts. Not thread-safe.
final class EditLoad {
  /// The highest value that the histograms can record, in nanoseconds.
  private static final long NANOS_MAX = 60_000_000_000L;

  private static final int TTL_SECONDS = 3600;
  private static final int ADDRESS_BYTES = 4;

  private final ZoneStore store;
  private final BenchZone zone;
  private final ZoneId id;
  private final UdpClient client;
  private final SplittableRandom random = new SplittableRandom(1);

  /// @param client a client connected to the server that answers from the store
  EditLoad(ZoneStore store, BenchZone zone, UdpClient client) {
    this.store = store;
    this.zone = zone;
    this.id = ZoneId.ofOrigin(zone.origin());
    this.client = client;
  }

  /// Makes edits at a fixed rate. An edit that is behind schedule is made immediately.
  ///
  /// @param rate edits per second
  Outcome run(int rate, double seconds) throws IOException {
    var outcome = new Outcome();
    long count = Math.round(rate * seconds);
    long startNanos = System.nanoTime();
    for (long i = 0; i < count; i++) {
      waitUntil(startNanos + i * 1_000_000_000L / rate);
      editOne(outcome);
    }
    outcome.seconds = (System.nanoTime() - startNanos) / 1e9;
    return outcome;
  }

  /// Compacts the edits into a new zone image, as a node does when many edits have accumulated.
  void fold() {
    store.fold(id);
  }

  private static void waitUntil(long nanoTime) {
    for (long left = nanoTime - System.nanoTime(); left > 0; left = nanoTime - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  private void editOne(Outcome outcome) throws IOException {
    int i = random.nextInt(zone.hosts() + zone.delegations());
    boolean host = i < zone.hosts();
    var edit = host ? hostEdit(i) : delegationEdit(i - zone.hosts());
    var change = List.<ZoneChange>of(new ZoneChange.Edit(id.requireDefaultView(), List.of(edit)));
    long startNanos = System.nanoTime();
    var commit = store.commit(change);
    outcome.visible.recordValue(System.nanoTime() - startNanos);
    if (commit instanceof Commit.Refused refused) {
      throw new IllegalStateException("the store rejected a change: " + refused.errors());
    }
    if (host) {
      verifyByQuery(edit, startNanos, outcome);
    }
  }

  private RRsetEdit hostEdit(int i) {
    byte[] address = new byte[ADDRESS_BYTES];
    random.nextBytes(address);
    return new RRsetEdit(name("h" + i), RrType.A, TTL_SECONDS, List.of(address));
  }

  private RRsetEdit delegationEdit(int i) {
    String hoster = "hoster" + random.nextInt(BenchZone.HOSTERS) + ".example.";
    return new RRsetEdit(
        name("d" + i),
        RrType.NS,
        TTL_SECONDS,
        List.of(
            DomainName.parse("ns1." + hoster).wire(), DomainName.parse("ns2." + hoster).wire()));
  }

  private DomainName name(String relative) {
    return DomainName.parse(relative + "." + zone.origin());
  }

  /// Queries the edited host and checks its address. Without EDNS, the address is the last four
  /// bytes of the response.
  private void verifyByQuery(RRsetEdit edit, long startNanos, Outcome outcome) throws IOException {
    var answer = client.query(new BenchQuery(edit.owner().toString(), BenchQuery.A).message());
    if (answer.isEmpty()) {
      outcome.unanswered++;
      return;
    }
    outcome.seen.recordValue(System.nanoTime() - startNanos);
    byte[] message = answer.get();
    byte[] address = edit.records().getFirst();
    int from = Math.max(0, message.length - ADDRESS_BYTES);
    if (!Arrays.equals(message, from, message.length, address, 0, ADDRESS_BYTES)) {
      outcome.stale++;
    }
  }

  /// The measurements of one run.
  static final class Outcome {
    /// The duration of each commit call, in nanoseconds.
    private final Histogram visible = new Histogram(NANOS_MAX, 3);

    /// The time from the start of each commit call to the response to the verifying UDP query, in
    /// nanoseconds.
    private final Histogram seen = new Histogram(NANOS_MAX, 3);

    private double seconds;
    private int stale;
    private int unanswered;

    /// Formats the measurements as `key=value` pairs, with times in microseconds.
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "edits_per_second=%.0f p50_us=%.1f p99_us=%.1f seen_p50_us=%.1f seen_p99_us=%.1f"
              + " stale=%d unanswered=%d",
          visible.getTotalCount() / seconds,
          visible.getValueAtPercentile(50) / 1e3,
          visible.getValueAtPercentile(99) / 1e3,
          seen.getValueAtPercentile(50) / 1e3,
          seen.getValueAtPercentile(99) / 1e3,
          stale,
          unanswered);
    }
  }
}
