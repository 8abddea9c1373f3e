package io.swarmdns.admin;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Zone;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Flags;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Tests the expire timer of a secondary zone by advancing the node's clock.
class SecondaryExpiryTest {
  private static final String ZONE = "z.example.";
  private static final ZoneRequest REQUEST = ZoneRequest.newBuilder().setOrigin(ZONE).build();
  private static final int EXPIRE_SECONDS = 100_000;

  @TempDir Path directory;
  private TestNode node;
  private ServerSocket primary;
  private final AtomicInteger transfers = new AtomicInteger();
  private volatile int serial = 100;
  private volatile OptionalInt expireOption = OptionalInt.empty();

  @BeforeEach
  void start() throws Exception {
    node = SecondaryTestNodes.start(directory);
    primary = new ServerSocket(FreePort.choose(), 10, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::serve);
    var request =
        FollowPrimariesRequest.newBuilder()
            .setOrigin(ZONE)
            .addAddresses("127.0.0.1:" + primary.getLocalPort())
            .setMustBeNew(true);
    var status =
        SecondaryTestNodes.awaitRefresh(node, node.admin().followPrimaries(request.build()));
    assertEquals(100, status.getSerial());
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
    primary.close();
  }

  private void serve() {
    while (!primary.isClosed()) {
      try (var socket = primary.accept()) {
        var in = new DataInputStream(socket.getInputStream());
        byte[] response = respond(new Message(in.readNBytes(in.readUnsignedShort()))).toWire();
        var out = new DataOutputStream(socket.getOutputStream());
        out.writeShort(response.length);
        out.write(response);
      } catch (IOException e) {
        // The client has disconnected, or the test has finished.
      }
    }
  }

  private Message respond(Message query) {
    var response = new Message(query.getHeader().getID());
    response.getHeader().setFlag(Flags.QR);
    response.getHeader().setFlag(Flags.AA);
    var origin = query.getQuestion().getName();
    var soa =
        new SOARecord(
            origin, DClass.IN, 60, Name.root, Name.root, serial, 3600, 600, EXPIRE_SECONDS, 60);
    response.addRecord(soa, Section.ANSWER);
    if (query.getQuestion().getType() != Type.SOA) {
      transfers.incrementAndGet();
      response.addRecord(new NSRecord(origin, DClass.IN, 60, Name.root), Section.ANSWER);
      response.addRecord(soa, Section.ANSWER);
    }
    expireOption.ifPresent(seconds -> {
      var option =
          new GenericEDNSOption(
              EDNSOption.Code.EDNS_EXPIRE, ByteBuffer.allocate(4).putInt(seconds).array());
      response.addRecord(new OPTRecord(1232, 0, 0, 0, option), Section.ADDITIONAL);
    });
    return response;
  }

  private PrimaryStatus refresh() {
    return SecondaryTestNodes.awaitRefresh(node, node.admin().refreshZone(REQUEST));
  }

  private void advance(long seconds) {
    node.clockAheadMillis.addAndGet(1_000 * seconds);
  }

  private Zone zone() {
    return requireNonNull(node.store.current().get(ZoneId.ofOrigin(ZONE)));
  }

  private boolean hasExpired() {
    return zone().current().hasExpired(zone().silentSeconds());
  }

  @Test
  void aLowerSerialIsAcceptedAndReportedAfterExpiry() {
    serial = 50;
    assertEquals(100, refresh().getSerial());
    advance(EXPIRE_SECONDS + 1);
    var decrease = "the serial decreased from 100 to 50 after the zone expired";
    Poll.until(() -> refresh().getContact().getWarning().startsWith(decrease));
    assertEquals(50, zone().current().serial());
    var history = node.admin().getHistory(HistoryRequest.newBuilder().setOrigin(ZONE).build());
    assertEquals("AXFR; " + decrease, history.getEntries(0).getComment());
  }

  @Test
  void theRefreshTimerRunsAfterTheClockWasAhead() {
    long aheadSeconds = Duration.ofDays(400).toSeconds();
    advance(aheadSeconds);
    refresh();
    advance(-aheadSeconds);
    serial = 101;
    Poll.until(() -> {
      advance(600);
      return zone().current().serial() == 101;
    });
    assertTrue(node.clockAheadMillis.get() < Duration.ofDays(10).toMillis());
  }

  @Test
  void aClockThatIsBehindDoesNotShortenTheExpireTimer() {
    long startMillis = System.currentTimeMillis();
    advance(-Duration.ofDays(400).toSeconds());
    serial = 101;
    assertTrue(refresh().getContact().getConfirmedMillis() >= startMillis);
  }

  /// Group 0 can record a transfer that the zone's recovered placement group has lost.
  @Test
  void aZoneWithItsOwnSerialsIsTransferredAgainAfterARecovery() throws Exception {
    serial = 101;
    var contact = node.state.settings().get(Kind.PRIMARY_CONTACT, ZONE).orElseThrow().toBuilder();
    contact.getPrimaryContactBuilder().setSerial(101);
    node.set(contact.build());
    advance(10);
    var recovery = new RecoverySerials(node.state.settings(), node.context.clock().instant());
    recovery.entries(node.state).forEach(entry -> node.log.propose(entry).join());
    advance(10);
    refresh();
    assertEquals(2, transfers.get());
    refresh();
    assertEquals(2, transfers.get());
  }

  @Test
  void onlyATransferLetsTheExpireOptionShortenTheTimer() throws Exception {
    expireOption = OptionalInt.of(5_000);
    serial = 101;
    var _ = refresh();

    serial = 102;
    var transferred = refresh().getContact();
    assertEquals(transferred.getConfirmedMillis() + 5_000_000, transferred.getExpiryMillis());
    expireOption = OptionalInt.of(0);
    assertEquals(transferred.getExpiryMillis(), refresh().getContact().getExpiryMillis());
    advance(5_001);
    Poll.until(this::hasExpired);
  }

  @Test
  void withoutALeaderAZoneIsServedWhileThePrimaryHasItsSerial() {
    node.log.leader(false);
    advance(EXPIRE_SECONDS + 1);
    node.store.silentFor(EXPIRE_SECONDS + 1);
    Poll.until(() -> !hasExpired());
    assertTrue(node.store.expiredZones().isEmpty());

    serial = 101;
    advance(EXPIRE_SECONDS + 1);
    Poll.until(this::hasExpired);
    assertFalse(node.store.expiredZones().isEmpty());
  }
}
