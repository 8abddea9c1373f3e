package io.swarmdns.zone.answer;

import io.swarmdns.zone.limit.Network;
import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneFinder;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.AddressBits;
import io.swarmdns.zone.usage.QuerySample;
import io.swarmdns.zone.usage.QueryTail;
import io.swarmdns.zone.usage.ResponseClass;
import io.swarmdns.zone.usage.SampleRing;
import io.swarmdns.zone.usage.TrafficSink;
import io.swarmdns.zone.usage.UsageKeys;
import io.swarmdns.zone.usage.UsageTable;
import io.swarmdns.zone.usage.ZoneCounters;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Writes the statistics of one [Responder] to the [TrafficSink]. Confined to the responder's
/// thread. Allocates only for relayed queries.
///
/// The node that receives a query counts it, because a relayed query may be sent to two peers. The
/// node that answers credits the RRsets and takes the samples.
final class TrafficRecorder {
  private static final int CREDITS_MAX = 512;

  private final TrafficSink sink;
  private final ServedZones served;
  private final SampleRing samples;

  // The state of the sink during the current batch.
  private @Nullable UsageTable usage;
  private List<Network> excluded = List.of();
  private List<QueryTail> tails = List.of();
  private long nowMillis;
  private int tick;

  /// The keys of the RRsets that the current window has answered with. They are marked together, so
  /// that their cache misses overlap.
  private final long[] credits = new long[CREDITS_MAX];

  private int creditCount;
  private boolean isClient;
  private @Nullable ZoneId hashedZone;
  private long zoneHash;

  // The consecutive queries of one zone that are not yet in its counters.
  private final int[] run = new int[ResponseClass.ALL.size()];
  private ZoneCounters runZone;

  @SuppressWarnings("UnusedVariable") // prevents the JIT compiler from eliminating the prefetching
  private long read;

  TrafficRecorder(TrafficSink sink, ServedZones served) {
    this.sink = sink;
    this.served = served;
    samples = sink.addRing();
    runZone = sink.outsideZones;
  }

  /// Must be called inside the responder's epoch.
  void beginBatch(long timeMillis) {
    usage = sink.usage;
    excluded = sink.excluded;
    tails = sink.tails;
    nowMillis = timeMillis;
    tick = usage == null ? 0 : usage.tickAfter(timeMillis / 1000);
  }

  void beginQuery(Batch batch, int slot, QueryState pending) {
    isClient = usage != null && !isOwnLookup(batch, pending.query);
    for (int i = 0; i < excluded.size(); i++) {
      isClient &= !excluded.get(i).contains(batch.clientHigh(slot), batch.clientLow(slot));
    }
    pending.isClient = isClient;
    pending.firstCredit = creditCount;
    pending.steered = null;
  }

  /// Forgets the RRsets of a response that is written again.
  void restartQuery(QueryState pending) {
    creditCount = pending.firstCredit;
  }

  /// Anybody can send the option, so it applies only to the transport and the types of the
  /// cluster's key checks.
  private static boolean isOwnLookup(Batch batch, Query query) {
    return query.isKeyCheck()
        && batch.transport() == Batch.Transport.TCP
        && switch (query.type()) {
          case RrType.SOA, RrType.DNSKEY, RrType.CDS, RrType.DS -> true;
          default -> false;
        };
  }

  /// Records that the current response uses an RRset.
  @SuppressWarnings("ReferenceEquality") // an equal ID only repeats the hashing
  void credit(ZoneVersion zone, long node, int type) {
    if (!isClient) {
      return;
    }
    if (zone.id() != hashedZone) {
      hashedZone = zone.id();
      zoneHash = zone.usageHash(sink.keys);
    }
    long key = UsageKeys.of(zoneHash, OwnerNode.name(node), OwnerNode.nameLength(node), type);
    if (creditCount < CREDITS_MAX) {
      credits[creditCount++] = key;
    } else if (usage != null) {
      usage.mark(key, tick);
    }
  }

  /// Records a window of queries whose responses are final.
  void endWindow(Batch batch, int from, QueryState[] window, int count) {
    var table = usage;
    if (table == null) {
      return;
    }
    for (int i = 0; i < creditCount; i++) {
      read ^= table.touch(credits[i]);
    }
    for (int i = 0; i < count; i++) {
      record(batch, from + i, window[i], i + 1 < count ? window[i + 1].firstCredit : creditCount);
    }
    for (int i = 0; i < creditCount; i++) {
      table.mark(credits[i], tick);
    }
    creditCount = 0;
    endRun();
  }

