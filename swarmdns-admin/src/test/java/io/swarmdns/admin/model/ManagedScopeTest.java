package io.swarmdns.admin.model;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.settings.ZoneReservations;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneDefaults;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

@Tag("slow")
class ManagedScopeTest extends SettingsFilesFixture {
  @Test
  void aRevertUndoesACommitOnlyInsideAStatedScope() throws Exception {
    settings(
        DHCP_GRANT
            +
"""
zone-defaults: {ns: ns.example.}
signing-policies: [{name: hashed, denial: nsec3}]
zones: [{name: a.test, signed: true, signing-policy: hashed, metadata: [{kind: ALLOW-AXFR-FROM, values: 0.0.0.0/0}]}]
""");
    assertMentions(apply(0), "the new zone is public");
    settings("");
    assertMentions(
        apply(0, "--strict"),
        "pruning leaves grants (1), zone-defaults, signing-policies (1), the settings of zone a.test.");
    settings("manages: all\nzones: [{name: a.test, signed: true}]");
    diff(6);
    apply(0);
    diff(0);
    for (var kind : List.of(Kind.GRANT, Kind.SIGNING_POLICY, Kind.ZONE_METADATA)) {
      assertEquals(List.of(), cluster.settings().all(kind));
    }
    assertEquals(ZoneDefaults.getDefaultInstance(), cluster.settings().zoneDefaults());
  }

  @Test
  void whatIsKeptForSafetyIsDrift() throws Exception {
    for (var line :
        List.of(
            "zones: [{name: a.test, protect: %s}]",
            "zone-defaults: {protect: %s}", "zones: [{name: a.test, private: %s}]")) {
      settings("manages: all\n" + line.formatted(true));
      apply(0);
      settings("manages: all");
      apply(0);
      assertMentions(diff(6), "true or false");
      settings("manages: all\n" + line.formatted(false));
      apply(0);
      diff(0);
    }
  }

  @Test
  void aTeamCannotChangeWhatOtherZonesUse() throws Exception {
    zone("b.test", "www 60 POOL web");
    zone("b.test..lab", "");
    settings(
"""
keys: [{name: shared}, {name: own}]
views: [{name: lab, from: 10.0.0.0/8}]
pools: [{name: web, targets: [{address: 192.0.2.1}]}]
grants: [{allow: update, zones: [a.test, b.test], keys: shared}]
""");
    apply(0);
    cluster.settle("");
    Files.delete(home.resolve("dns/b.test.zone"));
    Files.delete(home.resolve("dns/b.test..lab.zone"));
    for (var line :
        List.of(
            "keys: [{name: shared, algorithm: hmac-sha512}]",
            "views: [{name: lab, from: any}]",
            "pools: [{name: web, targets: [{address: 192.0.2.2}]}]",
            "pools: [{name: own, zone: b.test, targets: [{address: 192.0.2.2}]}]",
            "zone-defaults: {protect: true}",
            "catalogs: [{name: list.a.test}]",
            "zones: [{name: b.test, private: true}]",
            "grants: [{allow: transfer, zones: all, from: any}]")) {
      settings("manages: a.test\n" + line);
      assertApplyRefused("'manages'");
    }
    settings("manages: a.test\nkeys: [{name: own, algorithm: hmac-sha512}]\ngrants: []");
    apply(0);
    diff(0);
    assertEquals(2, cluster.settings().all(Kind.TSIG_KEY).size());
    assertEquals(1, cluster.settings().all(Kind.GRANT).size());
  }

  @Test
  void aCustomerCannotStopTheHostersRun() throws Exception {
    settings(
        "pools: []\nzones: [{name: a.test, metadata: [{kind: ALLOW-AXFR-FROM, values: 10.0.0.1}]}, {name: copy.a.test, primaries: {from: '%s'}}]"
            .formatted(cluster.primary.address()));
    apply(0);
    ctl(0, "api-key create customer --zone a.test");
    var customer = cluster.holder().node;
    customer.caller = new Caller.KeyHolder("customer");
    command.caller = customer.caller;
    assertMentions(ctl(3, "zone release copy.a.test"), "level owner");
    var removal = MetadataChange.newBuilder().setOrigin("a.test").setWhole(true).build();
    assertMentions(
        assertThrows(StatusRuntimeException.class, () -> customer.admin().changeMetadata(removal))
            .getMessage(),
        "level owner");
    ctl(0, "zone create own.a.test --ns ns.example.");
    var _ =
        customer
            .admin()
            .applySteering(
                ModelCluster.parse(
                    ApplySteeringRequest.class,
                    "pools {name: 'web' zone: 'own.a.test.' targets {address: '192.0.2.1'}}"));
    ctl(0, "record set own.a.test www POOL web");
    command.caller = new Caller.LocalOwner();
    assertMentions(apply(0), "kept: pool web");
    diff(0);
  }

  @Test
  void aRunThatIsKnownToFailDoesNotStart() throws Exception {
    var pool = "pools: [{name: web, targets: [{address: 192.0.2.1}]}]\n";
    zone("a.test", "www 60 A 192.0.2.1\nshop 60 POOL web");
    settings(pool + "zones: [{name: a.test, locks: www A}]");
    apply(0);
    cluster.settle("");
    zone("a.test", "www 60 A 192.0.2.2\nshop 60 POOL web\nnew 60 A 192.0.2.3");
    settings(pool + DHCP_GRANT);
    diff(6);
    diff(3, "--strict");
    assertApplyRefused("a guard would refuse");
    settings("manages: all");
    assertApplyRefused("still used by zone a.test.");
    // One commit unlocks and edits one record, and adds and locks another.
    settings(pool + "zones: [{name: a.test, locks: new A}]");
    diff(6, "--strict");
    apply(0);
    diff(0);
  }

