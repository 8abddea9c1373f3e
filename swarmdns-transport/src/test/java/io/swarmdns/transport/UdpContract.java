package io.swarmdns.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.DeferredQuery;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.transport.udp.DatagramRing;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.name.Rcode;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The DNS over UDP tests that every [IoTransport] must pass.
@Timeout(60)
public abstract class UdpContract {
  private static final int RECEIVE_MILLIS = 5000;
  private static final int SILENCE_MILLIS = 300;

  public abstract IoTransport transport();

  private Frontends start(String... addresses) throws IOException {
    return start(Engines::withoutZones, Relay.NONE, addresses);
  }

  private Frontends start(Relay relay, String... addresses) throws IOException {
    return start(Engines::withRemoteZones, relay, addresses);
  }

  private Frontends start(Supplier<Responder> responders, Relay relay, String... addresses)
      throws IOException {
    InetSocketAddress[] listen =
        Arrays.stream(addresses)
            .map(literal -> address(literal, 0))
            .toArray(InetSocketAddress[]::new);
    TestFrontends options = TestFrontends.on(listen).withTransport(transport()).withEventLoops(2);
    return options.start(responders, relay, Engines::recordLoopFailure);
  }

  public static InetSocketAddress address(String literal, int port) {
    return new InetSocketAddress(InetAddress.ofLiteral(literal), port);
  }

  private static int port(Frontends frontends) {
    return frontends.udpAddresses().getFirst().getPort();
  }

  @Test
  void theConfiguredTransportIsUsed() throws IOException {
    try (Frontends frontends = start("127.0.0.1")) {
      assertEquals(transport(), frontends.transport());
    }
  }

  @Test
  void aQueryIsAnswered() throws IOException {
    try (Frontends frontends = start("127.0.0.1");
        DatagramSocket client = new DatagramSocket()) {
      assertAnswered(client, "127.0.0.1", port(frontends), 7);
    }
  }

  @Test
  void aQueryOverIpv6IsAnswered() throws IOException {
    try (Frontends frontends = start("::1");
        DatagramSocket client = new DatagramSocket()) {
      assertAnswered(client, "::1", port(frontends), 8);
    }
  }

  @Test
  void everyQueryOfManyBatchesIsAnsweredOnce() throws IOException {
    try (Frontends frontends = start("127.0.0.1");
        DatagramSocket client = new DatagramSocket()) {
      client.setSoTimeout(RECEIVE_MILLIS);
      for (int first = 0; first < 2000; first += 100) {
        for (int id = first; id < first + 100; id++) {
          send(client, Queries.query(id), "127.0.0.1", port(frontends));
        }
        Set<Integer> answered = new HashSet<>();
        for (int i = 0; i < 100; i++) {
          answered.add(Queries.id(receive(client)));
        }
        assertEquals(100, answered.size());
      }
      assertEquals(2000, total(frontends, Counter.UDP_RECEIVED));
      assertEquals(2000, total(frontends, Counter.UDP_ANSWERED));
    }
  }

  @Test
  void manyClientsAreAnsweredByAllEventLoops() throws IOException {
    try (Frontends frontends = start("127.0.0.1")) {
      for (int id = 0; id < 200; id++) {
        try (DatagramSocket client = new DatagramSocket()) {
          assertAnswered(client, "127.0.0.1", port(frontends), id);
        }
      }
      if (transport() != IoTransport.NIO) {
        for (FrontendCounters counters : frontends.counters()) {
          assertTrue(counters.value(Counter.UDP_ANSWERED) > 20);
        }
      }
    }
  }

  @Test
  void aWildcardAnswersFromTheQueriedAddress() throws IOException {
    try (Frontends frontends = start("0.0.0.0");
        DatagramSocket client = new DatagramSocket()) {
      client.setSoTimeout(RECEIVE_MILLIS);
      send(client, Queries.query(9), "127.0.0.1", port(frontends));
      assertEquals(InetAddress.ofLiteral("127.0.0.1"), receivePacket(client).getAddress());
    }
  }

