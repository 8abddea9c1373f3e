package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which new zones the zone defaults and the catalog templates sign.
@Tag("slow")
class DefaultSigningTest extends SettingsFilesFixture {
  private static final String NS = " --ns ns.example.net";
  private static final String DNSKEY =
      "@ DNSKEY 257 3 15 l02Woi0iS8Aa25FQkUd9RMzZHJpBoRQwAQEX1SxZJA4=";

  private void signByDefault() throws Exception {
    ctl(0, "dnssec policy strong --algorithm ed25519");
    ctl(0, "zone defaults --sign --policy strong");
  }

  private void assertSigned(String policy, String... zones) throws InterruptedException {
    cluster.settle("");
    for (var id : zones) {
      var keys = cluster.settings().zoneKeys(ZoneId.parse(id));
      assertEquals(Optional.of(policy), keys.map(SignedZone::getPolicy), id);
      try (var zone = cluster.lease(id)) {
        assertTrue(zone.get().isSigned(), id);
      }
      assertFalse(isPending(id), id);
    }
  }

  private void assertUnsigned(String... zones) throws InterruptedException {
    cluster.settle("");
    for (var id : zones) {
      cluster.lease(id).close();
      assertEquals(Optional.empty(), cluster.settings().zoneKeys(ZoneId.parse(id)), id);
    }
  }

  private boolean isPending(String zone) {
    return cluster.settings().get(Kind.PENDING_SIGNING, ZoneId.parse(zone)).isPresent();
  }

  /// Returns the request ID.
  private ByteString importZone(String zone, ImportHeader.Builder header) {
    var node = cluster.holder().node;
    var request = BatchRequest.newBuilder();
    request
        .addItemsBuilder()
        .getImportBuilder()
        .setText(ByteString.copyFromUtf8(ZoneOperations.apex(1)))
        .setHeader(header.setOrigin(zone).setRequestId(node.requestId()));
    node.admin().batch(request.build()).forEachRemaining(_ -> {});
    return header.getRequestId();
  }

  private void setPending(String zone, ByteString request) throws Exception {
    var setting = Setting.newBuilder().setKey(Settings.key(Kind.PENDING_SIGNING, zone));
    setting.getPendingSigningBuilder().setPolicy("strong").addRequestIds(request);
    cluster.holder().node.set(setting.build());
    cluster.runJobs();
    assertTrue(isPending(zone));
  }

  /// Leaves the state of a group whose leader has failed right after it created a zone.
  private void createAndLoseLeader(String zone, int group) throws Exception {
    var request = importZone(zone, ImportHeader.newBuilder().setGroup(group).setSign(false));
    cluster.log(group).elect("failed");
    setPending(zone, request);
  }

  @Test
  void createdImportedAndCopiedZonesAreSignedInEveryGroup() throws Exception {
    ctl(0, "zone create old.test" + NS);
    signByDefault();
    assertMentions(ctl(0, "zone create new.test --dry-run" + NS), "signed by default");
    assertFalse(isPending("new.test"));
    for (int group = 0; group <= ModelCluster.LAST_GROUP; group++) {
      var created = ctl(0, "zone create n%d.test --group %d".formatted(group, group) + NS);
      assertMentions(created, "signed by default");
      ctl(0, "zone import i%d.test ~/dns/a.test.zone --group %d".formatted(group, group));
      ctl(0, "zone copy old.test c%d.test --group %d".formatted(group, group));
      assertSigned("strong", "n" + group + ".test", "i" + group + ".test", "c" + group + ".test");
    }
    zone("old.test", "www A 192.0.2.1");
    ctl(0, "zone import ~/dns/old.test.zone --yes");
    assertUnsigned("old.test");
  }

  @Test
  void anExplicitChoiceWins() throws Exception {
    signByDefault();
    ctl(0, "zone create n.test --no-sign" + NS);
    ctl(0, "zone create f.test --no-sign --file ~/dns/a.test.zone");
    ctl(0, "zone import ~/dns/a.test.zone --no-sign");
    ctl(0, "zone copy a.test c.test --no-sign");
    assertUnsigned("n.test", "f.test", "a.test", "c.test");
    ctl(2, "zone create both.test --sign --no-sign" + NS);

    ctl(0, "zone create s.test --sign" + NS);
    assertSigned("strong", "s.test");
    ctl(0, "zone sign s.test --policy default");
    assertSigned("default", "s.test");
  }

  @Test
  void privateZonesViewsAndSecondaryZonesStayUnsigned() throws Exception {
    signByDefault();
    ctl(0, "zone create p.test --private" + NS);
    zone("q.test", "$PRIVATE");
    ctl(0, "zone import ~/dns/q.test.zone");
    ctl(0, "view create inside --from 10.0.0.0/8");
    ctl(0, "zone create v.test --view inside" + NS);
    cluster.primary.serve("s.test.", ZoneOperations.apex(1));
    ctl(0, "zone create s.test --from " + cluster.primary.address());
    assertUnsigned("p.test", "q.test", "v.test..inside", "s.test");
  }

  @Test
  void aZoneThatArrivesWithDnssecRecordsIsUnchanged() throws Exception {
    signByDefault();
    var signature = "@ RRSIG SOA 15 2 300 20900101000000 20200101000000 3613 signed.test. AAAA";
    zone("signed.test", DNSKEY + "\n" + signature);
    ctl(0, "zone import ~/dns/signed.test.zone");
    zone("k.test", DNSKEY);
    ctl(0, "zone import ~/dns/k.test.zone");
    assertUnsigned("signed.test", "k.test");
    assertFalse(isPending("k.test"));
  }

