package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.signing.ValidatingResolver;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Queries a validating Unbound continuously for names in the zone of [SignedZoneMigrationIT], and
/// requires a secure and correct answer to every query. Most names are new, so Unbound cannot
/// answer from its cache. Its own queries go in turn to each server that is in service.
final class ResolverLoad implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int ANSWERS_PER_WAIT = 100;
  private static final int DATAGRAM_BYTES = 4096;

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final UdpBalancer balancer;
  private final AtomicInteger answers = new AtomicInteger();
  private final String zone;
  private final RunningServer unbound;
  private final Future<?> queries;
  private volatile boolean isClosed;

  /// @param keys the zone's keys, of which the KSKs become the trust anchors
  /// @param inService a live list of at least one server
  ResolverLoad(
      Path directory, TestZoneFile file, Set<DNSKEYRecord> keys, List<InetSocketAddress> inService)
      throws IOException, InterruptedException {
    zone = file.origin();
    balancer = new UdpBalancer(inService);
    var anchors =
        keys.stream().filter(key -> (key.getFlags() & DNSKEYRecord.Flags.SEP_KEY) != 0).toList();
    var kind = new ValidatingResolver(ValidatingResolver.Kind.UNBOUND, balancer.address(), anchors);
    unbound = RunningServer.start(kind, directory, FreePort.choose(), List.of(file));
    queries = threads.submit(this::queryUntilClosed);
  }

  private int queryUntilClosed() throws IOException {
    var resolver = new SimpleResolver(unbound.address());
    resolver.setEDNS(0, DATAGRAM_BYTES, ExtendedFlags.DO, List.of());
    resolver.setTimeout(TIMEOUT);
    for (int round = 0; !isClosed; round++) {
      check(resolver, "www.", Type.A, Rcode.NOERROR, "192.0.2.[29]");
      check(resolver, "n" + round + ".any.", Type.A, Rcode.NOERROR, "192.0.2.3");
      check(resolver, "n" + round + ".any.", Type.AAAA, Rcode.NOERROR, "");
      check(resolver, "n" + round + ".", Type.A, Rcode.NXDOMAIN, "");
    }
    return answers.get();
  }

  /// @param addresses a regular expression for the addresses in the answer
  private void check(SimpleResolver resolver, String name, int type, int rcode, String addresses)
      throws IOException {
    var question = Record.newRecord(Name.fromString(name + zone), type, DClass.IN);
    var response = resolver.send(Message.newQuery(question));
    var found =
        response.getSection(Section.ANSWER).stream()
            .filter(ARecord.class::isInstance)
            .map(Record::rdataToString)
            .toList();
    assertEquals(rcode, response.getRcode(), () -> response + unbound.logTail());
    assertTrue(response.getHeader().getFlag(Flags.AD), response::toString);
    assertTrue(String.join(" ", found).matches(addresses), response::toString);
    answers.incrementAndGet();
  }

  /// Waits for further correct answers, and returns their total number. Fails after a wrong answer.
  int awaitAnswers() throws InterruptedException, ExecutionException {
    int wanted = answers.get() + ANSWERS_PER_WAIT;
    Poll.until("Unbound answers", () -> queries.isDone() || answers.get() >= wanted);
    if (queries.isDone()) {
      var _ = queries.get();
    }
    return answers.get();
  }

  @Override
  public void close() throws ExecutionException {
    isClosed = true;
    try {
      var _ = queries.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      unbound.close();
      balancer.close();
      threads.shutdownNow();
    }
  }
}
