package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests reading a PowerDNS configuration: `pdns.conf` followed by the output of `pdnsutil`.
class PdnsConfigTest {
  @TempDir Path directory;
  private ConfigFixture config;

  @BeforeEach
  void start() {
    config = new ConfigFixture(directory);
  }

  @Test
  void settingsKeysAndZonesAreReadFromOneFile() throws IOException {
    config.with(
        "pdns.txt",
        """
        # comment
        launch=gsqlite3
        local-address=0.0.0.0, 192.0.2.1
        local-port=5300
        primary=yes
        secondary=yes
        allow-axfr-ips=127.0.0.0/8,192.0.2.53
        also-notify=192.0.2.53
        dnsupdate=yes
        allow-dnsupdate-from=10.0.0.1
        transfer. hmac-sha256. c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=
        zone one.example
        This is a Master zone
        Last SOA serial number we notified: 0 == 0 (serial in the database)
        Zone has following allowed TSIG key(s): transfer
        Metadata items:\s
        \tALLOW-AXFR-FROM\t10.0.0.0/8
        \tALLOW-AXFR-FROM\tAUTO-NS
        \tALSO-NOTIFY\t192.0.2.54:5353
        \tTSIG-ALLOW-AXFR\ttransfer
        \tTSIG-ALLOW-DNSUPDATE\ttransfer
        Zone has NSEC semantics
        keys:\s
        ID = 1 (CSK), flags = 257, tag = 2330, algo = 13, bits = 256\t  Active
        zone two.example
        This is a Slave zone
        Primaries: 203.0.113.1:53 [2001:db8::1]:5300\s
        Metadata items:\s
        \tAXFR-MASTER-TSIG\ttransfer
        zone cat.example
        This is a Consumer zone
        Primary: 203.0.113.1:53\s
        zone three.example
        This is a Native zone
        Metadata items: None
        """);
    var server = config.read("pdns.txt");
    assertEquals(LegacyServer.Software.PDNS, server.program());
    assertEquals(
        List.of("one.example.", "two.example.", "cat.example.", "three.example."),
        ConfigFixture.names(server));
    assertEquals(
        List.of("0.0.0.0:5300", "192.0.2.1:5300"), ConfigFixture.peers(server.addresses()));
    assertEquals("transfer.", server.keys().getFirst().key().getName());

    var one = ConfigFixture.zone(server, "one.example.");
    assertTrue(one.isSigned());
    assertTrue(one.notifiesNameServers());
    assertEquals(
        "10.0.0.0/8, 127.0.0.0/8, 192.0.2.53; any client with key transfer.",
        ConfigFixture.describe(one.mayTransfer()));
    assertEquals(
        List.of("192.0.2.53 transfer.", "192.0.2.54:5353 transfer."),
        ConfigFixture.peers(one.notifyTargets()));
    assertTrue(ConfigFixture.remarks(server).contains("AUTO-NS"));
    assertEquals(
        "10.0.0.1 with key transfer.", ConfigFixture.describe(one.updates().unrestricted()));

    assertEquals(
        List.of("203.0.113.1 transfer.", "[2001:db8::1]:5300 transfer."),
        ConfigFixture.peers(ConfigFixture.zone(server, "two.example.").primaries()));
    assertTrue(ConfigFixture.zone(server, "cat.example.").isCatalog());
    assertTrue(ConfigFixture.zone(server, "three.example.").notifyTargets().isEmpty());
  }

