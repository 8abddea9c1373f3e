package io.swarmdns.cluster.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.swarmdns.proto.NameListPiece;
import io.swarmdns.proto.NameListRequest;
import io.swarmdns.proto.NameListsGrpc;
import io.swarmdns.routing.relay.ClientQuery;
import io.swarmdns.routing.relay.RelayedQueryHandler.Outcome;
import io.swarmdns.zone.answer.QueryCounters;
import io.swarmdns.zone.answer.QueryTap;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.limit.NameList;
import io.swarmdns.zone.limit.NameList.Prediction;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.TextSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// Connects a [NameListFetcher] to a [NameListService] through gRPC.
class NameListTransferTest {
  private static final ZoneId ZONE = ZoneId.parse("a.test.");
  private static final ZoneId OTHER = ZoneId.parse("b.test.");
  private static final ZoneId THIRD = ZoneId.parse("c.test.");

  /// Enough for two lists of 10,000 names.
  private static final long BYTES_MAX = 130_000;

  private final ZoneStore held = new ZoneStore(new NameHash(5), ZoneValidator.NONE);
  private final ServedZones holder = new ServedZones(held);
  private final ServedZones relaying =
      new ServedZones(new ZoneStore(new NameHash(6), ZoneValidator.NONE));
  private final List<Server> servers = new ArrayList<>();
  private final List<ManagedChannel> holders = new ArrayList<>();
  private long nowNanos;
  private int attempts;
  private final NameListFetcher fetcher =
      new NameListFetcher(relaying, this::holdersOf, BYTES_MAX, () -> nowNanos);

  private List<Channel> holdersOf(int group) {
    assertEquals(1, group);
    attempts++;
    return List.copyOf(holders);
  }

  @BeforeEach
  void start() throws IOException {
    relaying.placeZones(Map.of(ZONE, 1, OTHER, 1, THIRD, 1));
    prependHolder(new NameListService(holder));
  }

  private void prependHolder(BindableService service) throws IOException {
    var loopback = InetAddress.getLoopbackAddress();
    var server =
        NettyServerBuilder.forAddress(new InetSocketAddress(loopback, 0))
            .addService(service)
            .build()
            .start();
    servers.add(server);
    var address = new InetSocketAddress(loopback, server.getPort());
    holders.addFirst(NettyChannelBuilder.forAddress(address).usePlaintext().build());
  }

  @AfterEach
  void stop() {
    holders.forEach(ManagedChannel::shutdownNow);
    servers.forEach(Server::shutdownNow);
  }

  private void load(ZoneId id, int serial, String records) throws IOException {
    var text = "$TTL 60\n@ SOA ns a " + serial + " 3600 600 3600 60\n@ NS ns.example.\n" + records;
    var zone =
        new ZoneTextLoader(held.hasher(), InstantSource.system())
            .load(TextSource.of("text", text), id, _ -> {})
            .version()
            .orElseThrow();
    held.commit(List.of(new ZoneChange.Replace(zone)));
  }