  @Test
  void aReaderGetsTheOwnersPlanButCannotTestASecret() throws Exception {
    var secret = home.resolve("secret");
    Files.writeString(secret, "A".repeat(44));
    settings("keys: [{name: one, secret-file: secret}]");
    apply(0, "--secrets ~");
    ctl(0, "api-key create reader --level reader");
    ctl(0, "api-key create limited --level reader --zone a.test");
    zone("a.test", "www 60 A 192.0.2.1");
    settings(DHCP_GRANT + "keys: [{name: one, secret-file: secret}]");
    command.caller = new Caller.KeyHolder("limited");
    diff(3);
    command.caller = new Caller.KeyHolder("reader");
    var right = diff(6, "--secrets ~");
    Files.writeString(secret, "B".repeat(44));
    assertEquals(right, diff(6, "--secrets ~"));
    var id = planId();
    assertApplyRefused("level owner");
    command.caller = new Caller.LocalOwner();
    assertMentions(apply(0, "--secrets ~ --if-plan", id), "the secret is replaced");
  }

  @Test
  void anAbandonedReservationRefusesRequestsUntilItIsRemoved() throws Exception {
    settings(
        "manages: all\nviews: [{name: lab, from: any}]\ngrants: [{allow: [update, transfer], zones: a.test, from: 198.51.100.1}]");
    apply(0);
    zone("a.test..lab", "");
    command.gate = _ -> cluster.settings().all(Kind.RESERVED_ZONE).isEmpty();
    apply(3);
    command.gate = _ -> true;
    cluster.restart("n2");
    var axfr = Message.newQuery(Record.newRecord(Name.fromString("a.test."), Type.AXFR, DClass.IN));
    assertEquals(Rcode.REFUSED, cluster.holder().request(axfr, Model.Client.OUTSIDE).getRcode());
    assertFalse(writers.update("a.test.", "pc", "192.0.2.1"));
    assertEquals(
        Rcode.NOERROR,
        cluster.holder().query("a.test.", Type.SOA, Model.Client.OUTSIDE).getRcode());
    long later = cluster.holder().node.context.clock().millis() + Duration.ofHours(1).toMillis();
    assertRaised(
        "zone-reserved", new ZoneReservations(cluster.settings()).warnings(later).toList());
    Files.delete(home.resolve("dns/a.test..lab.zone"));
    assertMentions(diff(6), "swarmctl zone unreserve a.test..lab");
    ctl(0, "zone unreserve a.test..lab");
    diff(0);
    assertTrue(writers.update("a.test.", "pc", "192.0.2.1"));
  }

  @Test
  void removingTheRequirementOfAKeyWidensAccess() throws Exception {
    settings(
        "keys: [{name: one}]\nzones: [{name: a.test, metadata: [{kind: TSIG-ALLOW-DNSUPDATE, values: one}]}]");
    apply(0);
    settings("zones: []");
    assertMentions(diff(6), "[WIDENS ACCESS]");
  }

  @Test
  void aReverseZoneIsPublishedOnlyWithoutPrivateNames() throws Exception {
    var zones = "zones: [{name: a.test, private: %s}, {name: 10.in-addr.arpa, private: %s%s}]";
    var ptr = ", ptr: {from: a.test}";
    command.advancesTime = true;
    zone("a.test", "secret 60 A 10.0.0.1");
    zone("10.in-addr.arpa", "");
    settings(zones.formatted(true, true, ptr));
    apply(0);
    cluster.settle("");
    settings(zones.formatted(true, false, ptr));
    assertApplyRefused("only appear in a private reverse zone");
    settings(zones.formatted(false, false, ptr));
    apply(0);
    cluster.settle("");
    settings(zones.formatted(true, false, ptr));
    assertApplyRefused("only appear in a private reverse zone");
    settings(zones.formatted(true, true, ptr));
    apply(0);
    cluster.settle("");
    settings(zones.formatted(true, false, ""));
    apply(0);
    assertEquals(
        Rcode.NXDOMAIN,
        cluster
            .holder()
            .query("1.0.0.10.in-addr.arpa.", Type.PTR, Model.Client.OUTSIDE)
            .getRcode());
  }

  @Test
  void aFileThatMayContainSettingsStopsTheRun() throws Exception {
    settings("");
    write("zones.json", "{\"zones\": [{\"name\": \"a.test\", \"private\": true}]}");
    assertApplyRefused("lacks the line");
    write("zones.json", "{\"zones\": [{\"file\": \"the output of another program\"}]}");
    write("zones.yaml", "zones: {name: a.test, private: true}");
    assertApplyRefused("zones.yaml looks like");
    write("zones.yaml", "");
    apply(0);
  }

  @Test
  void theRefusalOfAZoneInANewViewIsForeseen() throws Exception {
    zone("a.test", "www 60 A 192.0.2.1");
    settings("zones: [{name: a.test, locks: www A}]");
    apply(0);
    zone("a.test..lab", "");
    settings("views: [{name: lab, from: any}]");
    assertApplyRefused("a guard would refuse");
  }
}