  @Test
  void anIpv6WildcardAnswersFromTheQueriedAddress() throws IOException {
    try (Frontends frontends = start("::");
        DatagramSocket client = new DatagramSocket()) {
      client.setSoTimeout(RECEIVE_MILLIS);
      send(client, Queries.query(9), "::1", port(frontends));
      assertEquals(InetAddress.ofLiteral("::1"), receivePacket(client).getAddress());
    }
  }

  @Test
  void aDatagramLongerThanTheLimitIsDroppedAndCounted() throws IOException {
    try (Frontends frontends = start("127.0.0.1");
        DatagramSocket client = new DatagramSocket()) {
      byte[] tooLong = Arrays.copyOf(Queries.query(1), DatagramRing.QUERY_BYTES + 1);
      send(client, tooLong, "127.0.0.1", port(frontends));
      assertSilence(client);
      assertEquals(1, total(frontends, Counter.UDP_DROPPED_OVERSIZED));
      byte[] longest = Arrays.copyOf(Queries.query(2), DatagramRing.QUERY_BYTES);
      send(client, longest, "127.0.0.1", port(frontends));
      client.setSoTimeout(RECEIVE_MILLIS);
      assertEquals(2, Queries.id(receive(client)));
    }
  }

  @Test
  void responsesAndShortDatagramsAreNotAnswered() throws IOException {
    try (Frontends frontends = start("127.0.0.1");
        DatagramSocket client = new DatagramSocket()) {
      byte[] response = Queries.query(1);
      response[2] |= (byte) 0x80;
      send(client, response, "127.0.0.1", port(frontends));
      send(client, new byte[0], "127.0.0.1", port(frontends));
      send(client, new byte[11], "127.0.0.1", port(frontends));
      assertSilence(client);
      assertEquals(3, total(frontends, Counter.UDP_UNANSWERED));
      assertAnswered(client, "127.0.0.1", port(frontends), 3);
    }
  }

