package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.stub.StreamObserver;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ListSecondariesReply;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.RemoveSecondaryRequest;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondaryStatus;
import io.swarmdns.proto.SecondaryStatus.Contact;
import io.swarmdns.proto.ZoneAtSecondaries;
import io.swarmdns.proto.ZoneAtSecondary;
import io.swarmdns.proto.ZoneRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `swarmctl secondary` and `swarmctl zone notify`.
class SecondaryCommandTest {
  @TempDir Path directory;

  /// A fake admin service with two secondary servers, one of which does not respond.
  private static final class Node extends AdminGrpc.AdminImplBase {
    final List<SecondarySetting> added = new ArrayList<>();
    final List<String> removed = new ArrayList<>();

    @Override
    public void addSecondary(SecondarySetting request, StreamObserver<Done> to) {
      added.add(request);
      respond(to, Done.getDefaultInstance());
    }

    @Override
    public void appendSecondary(SecondarySetting request, StreamObserver<Done> to) {
      respond(to, Done.newBuilder().setAdvice("replaced " + request.getZones(0)).build());
    }

    @Override
    public void removeSecondary(RemoveSecondaryRequest request, StreamObserver<Done> to) {
      removed.add(request.getAddress());
      respond(to, Done.getDefaultInstance());
    }

    @Override
    public void listSecondaries(
        ListSecondariesRequest request, StreamObserver<ListSecondariesReply> to) {
      var reached = status("192.0.2.53:53").setContact(Contact.REACHED);
      var silent =
          status("192.0.2.54:53")
              .setContact(Contact.SILENT_SECONDARY)
              .setZonesBehind(3)
              .setBehindSeconds(90)
              .addExamples("example.org.")
              .setProblem("does not answer");
      var ahead =
          status("192.0.2.55:53").setContact(Contact.REACHED).setZonesBehind(1).setZonesAhead(1);
      respond(
          to,
          ListSecondariesReply.newBuilder()
              .addSecondaries(reached)
              .addSecondaries(silent)
              .addSecondaries(ahead)
              .build());
    }

    private static SecondaryStatus.Builder status(String address) {
      return SecondaryStatus.newBuilder()
          .setSetting(SecondarySetting.newBuilder().setAddress(address));
    }

    @Override
    public void getZoneAtSecondaries(ZoneRequest request, StreamObserver<ZoneAtSecondaries> to) {
      respond(to, atSecondaries(request).build());
    }

    @Override
    public void notifyZone(ZoneRequest request, StreamObserver<ZoneAtSecondaries> to) {
      respond(to, atSecondaries(request).build());
    }

    private static ZoneAtSecondaries.Builder atSecondaries(ZoneRequest request) {
      return ZoneAtSecondaries.newBuilder()
          .setOrigin(request.getOrigin())
          .setSerial(7)
          .addSecondaries(ZoneAtSecondary.newBuilder().setAddress("192.0.2.53:53").setSerial(6))
          .addSecondaries(
              ZoneAtSecondary.newBuilder()
                  .setAddress("192.0.2.54:53")
                  .setUnreachable(true)
                  .setProblem("does not answer"));
    }

    private static <T> void respond(StreamObserver<T> to, T message) {
      to.onNext(message);
      to.onCompleted();
    }
  }

  @Test
  void secondariesAreAddedListedAndRemoved() throws Exception {
    var cluster = new Node();
    Path socket = directory.resolve("admin.sock");
    try (var _ = FakeNode.onSocket(socket, cluster)) {
      var cli = new Cli(directory).socket(socket);
      var add =
          cli.run(
              "secondary",
              "add",
              "192.0.2.53",
              "--key",
              "transfer",
              "--zone",
              "example.org",
              "--zone",
              "example.net");
      assertEquals(0, add.code(), add.err());
      assertEquals("192.0.2.53", cluster.added.getFirst().getAddress());
      assertEquals("transfer", cluster.added.getFirst().getKey());
      assertEquals(
          List.of("example.org.", "example.net."), cluster.added.getFirst().getZonesList());
      assertEquals(0, cli.run("secondary", "add", "--to-ns").code());
      assertEquals("ns", cluster.added.getLast().getAddress());
      assertEquals(
          2, cli.run("secondary", "add").code(), "either an address or --to-ns is required");

      var list = cli.run("secondary", "list").out();
      assertTrue(list.matches("(?s).*192.0.2.53:53 +current.*192.0.2.54:53 +silent.*"), list);
      assertTrue(list.matches("(?s).*192.0.2.55:53 +ahead.*"), list);

      var append = cli.run("secondary", "add", "192.0.2.53", "--append", "--zone", "example.com");
      assertTrue(append.err().contains("replaced example.com."), append.err());
      assertEquals(2, cli.run("secondary", "add", "192.0.2.53", "--append").code());

      assertEquals(0, cli.run("secondary", "remove", "192.0.2.53").code());
      assertEquals(List.of("192.0.2.53"), cluster.removed);
    }
  }

  @Test
  void secondarySerialsAndFailuresAreShown() throws Exception {
    Path socket = directory.resolve("admin.sock");
    try (var _ = FakeNode.onSocket(socket, new Node())) {
      var cli = new Cli(directory).socket(socket);
      var show = cli.run("secondary", "show", "example.org");
      assertEquals(0, show.code());
      assertTrue(show.out().matches("(?s).*192.0.2.53:53 +6 +behind.*"), show.out());
      var notify = cli.run("zone", "notify", "example.org");
      assertEquals(1, notify.code(), "one secondary server does not respond");
      assertTrue(notify.out().matches("(?s).* told.* failed +does not answer.*"), notify.out());

      cli.terminal(80, false);
      assertTrue(
          cli.run("zone", "notify", "example.org")
              .out()
              .matches("(?s).* notified.* unreachable .*"));
      assertTrue(cli.run("secondary", "show", "example.org").out().contains(" unreachable "));
      assertTrue(cli.run("secondary", "list").out().contains(" unreachable "));
      assertTrue(cli.run("secondary", "list", "-o", "json").out().contains("\"silent\""));
    }
  }
}
