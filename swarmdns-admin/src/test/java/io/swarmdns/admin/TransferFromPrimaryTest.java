package io.swarmdns.admin;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.xfrin.RefreshResult;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.PrimarySource.Trust;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.ZoneId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.Master;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;
import org.xbill.DNS.ZoneTransferIn;

/// Tests secondary zones that are transferred from BIND, Knot DNS and NSD.
@Tag("slow")
class TransferFromPrimaryTest {
  private static final String ZONE = "z.example.";
  private static final long EXPIRE_SECONDS = 1_209_600;

  /// The number of updates per primary server. `TransferChainIT` runs a longer series of 200.
  private static final int EDITS = 40;

  /// The number of zone file changes. It is small because NSD needs about a second for each.
  private static final int FILE_EDITS = 10;

  private static final TSIG KEY =
      new TSIG(TSIG.HMAC_SHA256, PrimaryServer.KEY, PrimaryServer.SECRET);

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = SecondaryTestNodes.start(Files.createDirectory(directory.resolve("node")));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private RunningServer primary(PrimaryServer kind) throws Exception {
    return primary(kind, "primary");
  }

  private RunningServer primary(PrimaryServer kind, String name) throws Exception {
    kind.program().assumeInstalled();
    return RunningServer.start(
        kind, directory.resolve(name), FreePort.choose(), List.of(new TestZoneFile(ZONE, file())));
  }

  private Path file() throws IOException {
    return write(1, List.of());
  }

  private Path write(int serial, List<String> more) throws IOException {
    return Files.writeString(
        directory.resolve("z.zone"),
        """
        $ORIGIN z.example.
        $TTL 300
        @ SOA ns hostmaster %d 7200 3600 1209600 300
        @ NS ns
        ns A 192.0.2.1
        a-much-longer-name.below.others TXT "Some Text" "more"
        mail MX 10 Mail.Example.NET.
        %s
        """
            .formatted(serial, String.join("\n", more)));
  }

  private FollowPrimariesRequest.Builder from(InetSocketAddress address) {
    return FollowPrimariesRequest.newBuilder()
        .setOrigin(ZONE)
        .setKey(PrimaryServer.KEY)
        .addAddresses("127.0.0.1:" + address.getPort());
  }

  private static ZoneRequest zone() {
    return ZoneRequest.newBuilder().setOrigin(ZONE).build();
  }

  private PrimaryStatus awaitRefresh(PrimaryStatus asked) throws InterruptedException {
    return SecondaryTestNodes.awaitRefresh(node, asked);
  }

  private void refresh() throws InterruptedException {
    var status = awaitRefresh(node.admin().refreshZone(zone()));
    assertEquals("", status.getContact().getFailure());
  }

  private static String text(Record record) {
    return record.getName().toString().toLowerCase(Locale.ROOT)
        + " "
        + record.getTTL()
        + " "
        + Type.string(record.getType())
        + " "
        + Base64.getEncoder().encodeToString(record.rdataToWireCanonical());
  }

  private static Set<String> recordsAt(InetSocketAddress primary) throws Exception {
    var transfer =
        ZoneTransferIn.newAXFR(Name.fromString(ZONE), "127.0.0.1", primary.getPort(), KEY);
    transfer.run();
    var records = new TreeSet<String>();
    transfer.getAXFR().forEach(record -> records.add(text(record)));
    return records;
  }

  private Set<String> localRecords() throws IOException {
    var export = new StringBuilder();
    node.admin()
        .exportZone(ExportRequest.newBuilder().setOrigin(ZONE).build())
        .forEachRemaining(piece -> export.append(piece.getText()));
    var records = new TreeSet<String>();
    var bytes = export.toString().getBytes(StandardCharsets.US_ASCII);
    try (var master = new Master(new ByteArrayInputStream(bytes), Name.fromString(ZONE))) {
      for (var next = master.nextRecord(); next != null; next = master.nextRecord()) {
        records.add(text(next));
      }
    }
    return records;
  }

