package io.swarmdns.authority.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.KeysAtServer;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneState;
import io.swarmdns.testkit.peer.ClosedPort;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests [DnskeyCheck] against NSD as a secondary server that serves serial 5 with one DNSKEY
/// record.
@Tag("slow")
class DnskeyCheckTest {
  private static final String ORIGIN = "example.";
  private static final String KEY = "@ 60 DNSKEY 257 3 13 AAAA\n";

  @TempDir Path directory;
  private int port;

  @BeforeEach
  void choosePort() throws Exception {
    Nsd.PROGRAM.assumeInstalled();
    port = FreePort.choose();
  }

  private static String text(int serial, String more) {
    return "@ 60 SOA ns hostmaster "
        + serial
        + " 3600 600 86400 60\n@ 60 NS ns\nns 60 A 192.0.2.1\n"
        + more;
  }

  /// Returns the result of checking the secondary server while the cluster has the zone text
  /// `here`.
  ///
  /// @param serialThen the zone's serial at the time when its keys changed
  private KeysAtServer query(String here, int serialThen) throws Exception {
    var clock = InstantSource.system();
    var settings =
        Settings.of(
            List.of(
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.SECONDARY, "127.0.0.1:" + port))
                    .setSecondary(Secondary.getDefaultInstance())
                    .build()));
    var line =
        new DnsClient(
            TransferLimits.SMALL, new SystemSockets(List.of()), clock, new SecureRandom());
    var servers =
        new DnskeyCheck(() -> settings, Map::<String, ServerAddress>of, new RRsetClient(line));
    byte[] bytes = here.getBytes(StandardCharsets.US_ASCII);
    var source = new TextSource("text", bytes.length, () -> new ByteArrayInputStream(bytes));
    var zone =
        new ZoneTextLoader(new NameHash(5), clock)
            .load(source, ZoneId.ofOrigin(ORIGIN), _ -> {})
            .version()
            .orElseThrow();
    var history =
        HistoryRecord.newBuilder()
            .setTimeMillis(1_000)
            .setAfter(ZoneState.newBuilder().setSerial(serialThen))
            .build();
    try {
      return servers.query(zone, List.of(history), 2_000).getFirst();
    } finally {
      zone.release();
    }
  }

  @Test
  void aServerWithOtherKeysOrAnOldSerialLags() throws Exception {
    var file = Files.writeString(directory.resolve("zone"), text(5, KEY));
    var zones = List.of(new TestZoneFile(ORIGIN, file));
    try (var _ = RunningServer.start(new Nsd(), directory.resolve("nsd"), port, zones)) {
      var same = query(text(9, KEY), 5);
      assertEquals("", same.getProblem());
      assertEquals(1, same.getKeysCount());
      assertTrue(!same.getLags(), "the server has the version in which the keys changed");
      assertTrue(query(text(9, KEY), 6).getLags(), "the server has an older version");
      assertTrue(
          query(text(9, KEY + "@ 60 DNSKEY 257 3 13 AAAB\n"), 5).getLags(),
          "the server lacks a new key");
    }
    try (var closed = ClosedPort.hold()) {
      port = closed.number();
      assertTrue(query(text(9, KEY), 5).getLags(), "an unreachable server counts as lagging");
    }
  }
}
