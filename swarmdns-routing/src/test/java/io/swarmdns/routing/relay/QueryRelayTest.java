package io.swarmdns.routing.relay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.RateAccount;
import io.swarmdns.proto.RelayGrpc;
import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.proto.RelayedQueries;
import io.swarmdns.routing.pheromone.LoopUtilization;
import io.swarmdns.routing.relay.RelayedQueryHandler.Outcome;
import io.swarmdns.testkit.time.Poll;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests query relaying between nodes over mutual TLS.
@Tag("slow")
class QueryRelayTest {
  private static final int GROUP = 1;

  /// Far more cores than the machine has, so that a slow machine does not cause overload
  /// rejections.
  private static final double CORES = 100;

  private static final long TIMEOUT_SECONDS = 60;

  private final TestCluster cluster = new TestCluster();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
    timer.shutdownNow();
  }

  /// A node that answers relayed queries, and counts the queries and messages.
  private final class Host implements AutoCloseable {
    final String name;
    final LongAdder messages = new LongAdder();
    final LongAdder queries = new LongAdder();
    final RelayService service;
    final ClusterServer server;

    Host(String name, Function<ClientQuery, Outcome> answers) throws Exception {
      this.name = name;
      service =
          new RelayService(
              batch -> {
                messages.increment();
                queries.add(batch.size());
                return batch.stream().map(answers).toList();
              },
              new FakeCopies(),
              CORES,
              new LoopUtilization(() -> new long[0]),
              timer);
      server = serve(name, service);
      open.add(this);
    }

    RelayPeer peer() {
      return peerAt(name, server);
    }

    @Override
    public void close() {
      service.close();
      server.close();
    }
  }

  private ClusterServer serve(String name, RelayGrpc.RelayImplBase service) throws Exception {
    return ClusterServer.peer(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        cluster.trust(cluster.node(name)),
        List.of(service.bindService()));
  }

  private static RelayPeer peerAt(String name, ClusterServer server) {
    return new RelayPeer(name, new HostPort("127.0.0.1", server.port()), 2, Set.of(GROUP));
  }

  /// Answers with a copy of the query that has one byte appended.
  private static Outcome echo(ClientQuery query) {
    return new Outcome.Answer(
        Arrays.copyOf(query.message(), query.message().length + 1),
        RateAccount.getDefaultInstance());
  }

  /// A clock for tests in which a busy machine must not cause a timeout or a retry.
  private static long slowNanoTime() {
    return System.nanoTime() / 20;
  }

  private QueryRelay relayTo(RelayPeer... peers) throws Exception {
    return relayTo(System::nanoTime, peers);
  }

  private QueryRelay relayTo(LongSupplier nanoClock, RelayPeer... peers) throws Exception {
    var relay =
        new QueryRelay(
            cluster.trust(cluster.node("here")),
            new FakeCopies(),
            20_000,
            128,
            new SplittableRandom(1),
            nanoClock);
    open.add(relay);
    connect(relay, peers);
    return relay;
  }

  private static void connect(QueryRelay relay, RelayPeer... peers) throws Exception {
    relay.peers(List.of(peers));
    Poll.until(() -> relay.pheromones().size() == peers.length);
    Poll.until(() -> relay.pheromones().stream().allMatch(PeerPheromone::connected));
  }

  private static ClientQuery query(int id) {
    return new ClientQuery(
        new byte[] {(byte) (id >> 8), (byte) id, 5},
        0,
        id,
        53,
        ClientQuery.Transport.TCP,
        /* isProven= */ true,
        "",
        0,
        0,
        Optional.empty(),
        Optional.empty());
  }

  /// A future that completes with the answer, with an empty array if no response is due, or
  /// exceptionally if relaying fails.
  private static final class Reply extends CompletableFuture<byte[]> implements RelayReply {
    @Override
    public void answered(byte[] message, RateAccount account) {
      assertTrue(complete(message));
    }

    @Override
    public void unanswered() {
      assertTrue(complete(new byte[0]));
    }

    @Override
    public void failed() {
      assertTrue(completeExceptionally(new IllegalStateException("no peer answered the query")));
    }

    byte[] await() throws Exception {
      return get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    boolean hasFailed() throws Exception {
      return handle((_, failure) -> failure != null).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }

  private static Reply relayQuery(QueryRelay relay, int id) {
    var reply = new Reply();
    relay.relay(GROUP, query(id), reply);
    return reply;
  }

  @Test
  void concurrentQueriesAreBatchedIntoFewMessages() throws Exception {
    var host = new Host("a", QueryRelayTest::echo);
    var relay = relayTo(QueryRelayTest::slowNanoTime, host.peer());
    var replies = new ArrayList<Reply>();
    for (int i = 0; i < 10_000; i++) {
      replies.add(relayQuery(relay, i));
    }
    for (int i = 0; i < replies.size(); i++) {
      assertArrayEquals(new byte[] {(byte) (i >> 8), (byte) i, 5, 0}, replies.get(i).await());
    }
    assertEquals(replies.size(), host.queries.sum());
    assertTrue(host.messages.sum() < replies.size() / 2, () -> host.messages.sum() + " messages");
  }

  @Test
  void theLongestMessagesFit() throws Exception {
    var host =
        new Host(
            "a",
            query ->
                new Outcome.Answer(
                    Arrays.copyOf(query.message(), 65_535), RateAccount.getDefaultInstance()));
    var relay = relayTo(QueryRelayTest::slowNanoTime, host.peer());
    var longest = new Reply();
    relay.relay(
        GROUP,
        new ClientQuery(
            new byte[65_535],
            0,
            0,
            53,
            ClientQuery.Transport.TCP,
            /* isProven= */ true,
            "",
            0,
            0,
            Optional.empty(),
            Optional.empty()),
        longest);
    var replies = new ArrayList<>(List.of(longest));
    for (int i = 0; i < 100; i++) {
      replies.add(relayQuery(relay, i));
    }
    for (var reply : replies) {
      assertEquals(65_535, reply.await().length);
    }
  }

  @Test
  void queriesAtADeadNodeAreAnsweredByAnother() throws Exception {
    var a = new Host("a", QueryRelayTest::echo);
    var b = new Host("b", QueryRelayTest::echo);
    // The router may never choose the slower of two nodes, so `a` is at first the only one.
    var relay = relayTo(QueryRelayTest::slowNanoTime, a.peer());
    relayQuery(relay, 0).await();
    connect(relay, a.peer(), b.peer());
    var replies = new ArrayList<Reply>();
    for (int i = 0; i < 2_000; i++) {
      if (i == 1_000) {
        a.server.closeNow();
      }
      replies.add(relayQuery(relay, i));
      if (i % 10 == 0) {
        Thread.sleep(1);
      }
    }
    for (var reply : replies) {
      reply.await();
    }
  }

  /// Starts a peer that sends its initial message and answers the first scout, and then handles
  /// every message with the given fault.
  private ClusterServer faultyPeer(String name, Fault strangeness) throws Exception {
    var server =
        serve(
            name,
            new RelayGrpc.RelayImplBase() {
              @Override
              public StreamObserver<RelayedQueries> exchange(StreamObserver<RelayedAnswers> to) {
                to.onNext(RelayedAnswers.getDefaultInstance());
                return new IgnoringObserver<>() {
                  @Override
                  public void onNext(RelayedQueries queries) {
                    if (queries.getNumber() == 1) {
                      to.onNext(RelayedAnswers.newBuilder().setNumber(1).build());
                    } else {
                      strangeness.misbehave(queries, to);
                    }
                  }
                };
              }
            });
    open.add(server::closeNow);
    return server;
  }

  private interface Fault {
    void misbehave(RelayedQueries queries, StreamObserver<RelayedAnswers> to);
  }

  private abstract static class IgnoringObserver<T> implements StreamObserver<T> {
    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }

  @Test
  void aSilentOrFaultyNodeDelaysAnswersButLosesNone() throws Exception {
    var silent = faultyPeer("silent", (queries, to) -> {});
    var confused =
        faultyPeer(
            "confused",
            (queries, to) ->
                to.onNext(RelayedAnswers.newBuilder().setNumber(queries.getNumber() + 7).build()));
    var host = new Host("a", QueryRelayTest::echo);
    var relay = relayTo(peerAt("silent", silent), peerAt("confused", confused), host.peer());
    int answered = 0;
    for (int i = 0; i < 200; i++) {
      answered += relayQuery(relay, i).hasFailed() ? 0 : 1;
    }
    // A query fails if both of its attempts go to the faulty peers.
    assertTrue(answered > 180, answered + " of 200 answered");
  }

  @Test
  void queriesShiftAwayFromABusyNode() throws Exception {
    var full = new Host("full", _ -> new Outcome.Overloaded());
    var host = new Host("a", QueryRelayTest::echo);
    var relay = relayTo(full.peer(), host.peer());
    int room = relay.unverifiedAllowance();
    for (int i = 0; full.queries.sum() == 0; i++) {
      relayQuery(relay, i).await();
    }
    // The busy node's reply can arrive after the other node has answered the overdue query.
    Poll.until(() -> relay.unverifiedAllowance() < room);
  }

  @Test
  void aNodeThatDrainsGetsNothingATenthOfASecondLater() throws Exception {
    var leaving = new Host("leaving", QueryRelayTest::echo);
    var host = new Host("a", QueryRelayTest::echo);
    var relay = relayTo(QueryRelayTest::slowNanoTime, leaving.peer(), host.peer());
    long fastest = Long.MAX_VALUE;
    for (int i = 0; i < 20; i++) {
      boolean drains = i % 2 == 0;
      long start = System.nanoTime();
      leaving.service.draining(drains);
      Poll.until(() -> draining(relay, "leaving") == drains);
      fastest = Math.min(fastest, System.nanoTime() - start);
      if (drains) {
        long before = leaving.queries.sum();
        for (int id = 0; id < 20; id++) {
          relayQuery(relay, id).await();
        }
        assertEquals(before, leaving.queries.sum());
      }
    }
    assertTrue(fastest < TimeUnit.MILLISECONDS.toNanos(100), fastest + " ns");
  }

  private static boolean draining(QueryRelay relay, String name) {
    return relay.pheromones().stream()
        .anyMatch(trail -> trail.name().equals(name) && trail.draining());
  }

  @Test
  void anUnanswerableQueryDoesNotLoop() throws Exception {
    var a = new Host("a", _ -> new Outcome.NotHere());
    var b = new Host("b", _ -> new Outcome.NotHere());
    var c = new Host("c", _ -> new Outcome.NotHere());
    var relay = relayTo(a.peer(), b.peer(), c.peer());
    assertTrue(relayQuery(relay, 1).hasFailed());
    assertEquals(3, a.queries.sum() + b.queries.sum() + c.queries.sum());
  }

  @Test
  void onlyNodesRelay() throws Exception {
    var service =
        new RelayService(
            batch -> List.of(), new FakeCopies(), 1, new LoopUtilization(() -> new long[0]), timer);
    // The peer port accepts only node certificates. On any other port, the service must check the
    // certificate itself.
    var control =
        ClusterServer.control(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            cluster.trust(cluster.node("a")),
            List.of(service.bindService()));
    open.add(control);
    var status = statusOf(control, "alice", RelayedQueries.getDefaultInstance());
    assertEquals(Status.Code.PERMISSION_DENIED, status.getCode());
  }

  @Test
  void anInvalidMessageIsRejectedWithTheReason() throws Exception {
    var host = new Host("a", QueryRelayTest::echo);
    var tooMany = RelayedQueries.newBuilder();
    for (int i = 0; i < 33; i++) {
      tooMany.addQueries(RelayMessages.of(query(i)));
    }
    var status = statusOf(host.server, "node", tooMany.build());
    assertEquals(Status.Code.INVALID_ARGUMENT, status.getCode());
    assertEquals("a relay message must not have more than 32 queries", status.getDescription());
    assertEquals(0, host.queries.sum());
  }

  /// Sends a message as the given caller, and returns the error status that ends the stream.
  private Status statusOf(ClusterServer server, String caller, RelayedQueries message)
      throws Exception {
    var identity = caller.equals("node") ? cluster.node(caller) : cluster.admin(caller);
    var channels = new PeerChannels(cluster.trust(identity));
    open.add(channels);
    var status = new CompletableFuture<Status>();
    var stub = RelayGrpc.newStub(channels.toAnyNode(new HostPort("127.0.0.1", server.port())));
    stub.exchange(
            new IgnoringObserver<>() {
              @Override
              public void onNext(RelayedAnswers answers) {}

              @Override
              public void onError(Throwable failure) {
                status.complete(Status.fromThrowable(failure));
              }
            })
        .onNext(message);
    return status.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void closingGivesEveryQueryItsOneOutcome() throws Exception {
    var silent = faultyPeer("silent", (queries, to) -> {});
    var relay = relayTo(peerAt("silent", silent));
    var replies = new ArrayList<Reply>();
    var asking =
        Thread.ofPlatform()
            .start(() -> {
              for (int i = 0; i < 200_000; i++) {
                replies.add(relayQuery(relay, i));
              }
            });
    Thread.sleep(20);
    relay.close();
    asking.join();
    for (var reply : replies) {
      assertTrue(reply.hasFailed());
    }
    assertEquals(List.of(), relay.pheromones());
    assertEquals(replies.size(), relay.counters().failed().sum());
  }
}
