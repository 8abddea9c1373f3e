package io.swarmdns.admin.model;

import static io.swarmdns.admin.model.LimitedAuthor.ACCEPTED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// One import changes the target of an ALIAS record, and adds a second record with that target.
/// [ZoneRequests] compares the warnings of each import with its preview.
class AliasTargetChangeTest {
  private static final String FIRST = ZoneOperations.apex(1) + "first 60 ALIAS www.b.test.\n";
  private static final String BOTH = FIRST + "second 60 ALIAS www.b.test.\n";

  private ModelCluster cluster;
  private ZoneRequests zone;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster =
        new ModelCluster(
            directory, ClusterCa.found(InstantSource.system()).authority(), SizeThresholds.DEFAULT);
    zone = new ZoneRequests(cluster, cluster.node("n1").node, Model.OTHER, 0);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private void change(String before, String after) throws Exception {
    assertEquals(ACCEPTED, zone.importText(before));
    cluster.settle("");
    assertEquals(ACCEPTED, zone.importText(after));
    cluster.runJobs(); // The clock stands still, so the delayed lookups do not run.
  }

  private List<String> addresses() throws IOException {
    var response =
        cluster.holder().query("second.b.test.", Type.A, Model.Client.trustedFor(Model.OTHER));
    return response.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
  }

  @Test
  void aNewTargetIsNotReportedAsMissing() throws Exception {
    change(FIRST, BOTH + "www 60 A 192.0.2.2\n");
    assertEquals(List.of("192.0.2.2"), addresses());
  }

  @Test
  void aNewRecordDoesNotGetTheFormerAddressOfItsTarget() throws Exception {
    change(FIRST + "www 60 A 192.0.2.1\n", BOTH + "www 60 A 192.0.2.2\n");
    assertEquals(List.of("192.0.2.2"), addresses());
  }

  @Test
  void aNewRecordDoesNotGetTheAddressOfADeletedTarget() throws Exception {
    change(FIRST + "www 60 A 192.0.2.1\n", BOTH);
    assertEquals(List.of(), addresses());
  }
}
