package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.stub.StreamObserver;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZonePrivacyReply;
import io.swarmdns.proto.ZonePrivacyRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `swarmctl zone set`, and the options `--private` and `--overlay`.
class PrivateZoneCommandsTest {
  private final Node node = new Node();
  @TempDir Path directory;
  private FakeNode server;
  private Cli cli;

  private static final class Node extends AdminGrpc.AdminImplBase {
    final List<ZoneEdit> edits = new CopyOnWriteArrayList<>();
    volatile boolean isOld;

    @Override
    public void setZonePrivacy(ZonePrivacyRequest request, StreamObserver<ZonePrivacyReply> to) {
      if (isOld) {
        super.setZonePrivacy(request, to);
        return;
      }
      to.onNext(
          ZonePrivacyReply.newBuilder().setChanged(true).addSecondaries("192.0.2.7:53").build());
      to.onCompleted();
    }

    @Override
    public void edit(EditRequest request, StreamObserver<EditProgress> to) {
      edits.addAll(request.getChangeset().getZonesList());
      to.onNext(EditProgress.newBuilder().setCommitted(Committed.getDefaultInstance()).build());
      to.onCompleted();
    }

    @Override
    public StreamObserver<ImportRequest> import_(StreamObserver<EditProgress> to) {
      throw new AssertionError("an older node would create a public zone");
    }
  }

  @BeforeEach
  void start() throws Exception {
    var socket = directory.resolve("admin.sock");
    server = FakeNode.onSocket(socket, node);
    cli = new Cli(directory).socket(socket);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void anOverlayNeedsAViewAndTakesNoContent() {
    assertEquals(2, cli.run("zone", "create", "corp.", "--overlay").code());
    assertEquals(2, cli.run("zone", "create", "corp..lab", "--overlay", "--group", "1").code());
    assertEquals(
        0, cli.run("zone", "create", "corp.", "--view", "lab", "--overlay", "--private").code());
    assertEquals(
        List.of(
            ZoneEdit.newBuilder().setOrigin("corp..lab").setOverlay(true).setPrivate(true).build()),
        node.edits);
  }

  @Test
  void makingAZonePrivateShowsItsCopiesAndHowToGrantQueries() {
    assertEquals(2, cli.run("zone", "set", "corp.").code());
    assertEquals(2, cli.run("zone", "set", "corp.", "--private", "--public").code());

    var run = cli.run("zone", "set", "corp.", "--private");

    assertEquals(
        "corp. is now private\nto allow queries: swarmctl grant query corp. --from NETWORK\n",
        run.out());
    assertTrue(run.err().contains("192.0.2.7:53"), run.err());
  }
}
