package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.proto.SettingKey.Kind;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests which shared objects a directory with `manages` may change. The team owns `a.test`, and
/// another team owns `b.test`.
class TeamScopeTest extends SettingsFilesFixture {
  private static final String TEAM = "manages: [a.test, a.test..mine]\n";
  private static final String MINE = "{name: mine, from: 10.1.0.0/16}";
  private static final String THEIRS = "{name: theirs, from: 10.2.0.0/16}";

  /// Applies the files of the whole cluster, and leaves only the team's zone files.
  private void existing(String settings) throws Exception {
    settings(settings);
    apply(0, "--secrets ~");
    cluster.settle("");
    Files.delete(home.resolve("dns/b.test.zone"));
    Files.deleteIfExists(home.resolve("dns/b.test..theirs.zone"));
  }

  @BeforeEach
  void writeFiles() throws Exception {
    zone("b.test", "");
    Files.writeString(home.resolve("old"), "A".repeat(44));
    Files.writeString(home.resolve("new"), "B".repeat(44));
  }

  private void assertRefused(String line, String reason) throws Exception {
    settings(TEAM + line);
    long entries = cluster.entryCount();
    assertMentions(apply(3, "--secrets ~"), reason);
    assertEquals(entries, cluster.entryCount(), line);
  }

  private void assertApplied(String... lines) throws Exception {
    settings(TEAM + String.join("\n", lines));
    apply(0, "--secrets ~");
  }

  @Test
  void aTeamReplacesOnlyTheSecretsThatNoOtherZoneUses() throws Exception {
    existing(
        """
        keys: [{name: mine, secret-file: old}, {name: theirs, secret-file: old}]
        grants:
          - {allow: update, zones: a.test, keys: mine}
          - {allow: update, zones: b.test, keys: theirs}
        """);
    var before = cluster.settings().get(Kind.TSIG_KEY, "theirs.");

    assertRefused("keys: [{name: theirs, secret-file: new}]", "which 'manages' does not cover");
    assertApplied(
        "keys: [{name: mine, secret-file: new}, {name: theirs, secret-file: old}]",
        "grants: [{allow: update, zones: a.test, keys: mine}]");

    assertEquals(before, cluster.settings().get(Kind.TSIG_KEY, "theirs."));
    diff(0, "--secrets ~");
  }

  @Test
  void aTeamChangesItsOwnViewButNotTheOrderOfOtherViews() throws Exception {
    zone("a.test..mine", "");
    zone("b.test..theirs", "");
    existing("views: [%s, %s]".formatted(THEIRS, MINE));

    assertRefused("views: [%s, %s]".formatted(MINE, THEIRS), "would affect zone b.test..theirs");
    assertRefused(
        "views: [%s, {name: mine, from: 10.1.0.0/16, references: b.test}]".formatted(THEIRS),
        "would affect zone b.test.");
    assertApplied("views: [%s, {name: mine, from: 10.3.0.0/16}]".formatted(THEIRS));
    assertApplied("views: [{name: added, from: 10.4.0.0/16}, %s, %s]".formatted(THEIRS, MINE));
  }

  @Test
  void aTeamChangesOnlyTheSigningPoliciesOfItsOwnZones() throws Exception {
    existing(
        """
        signing-policies: [{name: mine}]
        zones: [{name: a.test, signed: true, signing-policy: mine}, {name: b.test, signed: true}]
        """);

    assertRefused("signing-policies: [{name: default, zsk-days: 50}]", "would affect zone b.test.");
    assertApplied(
        "signing-policies: [{name: mine, zsk-days: 50}]",
        "zones: [{name: a.test, signed: true, signing-policy: mine}]");
  }

  @Test
  void aTeamsCatalogListsOnlyItsOwnZonesBeforeAndAfterTheChange() throws Exception {
    existing("catalogs: [{name: all.a.test, zones: [a.test, b.test]}]");

    for (var catalog :
        List.of("{name: all.a.test, zones: a.test}", "{name: new.a.test, zones: b.test}")) {
      assertRefused("catalogs: [" + catalog + "]", "which 'manages' does not cover");
    }
    assertApplied("catalogs: [{name: new.a.test, zones: a.test}]");
  }

  @Test
  void aTeamPrunesOnlyItsOwnGrants() throws Exception {
    existing(
        """
        grants:
          - {allow: transfer, zones: a.test, from: 192.0.2.1}
          - {allow: transfer, zones: b.test, from: 192.0.2.1}
        """);

    assertApplied();

    var left = cluster.settings().all(Kind.GRANT);
    assertEquals(1, left.size());
    assertEquals(List.of("b.test."), left.getFirst().getGrant().getZonesList());
  }

  @Test
  void aScopeIsEitherTheWholeClusterOrAListOfZones() throws Exception {
    settings("manages: [all, a.test]");
    assertApplyRefused("either 'all' or a list of zones");
  }

  @Test
  void aTeamLeavesTheZoneDefaultsAlone() throws Exception {
    existing("zone-defaults: {ns: ns.example.}");
    var before = cluster.settings().zoneDefaults();

    assertApplied();

    assertEquals(before, cluster.settings().zoneDefaults());
  }
}