  @Test
  void undeletedAndRestoredZonesStayUnsigned() throws Exception {
    ctl(0, "zone create old.test" + NS);
    signByDefault();
    ctl(0, "zone delete old.test --yes");
    ctl(0, "zone undelete old.test");

    // `backup restore-zone --as` sends this header for a backup that contains zone files.
    importZone("renamed.test", ImportHeader.newBuilder().setRestoreKeys(false));
    assertUnsigned("old.test", "renamed.test");
  }

  @Test
  void aZoneIsSignedAfterALeaderChangeAndARestart() throws Exception {
    signByDefault();
    createAndLoseLeader("elected.test.", 1);
    cluster.log(1).elect("n1");
    assertSigned("strong", "elected.test");

    createAndLoseLeader("restarted.test.", ModelCluster.LAST_GROUP);
    cluster.restart("n2");
    cluster.log(ModelCluster.LAST_GROUP).elect("n2");
    assertSigned("strong", "restarted.test");
  }

  @Test
  void signingBeforeTheJobUsesThePolicyOfTheDefaults() throws Exception {
    signByDefault();
    createAndLoseLeader("a.test.", 1);
    var _ =
        cluster
            .holder()
            .node
            .admin()
            .signZone(SignZoneRequest.newBuilder().setOrigin("a.test").build());
    cluster.log(1).elect("n2");
    assertSigned("strong", "a.test");
  }

  @Test
  void unsigningBeforeTheJobLeavesTheZoneUnsigned() throws Exception {
    signByDefault();
    createAndLoseLeader("a.test.", 1);
    var request = EndSigningRequest.newBuilder().setOrigin("a.test").build();
    assertEquals(List.of(), cluster.holder().node.admin().endSigning(request).getKeysList());
    cluster.log(1).elect("n2");
    assertUnsigned("a.test");
  }

  @Test
  void aPendingSigningDoesNotApplyToAnotherZoneOfTheSameName() throws Exception {
    signByDefault();
    setPending("b.test.", cluster.holder().node.requestId());
    ctl(0, "zone create b.test --no-sign" + NS);
    assertUnsigned("b.test");
    assertFalse(isPending("b.test"));
  }

  @Test
  void aDsRecordInTheParentZonePreventsSigning() throws Exception {
    zone("a.test", "kid NS ns.example.net.\nkid DS 1 13 2 " + "ab".repeat(32));
    ctl(0, "zone import ~/dns/a.test.zone");
    signByDefault();
    assertMentions(ctl(0, "zone create kid.a.test --dry-run" + NS), "is not signed by default");
    ctl(0, "zone create kid.a.test" + NS);
    assertUnsigned("kid.a.test");
    assertMentions(ctl(0, "audit"), "would match no new key");
    cluster.advanceTo(cluster.hour(1));
    cluster.settle("");
    assertFalse(isPending("kid.a.test"));
  }

  @Test
  void applySignsNewZonesWithoutDrift() throws Exception {
    zone("no.test", "");
    zone("own.test", "");
    settings(
        """
        signing-policies: [{name: strong, algorithm: ed25519}, {name: own}]
        zone-defaults: {sign: true, signing-policy: strong}
        zones:
          - {name: no.test, signed: false}
          - {name: own.test, signed: true, signing-policy: own}
        """);
    assertMentions(diff(6), "signed by default");
    apply(0);
    assertSigned("strong", "a.test");
    assertSigned("own", "own.test");
    assertUnsigned("no.test");
    diff(0);

    zone("later.test", "");
    assertMentions(diff(6), "signed by default");
    apply(0);
    diff(0);
    assertSigned("strong", "a.test", "later.test");
    diff(0);
  }

  @Test
  void aCatalogMemberIsSignedOnlyByTheTemplateOfItsGroup() throws Exception {
    signByDefault();
    ctl(0, "catalog template dnssec-policy-standard --policy default");
    var catalog =
        """
        version TXT 2
        a.zones PTR signed.test.
        group.a.zones TXT dnssec-policy-standard
        b.zones PTR plain.test.
        c.zones PTR strong.test.
        group.c.zones TXT dnssec-policy-strong
        """;
    cluster.primary.serve("catalog.test.", ZoneOperations.apex(1) + catalog);
    for (var member : List.of("signed.test.", "plain.test.", "strong.test.")) {
      cluster.primary.serve(member, ZoneOperations.apex(1));
    }
    ctl(0, "catalog follow catalog.test --from " + cluster.primary.address());
    assertSigned("default", "signed.test");
    assertUnsigned("catalog.test", "plain.test", "strong.test");

    ctl(0, "catalog template dnssec-policy-strong --policy strong");
    assertUnsigned("strong.test");
  }

  @Test
  void theDefaultsNeedAnExistingPolicyAndKeepIt() throws Exception {
    assertMentions(ctl(3, "zone defaults --sign --policy missing"), "missing not found");
    assertMentions(ctl(3, "catalog template t --policy missing"), "missing not found");
    assertMentions(ctl(3, "zone defaults --policy default"), "requires --sign");
    signByDefault();
    ctl(0, "zone defaults" + NS);
    assertMentions(ctl(3, "dnssec policy strong --remove"), "the zone defaults");
    ctl(0, "zone defaults --no-sign");
    ctl(0, "dnssec policy strong --remove");
    ctl(0, "zone create n.test");
    assertUnsigned("n.test");
  }
}
