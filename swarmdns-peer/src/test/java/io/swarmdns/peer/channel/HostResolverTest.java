package io.swarmdns.peer.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.testkit.time.Poll;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HostResolverTest {
  private static final String HOST = "ns1.example.org";
  private static final List<InetAddress> OLD = List.of(InetAddress.ofLiteral("192.0.2.1"));
  private static final List<InetAddress> NEW = List.of(InetAddress.ofLiteral("192.0.2.2"));
  private static final Duration LONG = Duration.ofHours(1);
  private static final HostResolver.Timeouts PATIENT = new HostResolver.Timeouts(LONG, LONG, LONG);
  private static final Optional<String> HANGS = Optional.of("the resolver does not respond");

  private final AtomicInteger lookups = new AtomicInteger();
  private final CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();

  private List<InetAddress> awaitAnswer() {
    lookups.incrementAndGet();
    return answer.join();
  }

  private static List<InetAddress> fail(String host) throws UnknownHostException {
    throw new UnknownHostException(host + ": Name or service not known");
  }

  @Test
  void anIpAddressNeedsNoLookupAndIsNotRemembered() {
    var resolver = new HostResolver(HostResolverTest::fail, PATIENT);

    assertEquals(new HostResolver.Result(OLD, Optional.empty()), resolver.resolve("192.0.2.1"));
    assertEquals(0, resolver.remembered().size());
  }

  @Test
  void aFailedLookupReturnsTheLastAddresses() {
    var resolver = new HostResolver(HostResolverTest::fail, PATIENT);
    resolver.remember(HOST, OLD);

    assertEquals(
        new HostResolver.Result(OLD, Optional.of("Name or service not known")),
        resolver.resolve(HOST));
  }

  @Test
  void resolvedAddressesTakePrecedenceOverStoredOnes() {
    var resolver = new HostResolver(_ -> NEW, PATIENT);
    resolver.remember(HOST, OLD);
    assertEquals(NEW, resolver.resolve(HOST).addresses());

    resolver.remember(HOST, OLD);
    assertEquals(NEW, resolver.last(HOST).addresses());
  }

  @Test
  void aHangingLookupIsSharedAndItsLateAnswerCounts() throws Exception {
    var timeouts = new HostResolver.Timeouts(LONG, Duration.ZERO, LONG);
    var resolver = new HostResolver(_ -> awaitAnswer(), timeouts);
    resolver.remember(HOST, OLD);

    assertEquals(new HostResolver.Result(OLD, HANGS), resolver.resolve(HOST));
    assertEquals(new HostResolver.Result(OLD, HANGS), resolver.resolve(HOST));
    answer.complete(NEW);

    var late = new HostResolver.Result(NEW, Optional.empty());
    Poll.until("the late answer is stored", () -> resolver.last(HOST).equals(late));
    assertEquals(1, lookups.get());
  }

  @Test
  void theWaitForAnUnknownNameEnds() {
    var timeouts = new HostResolver.Timeouts(Duration.ZERO, LONG, LONG);
    var resolver = new HostResolver(_ -> awaitAnswer(), timeouts);

    assertEquals(new HostResolver.Result(List.of(), HANGS), resolver.resolve(HOST));
    answer.complete(NEW);
  }

  @Test
  void aNameThatHasFailedDoesNotDelayEveryCaller() {
    var timeouts = new HostResolver.Timeouts(LONG, LONG, Duration.ZERO);
    var resolver =
        new HostResolver(
            host -> lookups.getAndIncrement() == 0 ? fail(host) : answer.join(), timeouts);

    assertEquals(resolver.resolve(HOST), resolver.resolve(HOST));
    answer.complete(NEW);
  }

  @Test
  void theOldestNameIsForgottenAtTheLimit() {
    var resolver = new HostResolver(HostResolverTest::fail, PATIENT);
    for (int i = 0; i <= HostResolver.NAMES_MAX; i++) {
      resolver.remember("n" + i, OLD);
    }

    assertEquals(HostResolver.NAMES_MAX, resolver.remembered().size());
    assertFalse(resolver.remembered().containsKey("n0"));
  }
}
