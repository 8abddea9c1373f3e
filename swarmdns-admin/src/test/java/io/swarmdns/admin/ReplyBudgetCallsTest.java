package io.swarmdns.admin;

import static io.swarmdns.admin.AdminRequests.assertCommitted;
import static io.swarmdns.admin.AdminRequests.createZone;
import static io.swarmdns.admin.AdminRequests.edit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.ReplyBudget;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Calls the admin service while the caller's share of a node's [ReplyBudget] is in use.
class ReplyBudgetCallsTest {
  private static final String ZONE = "a.example.";
  private static final ZoneRequest REQUEST = ZoneRequest.newBuilder().setOrigin(ZONE).build();

  @TempDir Path directory;
  private TestNode entry;
  private TestNode holder;

  @BeforeEach
  void start() throws Exception {
    entry = new TestNode(directory.resolve("n1"));
    holder = new TestNode("n2", directory.resolve("n2"), entry);
    holder.hold(2);
    assertCommitted(edit(holder, createZone(ZONE, 2)));
  }

  @AfterEach
  void stop() {
    holder.close();
    entry.close();
  }

  /// A share is a sixth of the heap, and messages count twice.
  private static ReplyBudget.Reservation useShare(TestNode node) {
    var reservation = node.service.replyBudget().open(TestNode.OWNER);
    reservation.add(Runtime.getRuntime().maxMemory() / 12);
    return reservation;
  }

  private static void assertRejected(Executable call) {
    var status = assertThrows(StatusRuntimeException.class, call).getStatus();
    assertEquals(Status.Code.RESOURCE_EXHAUSTED, status.getCode());
    assertTrue(String.valueOf(status.getDescription()).contains("retry later"), status::toString);
  }

  @Test
  void aForwardedReadNeedsMemoryAtTheHolder() {
    try (var _ = useShare(holder)) {
      assertRejected(() -> entry.admin().getZone(REQUEST));
    }
    assertEquals(ZONE, entry.admin().getZone(REQUEST).getOrigin());
  }

  @Test
  void aForwardedReadNeedsMemoryAtTheForwardingNode() {
    try (var _ = useShare(entry)) {
      assertRejected(() -> entry.admin().getZone(REQUEST));
    }
    assertEquals(ZONE, entry.admin().getZone(REQUEST).getOrigin());
  }

  @Test
  void changesAndTheStatusNeedNoMemory() {
    try (var _ = useShare(entry);
        var _ = useShare(holder)) {
      assertCommitted(edit(entry, createZone("b.example.", 2)));
      assertTrue(entry.admin().getStatus(StatusRequest.getDefaultInstance()).getNodesCount() > 0);
    }
  }

  @Test
  void anInProcessCallDoesNotWaitForItsOwnRequest() throws Exception {
    try (var _ = useShare(holder);
        var channel =
            Context.current()
                .withValue(Caller.KEY, TestNode.OWNER)
                .call(() -> AdminChannel.ofCurrentCaller(holder.service, holder.workers))) {
      assertEquals(ZONE, channel.stub().getZone(REQUEST).getOrigin());
    }
  }

  @Test
  void aBatchKeepsTheResultsOfChangesAndReturnsItsReadsToTheClient() {
    var change = createZone("b.example.", 2);
    var batch =
        BatchRequest.newBuilder()
            .addItems(
                BatchItem.newBuilder().setExportZone(ExportRequest.newBuilder().setOrigin(ZONE)))
            .addItems(
                BatchItem.newBuilder()
                    .setEdit(
                        EditRequest.newBuilder()
                            .setChangeset(
                                Changeset.newBuilder()
                                    .setRequestId(holder.requestId())
                                    .addZones(change))))
            .build();
    try (var _ = useShare(holder)) {
      var results = holder.admin().batch(batch);

      assertTrue(results.next().getAskAlone().startsWith("RESOURCE_EXHAUSTED"));
      assertTrue(results.next().getProgressList().stream().anyMatch(EditProgress::hasCommitted));
    }
  }
}
