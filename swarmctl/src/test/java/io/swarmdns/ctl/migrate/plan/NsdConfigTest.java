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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests reading realistic NSD configurations (`nsd.conf`).
class NsdConfigTest {
  @TempDir Path directory;
  private ConfigFixture config;

  @BeforeEach
  void start() {
    config = new ConfigFixture(directory);
  }

  @Test
  void patternsAreIncludedInTheirPlace() throws IOException {
    config
        .with(
            "nsd.conf",
            """
            # NSD
            server:
            \tip-address: 192.0.2.1
            \tip-address: 2001:db8::1@5300
            \tzonesdir: "/etc/nsd/zones"
            \tlog-only-syslog: yes
            \tzonelistfile: "zone.list"
            include: "$DIR/conf.d/*.conf"
            zone:
              name: "One.Example"  zonefile: one
              include-pattern: "out"
              notify: 192.0.2.55@5353 NOKEY
            zone:
              name: two.example
              zonefile: "two"
            zone:
              name: three.example
              request-xfr: AXFR 203.0.113.1 transfer
              request-xfr: 2001:db8::53 transfer
              allow-notify: 203.0.113.0/24 transfer
            """)
        .with(
            "zone.list",
            "# NSD zone list\n# name pattern\nadd four.example keys\ndel old.example keys\n")
        .with(
            "conf.d/key.conf",
            """
            key:
              name: "transfer"
              secret: "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA="
            pattern:
              name: "keys"
              provide-xfr: 192.0.2.53 transfer
            pattern:
              name: "out"
              include-pattern: keys
              notify: 192.0.2.53 transfer
              provide-xfr: 10.0.0.0&255.255.255.0 NOKEY
              provide-xfr: 10.0.0.4-10.0.0.7 BLOCKED
            """);
    var server = config.read("nsd.conf");
    assertEquals(LegacyServer.Software.NSD, server.program());
    assertEquals(
        List.of("one.example.", "two.example.", "three.example.", "four.example."),
        ConfigFixture.names(server));
    assertEquals(
        "192.0.2.53 with key transfer.",
        ConfigFixture.describe(ConfigFixture.zone(server, "four.example.").mayTransfer()));
    assertEquals(
        List.of("192.0.2.1", "[2001:db8::1]:5300"), ConfigFixture.peers(server.addresses()));
    assertEquals("hmac-sha256", server.keys().getFirst().key().getAlgorithm());

    var one = ConfigFixture.zone(server, "one.example.");
    var free = "10.0.0.0/30, 10.0.0.8/29, 10.0.0.16/28, 10.0.0.32/27, 10.0.0.64/26, 10.0.0.128/25";
    assertEquals(
        free + "; " + free + ", 192.0.2.53 with key transfer.",
        ConfigFixture.describe(one.mayTransfer()));
    assertEquals(
        List.of("192.0.2.53 transfer.", "192.0.2.55:5353"),
        ConfigFixture.peers(one.notifyTargets()));
    assertTrue(ConfigFixture.zone(server, "two.example.").mayTransfer().isNobody());

    var three = ConfigFixture.zone(server, "three.example.");
    assertEquals(
        List.of("203.0.113.1 transfer.", "2001:db8::53 transfer."),
        ConfigFixture.peers(three.primaries()));
    assertEquals("203.0.113.0/24 with key transfer.", ConfigFixture.describe(three.mayNotify()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zone:\\n zonefile: a            | nsd.conf:1: this zone has no 'name:' setting
          zone:\\n name: a\\n include-pattern: x | nsd.conf:3: no pattern named x is defined
          zone:\\n name: a\\n provide-xfr: 10.0.0.1 | nsd.conf:3: provide-xfr: the address must be followed by a key name or NOKEY
          zone:\\n name: a\\n provide-xfr: ns1 NOKEY | nsd.conf:3: 'ns1' is not a network such as 192.0.2.0/24
          zone:\\n name: a\\n notify: ns1 NOKEY | nsd.conf:3: 'ns1' is not an IP address such as 192.0.2.53
          zone:\\n name: a\\n allow-query:10.0.0.1 NOKEY | nsd.conf:3: 'allow-query:10.0.0.1' is one value too many for 'name:'; a keyword needs a colon and then a space
          zone:\\n name: "a               | nsd.conf:2: the quoted string that starts on this line is not terminated
          zone:\\n name: a\\ninclude: "no.conf" | nsd.conf:3: cannot read no.conf: no such file on this machine; copy the file here, or run this command on the old server
          """)
  void errorsAreReportedWithTheirLine(String text, String message) throws IOException {
    config.with("nsd.conf", text.replace("\\n", "\n"));
    assertEquals(message, config.errorMessage("nsd.conf"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          future-option: yes                                             | future-option       | ZONE
          server: future-option: yes                                     | future-option       | ZONE
          request-xfr: ::1 NOKEY verify: enable: yes verifier: check -v  | verifier            | ZONE
          catalog-member-pattern: p pattern: name: p allow-query: ::1 NOKEY | allow-query      | ZONE
          catalog-member-pattern: p pattern: name: p request-xfr: ::1 NOKEY | catalog-member-pattern | ZONE
          server: tls-auth-xfr-only: yes                                 | tls-auth-xfr-only   | TRANSFER_GRANTS
          server: proxy-protocol-port: 5300 allow-proxy: 10.0.0.1        | proxy-protocol-port | TRANSFER_GRANTS
          provide-xfr: 10.0.0.200-10.0.1.9 NOKEY                         | provide-xfr         | TRANSFER_GRANTS
          allow-notify: 10.0.0.1-10.0.0.2 BLOCKED                        | allow-notify        | NOTIFY_GRANTS
          """)
  void unsupportedSettingsFailClosedUnlessIgnored(String text, String name, Effect effect)
      throws IOException {
    config.with("nsd.conf", "zone:\n name: a\n " + text);
    assertEquals(List.of("a."), ConfigFixture.skipped(config.read("nsd.conf"), effect));
    assertEquals(List.of(), ConfigFixture.skipped(config.readIgnoring("nsd.conf", name), effect));
  }

  @Test
  void usualProductionSettingsAreHarmless() throws IOException {
    config.with(
        "nsd.conf",
        """
        server:
          ip-address: 192.0.2.1 servers="1 2"
          port: 5353
          port: 5300
          server-count: 2
          server-1-cpu-affinity: 0
          identity: "the \\"first\\" server"
          hide-version: yes
          refuse-any: yes
          rrl-ratelimit: 200
          tls-auth-xfr-only: no
        remote-control:
          control-enable: yes
          control-interface: /run/nsd/nsd.ctl
        zone:
          name: a
          zonestats: "%s"
          allow-query: 0.0.0.0/0 NOKEY
          allow-query: ::0/0 NOKEY
        """);
    var server = config.read("nsd.conf");
    assertEquals(List.of("a."), ConfigFixture.names(server));
    assertEquals(List.of(), ConfigFixture.skipped(server, Effect.TRANSFER_GRANTS));
    assertEquals(List.of("192.0.2.1:5300"), ConfigFixture.peers(server.addresses()));
  }

  @Test
  void everyZoneOfTheZoneListIsImportedOrSkippedByName() throws IOException {
    config
        .with("zones/added", "add one p\ncat two p 5f3a\nadd three gone\n")
        .with(
            "nsd.conf",
            """
            server:
              zonesdir: "$DIR/zones"
              zonelistfile: added
            pattern:
              name: p
            zone:
              name: made
              catalog: producer
            """);
    var server = config.read("nsd.conf");
    assertEquals(List.of("one.", "two."), ConfigFixture.names(server));
    assertEquals(List.of("made.", "three."), ConfigFixture.skipped(server, Effect.ZONE));
  }

  @Test
  @Tag("slow")
  void debiansDefaultConfigurationHasNoZonesToImport() {
    var file = Path.of("/etc/nsd/nsd.conf");
    assumeTrue(Files.isReadable(file), "NSD is not installed");
    assertEquals(List.of(), ConfigFixture.names(LegacyConfigReader.read(file.toString(), "")));
  }
}