  /// Writes a file with one primary zone. In both arguments, `; ` separates lines.
  private ConfigFixture withZone(String settings, @Nullable String metadata) throws IOException {
    var items = metadata == null ? "" : "\t" + metadata.replace("; ", "\n\t").replace('=', '\t');
    return config.with(
        "pdns.txt", settings.replace("; ", "\n") + "\nzone a\nThis is a Master zone\n" + items);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          allow-axfr-ips=10.0.0.1; allow-axfr-ips=10.0.0.4      | 10.0.0.4
          allow-axfr-ips=10.0.0.1; allow-axfr-ips += 10.0.0.4   | 10.0.0.1, 10.0.0.4
          allow-axfr-ips=10.0.0.1; allow-axfr-ips               | ''
          allow-axfr-ips=10.0.0.1,\\;   10.0.0.4 # both         | 10.0.0.1, 10.0.0.4
          8bit-dns=yes; # old \\; allow-axfr-ips=10.0.0.1       | ''
          allow-axfr-ips=10.0.0.1, !10.0.0.0/31, 10.0.0.0/30    | 10.0.0.1, 10.0.0.2/31
          allow-axfr-ips=10.0.0.1;   disable-axfr               | ''
          allow-axfr-ips=10.0.0.1; disable-axfr=true            | ''
          allow-axfr-ips=10.0.0.1; disable-axfr=No              | ''
          allow-axfr-ips=10.0.0.1; disable-axfr=off             | 10.0.0.1
          """)
  void settingsFollowTheSyntaxOfPowerDns(String settings, String who) throws IOException {
    var zone = withZone(settings, null).read("pdns.txt").zones().getFirst();
    assertEquals(who, ConfigFixture.describe(zone.mayTransfer()));
  }

  @Test
  void includedFilesOverrideTheMainFileInCaseInsensitiveOrder() throws IOException {
    withZone("include-dir=$DIR/gone; include-dir=$DIR/d; allow-axfr-ips=10.0.0.1", null)
        .with("d/a.conf", "allow-axfr-ips=10.0.0.4\ninclude-dir=$DIR/d\n")
        .with("d/B.conf", "allow-axfr-ips+=10.0.0.8\n")
        .with("d/.c.conf", "disable-axfr\n");
    var zone = config.read("pdns.txt").zones().getFirst();
    assertEquals("10.0.0.4, 10.0.0.8", ConfigFixture.describe(zone.mayTransfer()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dnsupdate-require-tsig=no | | 10.0.0.1
          dnsupdate-require-tsig    | | ''
          dnsupdate-require-tsig    | TSIG-ALLOW-DNSUPDATE=k   | 10.0.0.1 with key k.
          dnsupdate=yes             | TSIG-ALLOW-DNSUPDATE   k | 10.0.0.1 with key k.
          allow-dnsupdate-from=!::1 | ALLOW-DNSUPDATE-FROM=::1 | ''
          """)
  void updatesNeedAnAddressAndAnyRequiredKey(String setting, String metadata, String who)
      throws IOException {
    withZone("dnsupdate; allow-dnsupdate-from=10.0.0.1; " + setting, metadata);
    var zone = config.read("pdns.txt").zones().getFirst();
    assertEquals(who, ConfigFixture.describe(zone.updates().unrestricted()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lua-dnsupdate-policy-script=p.lua | | lua-dnsupdate-policy-script | UPDATE_GRANTS
          launch=bind; dnsupdate            | | launch                      | UPDATE_GRANTS
          proxy-protocol-from=::1           | | proxy-protocol-from         | TRANSFER_GRANTS
          launch=gmysql; launch+=geoip:eu   | | launch                      | ZONE
          svc-autohints=yes                 | | svc-autohints               | ZONE
          gmysql-any-query=select 1         | | gmysql-any-query            | ZONE
          include-dir=$DIR/gone             | | include-dir                 | ZONE
          future-option                     | | future-option               | ZONE
          api | SIGNALING-ZONE=1              | signaling-zone              | ZONE
          api | allow-axfr-from=::1           | allow-axfr-from             | ZONE
          api | ALLOW-AXFR-FROM=::1, ::2      | allow-axfr-from             | TRANSFER_GRANTS
          """)
  void unsupportedSettingsFailClosedUnlessIgnored(
      String settings, String metadata, String name, Effect effect) throws IOException {
    withZone(settings, metadata);
    assertEquals(List.of("a."), ConfigFixture.skipped(config.read("pdns.txt"), effect));
    assertEquals(List.of(), ConfigFixture.skipped(config.readIgnoring("pdns.txt", name), effect));
  }

  @ParameterizedTest
  @CsvSource({
    "enable-lua-records=shared,,--convert-powerdns",
    "expand-alias=yes,,--convert-powerdns",
    "api,ENABLE-LUA-RECORDS=1,--convert-powerdns",
    "outgoing-axfr-expand-alias=ignore-errors,,outgoing-axfr-expand-alias=no"
  })
  void aliasAndLuaSettingsGetANoteInsteadOfSkippingZones(
      String settings, String metadata, String advice) throws IOException {
    withZone(settings, metadata);
    var server = config.read("pdns.txt");
    assertEquals(List.of(), ConfigFixture.skipped(server, Effect.ZONE));
    assertEquals(
        1,
        server.remarks().messages().keySet().stream()
            .filter(note -> note.contains(advice))
            .count());
  }

  @Test
  void usualProductionSettingsAreHarmless() throws IOException {
    withZone(
        "launch=; launch+=gpgsql; gpgsql-password=a#b; gpgsql-dnssec; security-poll-suffix=;"
            + " api=yes; api-key=k; webserver-allow-from=::1; default-soa-edit=EPOCH; setuid=pdns;"
            + " query-cache-ttl=20; expand-alias=no; lua-dnsupdate-policy-script=",
        "SOA-EDIT-API=DEFAULT; API-RECTIFY=1; X-OWNER=team one; ENABLE-LUA-RECORDS=0");
    var server = config.read("pdns.txt");
    for (var effect : Effect.values()) {
      assertEquals(List.of(), ConfigFixture.skipped(server, effect));
    }
  }

  @Test
  void theKindOfAZoneDeterminesItsSourceAndNotes() throws IOException {
    config.with(
        "pdns.txt",
        """
        primary=yes
        dnsupdate=yes
        allow-dnsupdate-from=10.0.0.1
        zone native
        This is a Native zone
        zone copy
        This is a Slave zone
        Primary: 203.0.113.1:53
        zone narrow
        This is a Master zone
        \tNSEC3NARROW\t1
        ID = 1 (CSK)
        """);
    var server = config.read("pdns.txt");
    assertTrue(ConfigFixture.remarks(server).contains("can change without a new serial"));
    assertEquals(List.of("narrow."), ConfigFixture.skipped(server, Effect.ZONE));
    var copy = ConfigFixture.zone(server, "copy.");
    assertEquals(List.of(), copy.primaries(), "without secondary=yes, PowerDNS never refreshes");
    assertTrue(copy.updates().unrestricted().isNobody());
  }

  @Test
  void aMissingLineBreakAfterTheSettingsIsAnError() throws IOException {
    withZone("dnsupdate=nokey. hmac-sha256. c2VjcmV0", null);
    assertEquals(
        "pdns.txt:1: a setting and a TSIG key share this line: insert a line break",
        config.errorMessage("pdns.txt"));
  }

  @Test
  @Tag("slow")
  void aFileWithoutZonesIsRejected() throws IOException {
    config.with("pdns.conf", "launch=gsqlite3\n");
    assertTrue(config.errorMessage("pdns.conf").contains("keeps them in its database"));
    var file = Path.of("/etc/powerdns/pdns.conf");
    assumeTrue(Files.isReadable(file), "PowerDNS is not installed");
    assertTrue(
        new ConfigFixture(Path.of("/etc/powerdns")).errorMessage("pdns.conf").contains("database"));
  }
}