  private static String hosts(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "h" + i + " A 192.0.2.1\n")
        .collect(Collectors.joining());
  }

  /// Reports a flood after a delay, and returns the zone's list after the next run.
  private @Nullable NameList floodAfter(Duration delay, ZoneId zone) {
    nowNanos += delay.toNanos();
    relaying.floodedZones().report(zone);
    fetcher.run();
    return relaying.floodedZones().names(zone);
  }

  private @Nullable NameList flood(ZoneId zone) {
    return floodAfter(Duration.ZERO, zone);
  }

  /// Returns the kind of the account, and the number of labels that its name lacks.
  private String predictedAccount(Name name, int type) {
    var list = Objects.requireNonNull(relaying.floodedZones().names(ZONE));
    var parsed = new ParsedName(relaying.hasher());
    parsed.set(name.toWire(), name.length());
    int apex = parsed.labelCount() - ZONE.origin().labelCount();
    int encloser = list.closestEncloser(parsed, apex);
    var kind = list.predict(parsed, encloser, type);
    return kind
        + " "
        + (kind == Prediction.NXDOMAIN || kind == Prediction.NODATA ? apex : encloser);
  }

  private static String actualAccount(RelayedQueryResponder responder, Name name, int type) {
    byte[] message = Message.newQuery(Record.newRecord(name, type, DClass.IN)).toWire();
    var query =
        new ClientQuery(
            message,
            0,
            1,
            53,
            ClientQuery.Transport.UDP,
            /* isProven= */ false,
            "",
            0,
            0,
            Optional.empty(),
            Optional.empty());
    var account = ((Outcome.Answer) responder.answer(List.of(query)).getFirst()).account();
    return account.getKind() + " " + account.getSkippedLabels();
  }

  @Test
  void theListPredictsTheAccountsOfTheHolder() throws IOException {
    load(
        ZONE,
        1,
        hosts(10_000)
            + """
            @ MX 10 h1
            deep.below.empty AAAA 2001:db8::1
            alias CNAME www.example.
            redirect DNAME example.
            *.wild A 192.0.2.2
            *.wild AAAA 2001:db8::2
            *.wild MX 10 h1
            exception.wild MX 10 h1
            child NS ns.child
            ns.child A 192.0.2.3
            signed NS ns.example.
            signed DS 1 13 2 0000000000000000000000000000000000000000000000000000000000000000
            """);
    flood(ZONE);
    var owners =
        List.of(
            "h0",
            "H9999",
            "none",
            "empty",
            "below.empty",
            "deep.below.empty",
            "alias",
            "redirect",
            "wild",
            "exception.wild",
            "child",
            "ns.child",
            "signed");
    var origin = Name.fromString(ZONE.toString());
    var engine =
        new Responder(holder, ResponderSettings.DEFAULT, new QueryCounters(), QueryTap.NONE);
    try (var responder = RelayedQueryResponder.ofPeers(engine)) {
      for (var owner : owners) {
        for (var prefix : List.of("", "x.", "x.y.")) {
          var name = Name.fromString(prefix + owner, origin);
          for (int type : List.of(Type.A, Type.AAAA, Type.MX)) {
            assertEquals(
                actualAccount(responder, name, type),
                predictedAccount(name, type),
                name + " " + type);
          }
        }
        var name = Name.fromString(owner, origin);
        assertEquals(
            actualAccount(responder, name, Type.DS), predictedAccount(name, Type.DS), owner);
      }
      assertEquals("POSITIVE 0", predictedAccount(origin, Type.MX));
      assertEquals("NODATA 0", predictedAccount(origin, Type.A));
    }
  }

  @Test
  void aListThatExceedsTheFlowControlWindowArrives() throws IOException {
    load(ZONE, 1, hosts(300_000));
    relaying.floodedZones().report(ZONE);
    new NameListFetcher(relaying, this::holdersOf).run();
    assertEquals("POSITIVE 0", predictedAccount(Name.fromString("h299999.a.test."), Type.A));
  }

  @Test
  void aRequesterThatStopsReadingDelaysNoOtherListAndCanResume() throws IOException {
    load(ZONE, 1, hosts(300_000));
    load(OTHER, 1, "");
    var address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), servers.getFirst().getPort());
    var channel =
        NettyChannelBuilder.forAddress(address).usePlaintext().flowControlWindow(65_535).build();
    holders.add(channel);
    var request = NameListRequest.newBuilder().setZone(ZONE.toString()).setNamesMax(400_000);
    var stalled = NameListsGrpc.newBlockingStub(channel).list(request.build());
    var first = stalled.next();

    assertNotNull(flood(OTHER));

    int entries = first.getEntriesCount();
    while (stalled.hasNext()) {
      entries += stalled.next().getEntriesCount();
    }
    assertEquals(first.getNames(), entries);
  }

  /// Nodes of different versions must compute the same entry.
  @Test
  void theEncodingOfAnEntryIsStable() {
    long hash = new NameHash(1).hash(ZONE.origin().wire());
    long entry = NameList.entry(hash, NameList.Descendants.DELEGATED, type -> type == Type.DS);
    assertEquals("6badc43d9ec28200", Long.toHexString(entry));
  }

  @Test
  void aListIsRefreshedRarelyAndOnlyIfTheZoneHasChanged() throws IOException {
    load(ZONE, 1, "");
    var first = flood(ZONE);
    assertSame(first, floodAfter(NameListFetcher.REFRESH_MIN, ZONE));
    load(ZONE, 2, "new A 192.0.2.1\n");
    assertSame(first, floodAfter(NameListFetcher.REFRESH_MIN.minusSeconds(1), ZONE));
    assertNotSame(first, floodAfter(Duration.ofSeconds(1), ZONE));
    assertEquals("POSITIVE 0", predictedAccount(Name.fromString("new.a.test."), Type.A));
  }

  @Test
  void aListIsDroppedAfterTheFloodAndFreesItsMemory() throws IOException {
    for (var zone : List.of(ZONE, OTHER, THIRD)) {
      load(zone, 1, hosts(10_000));
    }
    assertNotNull(flood(ZONE));
    assertNotNull(flood(OTHER));
    assertNull(flood(THIRD), "beyond the total");
    assertEquals(
        "the current name lists leave memory for only 1536 more names",
        fetcher.reason(Status.OUT_OF_RANGE));
    assertNotNull(floodAfter(NameListFetcher.KEPT_AFTER_FLOOD, OTHER));
    assertNotNull(relaying.floodedZones().names(ZONE));
    assertNotNull(floodAfter(Duration.ofSeconds(1), THIRD));
    assertNull(relaying.floodedZones().names(ZONE));
    assertNotNull(relaying.floodedZones().names(OTHER));
  }

  @Test
  void aZoneBeyondHalfOfTheMemoryIsRequestedOnlyOnceAMinute() throws IOException {
    load(ZONE, 1, hosts(11_000));
    assertNull(flood(ZONE));
    assertEquals("the zone exceeds the limit of 10790 names", fetcher.reason(Status.OUT_OF_RANGE));
    assertNull(floodAfter(NameListFetcher.OVERSIZED_DELAY.minusSeconds(1), ZONE));
    assertEquals(1, attempts);
    assertNull(floodAfter(Duration.ofSeconds(1), ZONE));
    assertEquals(2, attempts);
  }

  @Test
  void holdersWithoutTheServiceOrTheZoneAreSkipped() throws IOException {
    load(ZONE, 1, "");
    prependHolder(new NameListsGrpc.NameListsImplBase() {});
    prependHolder(new NameListService(relaying));
    assertNotNull(flood(ZONE));
  }

  @Test
  void aFailedRefreshKeepsTheList() throws IOException {
    load(ZONE, 1, "");
    var first = flood(ZONE);
    holders.removeFirst().shutdownNow();
    assertSame(first, floodAfter(NameListFetcher.REFRESH_MIN, ZONE));
    assertEquals(2, attempts);
  }

  @Test
  void aListOfAnotherSizeThanAnnouncedIsRejected() throws IOException {
    for (int announced : List.of(-1, 1, 3, Integer.MAX_VALUE)) {
      var piece = NameListPiece.newBuilder().setNames(announced).addEntries(1).addEntries(2);
      prependHolder(
          new NameListsGrpc.NameListsImplBase() {
            @Override
            public void list(NameListRequest request, StreamObserver<NameListPiece> pieces) {
              pieces.onNext(piece.build());
              pieces.onCompleted();
            }
          });
    }
    assertNull(flood(ZONE));
  }
}
