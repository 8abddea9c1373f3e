package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Type;

/// Copies zones that have their own pools and steering policies.
class CopiedSteeringTest extends TimedChangesFixture {
  @BeforeEach
  void createPool() throws Exception {
    ctl(0, "pool create web --target 192.0.2.11 --zone a.test");
    ctl(0, "steering create near --default web --zone a.test");
    ctl(0, "record set a.test app POOL web --ttl 30");
    ctl(0, "record set a.test geo STEER near --ttl 30");
  }

  private ImportHeader.Builder header(String from, String to) {
    return cluster.holder().node.header(to).setCopyOf(from).setMustBeNew(true);
  }

  /// Returns the text of the replies, or of the failure.
  private String copy(String from, String to) throws Exception {
    try {
      return cluster.holder().node.importWithProgress(header(from, to), "").toString();
    } catch (ExecutionException | StatusRuntimeException e) {
      return e.toString();
    }
  }

  @Test
  void theCopyHasItsOwnDefinitions() throws Exception {
    ctl(0, "pool create web --target 192.0.2.99");
    long entries = cluster.entryCount();
    var plan = cluster.holder().node.plan(header("a.test.", "b.test."), "").getFirst();
    assertTrue(plan.getSummary().getZoneIsNew(), plan::toString);
    assertMentions(plan.toString(), "pool web, steering policy near");
    assertEquals(entries, cluster.entryCount());

    assertMentions(copy("a.test.", "b.test."), "pool web, steering policy near");
    ctl(0, "zone delete a.test --yes");
    cluster.settle("");

    assertEquals("30 192.0.2.11", answer("app.b.test.", Type.A));
    assertEquals("30 192.0.2.11", answer("geo.b.test.", Type.A));
    assertMentions(ctl(0, "pool list --zone b.test"), "web");
  }

  @Test
  void theCopyOfAnOverlayHasTheDefinitionsOfItsBaseZone() throws Exception {
    ctl(0, "view create office --from 10.0.0.0/8");
    ctl(0, "zone create a.test..office --overlay");
    cluster.settle("");

    assertMentions(copy("a.test..office", "b.test..office"), "committed");

    assertMentions(ctl(0, "pool list --zone b.test..office"), "web");
  }

  @Test
  void aRestrictedPoolStaysRestricted() throws Exception {
    var node = cluster.holder().node;
    var request =
        "restricted {pools {zone: 'a.test.' name: 'own' targets {address: '192.0.2.12'}}}";
    var _ = node.admin().applySteering(ModelCluster.parse(ApplySteeringRequest.class, request));

    copy("a.test.", "b.test.");

    var restricted =
        new SteeringSettings(node.state.settings())
            .ownedBy(ZoneId.parse("b.test.")).stream()
                .filter(setting -> setting.getSteering().getRestricted())
                .map(setting -> SteeringSettings.name(setting.getKey()));
    assertEquals(List.of("own"), restricted.toList());
  }

  @Test
  void anExistingZoneGetsNoDefinitions() throws Exception {
    ctl(0, "zone create b.test --ns ns.example.");
    long entries = cluster.entryCount();
    assertMentions(copy("a.test.", "b.test."), "already exists");
    assertEquals(entries, cluster.entryCount());
  }

  @Test
  void aRejectedCopyLeavesNoDefinitions() throws Exception {
    var label = "x".repeat(60);
    ctl(0, "record set a.test %s.%1$s.%1$s.%1$s A 192.0.2.1".formatted(label));
    assertMentions(copy("a.test.", label + ".test."), "cannot copy");
    assertFalse(ctl(0, "pool list").contains(label));
    assertFalse(ctl(0, "steering list").contains(label));
  }
}
