package io.swarmdns.bench.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/// Sends SOA queries for a list of zones to one node at a fixed rate, regardless of the responses,
/// until closed. Measures query loss and latency. Queries are never retried.
///
/// A query is lost if no response arrives within [#TIMEOUT_NANOS]. Latency is measured from the
/// time at which the query was due to be sent.
public final class PacedQueries implements AutoCloseable {
  /// The time after which an unanswered query counts as lost.
  static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int IDS = 1 << 16;
  private static final int RATE_MAX = 20_000;
  private static final int SOCKET_BUFFER_BYTES = 4 << 20;
  private static final int QUERY_MAX_BYTES = 512;
  private static final long ANSWERED = 0;

  private final DatagramChannel channel;
  private final List<byte[]> queries;
  private final long intervalNanos;

  /// The time at which each query was due to be sent, indexed by message ID. An element is set to
  /// [#ANSWERED] when the response arrives.
  private final AtomicLongArray due = new AtomicLongArray(IDS);

  /// The counters of the phase in which each query was sent, indexed by message ID. The sender
  /// thread writes an element before it writes [#due], and the receiver thread reads [#due] first,
  /// so the receiver always sees the element.
  private final PhaseCounters[] tallies = new PhaseCounters[IDS];

  private final List<PhaseCounters> phases = new ArrayList<>(List.of(new PhaseCounters()));
  private final Thread sender;
  private final Thread receiver;
  private volatile PhaseCounters phase = phases.getFirst();
  private volatile boolean ended;
  private long endedNanos;

  /// The counters of one phase. Each counter is written by only one thread.
  private static final class PhaseCounters {
    private final Histogram nanos = new Histogram(TimeUnit.SECONDS.toNanos(10), 3);
    private long sent;
    private long refused;
    private long answered;
  }

  /// The results of one phase.
  ///
  /// @param refused the number of responses with an RCODE other than NOERROR
  /// @param nanos the response latencies
  public record Outcome(long sent, long answered, long refused, Histogram nanos) {
    public long lost() {
      return sent - answered;
    }

    public double p50Micros() {
      return nanos.getValueAtPercentile(50) / 1e3;
    }

    public double p99Micros() {
      return nanos.getValueAtPercentile(99) / 1e3;
    }

    /// Returns the combined results of this outcome and another.
    public Outcome and(Outcome other) {
      var both = nanos.copy();
      both.add(other.nanos);
      return new Outcome(
          sent + other.sent, answered + other.answered, refused + other.refused, both);
    }
  }

  private PacedQueries(DatagramChannel channel, List<byte[]> queries, int perSecond) {
    this.channel = channel;
    this.queries = queries;
    this.intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
    sender = Thread.ofPlatform().name("query-sender").daemon().unstarted(this::send);
    receiver = Thread.ofPlatform().name("query-receiver").daemon().unstarted(this::receive);
  }

  /// Starts sending queries.
  ///
  /// @param perSecond at most 20,000, so that a message ID is not reused before its query has timed
  ///   out
  public static PacedQueries start(InetSocketAddress server, List<String> origins, int perSecond)
      throws IOException {
    if (perSecond < 1 || perSecond > RATE_MAX) {
      throw new IllegalArgumentException(
          "the rate must be between 1 and "
              + RATE_MAX
              + " queries per second, but is "
              + perSecond);
    }
    var channel = DatagramChannel.open();
    channel.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES);
    channel.connect(server);
    var messages = origins.stream().map(BenchQuery::soa).toList();
    var queries = new PacedQueries(channel, messages, perSecond);
    queries.receiver.start();
    queries.sender.start();
    return queries;
  }

  private void send() {
    long next = System.nanoTime();
    var message = ByteBuffer.allocateDirect(QUERY_MAX_BYTES);
    for (int id = 0; !ended; id = (id + 1) % IDS) {
      for (long left = next - System.nanoTime(); left > 0; left = next - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
      var tally = phase;
      tallies[id] = tally;
      due.set(id, next);
      message.clear().put(queries.get(id % queries.size())).flip();
      message.putShort(0, (short) id);
      try {
        channel.write(message);
      } catch (PortUnreachableException e) {
        // An earlier query reached a closed port. This query was not sent, and also counts as lost.
      } catch (IOException e) {
        return;
      }
      tally.sent++;
      next += intervalNanos;
    }
  }

  private void receive() {
    var message = ByteBuffer.allocateDirect(4096);
    while (true) {
      message.clear();
      try {
        if (channel.read(message) >= 4) {
          handleResponse(message.flip());
        }
      } catch (PortUnreachableException e) {
        // The node's port is closed. The query will count as lost.
      } catch (ClosedChannelException e) {
        return;
      } catch (IOException e) {
        if (ended) {
          return;
        }
      }
    }
  }

  private void handleResponse(ByteBuffer message) {
    int id = message.getShort(0) & 0xffff;
    long startNanos = due.getAndSet(id, ANSWERED);
    long nanos = System.nanoTime() - startNanos;
    if (startNanos == ANSWERED || nanos > TIMEOUT_NANOS) {
      return; // a duplicate or late response
    }
    var tally = tallies[id];
    tally.answered++;
    if ((message.get(3) & 15) != 0) {
      tally.refused++;
    }
    tally.nanos.recordValue(nanos);
  }

  /// Starts a new phase. Queries sent from now on are counted separately.
  public void nextPhase() {
    var next = new PhaseCounters();
    phases.add(next);
    phase = next;
  }

  /// Stops sending, waits for outstanding responses, and returns the results of each phase.
  public List<Outcome> end() throws InterruptedException {
    stopSending();
    sender.join();
    TimeUnit.NANOSECONDS.sleep(endedNanos + intervalNanos + TIMEOUT_NANOS - System.nanoTime());
    close();
    receiver.join();
    return phases.stream()
        .map(each -> new Outcome(each.sent, each.answered, each.refused, each.nanos))
        .toList();
  }

  private void stopSending() {
    if (!ended) {
      ended = true;
      endedNanos = System.nanoTime();
    }
  }

  @Override
  public void close() {
    ended = true;
    try {
      channel.close();
    } catch (IOException e) {
      // A failure to close is harmless, because the channel is being discarded.
    }
  }

  /// Starts one query stream for each node.
  public static List<PacedQueries> startAll(
      List<BenchNode> nodes, List<String> origins, int perSecond) throws IOException {
    var streams = new ArrayList<PacedQueries>();
    for (BenchNode node : nodes) {
      streams.add(start(node.home().dns(), origins, perSecond));
    }
    return streams;
  }

  /// Stops all streams, and returns the results of each phase summed over the streams. All streams
  /// must have the same number of phases.
  public static List<Outcome> endAll(List<PacedQueries> streams) throws InterruptedException {
    streams.forEach(PacedQueries::stopSending);
    var totals = new ArrayList<>(streams.getFirst().end());
    for (PacedQueries stream : streams.subList(1, streams.size())) {
      var phases = stream.end();
      for (int i = 0; i < totals.size(); i++) {
        totals.set(i, totals.get(i).and(phases.get(i)));
      }
    }
    return totals;
  }
}