  void discardWindow() {
    creditCount = 0;
  }

  private void record(Batch batch, int slot, QueryState pending, int creditsEnd) {
    var counters = countersOf(pending.found);
    if (batch.relayedTo(slot) != Batch.NOT_RELAYED) {
      // The request handler passes a query to its own responder, which counts it.
      batch.relayedZone(
          slot, pending.isClient && batch.relayedTo(slot) != Batch.REQUEST ? counters : null);
      return;
    }
    var response = ResponseClass.of(batch.answerAddress(slot), batch.answerLength(slot));
    if (pending.isClient && !batch.isCountedBySender()) {
      if (counters != runZone) {
        endRun();
        runZone = counters;
      }
      run[response.index()]++;
    }
    if (pending.verdict != Query.Verdict.WELL_FORMED) {
      return;
    }
    var sample = pending.isClient ? samples.claim() : null;
    if (sample != null) {
      fill(sample, batch, slot, pending, creditsEnd);
      samples.publish();
    }
    for (int i = 0; i < tails.size(); i++) {
      var shown =
          tails
              .get(i)
              .claim(
                  pending.found == null ? null : pending.found.id(),
                  batch.clientHigh(slot),
                  batch.clientLow(slot));
      if (shown != null) {
        fill(shown, batch, slot, pending, creditsEnd);
      }
    }
  }

  /// A node that does not know all zones yet has a placeholder for the root.
  private ZoneCounters countersOf(@Nullable Zone zone) {
    return zone == null
            || (zone.held() == null
                && zone.origin().equals(DomainName.ROOT)
                && !served.knowsAllZones())
        ? sink.outsideZones
        : zone.counters();
  }

  private void endRun() {
    for (int i = 0; i < run.length; i++) {
      if (run[i] > 0) {
        sink.count(runZone, i, run[i]);
        run[i] = 0;
      }
    }
  }

  private void fill(QuerySample sample, Batch batch, int slot, QueryState pending, int creditsEnd) {
    var name = pending.query.name();
    sample.nameLength = name.length();
    Memory.copyToArray(name.lower(), sample.name, 0, name.length());
    sample.type = pending.query.type();
    sample.transport = batch.transport().name();
    sample.clientHigh = batch.clientHigh(slot);
    sample.clientLow = batch.clientLow(slot);
    sample.zone = pending.zone == null ? null : pending.zone.id();
    sample.response = ResponseClass.of(batch.answerAddress(slot), batch.answerLength(slot));
    sample.keyCount = Math.min(creditsEnd - pending.firstCredit, sample.keys.length);
    System.arraycopy(credits, pending.firstCredit, sample.keys, 0, sample.keyCount);
    sample.isMissing =
        pending.zone != null
            && pending.account.kind() == AnswerKind.NXDOMAIN
            && sample.keyCount == 0;
    sample.steered = pending.steered;
    sample.variant = pending.variant;
    sample.timeMillis = nowMillis;
  }

  /// See [Responder#relayCounter].
  Consumer<ResponseClass> relayCounter(Batch batch, int slot) {
    var counters = usage == null ? null : batch.relayedZone(slot);
    if (counters == null) {
      return _ -> {};
    }
    if (batch.hasCurrentViews()) {
      return response -> sink.count(counters, response.index(), 1);
    }
    var zone = laterLookup(batch, slot);
    return response -> {
      if (!sink.postpone(
          () -> sink.count(countersOf(zone.get().orElse(null)), response.index(), 1))) {
        sink.count(counters, response.index(), 1);
      }
    };
  }

  private Supplier<Optional<Zone>> laterLookup(Batch batch, int slot) {
    byte[] query = new byte[batch.queryLength(slot)];
    Memory.copyToArray(batch.queryAddress(slot), query, 0, query.length);
    int nameEnd = DomainName.end(query, Query.HEADER_BYTES, query.length);
    var name = DomainName.ofWire(query, Query.HEADER_BYTES, nameEnd - Query.HEADER_BYTES);
    int type = ByteBuffer.wrap(query).getChar(nameEnd);
    var client = new AddressBits(batch.clientHigh(slot), batch.clientLow(slot));
    var local = new AddressBits(batch.localHigh(slot), batch.localLow(slot));
    return () ->
        ZoneFinder.closest(served, name, type, client.address(), local.address(), Optional.empty());
  }
}
