package io.swarmdns.bench.cluster;

import io.swarmdns.bench.cluster.CounterHistory.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Increments the number in the TXT record of [RecordEdits#texts] by compare-and-swap: a query, and
/// an UPDATE with a value-dependent prerequisite (RFC 2136 §2.4.2). Thread-safe.
final class CounterClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final String COUNTER = "text";
  private static final int TTL_SECONDS = 60;

  private final String origin;
  private final Optional<TSIG> key;
  private final CounterHistory history;
  private final AtomicInteger attempts = new AtomicInteger();

  CounterClient(String origin, Optional<TSIG> key, CounterHistory history) {
    this.origin = origin;
    this.key = key;
    this.history = history;
  }

  /// Makes one attempt through a node, and returns whether the node has acknowledged it.
  boolean increment(BenchNode node) throws IOException {
    var value = read(node);
    if (value.isEmpty()) {
      return false;
    }
    int from = value.getAsInt();
    String label = "increment-" + attempts.incrementAndGet();
    var update = new Update(Name.fromString(origin));
    update.present(text(COUNTER, 0, from));
    update.replace(text(COUNTER, TTL_SECONDS, from + 1));
    update.add(text(label, TTL_SECONDS, from + 1));
    key.ifPresent(tsig -> tsig.apply(update, null));
    var outcome = send(node, update);
    history.add(new CounterHistory.Increment(from, label, outcome));
    return outcome == Outcome.ACKNOWLEDGED;
  }

  private static Outcome send(BenchNode node, Update update) {
    try {
      return switch (DnsOverTcp.exchange(node, update, TIMEOUT).getRcode()) {
        case Rcode.NOERROR -> Outcome.ACKNOWLEDGED;
        case Rcode.SERVFAIL -> Outcome.UNKNOWN;
        default -> Outcome.REFUSED;
      };
    } catch (IOException _) {
      return Outcome.UNKNOWN;
    }
  }

  private OptionalInt read(BenchNode node) {
    try {
      var query = Message.newQuery(Record.newRecord(name(COUNTER), Type.TXT, DClass.IN));
      return DnsOverTcp.exchange(node, query, TIMEOUT).getSection(Section.ANSWER).stream()
          .mapToInt(record -> Integer.parseInt(((TXTRecord) record).getStrings().getFirst()))
          .findFirst();
    } catch (IOException _) {
      return OptionalInt.empty();
    }
  }

  private TXTRecord text(String label, int ttlSeconds, int value) throws IOException {
    return new TXTRecord(name(label), DClass.IN, ttlSeconds, Integer.toString(value));
  }

  private Name name(String label) throws IOException {
    return Name.fromString(label + "." + origin);
  }
}
