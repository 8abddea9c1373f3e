package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import org.junit.jupiter.params.provider.ValueSource;

/// Tests reading realistic Knot DNS configurations (`knot.conf`).
class KnotConfigTest {
  private static final String COMMON =
      """
      server:
          listen: [ 0.0.0.0@53, 192.0.2.1@5300 ]   # both
          automatic-acl: on
      key:
        - id: transfer.example
          algorithm: hmac-sha256
          secret: c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=
      remote:
      - id: second
        address: [192.0.2.53, 2001:db8::53@5353]
        key: transfer.example
      - id: third
        address: 192.0.2.54
      - id: up
        address: 203.0.113.1
      remotes:
        - id: both
          remote: [second, third]
      """;

  @TempDir Path directory;
  private ConfigFixture config;

  @BeforeEach
  void start() {
    config = new ConfigFixture(directory);
  }

  @Test
  void templatesApplyUnlessAZoneOverridesThem() throws IOException {
    config
        .with(
            "knot.conf",
            COMMON
                + """
                acl:
                  - id: office
                    address: 198.51.100.0/24
                    action: transfer
                template:
                  - id: default
                    storage: "/var/lib/knot"
                    acl: office
                    notify: both
                  - id: quiet
                    dnssec-signing: on
                include: zones.d/*.conf
                zone:
                  - domain: one.example
                  - domain: "Two.Example."
                    template: quiet
                """)
        .with("zones.d/.hidden.conf", "zone:\n  - domain: hidden.example\n")
        .with(
            "zones.d/more.conf",
            "zone:\n  - domain: three.example\n    master: up\n    notify: third\n    acl: []\n");
    var server = config.read("knot.conf");
    assertEquals(LegacyServer.Software.KNOT, server.program());
    assertEquals(
        List.of("three.example.", "one.example.", "two.example."), ConfigFixture.names(server));
    assertEquals(List.of("0.0.0.0", "192.0.2.1:5300"), ConfigFixture.peers(server.addresses()));

    var one = ConfigFixture.zone(server, "one.example.");
    assertEquals(
        "192.0.2.54, 198.51.100.0/24; 2001:db8::53, 192.0.2.53, 192.0.2.54, 198.51.100.0/24 with"
            + " key transfer.example.",
        ConfigFixture.describe(one.mayTransfer()),
        "automatic-acl allows transfers to the NOTIFY targets");
    assertEquals(
        List.of(
            "192.0.2.53 transfer.example.", "192.0.2.54", "[2001:db8::53]:5353 transfer.example."),
        ConfigFixture.peers(one.notifyTargets()));

    var two = ConfigFixture.zone(server, "two.example.");
    assertTrue(two.isSigned());
    assertTrue(two.mayTransfer().isNobody());

    var three = ConfigFixture.zone(server, "three.example.");
    assertEquals(List.of("203.0.113.1"), ConfigFixture.peers(three.primaries()));
    assertEquals("192.0.2.54", ConfigFixture.describe(three.mayTransfer()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          open             | 10.0.0.0/8
          bad, open        | 10.0.0.0-10.0.0.7 is not in it
          open, bad        | 10.0.0.0/8
          keyed            | 10.0.0.0/8 with key transfer.example.
          nobody, open     |
          queries          |
          queries, open    |
          queries, keyed   | 10.0.0.0/8 with key transfer.example.
          nobody, keyed    |
          typed            | 10.0.0.0/8
          encrypted        |
          remote           | 2001:db8::53, 192.0.2.53 with key transfer.example.
          """)
  void theFirstMatchingAclRuleDecides(String rules, String who) throws IOException {
    config.with(
        "knot.conf",
        COMMON.replace("automatic-acl: on", "automatic-acl: off")
            + """
            remote:
              - id: tls
                address: 10.0.0.1
                tls: True
            acl:
              - id: open
                address: 10.0.0.0/8
                action: [transfer, notify]
              - id: bad
                address: 10.0.0.0-10.0.0.7
                deny: on
              - id: nobody
                action: transfer
                deny: on
              - id: keyed
                address: 10.0.0.0/8
                key: transfer.example
                action: transfer
              - id: queries
                address: 10.0.0.0/8
              - id: typed
                address: 10.0.0.0/8
                action: [Transfer, UPDATE]
                update-type: TXT
              - id: encrypted
                remote: tls
                action: transfer
              - id: remote
                remote: second
                action: transfer
            zone:
              - domain: z.example
                acl: [%s]
            """
                .formatted(rules));
    var may = config.read("knot.conf").zones().getFirst().mayTransfer();
    if (who != null && who.endsWith("is not in it")) {
      assertTrue(
          ConfigFixture.describe(may).startsWith("10.0.0.8/29, 10.0.0.16/28"),
          ConfigFixture.describe(may));
    } else {
      assertEquals(who == null ? "" : who, ConfigFixture.describe(may));
    }
  }

  @Test
  void updateAclRestrictionsArePreserved() throws IOException {
    config.with(
        "knot.conf",
        COMMON
            + """
            acl:
              - id: acme
                key: transfer.example
                action: update
                update-type: TXT
                update-owner: name
                update-owner-match: equal
                update-owner-name: [_acme-challenge, other.example.]
              - id: own
                address: 10.0.0.1
                key: transfer.example
                action: update
                update-owner: key
              - id: all
                address: 10.0.0.0/30
                action: update
            zone:
              - domain: z.example
                acl: [acme, own, all]
            """);
    var zone = config.read("knot.conf").zones().getFirst();
    assertEquals(
        List.of(
            "any client with key transfer.example.: TXT records of"
                + " _acme-challenge.z.example., other.example. in ",
            "10.0.0.1 with key transfer.example.: ANY records of the key's name and its subdomains in "),
        ConfigFixture.restrictedUpdates(zone));
    assertEquals("10.0.0.0/30", ConfigFixture.describe(zone.updates().unrestricted()));
  }

  @Test
  void catalogsAndModulesAreRecognized() throws IOException {
    config.with(
        "knot.conf",
        COMMON
            + """
            zone:
              - domain: cat.example
                master: up
                catalog-role: interpret
              - domain: made.example
                catalog-role: generate
              - domain: live.example
                module: mod-onlinesign
              - domain: secret.example
                module: mod-queryacl/inside
            """);
    var server = config.read("knot.conf");
    assertEquals(List.of("cat.example."), ConfigFixture.names(server));
    assertTrue(server.zones().getFirst().isCatalog());
    assertEquals(
        List.of("live.example.", "made.example.", "secret.example."),
        ConfigFixture.skipped(server, Effect.ZONE));
  }

  /// Reads a configuration with one zone and two ACL rules. In each rule, `; ` separates lines.
  private LegacyServer withRules(String first, String last) throws IOException {
    var text =
        "acl:\n  - id: first; %s\n  - id: last; %s\nzone:\n  - domain: z; acl: [first, last]"
            .formatted(first, last);
    return config.with("knot.conf", COMMON + text.replace("; ", "\n    ")).read("knot.conf");
  }

  @ParameterizedTest
  @CsvSource({"on, true", "ON, true", "true, true", "True, true", "off, false", "FALSE, false"})
  void booleansHaveFourSpellingsInAnyCase(String value, boolean isDenial) throws IOException {
    var server = withRules("action: transfer; deny : " + value, "action: transfer");
    assertEquals(isDenial, server.zones().getFirst().mayTransfer().isNobody());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          update-owner: name; update-owner-match: pattern; update-owner-name: *.a | exactly one label
          update-owner: zone; update-owner-match: SUB                             | without the name
          update-type: [TXT, any]                                                 | whole names
          update-owner: key                                                       | every name
          update-type: NS; deny: on                                               | a denial cannot
          """)
  void updateRulesWithoutAnEquivalentGrantNothing(String rule, String note) throws IOException {
    var server = withRules("action: update; " + rule, "action: transfer");
    var zone = server.zones().getFirst();
    assertEquals(List.of(), ConfigFixture.restrictedUpdates(zone));
    assertTrue(zone.updates().unrestricted().isNobody());
    assertTrue(ConfigFixture.remarks(server).contains(note), ConfigFixture.remarks(server));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1-10.0.0.9, off, false",
    "10.0.0.1-10.0.0.9, on, true",
    "10.0.0.200-10.0.1.9, off, true",
    "::1-::1:9, on, false"
  })
  void rangesThatKnotMatchesDifferentlySkipTheGrants(String range, String deny, boolean isSkipped)
      throws IOException {
    var server =
        withRules("action: transfer; address: " + range + "; deny: " + deny, "action: transfer");
    assertEquals(
        isSkipped ? List.of("z.") : List.of(),
        ConfigFixture.skipped(server, Effect.TRANSFER_GRANTS));
  }

  @Test
  void aPatternWithoutAWildcardMatchesOneName() throws IOException {
    var server =
        withRules(
            "action: update; update-owner: name; update-owner-match: pattern; update-owner-name: a",
            "action: transfer");
    assertEquals(
        List.of("any client: ANY records of a.z. in "),
        ConfigFixture.restrictedUpdates(server.zones().getFirst()));
    assertTrue(ConfigFixture.remarks(server).contains("match only unsigned requests"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zone:\\n  - domain: a; module: mod-synthrecord/pool         | mod-synthrecord   | b.
          zone:\\n  - domain: a; reverse-generate: b                  | reverse-generate  | b.
          zone:\\n  - domain: a; deleg-aware: on                      | deleg-aware       | b.
          template:\\n  - id: t; master: up; dnssec-validation: TRUE\\nzone:\\n  - domain: a; master: up; catalog-template: t | dnssec-validation | b.
          template:\\n  - id: t; master: up; zonemd-verify: on\\nzone:\\n  - domain: a; master: up; catalog-template: t | zonemd-verify | b.
          template:\\n  - id: default; global-module: mod-queryacl/x  | mod-queryacl      |
          server:; future-option: 1                                   | future-option     |
          acl:\\n  - id: x; future-condition: 1                       | future-condition  |
          clear: acl                                                  | clear             |
          template:\\n  - id: t; master: up; module: mod-geoip/x\\nzone:\\n  - domain: a; master: up; catalog-template: t | mod-geoip | b.
          template:\\n  - id: t; master: third\\nzone:\\n  - domain: a; master: up; catalog-template: t | catalog-template | b.
          """)
  void unsupportedSettingsSkipTheirZonesUnlessIgnored(String text, String name, String imported)
      throws IOException {
    var lines = text.replace("\\n", "\n").replace("; ", "\n    ");
    config.with("knot.conf", COMMON + lines + "\nzone:\n  - domain: b\n");
    var server = config.read("knot.conf");
    assertEquals(imported == null ? List.of() : List.of(imported), ConfigFixture.names(server));
    assertTrue(ConfigFixture.remarks(server).contains("--ignore-setting " + name));
    assertEquals(
        List.of(), ConfigFixture.skipped(config.readIgnoring("knot.conf", name), Effect.ZONE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "refresh-jitter: 10",
        "dnssec-metadata-db: timer",
        "deleg-aware: auto",
        "max-zone-size: 1G"
      })
  void theTuningOfOldAndNewVersionsIsHarmless(String setting) throws IOException {
    config.with("knot.conf", COMMON + "zone:\n  - domain: a\n    " + setting + "\n");
    assertEquals(List.of("a."), ConfigFixture.names(config.read("knot.conf")));
  }

  @Test
  void usualProductionSettingsAreHarmless() throws IOException {
    config.with(
        "knot.conf",
        COMMON
            + """
            server:
                user: knot:knot
                identity: ns1
                udp-workers: 4
            log:
              - target: syslog
                quic: debug
            policy:
              - id: modern
                nsec3: on
            mod-rrl:
              - id: default
                rate-limit: 200
            template:
              - id: default
                global-module: [mod-rrl/default, mod-cookies, mod-stats]
                master: up
                zonefile-load: difference-no-serial
                journal-content: all
                semantic-checks: on
                dnssec-policy: modern
            zone:
              - domain: z.example
                master: ""
            """);
    var server = config.read("knot.conf");
    assertEquals(List.of(), ConfigFixture.zone(server, "z.example.").primaries());
    assertTrue(server.remarks().ignoredSettings().containsKey("mod-rrl"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"quic: on", "tls: true"})
  void aZoneWithoutAUsablePrimaryServerIsSkippedByName(String transport) throws IOException {
    var text =
        "remote:\n  - id: r\n    address: ::1\n    %s\nzone:\n  - domain: a\n    master: r"
            .formatted(transport);
    var server = config.with("knot.conf", text).read("knot.conf");
    assertEquals(List.of("a."), ConfigFixture.skipped(server, Effect.ZONE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zone:\\n\\t- domain: a          | knot.conf:2: Knot DNS does not allow tabs for indentation: use spaces
          zone:\\n  - domain a            | knot.conf:2: syntax error: expected a line such as 'domain: example.org'
          zone:\\n  - domain: a\\n    acl: x | knot.conf:3: no acl with id x is defined
          zone:\\n  - domain: a\\n    master: x | knot.conf:3: no remote with id x is defined
          zone:\\n  - domain: a\\n    template: x | knot.conf:3: no template with id x is defined
          zone:\\n  - domain: a\\n    acl: [x, | knot.conf:3: a list must open and close on the same line, as in [one, two]
          zone:\\n  - domain: a\\n    acl: x y | knot.conf:3: multiple values must be enclosed in brackets, as in [one, two]
          acl:\\n  - id: x\\n    deny: yes | knot.conf:3: 'yes' is not valid for deny: use one of on, off, true, false
          acl:\\n  - id: x\\n    address: [] | knot.conf:3: 'address:' requires a value
          include: .                      | knot.conf:1: Knot DNS ignores an included directory: remove this line, or use a pattern such as ./*.conf
          remote:\\n  - id: x\\n    address: ns1\\nzone:\\n  - domain: a\\n    notify: x | knot.conf:2: 'ns1' is not an IP address such as 192.0.2.53
          """)
  void errorsAreReportedWithTheirLine(String text, String message) throws IOException {
    config.with("knot.conf", text.replace("\\n", "\n").replace("\\t", "\t"));
    assertEquals(message, config.errorMessage("knot.conf"));
  }

  @Test
  @Tag("slow")
  void debiansDefaultConfigurationHasNoZonesToImport() {
    var file = Path.of("/etc/knot/knot.conf");
    assumeTrue(Files.isReadable(file), "Knot is not installed");
    var server = LegacyConfigReader.read(file.toString(), "");
    assertEquals(List.of(), ConfigFixture.names(server));
    assertFalse(server.remarks().ignoredSettings().isEmpty());
  }
}