  @Test
  void aSecondServerOnThePortIsRefused() throws IOException {
    try (Frontends frontends = start("127.0.0.1")) {
      InetSocketAddress taken = frontends.udpAddresses().getFirst();
      TestFrontends options = TestFrontends.on(taken).withTransport(transport());
      BindException refused =
          assertThrows(
              BindException.class,
              () -> options.start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure));
      assertTrue(refused.toString().contains("127.0.0.1"), refused.toString());
    }
  }

  @Test
  void aPortInUseOnlyForUdpIsRefused() throws IOException {
    BindException refused;
    do {
      refused = bindFailureWithUdpInUse();
    } while (refused.toString().contains("TCP")); // the TCP port was in use too
    assertTrue(refused.toString().contains("UDP"), refused.toString());
  }

  @Test
  void portZeroSelectsAPortThatIsAlsoFreeForUdp() throws IOException {
    var others = new ArrayList<DatagramSocket>();
    try {
      while (others.size() < 3000) { // about a tenth of the ephemeral ports
        others.add(new DatagramSocket(address("127.0.0.77", 0)));
      }
      for (int i = 0; i < 15; i++) {
        try (Frontends frontends = start("127.0.0.77")) {
          assertEquals(frontends.tcpAddresses(), frontends.udpAddresses());
        }
      }
    } finally {
      others.forEach(DatagramSocket::close);
    }
  }

  private BindException bindFailureWithUdpInUse() throws IOException {
    try (DatagramSocket other = new DatagramSocket(null)) {
      other.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      other.bind(address("127.0.0.1", 0));
      InetSocketAddress taken = (InetSocketAddress) other.getLocalSocketAddress();
      TestFrontends options = TestFrontends.on(taken).withTransport(transport());
      return assertThrows(
          BindException.class,
          () -> options.start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure));
    }
  }

  @Test
  void anAddressCanBeReboundAfterClosing() throws IOException {
    Frontends first = start("127.0.0.1");
    InetSocketAddress address = first.udpAddresses().getFirst();
    first.close();
    TestFrontends options = TestFrontends.on(address).withTransport(transport());
    try (Frontends second =
            options.start(Engines::withoutZones, Relay.NONE, Engines::recordLoopFailure);
        DatagramSocket client = new DatagramSocket()) {
      assertAnswered(client, "127.0.0.1", port(second), 1);
    }
  }

  @Test
  void drainingAnswersReceivedQueries() throws IOException {
    Frontends frontends = start("127.0.0.1");
    int port = port(frontends);
    try (DatagramSocket client = new DatagramSocket()) {
      client.setSoTimeout(RECEIVE_MILLIS);
      for (int id = 0; id < 50; id++) {
        send(client, Queries.query(id), "127.0.0.1", port);
      }
      frontends.drain(Duration.ofSeconds(1));
      for (int i = 0; i < 50; i++) {
        assertTrue(Queries.isResponse(receive(client)));
      }
    }
  }

  @Test
  void aRelayedAnswerIsSentUnchanged() throws Exception {
    for (String host : new String[] {"127.0.0.1", "::1"}) {
      FakeRelay relay = new FakeRelay();
      try (Frontends frontends = start(relay, host);
          DatagramSocket client = new DatagramSocket()) {
        client.setSoTimeout(RECEIVE_MILLIS);
        send(client, Queries.query(5), host, port(frontends));
        FakeRelay.PendingQuery asked = relay.next();
        assertEquals(Engines.GROUP, asked.group());
        assertArrayEquals(Queries.query(5), asked.exchange().query());
        ClientPrefix address = ClientPrefix.of(InetAddress.ofLiteral(host));
        assertEquals(
            new ClientAddress(
                Batch.Transport.UDP,
                address.high(),
                address.low(),
                client.getLocalPort(),
                "",
                address.high(),
                address.low(),
                FakeRelay.DEFAULT_OPTIONS),
            asked.exchange().client());
        asked.answer();
        assertArrayEquals(Queries.answer(Queries.query(5)), receive(client));
        awaitTotal(1, frontends, Counter.RELAY_ANSWERED);
        awaitTotal(1, frontends, Counter.UDP_ANSWERED);
        assertEquals(0, total(frontends, Counter.UDP_UNANSWERED));
      }
    }
  }

  /// Waits for a counter to reach a value. An answer is counted after it is sent, so the client may
  /// receive the answer first.
  public static void awaitTotal(long expected, Frontends frontends, Counter counter) {
    Poll.until(counter + " reaches " + expected, () -> total(frontends, counter) >= expected);
    assertEquals(expected, total(frontends, counter));
  }

  @Test
  void relayedAnswersReachTheirClientsInAnyOrder() throws Exception {
    int clients = 10;
    int queries = 500;
    FakeRelay relay = new FakeRelay();
    List<DatagramSocket> sockets = new ArrayList<>();
    try (Frontends frontends = start(relay, "127.0.0.1", "::1")) {
      List<FakeRelay.PendingQuery> asked = new ArrayList<>();
      for (int i = 0; i < clients; i++) {
        sockets.add(new DatagramSocket());
      }
      for (int id = 0; id < queries; id++) {
        InetSocketAddress server = frontends.udpAddresses().get(id % 2);
        DatagramSocket client = sockets.get(id % clients);
        send(client, Queries.query(id), server.getAddress().getHostAddress(), server.getPort());
        asked.add(relay.next());
      }
      Collections.shuffle(asked, new Random(1));
      asked.parallelStream().forEach(FakeRelay.PendingQuery::answer);
      Set<Integer> answered = new HashSet<>();
      for (int i = 0; i < queries; i++) {
        DatagramSocket client = sockets.get(i % clients);
        client.setSoTimeout(RECEIVE_MILLIS);
        int id = Queries.id(receive(client));
        assertEquals(i % clients, id % clients);
        assertTrue(answered.add(id));
      }
    } finally {
      sockets.forEach(DatagramSocket::close);
    }
  }

  @Test
  void aWildcardSendsRelayedAnswersFromTheQueriedAddress() throws Exception {
    for (String[] addresses : new String[][] {{"0.0.0.0", "127.0.0.1"}, {"::", "::1"}}) {
      FakeRelay relay = new FakeRelay();
      try (Frontends frontends = start(relay, addresses[0]);
          DatagramSocket client = new DatagramSocket()) {
        client.setSoTimeout(RECEIVE_MILLIS);
        send(client, Queries.query(9), addresses[1], port(frontends));
        relay.next().answer();
        assertEquals(InetAddress.ofLiteral(addresses[1]), receivePacket(client).getAddress());
      }
    }
  }

  @Test
  void aRelayMayAnswerSynchronously() throws IOException {
    Relay relay = synchronousRelay(exchange -> exchange.answered(Queries.answer(exchange.query())));
    try (Frontends frontends = start(relay, "127.0.0.1");
        DatagramSocket client = new DatagramSocket()) {
      for (int id = 0; id < 100; id++) {
        assertAnswered(client, "127.0.0.1", port(frontends), id);
      }
      assertEquals(100, total(frontends, Counter.RELAY_ANSWERED));
    }
  }

  @Test
  void aFailedRelayGetsServfail() throws IOException {
    List<Relay> failing =
        List.of(
            Relay.NONE,
            synchronousRelay(DeferredQuery::failed),
            synchronousRelay(
                exchange -> exchange.answered(new byte[DatagramRing.ANSWER_BYTES + 1])),
            synchronousRelay(_ -> {
              throw new IllegalStateException("no relay");
            }));
    for (Relay relay : failing) {
      try (Frontends frontends = start(relay, "127.0.0.1");
          DatagramSocket client = new DatagramSocket()) {
        client.setSoTimeout(RECEIVE_MILLIS);
        send(client, Queries.query(3), "127.0.0.1", port(frontends));
        byte[] answer = receive(client);
        assertEquals(3, Queries.id(answer));
        assertEquals(Rcode.SERVFAIL, Queries.rcode(answer));
        assertEquals(relay.equals(Relay.NONE) ? 0 : 1, total(frontends, Counter.RELAY_FAILED));
      }
    }
  }

  @Test
  void aShedQueryIsTruncated() throws IOException {
    try (Frontends frontends = start(synchronousRelay(DeferredQuery::shed), "127.0.0.1");
        DatagramSocket client = new DatagramSocket()) {
      client.setSoTimeout(RECEIVE_MILLIS);
      send(client, Queries.query(3), "127.0.0.1", port(frontends));
      byte[] answer = receive(client);
      assertEquals(Rcode.NOERROR, Queries.rcode(answer));
      assertTrue(Queries.isTruncated(answer));
    }
  }

  @Test
  void aQueryDroppedByThePeerIsNotAnswered() throws IOException {
    try (Frontends frontends = start(synchronousRelay(DeferredQuery::unanswered), "127.0.0.1");
        DatagramSocket client = new DatagramSocket()) {
      send(client, Queries.query(3), "127.0.0.1", port(frontends));
      assertSilence(client);
      assertEquals(1, total(frontends, Counter.RELAY_UNANSWERED));
    }
  }

  @Test
  void aUdpQueryGetsOnlyOneMessage() throws Exception {
    FakeRelay relay = new FakeRelay();
    try (Frontends frontends = start(relay, "127.0.0.1");
        DatagramSocket client = new DatagramSocket()) {
      client.setSoTimeout(RECEIVE_MILLIS);
      send(client, Queries.query(3), "127.0.0.1", port(frontends));
      FakeRelay.PendingQuery asked = relay.next();
      byte[] one = Queries.answer(Queries.query(3));
      assertThrows(IllegalStateException.class, () -> asked.exchange().send(one));
      asked.answer();
      asked.answer();
      asked.exchange().failed();
      assertArrayEquals(one, receive(client));
      assertSilence(client);
      assertEquals(1, total(frontends, Counter.UDP_ANSWERED));
    }
  }

  @Test
  void answersAreTruncatedWithoutRelayCapacity() throws IOException {
    FakeRelay relay = new FakeRelay();
    relay.unverifiedCapacity = 0;
    try (Frontends frontends = start(relay, "127.0.0.1");
        DatagramSocket client = new DatagramSocket()) {
      client.setSoTimeout(RECEIVE_MILLIS);
      send(client, Queries.query(3), "127.0.0.1", port(frontends));
      assertTrue(Queries.isTruncated(receive(client)));
    }
  }

  @Test
  void relayedQueriesPerEventLoopAreLimited() throws Exception {
    FakeRelay relay = new FakeRelay();
    TestFrontends options =
        TestFrontends.on(address("127.0.0.1", 0)).withTransport(transport()).withEventLoops(1);
    try (Frontends frontends =
            options.start(Engines::withRemoteZones, relay, Engines::recordLoopFailure);
        DatagramSocket client = new DatagramSocket()) {
      client.setSoTimeout(RECEIVE_MILLIS);
      List<FakeRelay.PendingQuery> asked = new ArrayList<>();
      for (int id = 0; id < DnsEventLoop.RELAYED_MAX; id++) {
        send(client, Queries.query(id), "127.0.0.1", port(frontends));
        asked.add(relay.next());
      }
      send(client, Queries.query(1), "127.0.0.1", port(frontends));
      assertTrue(Queries.isTruncated(receive(client)));
      asked.getLast().answer();
      assertFalse(Queries.isTruncated(receive(client)));
      send(client, Queries.query(2), "127.0.0.1", port(frontends));
      assertEquals(2, relay.next().id());
    }
  }

  @Test
  void anAnswerAfterShutdownIsDropped() throws Exception {
    FakeRelay relay = new FakeRelay();
    try (DatagramSocket client = new DatagramSocket()) {
      Frontends frontends = start(relay, "127.0.0.1");
      send(client, Queries.query(1), "127.0.0.1", port(frontends));
      FakeRelay.PendingQuery asked = relay.next();
      frontends.close();
      asked.answer();
      assertSilence(client);
    }
  }

  /// Returns a relay that supplies each query's outcome immediately, on the calling thread.
  static Relay synchronousRelay(Consumer<DeferredQuery> decision) {
    return new Relay() {
      @Override
      public int unverifiedCapacity() {
        return Integer.MAX_VALUE;
      }

      @Override
      public void relay(int group, DeferredQuery exchange) {
        decision.accept(exchange);
      }
    };
  }

  public static long total(Frontends frontends, Counter counter) {
    return frontends.counters().stream().mapToLong(counters -> counters.value(counter)).sum();
  }

  public static void assertAnswered(DatagramSocket client, String host, int port, int id)
      throws IOException {
    client.setSoTimeout(RECEIVE_MILLIS);
    send(client, Queries.query(id), host, port);
    byte[] answer = receive(client);
    assertEquals(id, Queries.id(answer));
    assertTrue(Queries.isResponse(answer));
  }

  private static void assertSilence(DatagramSocket client) throws IOException {
    client.setSoTimeout(SILENCE_MILLIS);
    assertThrows(SocketTimeoutException.class, () -> receivePacket(client));
  }

  public static void send(DatagramSocket client, byte[] message, String host, int port)
      throws IOException {
    client.send(new DatagramPacket(message, message.length, InetAddress.ofLiteral(host), port));
  }

  static byte[] receive(DatagramSocket client) throws IOException {
    DatagramPacket packet = receivePacket(client);
    return Arrays.copyOf(packet.getData(), packet.getLength());
  }

  public static DatagramPacket receivePacket(DatagramSocket client) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[4096], 4096);
    client.receive(packet);
    return packet;
  }
}
