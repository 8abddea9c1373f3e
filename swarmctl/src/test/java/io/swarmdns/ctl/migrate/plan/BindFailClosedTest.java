package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.migrate.UpdateAcl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that no part of a BIND configuration that restricts access is lost in an import.
class BindFailClosedTest {
  private static final String FILE = "named.conf";

  @TempDir Path directory;

  private ConfigFixture config(String text) throws IOException {
    return new ConfigFixture(directory).with(FILE, text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          blackhole       | options { blackhole { 10.0.0.1; }; };                          |
          allow-query-on  | options { allow-query-on { 10.0.0.1; }; };                     |
          allow-query-on  |                                                                | allow-query-on { 10.0.0.1; };
          allow-query     | options { allow-query { 10/8; }; catalog-zones { zone z; }; }; | allow-query { any; };
          allow-new-zones | options { allow-new-zones true; };                             |
          response-policy | options { response-policy { zone rpz; } recursive-only no; };  |
          plugin          | plugin query "filter-aaaa.so" { filter-aaaa-on-v4 yes; };      |
          future-option   |                                                                | future-option 1 2;
          """)
  void anUnsupportedSettingSkipsTheZoneUnlessItIsIgnored(String name, String global, String own)
      throws IOException {
    var config =
        config(
            "%s zone z { type primary; %s };"
                .formatted(global == null ? "" : global, own == null ? "" : own));
    var server = config.read(FILE);
    assertEquals(List.of(), ConfigFixture.names(server));
    assertEquals(List.of("z."), ConfigFixture.skipped(server, Effect.ZONE));
    assertTrue(ConfigFixture.remarks(server).contains("--ignore-setting " + name));
    assertEquals(List.of("z."), ConfigFixture.names(config.readIgnoring(FILE, name)));
  }

  @Test
  void ignoredRestrictionsStillLimitTheGrants() throws IOException {
    var config =
        config(
            """
            options { blackhole { 10.0.0.1; }; allow-query { 10.0.0.0/30; }; };
            zone z { type primary; allow-transfer { 10.0.0.0/31; }; allow-update { any; }; };
            """);
    var zone = config.readIgnoring(FILE, "blackhole").zones().getFirst();
    assertEquals("10.0.0.0", ConfigFixture.describe(zone.mayTransfer()));
    assertEquals("10.0.0.0, 10.0.0.2/31", ConfigFixture.describe(zone.updates().unrestricted()));
  }

  @Test
  void usualProductionOptionsAreHarmless() throws IOException {
    var config =
        config(
            """
            logging { channel main { file "log" versions 3 size 5m; }; category default { main; }; };
            statistics-channels { inet 127.0.0.1 port 8053 allow { localhost; }; };
            acl blackhole { none; };
            options {
              listen-on port 53 { any; }; listen-on port 443 tls server http default { any; };
              recursion no; allow-recursion { none; }; allow-query-cache { none; };
              allow-query { any; }; allow-query-on { any; }; blackhole { blackhole; };
              allow-new-zones no; version none; server-id hostname; minimal-responses yes;
              rate-limit { responses-per-second 10; }; check-names primary warn;
              query-source address * port *; transfer-source 192.0.2.1 port 53; prefetch 2 9;
              deny-answer-aliases { "z"; } except-from { "y"; }; dnssec-validation auto;
              dump-file "dump"; managed-keys-directory "keys"; tcp-clients 1000;
            };
            zone "bind" CH { type primary; allow-query { none; }; };
            zone z IN { type primary; masterfile-format raw; key-directory "keys"; };
            """);
    var server = config.read(FILE);
    assertEquals(List.of("z."), ConfigFixture.names(server));
    assertEquals(List.of(), ConfigFixture.skipped(server, Effect.ZONE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          options { allow-recursion { none; } allow-query { 10/8; }; };            | before 'allow-query'
          options { recursion no allow-query { 10/8; }; };                         | before 'allow-query'
          options { recursion no port 5300; };                                     | before 'port'
          options { check-names primary warn blackhole { 10/8; }; };               | before 'blackhole'
          options { response-padding { any; } block-size 468 blackhole { any; }; }; | before 'blackhole'
          options { catalog-zones { zone a zone b; }; };                           | before 'zone'
          zone a { type primary; } zone b { type primary; };                       | before 'zone'
          view v { zone a { type primary; file "a" allow-query { none; }; }; };    | before 'allow-query'
          include "a" include "b";                                                 | before 'include'
          zone a { type secondary; primaries { 10.0.0.1 10.0.0.2; }; };            | before '10.0.0.2'
          zone a { type primary; update-policy { grant k zonesub deny l zonesub; }; }; | before 'deny'
          zone a { type primary; allow-transfer { !10.0.0.1 !10.0.0.2; any; }; };  | between the elements
          zone a { type primary; allow-transfer { !{ 10/8; } { any; }; }; };       | between the elements
          """)
  void aMissingSemicolonIsAnError(String text, String message) throws IOException {
    var error = config(text).errorMessage(FILE);
    assertTrue(error.startsWith("named.conf:1: missing ';' " + message), error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sig0checks-quota 1",
        "sig0checks-quota-exempt { 10/8; }",
        "sig0key-checks-limit 16",
        "max-validations-per-fetch 16",
        "allow-proxy { none; }",
        "allow-proxy-on { any; }",
        "notify-cfg CDS { notify yes; }",
        "root-delegation-only exclude { \"de\"; }",
        "tkey-dhkey \"k\" 1",
        "use-ixfr yes"
      })
  void theTuningOfOldAndNewVersionsIsHarmless(String option) throws IOException {
    var server = config("options { " + option + "; }; zone z { type primary; };").read(FILE);
    assertEquals(List.of("z."), ConfigFixture.names(server));
    assertEquals(List.of(), ConfigFixture.skipped(server, Effect.TRANSFER_GRANTS));
  }

  @Test
  void theProxyProtocolSkipsOnlyTheGrants() throws IOException {
    var server = config("options { allow-proxy { 10/8; }; }; zone z { type primary; };").read(FILE);
    assertEquals(List.of("z."), ConfigFixture.names(server));
    assertEquals(List.of("z."), ConfigFixture.skipped(server, Effect.TRANSFER_GRANTS));
  }

  @Test
  void aTemplateRanksBetweenTheZoneAndItsView() throws IOException {
    var server =
        config(
                """
                template base { type primary; allow-query { 10/8; }; };
                template derived { template base; allow-transfer { 10.0.0.1; }; };
                template odd { type primary; future-option 1; };
                view v {
                  allow-query { any; };
                  zone a { template derived; };
                  zone b { template derived; allow-transfer { 10.0.0.2; }; };
                  zone c { template odd; };
                };
                """)
            .read(FILE, "v");
    assertEquals(List.of("c."), ConfigFixture.skipped(server, Effect.ZONE));
    assertEquals("10.0.0.0/8", ConfigFixture.describe(ConfigFixture.zone(server, "a.").mayQuery()));
    assertEquals(
        List.of("10.0.0.1", "10.0.0.2"),
        server.zones().stream().map(zone -> ConfigFixture.describe(zone.mayTransfer())).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          template other { };                                    | no template named t
          template t { template t; };                            | used twice
          template t { }; template t { };                        | defined twice
          template t { type primary allow-query { none; }; };    | missing ';'
          """)
  void anInvalidTemplateIsAnError(String templates, String message) throws IOException {
    var error = config(templates + " zone z { template t; };").errorMessage(FILE);
    assertTrue(error.contains(message), error);
  }

  @Test
  void theGlobalPortIsTheDefaultForRemoteServers() throws IOException {
    var config =
        config(
            """
            options { port 5300; also-notify { 192.0.2.53; }; };
            primaries inner { 192.0.2.3; };
            primaries outer port 5353 { inner; };
            zone z { type secondary; primaries { 192.0.2.1; 192.0.2.2 port 53; outer; }; };
            """);
    var zone = config.read(FILE).zones().getFirst();
    assertEquals(
        List.of("192.0.2.1:5300", "192.0.2.2", "192.0.2.3:5353"),
        ConfigFixture.peers(zone.primaries()));
    assertEquals(List.of("192.0.2.53:5300"), ConfigFixture.peers(zone.notifyTargets()));
  }

  @ParameterizedTest
  @CsvSource({"dnssec-policy default", "inline-signing true"})
  void aSecondaryZoneThatBindSignsIsTransferredFromBind(String option) throws IOException {
    var config =
        config(
            """
            options { allow-update { any; }; };
            zone z { type secondary; primaries { 192.0.2.1; }; %s; };
            """
                .formatted(option));
    var zone = config.read(FILE).zones().getFirst();
    assertTrue(zone.isSigned());
    assertEquals(List.of(), zone.primaries());
    assertEquals(UpdateAcl.NONE, zone.updates());
  }

  @Test
  void theClientsOfAnEarlierViewGetNoGrants() throws IOException {
    var config =
        config(
            """
            view chaos CH { };
            view resolver { match-recursive-only yes; };
            view office { match-clients { 10.0.0.0/9; }; };
            view world { zone z { type primary; allow-transfer { 10/8; }; }; };
            """);
    var zone = config.read(FILE, "world").zones().getFirst();
    assertEquals("10.128.0.0/9", ConfigFixture.describe(zone.mayTransfer()));
  }

  @ParameterizedTest
  @CsvSource({"match-clients, localnets", "match-destinations, 10.0.0.1"})
  void aViewThatCannotBeEvaluatedSkipsTheZones(String option, String element) throws IOException {
    var config =
        config(
            "view office { %s { %s; }; }; view world { zone z { type primary; }; };"
                .formatted(option, element));
    var server = config.read(FILE, "world");
    assertEquals(List.of("z."), ConfigFixture.skipped(server, Effect.ZONE));
    assertTrue(ConfigFixture.remarks(server).contains("--ignore-setting " + option));
  }

  @Test
  void aLaterViewThatSharesAZoneAddsNoClients() throws IOException {
    var config =
        config(
            """
            view a { match-clients { 10/8; }; zone z { type primary; allow-transfer { any; }; }; };
            view b { match-clients { localnets; }; zone z { type primary; }; };
            view c { zone z { in-view a; }; };
            """);
    var zone = config.read(FILE, "a").zones().getFirst();
    assertEquals("10.0.0.0/8", ConfigFixture.describe(zone.viewClients()));
  }

  @Test
  void aSharedZoneHasTheQueryRestrictionsOfTheViewThatDefinesIt() throws IOException {
    var config =
        config(
            """
            view a { match-clients { 10/8; }; allow-query { 10/7; }; zone z { type primary; }; };
            view b { allow-query { 192.0.2.0/24; }; zone z { in-view a; }; };
            """);
    var zone = config.read(FILE, "b").zones().getFirst();
    assertEquals("10.0.0.0/7", ConfigFixture.describe(zone.mayQuery()));
  }
}