  /// The additional schedulers stand for former leaders whose transfers are still running.
  @Test
  void concurrentFirstTransfersDoNotFail() throws Exception {
    var others =
        List.of(
            SecondaryTestNodes.refreshScheduler(node), SecondaryTestNodes.refreshScheduler(node));
    others.forEach(RefreshScheduler::start);
    try (var primary = primary(PrimaryServer.KNOT)) {
      var request = from(primary.address()).setMustBeNew(true).build();
      assertEquals(
          "", awaitRefresh(node.admin().followPrimaries(request)).getContact().getFailure());
      for (var other : others) {
        assertEquals(0, other.counts().getOrDefault(RefreshResult.FAILED, 0L));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"BIND", "KNOT"})
  void aZoneMatchesItsPrimaryAfterEveryUpdate(PrimaryServer kind) throws Exception {
    try (var primary = primary(kind)) {
      var address = primary.address();
      assertEquals(
          "",
          awaitRefresh(node.admin().followPrimaries(from(address).setMustBeNew(true).build()))
              .getContact()
              .getFailure());
      assertEquals(recordsAt(address), localRecords());
      var random = new Random(7);
      var resolver = new SimpleResolver(address);
      resolver.setTSIGKey(KEY);
      resolver.setTCP(true);
      for (int i = 0; i < EDITS; i++) {
        int edit = i;
        assertEquals(Rcode.NOERROR, resolver.send(edit(random)).getRcode());
        refresh();
        assertEquals(recordsAt(address), localRecords(), () -> "after edit " + edit);
      }
      assertTrue(
          ixfrCount() > EDITS / 4, "more than a quarter of the edits were transferred by IXFR");
    }
  }

  @Test
  void aPrimaryIsAuthenticatedByTls() throws Exception {
    PrimaryServer.BIND.program().assumeInstalled();
    int port = FreePort.choose();
    try (var primary =
        RunningServer.start(
            new BindXotServer(port),
            directory.resolve("primary"),
            FreePort.choose(),
            List.of(new TestZoneFile(ZONE, file())))) {
      var request = from(new InetSocketAddress(port)).setMustBeNew(true);
      var unknown = Trust.newBuilder().setPin(ByteString.copyFrom(new byte[32]));
      var failure = failureWith(request, unknown);
      var pin = Pattern.compile("the presented key has the pin (\\S+)").matcher(failure);
      assertTrue(pin.find(), failure);
      assertTrue(
          failureWith(request, Trust.newBuilder().setName("ns1.example.net"))
              .matches(
                  ".*the server's certificate is not signed by a trusted CA.*use --tls-pin.*"));

      var known = Base64.getDecoder().decode(pin.group(1));
      assertEquals("", failureWith(request, Trust.newBuilder().setPin(ByteString.copyFrom(known))));
      assertEquals(recordsAt(primary.address()), localRecords());
    }
  }

  private String failureWith(FollowPrimariesRequest.Builder request, Trust.Builder trust)
      throws InterruptedException {
    return awaitRefresh(node.admin().followPrimaries(request.setTrust(trust).build()))
        .getContact()
        .getFailure();
  }

  private long ixfrCount() {
    return node
        .admin()
        .getHistory(HistoryRequest.newBuilder().setOrigin(ZONE).setPageSize(1_000).build())
        .getEntriesList()
        .stream()
        .filter(entry -> entry.getComment().equals("IXFR"))
        .count();
  }

  /// Returns an UPDATE with one to three random additions, replacements or deletions, with varying
  /// TTLs.
  private static Update edit(Random random) throws IOException {
    var update = new Update(Name.fromString(ZONE));
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      var name = Name.fromString("n" + random.nextInt(6) + "." + ZONE);
      int ttl = 60 * random.nextInt(1, 4);
      switch (random.nextInt(6)) {
        case 0 -> update.delete(name);
        case 1 -> update.delete(name, Type.A);
        case 2 -> update.replace(name, Type.A, ttl, "192.0.2." + random.nextInt(4));
        case 3 -> update.add(name, Type.TXT, ttl, "\"text " + random.nextInt(4) + "\"");
        case 4 -> update.add(name, Type.MX, ttl, "10 Mail" + random.nextInt(3) + ".Example.NET.");
        default -> update.add(name, Type.A, ttl, "192.0.2." + random.nextInt(4));
      }
    }
    return update;
  }

  @Test
  void aZoneIsTransferredFromNsdAfterEachReload() throws Exception {
    try (var primary = primary(PrimaryServer.NSD)) {
      var address = primary.address();
      awaitRefresh(node.admin().followPrimaries(from(address).setMustBeNew(true).build()));
      for (int serial = 2; serial < 2 + FILE_EDITS; serial++) {
        write(serial, List.of("n" + serial + " A 192.0.2." + serial));
        assertEquals(0, new ProcessBuilder("kill", "-HUP", "" + primary.pid()).start().waitFor());
        long expected = serial;
        Poll.until(
            "serial " + serial + " is transferred",
            () -> awaitRefresh(node.admin().refreshZone(zone())).getSerial() == expected);
        assertEquals(recordsAt(address), localRecords());
      }
    }
  }

