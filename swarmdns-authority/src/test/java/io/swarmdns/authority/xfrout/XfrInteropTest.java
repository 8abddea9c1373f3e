package io.swarmdns.authority.xfrout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.xfrout.XfrResult.Kind;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.testkit.wire.UdpClient;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetEdit;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// Checks that BIND, Knot and NSD as secondary servers load a zone by AXFR, and then follow many
/// changes by IXFR.
@Tag("slow")
final class XfrInteropTest {
  private static final String ORIGIN = "example.";

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource
  void secondariesFollowByAxfrAndIxfr(SecondarySoftware kind) throws Exception {
    var zone = new EditedZone(ORIGIN, text(), List.of());
    int port = FreePort.choose();
    try (var primary = new XfrTestServer(zone);
        var secondary =
            RunningServer.start(
                kind.of(primary.port()),
                directory,
                port,
                List.of(new TestZoneFile(ORIGIN, Path.of("none"))))) {
      awaitSame(zone, secondary);
      assertTrue(primary.sent.contains(Kind.AXFR), primary.sent.toString());
      primary.sent.clear();
      for (int i = 0; i < 1_500; i++) {
        zone.edit(List.of(address("host" + i % 9, i % 250)));
      }
      zone.edit(List.of(address("host3", 1), address("new.below.host5", 7)));
      zone.edit(List.of(RRsetEdit.delete(DomainName.parse("host7." + ORIGIN), RrType.A)));
      notify(secondary);
      awaitSame(zone, secondary);
      assertEquals(List.of(Kind.IXFR), primary.sent.stream().distinct().toList());
    }
  }

  private static String text() {
    var text = new StringBuilder("@ 60 SOA ns hostmaster 1 3600 600 86400 60\n@ 60 NS ns\n");
    text.append("ns 60 A 192.0.2.1\nsub 60 NS ns.sub\nns.sub 60 A 192.0.2.2\n");
    text.append("@ 60 MX 10 mail.others.example.\n*.wild 60 TXT \"a b\"\n");
    for (int i = 0; i < 2_000; i++) {
      text.append("host").append(i).append(" 60 A 192.0.2.1\n");
      text.append("host").append(i).append(" 60 MX 10 Mail").append(i % 7).append("\n");
    }
    return text.toString();
  }

  private static RRsetEdit address(String name, int last) {
    byte[] data = {(byte) 192, 0, 2, (byte) last};
    return new RRsetEdit(DomainName.parse(name + "." + ORIGIN), RrType.A, 60, List.of(data));
  }

  private static void notify(RunningServer secondary) throws IOException {
    var message = Message.newQuery(Record.newRecord(Name.fromString(ORIGIN), Type.SOA, DClass.IN));
    message.getHeader().setOpcode(Opcode.NOTIFY);
    message.getHeader().setFlag(Flags.AA);
    message.getHeader().unsetFlag(Flags.RD);
    try (var client = new UdpClient(secondary.address(), Duration.ofSeconds(5), 1)) {
      assertTrue(client.query(message.toWire()).isPresent(), "no answer to the NOTIFY");
    }
  }

  private static void awaitSame(EditedZone zone, RunningServer secondary) throws Exception {
    var client = new XfrTestClient(zone.responder());
    try (var version = zone.lease()) {
      client.transfer(XfrTestClient.axfr(zone.origin, 65_000), version.get());
    }
    var expected = client.applied(Set.of());
    if (!Poll.holdsWithin(Poll.TIMEOUT, () -> expected.equals(content(secondary.address())))) {
      assertEquals(expected, content(secondary.address()), secondary.logTail());
    }
  }

  private static Set<String> content(InetSocketAddress server) throws IOException {
    var transfer = ZoneTransferIn.newAXFR(Name.fromString(ORIGIN), server, null);
    try {
      transfer.run();
      return XfrTestClient.lines(new ArrayList<>(transfer.getAXFR()));
    } catch (ZoneTransferException | SocketException _) {
      // The server has not loaded the zone yet, or is reloading it. NSD reloads by replacing its
      // server process, and the old process closes connections that are idle for 100 ms.
      return Set.of();
    }
  }
}
