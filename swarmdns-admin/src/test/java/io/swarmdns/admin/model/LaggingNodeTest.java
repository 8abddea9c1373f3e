package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.SignZoneRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Tests the order between the log of group 0 and the logs of other groups, and jobs that cannot
/// reach another group.
@Tag("slow")
class LaggingNodeTest {
  private ModelCluster cluster;
  private Step step;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster =
        new ModelCluster(
            directory, ClusterCa.found(InstantSource.system()).authority(), SizeThresholds.DEFAULT);
    step = new Step(cluster, new Model(), List.of(), Model.ZONES, 0, new StringBuilder());
    step.at = cluster.node("n1").node;
    ClusterOperations.setUp(step);
    create(Model.BASE, 1, "");
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private void create(String id, int group, String records) throws Exception {
    step.importText(step.at.header(id).setGroup(group), ZoneOperations.apex(1) + records);
  }

  private void setAddress(String address) throws Exception {
    step.edit(
        Model.BASE,
        "operations {operations {set {owner: 'www' type: 'A' records: '" + address + "'}}}");
  }

  private List<String> answer(String name, int type, Model.Client client) throws IOException {
    return cluster.node("n1").query(name, type, client).getSection(Section.ANSWER).stream()
        .map(Record::rdataToString)
        .toList();
  }

  @Test
  void aLeaderWithOldSettingsAcceptsEditsUnlessItLacksTheZonesOwnSettings() throws Exception {
    cluster.holder().node.log.pause();
    ClusterOperations.changePool(step);
    setAddress("192.0.2.1");
    step.call(AdminBlockingStub::signZone, SignZoneRequest.class, "origin: 'a.test.'");
    var refusal = assertThrows(AssertionError.class, () -> setAddress("192.0.2.2"));
    assertTrue(refusal.toString().contains("MOVING"), refusal.toString());
    cluster.holder().node.log.resume();
    setAddress("192.0.2.2");
  }

  @Test
  void aSenderThatStartsFromASnapshotStillRequiresTheZonesSettings() throws Exception {
    cluster.holder().node.log.pause();
    step.call(AdminBlockingStub::signZone, SignZoneRequest.class, "origin: 'a.test.'");
    ClusterOperations.snapshot(step);
    cluster.restart("n1");
    step.at = cluster.node("n1").node;
    var refusal = assertThrows(AssertionError.class, () -> setAddress("192.0.2.2"));
    assertTrue(refusal.toString().contains("MOVING"), refusal.toString());
    cluster.holder().node.log.resume();
    setAddress("192.0.2.2");
  }

  @Test
  void anUpdateThatWasResolvedWithOldViewsDoesNotChangeThePublicZone() throws Exception {
    create(Model.IN_VIEW, 1, "");
    cluster.log(1).elect("n1");
    var lagging = cluster.holder().node.log;
    lagging.pause();
    step.call(
        AdminBlockingStub::putView,
        PutViewRequest.class,
        "view {name: 'office' clients {network: '172.16.0.0/16'}}");
    var update = new Update(Name.fromString(Model.BASE));
    update.add(Name.fromString("secret.a.test."), Type.A, 60, "10.0.0.9");
    var resumed = step.at.context.timer().schedule(lagging::resume, 500, TimeUnit.MILLISECONDS);
    assertEquals(Rcode.NOERROR, cluster.holder().request(update, Model.Client.PARTNER).getRcode());
    resumed.get();
    assertEquals(List.of("10.0.0.9"), answer("secret.a.test.", Type.A, Model.Client.PARTNER));
    assertEquals(List.of(), answer("secret.a.test.", Type.A, Model.Client.OUTSIDE));
  }

  @Test
  void anUnreachableForwardZoneKeepsItsPtrRecordsAndDelaysNoOthers() throws Exception {
    create(Model.OTHER, ModelCluster.LAST_GROUP, "www 60 A 192.0.2.2\n");
    create(Model.REVERSE, 0, "");
    step.edit(
        Model.REVERSE, "operations {operations {ptr_sources {zones: ['a.test.', 'b.test.']}}}");
    cluster.settle("");
    cluster.holder().node.context.served().remove(ModelCluster.LAST_GROUP);
    cluster.restart("n1");
    step.at = cluster.node("n1").node;
    setAddress("192.0.2.1");
    cluster.settle("");
    assertEquals(
        List.of("www.a.test."), answer("1." + Model.REVERSE, Type.PTR, Model.Client.OUTSIDE));
    assertEquals(
        List.of("www.b.test."), answer("2." + Model.REVERSE, Type.PTR, Model.Client.OUTSIDE));
  }
}
