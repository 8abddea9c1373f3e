package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.ZONE;
import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.submit.DerivationSubmitter;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.PtrSources;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the replacement of a whole reverse zone that has an automatic PTR record.
class ReverseZoneReplacementTest {
  private static final String REVERSE = "10.in-addr.arpa.";
  private static final ZoneId ID = ZoneId.parse(REVERSE);
  private static final DomainName OWNER = DomainName.parse("1.0.0." + REVERSE);

  @TempDir Path directory;
  private PrivacyCluster cluster;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    cluster = new PrivacyCluster(directory);
    node = cluster.node;
    assertCommitted(edit(node, createZone(REVERSE, 0)));
    var follow = Operation.newBuilder().setPtrSources(PtrSources.newBuilder().addZones("forward."));
    var operations = Operations.newBuilder().addOperations(follow);
    assertCommitted(edit(node, ZoneEdit.newBuilder().setOrigin(REVERSE).setOperations(operations)));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void addAutomaticPtr(RRsetData mark) throws InterruptedException {
    var ptr = new RRsetData(300, List.of(DomainName.parse("host.forward.").wire()));
    var changes =
        List.of(
            new RRsetChange(OWNER, RrType.PTR, null, ptr),
            new RRsetChange(OWNER, AutomaticPtrs.MARK, null, mark));
    assertInstanceOf(
        EditOutcome.Committed.class,
        new DerivationSubmitter(node.context.rootGroup(), node.context.random())
            .submitEncoded(ID, "automatic PTR", "", List.of(changes)));
  }

  @Test
  void aFollowerGetsTheAutomaticRecordsOfALargeImport() throws Exception {
    addAutomaticPtr(AutomaticPtrs.PUBLIC_NAMES);
    cluster.importText(
        node.header(REVERSE), ZONE + "$GENERATE 1-2000 h$ 300 TXT " + "x".repeat(200) + "\n");

    var store = new ZoneStore(node.store.hasher(), ZoneValidator.NONE);
    var follower = new GroupState(store, new ProposedVersions(store));
    follower.clear();
    for (var entry :
        node.rootGroup.log.committedAfter(-1, Long.MAX_VALUE).orElseThrow().entries()) {
      follower.apply(entry.term(), entry.index(), entry.bytes());
    }
    try (var original = node.store.lease(ID).orElseThrow();
        var copy = store.lease(ID).orElseThrow()) {
      assertEquals(original.get().digest(), copy.get().digest());
      assertEquals(List.of(OWNER), AutomaticPtrs.owners(copy.get()));
    } finally {
      follower.clear();
    }
  }

  @Test
  void aZoneThatBecomesASecondaryZoneLosesItsAutomaticRecords() throws Exception {
    cluster.makePrivate(REVERSE);
    addAutomaticPtr(AutomaticPtrs.PRIVATE_NAMES);
    node.admin()
        .followPrimaries(
            FollowPrimariesRequest.newBuilder()
                .setOrigin(REVERSE)
                .addAddresses("127.0.0.1:1")
                .build());

    byte[] text = ZONE.getBytes(StandardCharsets.UTF_8);
    var source = new TextSource("text", text.length, () -> new ByteArrayInputStream(text));
    var next = node.loader.load(source, ID, _ -> {}).version().orElseThrow();
    var group = node.context.rootGroup();
    var names = new ZoneNameRegistry(group, group, node.context.settings());
    try (var base = node.store.lease(ID).orElseThrow()) {
      assertInstanceOf(
          EditOutcome.Committed.class,
          new TransferSubmitter(group, names, node.context.random(), List.of())
              .replace("primary", "AXFR", Optional.of(base.get()), next));
    } finally {
      next.release();
    }
    try (var zone = node.store.lease(ID).orElseThrow()) {
      assertEquals(List.of(), AutomaticPtrs.sources(zone.get()));
      assertEquals(List.of(), node.store.types(ID, OWNER));
    }
  }
}
