package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.swarmdns.testkit.wire.UdpClient;
import io.swarmdns.transport.Frontends;
import io.swarmdns.transport.core.FrontendOptions;
import io.swarmdns.transport.core.HttpOptions;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.ProxyOptions;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.transport.core.StreamOptions;
import io.swarmdns.transport.core.TlsOptions;
import io.swarmdns.transport.core.UdpOptions;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.TextSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedErrorCodeOption;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class LeaderlessZoneExpiryTest {
  private static final ZoneId SHORT = ZoneId.ofOrigin("short.test");
  private static final ZoneId LONG = ZoneId.ofOrigin("long.test");
  private static final ZoneId NONE = ZoneId.ofOrigin("none.test");

  @TempDir private Path directory = Path.of("contact");
  private final ZoneStore store = new ZoneStore(new NameHash(4), ZoneValidator.NONE);
  private long seconds = 1000;

  @BeforeEach
  void zones() {
    load(SHORT, "3600");
    load(LONG, "4294967295");
    load(NONE, "0");
  }

  private void load(ZoneId id, String expire) {
    var text = "@ 300 SOA ns1 host 1 3600 600 " + expire + " 300\n@ 300 NS ns1.example.\n";
    var zone =
        new ZoneTextLoader(store.hasher(), InstantSource.system())
            .load(TextSource.of("text", text), id, _ -> {})
            .version()
            .orElseThrow();
    store.commit(List.of(new ZoneChange.Replace(zone)));
  }

  private LeaderlessZoneExpiry expiry() {
    var contact =
        new LeaderContact(
            directory.resolve("contact"), InstantSource.system(), () -> seconds * 1_000_000_000L);
    return new LeaderlessZoneExpiry(store, contact);
  }

  @Test
  void zonesExpireIndividuallyAndRecoverTogether() {
    var expiry = expiry();
    expiry.update(true);
    seconds += 59;
    expiry.update(false);
    assertEquals(0, store.silentSeconds(), "a period as short as an election does not count");
    assertEquals(List.of(), store.expiredZones());
    seconds += 1;
    expiry.update(false);
    assertEquals(60, store.silentSeconds());
    assertEquals(List.of(NONE), store.expiredZones());
    seconds += 3540;
    expiry.update(false);
    assertEquals(
        List.of(NONE), store.expiredZones(), "a zone is still served at exactly its EXPIRE time");
    seconds += 1;
    expiry.update(false);
    assertEquals(List.of(NONE, SHORT), store.expiredZones());
    seconds += Duration.ofDays(365).toSeconds() * 68;
    expiry.update(false);
    assertEquals(List.of(NONE, SHORT), store.expiredZones(), "EXPIRE is unsigned");
    expiry.update(true);
    assertEquals(0, store.silentSeconds());
    assertEquals(List.of(), store.expiredZones());
  }

  @Test
  void anExpiredZoneIsAnsweredWithAnExtendedError() throws IOException {
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (var frontends =
            Frontends.start(
                options(loopback),
                () -> new Responder(store, ResponderSettings.DEFAULT),
                () -> new MessageTap() {},
                Relay.NONE,
                () -> {});
        var client =
            new UdpClient(frontends.udpAddresses().getFirst(), Duration.ofSeconds(10), 3)) {
      var expiry = expiry();
      seconds += 4000;
      expiry.update(false);
      var expired = query(client, "short.test.");
      assertEquals(Rcode.SERVFAIL, expired.getRcode());
      assertFalse(expired.getHeader().getFlag(Flags.AA));
      var reason = expired.getOPT().getOptions(EDNSOption.Code.EDNS_EXTENDED_ERROR).getFirst();
      assertEquals(24, ((ExtendedErrorCodeOption) reason).getErrorCode());
      assertEquals(Rcode.NOERROR, query(client, "long.test.").getRcode());
      expiry.update(true);
      assertEquals(Rcode.NOERROR, query(client, "short.test.").getRcode());
    }
  }

  private static Message query(UdpClient client, String owner) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(owner), Type.SOA, DClass.IN));
    query.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);
    return new Message(client.query(query.toWire()).orElseThrow());
  }

  @Test
  void anEditDoesNotMakeAZoneCurrent() {
    var expiry = expiry();
    seconds += 4000;
    expiry.update(false);
    load(SHORT, "3601");
    assertEquals(List.of(NONE, SHORT), store.expiredZones());
  }

  private static FrontendOptions options(InetSocketAddress address) {
    var timeout = Duration.ofSeconds(10);
    return new FrontendOptions(
        List.of(address),
        IoTransport.AUTO,
        1,
        new UdpOptions(16 << 20, 4 << 20, true, List.of(), true),
        new StreamOptions(100, 100, 32, 64, timeout, 0, 64 << 10, 1 << 20),
        new TlsOptions(
            List.of(),
            new TlsOptions.SelfSigned("localhost"),
            TlsOptions.Engine.AUTO,
            timeout,
            timeout),
        new HttpOptions(List.of(), Optional.empty(), List.of(), List.of()),
        List.of(),
        new ProxyOptions(List.of(), List.of()));
  }
}