  @Test
  void aPlacedZoneIsTransferredByItsGroupsLeader() throws Exception {
    try (var group = node.hold(1);
        var primary = primary(PrimaryServer.BIND)) {
      var request = from(primary.address()).setMustBeNew(true).setGroup(1).build();
      var status = awaitRefresh(node.admin().followPrimaries(request));
      assertEquals("", status.getContact().getFailure());
      assertTrue(group.store.lease(ZoneId.ofOrigin(ZONE)).isPresent());
      assertEquals(recordsAt(primary.address()), localRecords());
      var resolver = new SimpleResolver(primary.address());
      resolver.setTSIGKey(KEY);
      resolver.setTCP(true);
      assertEquals(Rcode.NOERROR, resolver.send(edit(new Random(1))).getRcode());
      refresh();
      assertEquals(recordsAt(primary.address()), localRecords());
      var refused = node.importText(node.header(ZONE), "@ SOA ns m 9 1 1 1 1\n@ NS ns.example.");
      assertEquals(Refused.Kind.HAS_PRIMARY, refused.getLast().getRefused().getKind());
    }
  }

  @Test
  void aNewLeaderRefreshesWithoutNotify() throws Exception {
    try (var primary = primary(PrimaryServer.BIND)) {
      awaitRefresh(
          node.admin().followPrimaries(from(primary.address()).setMustBeNew(true).build()));
      var resolver = new SimpleResolver(primary.address());
      resolver.setTSIGKey(KEY);
      resolver.setTCP(true);
      var update = new Update(Name.fromString(ZONE));
      update.add(Name.fromString("new." + ZONE), Type.A, 300, "192.0.2.9");
      assertEquals(Rcode.NOERROR, resolver.send(update).getRcode());
      SecondaryTestNodes.refreshScheduler(node).start();
      Poll.until(() -> node.admin().getPrimaries(zone()).getSerial() > 1);
      assertEquals(recordsAt(primary.address()), localRecords());
    }
  }

