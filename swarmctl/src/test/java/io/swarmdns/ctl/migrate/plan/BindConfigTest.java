package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.ctl.migrate.LegacyServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests reading realistic BIND configurations (`named.conf`).
class BindConfigTest {
  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";

  @TempDir Path directory;
  private ConfigFixture config;

  @BeforeEach
  void start() {
    config = new ConfigFixture(directory);
  }

  @Test
  void aConfigurationWithIncludesAndLegacySyntaxIsRead() throws IOException {
    config
        .with(
            "named.conf",
            """
            // Main file. "Quotes" in comments, and an { too
            include "$DIR/options.conf";
            include "$DIR/keys/*.key";
            /* zones
               of customers */
            include "customers.conf"; # relative to the directory of options.conf
            controls { inet 127.0.0.1 allow { localhost; } keys { "rndc-key"; }; };
            """)
        .with(
            "options.conf",
            """
            acl office { 198.51.100.0/24; };
            acl secondaries { 192.0.2.53; 192.0.2.54; };
            masters upstream port 5300 { 203.0.113.1; 203.0.113.2 key transfer.example.; };
            server 203.0.113.1 { keys { transfer.example.; }; };
            OPTIONS {
              directory "$DIR/zones";
              listen-on { 127.0.0.1; 192.0.2.1; };
              Allow-Transfer { secondaries; };
              also-notify { 192.0.2.53; 192.0.2.54 port 5353; };
              notify explicit;
              recursion no; version "none";
            };
            """)
        .with(
            "keys/a.key", "key \"rndc-key\" { algorithm hmac-sha256; secret \"" + SECRET + "\"; };")
        .with(
            "keys/b.key",
            "key transfer.example. {\n\tsecret " + SECRET + ";\n\talgorithm HMAC-SHA512;\n};")
        .with(
            "zones/customers.conf",
            """
            zone "One.Example" IN { type master; file "one"; };
            zone two.example. { file "two"; type primary; allow-transfer { none; }; notify no; };
            zone "three.example" { type slave; masters { upstream; }; file "three"; };
            zone "four.example" { type primary; file "four"; allow-transfer { key transfer.example.; };
              also-notify { 192.0.2.99 key transfer.example.; }; notify yes; };
            zone "five.example" { type forward; forwarders { 192.0.2.9; }; };
            zone "." { type hint; file "root.hints"; };
            zone "localhost" { type master; file "db.local"; };
            zone "10.in-addr.arpa" { type master; file "/etc/bind/db.empty"; };
            """);
    var server = config.read("named.conf");
    assertEquals(LegacyServer.Software.BIND, server.program());
    assertEquals(
        List.of("one.example.", "two.example.", "three.example.", "four.example."),
        ConfigFixture.names(server));
    assertEquals(List.of("127.0.0.1", "192.0.2.1"), ConfigFixture.peers(server.addresses()));

    var one = ConfigFixture.zone(server, "one.example.");
    assertEquals("192.0.2.53, 192.0.2.54", ConfigFixture.describe(one.mayTransfer()));
    assertEquals(
        List.of("192.0.2.53", "192.0.2.54:5353"), ConfigFixture.peers(one.notifyTargets()));
    assertFalse(one.notifiesNameServers());

    var two = ConfigFixture.zone(server, "two.example.");
    assertTrue(two.mayTransfer().isNobody());
    assertEquals(List.of(), ConfigFixture.peers(two.notifyTargets()));

    var three = ConfigFixture.zone(server, "three.example.");
    assertEquals(
        List.of("203.0.113.1:5300 transfer.example.", "203.0.113.2:5300 transfer.example."),
        ConfigFixture.peers(three.primaries()));

    var four = ConfigFixture.zone(server, "four.example.");
    assertEquals(
        "any client with key transfer.example.", ConfigFixture.describe(four.mayTransfer()));
    assertEquals(
        List.of("192.0.2.99 transfer.example."), ConfigFixture.peers(four.notifyTargets()));
    assertTrue(four.notifiesNameServers());

    assertEquals(1, server.keys().size());
    assertEquals("HMAC-SHA512", server.keys().getFirst().key().getAlgorithm());
    var remarks = ConfigFixture.remarks(server);
    assertTrue(remarks.contains("rndc-key. is skipped"), remarks);
    assertTrue(remarks.contains("type forward"), remarks);
    assertTrue(server.remarks().ignoredSettings().containsKey("recursion"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          any;                                      | any client
          none;                                     |
          none; 10.0.0.1;                           |
          10.0.0.1; 10.0.0.2; !{ 10.0.0.1; };       | 10.0.0.2
          10.0.0.1; !{ 10/8; };                     | 10.0.0.1
          !none;                                    | any client
          { none; }; 10.0.0.1;                      | 10.0.0.1
          !any; 10.0.0.1;                           |
          !10.0.0.1; 10.0.0.0/30;                   | 10.0.0.0, 10.0.0.2/31
          10.0.0.0/30; !10.0.0.1;                   | 10.0.0.0/30
          key k; 10.0.0.1;                          | 10.0.0.1; any client with key k.
          !{ !10.0.0.1; any; }; key k;              | 10.0.0.1 with key k.
          !{ !10/8; any; }; !10.128/9; key "K";     | 10.0.0.0/9 with key k.
          near; 10.0.0.9;                           | 10.0.0.9, 192.0.2.0/25
          !near; 192.0.2.0/24;                      | 192.0.2.128/25
          localhost; 10.0.0.1;                      | 10.0.0.1
          !localhost; 10.0.0.1;                     |
          10.0.0.1; !localnets; any;                | 10.0.0.1
          2001:db8::/32; 2001:db8:1::1;             | 2001:db8::/32
          """)
  void theFirstMatchingAclElementDecides(String list, String who) throws IOException {
    config.with(
        "named.conf",
        """
        acl "Near" { !192.0.2.128/25; 192.0.2.0/24; };
        zone "z.example" { type primary; file "z"; allow-transfer { %s }; };
        """
            .formatted(list));
    var zone = config.read("named.conf").zones().getFirst();
    assertEquals(who == null ? "" : who, ConfigFixture.describe(zone.mayTransfer()));
  }

  @Test
  void oneViewCanBeSelectedAsTheDefaultView() throws IOException {
    config.with(
        "named.conf",
        """
        options { allow-transfer { none; }; };
        view "internal" {
          match-clients { 10.0.0.0/8; };
          zone "z.example" { type primary; file "in"; };
          zone "only.example" { type primary; file "only"; allow-transfer { 10.0.0.1; }; };
        };
        view "external" {
          allow-transfer { 192.0.2.53; };
          zone "z.example" { type primary; file "out"; };
          zone "only.example" { in-view "internal"; };
        };
        """);
    var server = config.read("named.conf", "External");
    assertEquals(
        "192.0.2.53",
        ConfigFixture.describe(ConfigFixture.zone(server, "z.example.").mayTransfer()));
    assertEquals(
        "10.0.0.1",
        ConfigFixture.describe(ConfigFixture.zone(server, "only.example.").mayTransfer()));
    assertEquals(List.of(), server.views());
  }

  @Test
  void zonesWithRestrictedQueriesArePrivate() throws IOException {
    config.with(
        "named.conf",
        """
        options { allow-query { localhost; 10.0.0.0/8; }; };
        zone "in.example" { type primary; file "in"; };
        zone "out.example" { type primary; file "out"; allow-query { any; }; };
        """);
    var server = config.read("named.conf");
    var internal = ConfigFixture.zone(server, "in.example.");
    assertTrue(internal.isPrivate());
    assertEquals("10.0.0.0/8", ConfigFixture.describe(internal.mayQuery()));
    assertFalse(ConfigFixture.zone(server, "out.example.").isPrivate());
  }

  @Test
  void updatePolicyRestrictionsArePreserved() throws IOException {
    config.with(
        "named.conf",
        """
        zone "open.example" { type primary; allow-update { key k; 10.0.0.1; }; };
        zone "z.example" {
          type primary;
          update-policy {
            grant acme. name _acme-challenge.z.example. TXT;
            grant dhcp subdomain dyn.z.example. a AAAA;
            grant * self * A;
            grant admin zonesub;
            grant some wildcard *.w.z.example. A;
            deny EXAMPLE.COM krb5-self .;
            grant late subdomain z.example. ANY;
          };
        };
        zone "local.example" { type primary; update-policy local; };
        """);
    var server = config.read("named.conf");
    assertEquals(
        "10.0.0.1; any client with key k.",
        ConfigFixture.describe(
            ConfigFixture.zone(server, "open.example.").updates().unrestricted()));
    assertEquals(
        List.of(
            "any client with key acme.: TXT records of _acme-challenge.z.example. in ",
            "any client with key dhcp.: A, AAAA records of dyn.z.example. and its subdomains in ",
            "any client: A records of the key's name in ",
            "any client with key admin.: z.example. and its subdomains in "),
        ConfigFixture.restrictedUpdates(ConfigFixture.zone(server, "z.example.")));
    assertEquals(
        3,
        server.remarks().messages().keySet().stream()
            .filter(BindConfigTest::isAboutUpdates)
            .count());
    assertTrue(ConfigFixture.zone(server, "local.example.").updates().unrestricted().isNobody());
  }

  private static boolean isAboutUpdates(String remark) {
    return remark.contains("(wildcard)") || remark.contains("after it") || remark.contains("local");
  }

  @Test
  void catalogsAndSignedZonesAreRecognized() throws IOException {
    config.with(
        "named.conf",
        """
        options { catalog-zones { zone "cat.example" default-primaries { 192.0.2.1; }; }; };
        zone "cat.example" { type secondary; primaries { 192.0.2.1; }; };
        zone "signed.example" { type primary; dnssec-policy default; file "signed"; };
        zone "plain.example" { type primary; dnssec-policy "none"; file "plain"; };
        """);
    var server = config.read("named.conf");
    assertTrue(ConfigFixture.zone(server, "cat.example.").isCatalog());
    assertTrue(ConfigFixture.zone(server, "signed.example.").isSigned());
    assertFalse(ConfigFixture.zone(server, "plain.example.").isSigned());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          options { recursion no };           | named.conf:2: missing ';' after the statement that starts on this line
          options { recursion no; };\\n}      | named.conf:3: unexpected '}' without a matching '{'
          zone "a" { type primary;            | named.conf:2: missing '}' for the block that starts on this line
          include "none.conf";                | named.conf:2: cannot read none.conf: no such file on this machine; copy the file here, or run this command on the old server
          include "named.conf";               | named.conf:2: includes are nested more than 20 levels deep: check for files that include each other
          acl a { b; }; acl b { a; }; zone z { type master; allow-transfer { a; }; }; | named.conf:2: circular reference between acl statements
          zone z { type master; allow-transfer { bogus; }; }; | named.conf:2: 'bogus' is neither a network nor the name of an acl statement
          zone z { type slave; masters { bogus; }; }; | named.conf:2: 'bogus' is neither an IP address nor the name of a server list
          zone z { file "z"; };               | named.conf:2: zone z. has no type: add a type option
          /* never ended                      | named.conf:2: the comment that starts on this line is not terminated
          """)
  void errorsAreReportedWithTheirLine(String text, String message) throws IOException {
    config.with("named.conf", "// first\n" + text.replace("\\n", "\n"));
    assertEquals(message, config.errorMessage("named.conf").replaceFirst("^.*/", ""));
  }

  @Test
  void byteOrderMarkAndCrlfAreAccepted() throws IOException {
    var text =
        "\ufeffoptions {\r\n\tnotify no;\r\n};\r\nzone \"z.example\" { type primary; file \"z\"; };\r\n";
    Files.write(directory.resolve("named.conf"), text.getBytes(StandardCharsets.UTF_8));
    assertEquals(4, config.read("named.conf").zones().getFirst().place().line());
  }

  @Test
  @DisabledIfSystemProperty(
      named = "user.name",
      matches = "root",
      disabledReason = "root can read every file")
  void anUnreadableKeyFileIsReported() throws IOException {
    config.with("named.conf", "include \"$DIR/rndc.key\";").with("rndc.key", "");
    var key = directory.resolve("rndc.key");
    assertTrue(key.toFile().setReadable(false, false));

    assertTrue(config.errorMessage("named.conf").contains("permission denied"));
  }

  @Test
  @Tag("slow")
  void debiansDefaultConfigurationHasNoZonesToImport() {
    var file = Path.of("/etc/bind/named.conf");
    assumeTrue(Files.isReadable(file), "BIND is not installed");
    var server = LegacyConfigReader.read(file.toString(), "");
    assertEquals(List.of(), ConfigFixture.names(server));
    assertTrue(server.remarks().ignoredSettings().containsKey("dnssec-validation"));
  }
}