  @Test
  void aFailedTransferReportsTheReason() throws Exception {
    var nobody = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.choose());
    var status =
        awaitRefresh(node.admin().followPrimaries(from(nobody).setMustBeNew(true).build()));
    assertTrue(status.getContact().getFailure().contains("cannot connect to"), status::toString);
    assertFalse(status.hasSerial());
    var _ = node.admin().releaseZone(zone());
    assertThrows(StatusRuntimeException.class, () -> node.admin().getPrimaries(zone()));
  }

  @Test
  void aZoneExpiresAfterItsSoaExpireTime() throws Exception {
    int port;
    try (var primary = primary(PrimaryServer.KNOT)) {
      port = primary.address().getPort();
      awaitRefresh(
          node.admin().followPrimaries(from(primary.address()).setMustBeNew(true).build()));
    }
    setLastContactAgo(EXPIRE_SECONDS - 600);
    // The expiry check runs once a second.
    Poll.throughout(Duration.ofMillis(1_500), "the zone has not expired", () -> !hasExpired());
    setLastContactAgo(EXPIRE_SECONDS + 1);
    Poll.until(this::hasExpired);
    try (var _ =
        RunningServer.start(
            PrimaryServer.KNOT,
            directory.resolve("primary"),
            port,
            List.of(new TestZoneFile(ZONE, file())))) {
      refresh();
      Poll.until(() -> !hasExpired());
    }
  }

  /// Backdates the last successful contact with a primary server.
  private void setLastContactAgo(long seconds) throws Exception {
    var contact = node.state.settings().primaryContact(ZoneId.ofOrigin(ZONE)).orElseThrow();
    node.set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PRIMARY_CONTACT, ZONE))
            .setPrimaryContact(
                contact.toBuilder()
                    .setConfirmedMillis(
                        System.currentTimeMillis() - TimeUnit.SECONDS.toMillis(seconds)))
            .build());
  }

  private boolean hasExpired() {
    var zone = requireNonNull(node.store.current().get(ZoneId.ofOrigin(ZONE)));
    return zone.current().hasExpired(zone.silentSeconds());
  }

  @Test
  void anOlderSerialIsAcceptedOnlyAfterFollowingAgain() throws Exception {
    int port = FreePort.choose();
    write(5, List.of("new A 192.0.2.5"));
    try (var primary = nsd(port)) {
      awaitRefresh(
          node.admin().followPrimaries(from(primary.address()).setMustBeNew(true).build()));
    }
    write(4, List.of("old A 192.0.2.4"));
    try (var primary = nsd(port)) {
      var status = awaitRefresh(node.admin().refreshZone(zone()));
      assertTrue(
          status.getContact().getFailure().contains("older than the local serial 5"),
          status::toString);
      assertEquals(5, status.getSerial());
      status = awaitRefresh(node.admin().followPrimaries(from(primary.address()).build()));
      assertEquals("", status.getContact().getFailure());
      assertEquals(4, status.getSerial());
      assertEquals(recordsAt(primary.address()), localRecords());
    }
  }

  @Test
  void aForcedAxfrIgnoresTheSerial() throws Exception {
    int port = FreePort.choose();
    write(5, List.of("new A 192.0.2.5"));
    try (var primary = nsd(port)) {
      awaitRefresh(
          node.admin().followPrimaries(from(primary.address()).setMustBeNew(true).build()));
      int steps = historySize();
      transfer();
      assertEquals(steps, historySize(), "transferring an unchanged zone adds no history entry");
    }
    for (int serial : new int[] {5, 4, 6}) {
      write(serial, List.of("other" + serial + " A 192.0.2.4"));
      try (var primary = nsd(port)) {
        transfer();
        assertEquals(recordsAt(primary.address()), localRecords());
      }
    }
  }

  private void transfer() throws InterruptedException {
    var status = awaitRefresh(node.admin().refreshZone(zone().toBuilder().setWhole(true).build()));
    assertEquals("", status.getContact().getFailure());
    assertTrue(status.getRecords() > 0);
  }

  private int historySize() {
    var request = HistoryRequest.newBuilder().setOrigin(ZONE).build();
    return node.admin().getHistory(request).getEntriesCount();
  }

  private RunningServer nsd(int port) throws Exception {
    PrimaryServer.NSD.program().assumeInstalled();
    return RunningServer.start(
        PrimaryServer.NSD,
        directory.resolve("nsd" + System.nanoTime()),
        port,
        List.of(new TestZoneFile(ZONE, directory.resolve("z.zone"))));
  }

  @Test
  void theNextPrimaryIsTriedIfOneFails() throws Exception {
    try (var primary = primary(PrimaryServer.KNOT)) {
      var request =
          from(new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.choose()));
      request.addAddresses("127.0.0.1:" + primary.address().getPort());
      var status = awaitRefresh(node.admin().followPrimaries(request.setMustBeNew(true).build()));
      assertEquals("", status.getContact().getFailure());
      assertEquals(recordsAt(primary.address()), localRecords());
    }
  }

  @Test
  void theNextPrimaryIsTriedIfOneLags() throws Exception {
    write(5, List.of());
    try (var lagging = nsd(FreePort.choose())) {
      write(6, List.of("new A 192.0.2.6"));
      try (var ahead = nsd(FreePort.choose())) {
        var request =
            from(lagging.address()).addAddresses("127.0.0.1:" + ahead.address().getPort());
        awaitRefresh(node.admin().followPrimaries(request.setMustBeNew(true).build()));
        assertEquals(recordsAt(ahead.address()), localRecords());
      }
    }
  }

  @Test
  void oneRefreshReachesTheNewestSerialOfAllPrimaries() throws Exception {
    try (var first = primary(PrimaryServer.KNOT, "first");
        var second = primary(PrimaryServer.KNOT, "second");
        var third = primary(PrimaryServer.KNOT, "third")) {
      var request =
          from(first.address())
              .addAddresses("127.0.0.1:" + second.address().getPort())
              .addAddresses("127.0.0.1:" + third.address().getPort());
      awaitRefresh(node.admin().followPrimaries(request.setMustBeNew(true).build()));
      addHosts(first, 1);
      addHosts(second, 2);
      addHosts(third, 3);

      refresh();

      assertEquals(4, node.admin().getPrimaries(zone()).getSerial());
      assertEquals(recordsAt(third.address()), localRecords());
    }
  }

  /// Raises the serial once for each host.
  private static void addHosts(RunningServer primary, int count) throws IOException {
    var resolver = new SimpleResolver(primary.address());
    resolver.setTSIGKey(KEY);
    resolver.setTCP(true);
    for (int i = 0; i < count; i++) {
      var update = new Update(Name.fromString(ZONE));
      update.add(Name.fromString("host" + i + "." + ZONE), Type.A, 300, "192.0.2.7");
      assertEquals(Rcode.NOERROR, resolver.send(update).getRcode());
    }
  }
}
