package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.proto.AddRecipientRequest;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.CreateAdminRequest;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DrainTargetsRequest;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.SavedZoneRequest;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.http.HttpRequest;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.xbill.DNS.Rcode;

/// Fills a node with data for [ReplyMemoryIT], mostly up to the limits in `docs/limits.md`.
final class NodeFiller implements AutoCloseable {
  /// The zone that the requests of the test name.
  static final String ZONE = "big.test.";

  static final String SIGNED_ZONE = "signed0.test.";
  static final String SECONDARY_ZONE = "secondary.test.";

  /// The name of the first TSIG key, view, pool, policy and template.
  static final String NAME = "item0";

  private static final int BATCH_ITEMS = 250;
  private static final int DECLARATIONS_PER_CALL = 10_000;

  private final TestNode node;
  private final ApiClient owner;
  private final AdminGrpc.AdminBlockingStub admin;
  private final List<Closeable> sockets = new ArrayList<>();
  private final List<String> secondaries = new ArrayList<>();
  private final SavedZoneRequest.Builder savedZone = SavedZoneRequest.newBuilder().setOrigin(ZONE);

  /// The data is divided, because it does not fit into a heap of 256 MiB together.
  enum DataSet {
    /// Two large replies, for the short test.
    SMALL,
    LARGE_ZONE,
    TIMED_CHANGES,
    MANY_ZONES,
    API_KEYS,
    SETTINGS
  }

  NodeFiller(TestNode node, ApiClient owner, AdminGrpc.AdminBlockingStub admin) {
    this.node = node;
    this.owner = owner;
    this.admin = admin;
  }

  void fill(DataSet data) throws Exception {
    if (data != DataSet.SMALL) {
      var _ = startRefusingServer(TestNode.RESOLVER_PORT);
      addOneOfEachKind();
    }
    switch (data) {
      case SMALL -> {
        importZone(ZONE, textRecords(4_000));
        for (int i = 0; i < 5; i++) {
          importZone("timed" + i + ".test.", "");
          addTimedChanges("timed" + i + ".test.", 20);
        }
      }
      case LARGE_ZONE -> {
        var danglingAliases = new StringBuilder();
        for (int i = 0; i < 100_000; i++) {
          danglingAliases.append("s%d 60 CNAME missing%d\n".formatted(i, i));
        }
        importZone(ZONE, textRecords(10_000) + danglingAliases);
        addHistory(1_000);
      }
      // A zone may have 1,000, but that many changes of the largest size nearly fill the heap.
      case TIMED_CHANGES -> addTimedChanges(ZONE, 400);
      case MANY_ZONES -> {
        batch(21_000, i -> importItem("z" + i + ".test."));
        batch(
            1_000,
            i -> editItem(ZoneEdit.newBuilder().setOrigin("z" + i + ".test.").setRemove(true), ""));
        addSignedZones(1_000);
      }
      // The test has two keys of its own.
      case API_KEYS -> addApiKeys(100_000 - 2);
      case SETTINGS -> {
        addAdministratorsAndTokens(999);
        addTsigKeysAndGrants(10_000);
        addViews(100, 1_000);
        addSteering(400, 8);
        addDrains();
        addSecondaries(100);
      }
    }
    if (data != DataSet.SMALL) {
      backUp();
    }
  }

  /// Gives every reading operation an object to return.
  private void addOneOfEachKind() throws Exception {
    importZone(ZONE, "");
    addTsigKeysAndGrants(1);
    addViews(1, 1);
    addSteering(1, 1);
    addSignedZones(1);
    addSecondaries(1);
    var settings = Declarations.newBuilder();
    settings.addCatalogsBuilder().setOrigin("catalog.test.");
    settings.addCatalogTemplatesBuilder().setName(NAME).getTemplateBuilder().setGroup(0);
    settings.addSigningPoliciesBuilder().setName(NAME).getPolicyBuilder().setTwoKeys(true);
    apply(settings);
    importZone("steered.test.", "shop 60 STEER " + NAME + "\n");
    importZone("viewed.test.." + NAME, "");
    var _ =
        admin.followPrimaries(
            FollowPrimariesRequest.newBuilder()
                .setOrigin(SECONDARY_ZONE)
                .setMustBeNew(true)
                .addAddresses(startRefusingServer(0))
                .build());
  }

  /// Returns the address of a secondary server.
  String secondary() {
    return secondaries.getFirst();
  }

  /// Returns a request for the backup of [#ZONE], with the keys that decrypt the backup.
  SavedZoneRequest savedZone() {
    return savedZone.build();
  }

  String largestBackupObject() throws IOException {
    var vault = new DirectoryVault(node.vault());
    var largest = vault.list("objects/").getFirst();
    for (var object : vault.list("objects/")) {
      largest = vault.size(object) > vault.size(largest) ? object : largest;
    }
    return largest.text();
  }

  private static String largeText(int number) {
    return "\"%04d%s\" ".formatted(number, "a".repeat(246)).repeat(4).strip();
  }

  private static String textRecords(int count) {
    var text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.append("a%d 60 TXT %s\n".formatted(i / 2, largeText(i)));
    }
    return text.toString();
  }

  private static String zoneText(String records) {
    return "@ 60 SOA ns.example.net. kim.example.net. 1 3600 600 864000 60\n"
        + "@ 60 NS ns.example.net.\nwww 60 A 192.0.2.1\n"
        + records;
  }

  void importZone(String zone, String records) throws Exception {
    var request = owner.request("PUT zones/" + zone + "/import");
    var response =
        ApiClient.send(request.PUT(HttpRequest.BodyPublishers.ofString(zoneText(records))));
    assertEquals(2, response.statusCode() / 100, response::body);
  }

  private static BatchItem importItem(String zone) {
    var item = BatchItem.newBuilder();
    item.getImportBuilder()
        .setText(ByteString.copyFromUtf8(zoneText("")))
        .getHeaderBuilder()
        .setOrigin(zone)
        .setRequestId(requestId());
    return item.build();
  }

  private static BatchItem editItem(ZoneEdit.Builder edit, String comment) {
    var item = BatchItem.newBuilder();
    item.getEditBuilder()
        .getChangesetBuilder()
        .setRequestId(requestId())
        .setComment(comment)
        .addZones(edit);
    return item.build();
  }

  private static ByteString requestId() {
    return ByteString.fromHex(UUID.randomUUID().toString().replace("-", ""));
  }

  /// Returns an edit that replaces a TXT RRset with records of 1 kB each.
  static ZoneEdit.Builder textEdit(String zone, String owner, IntStream numbers) {
    var edit = ZoneEdit.newBuilder().setOrigin(zone);
    var rrset = edit.getOperationsBuilder().addOperationsBuilder().getSetBuilder();
    rrset.setOwner(owner).setType("TXT").setTtlSeconds(60);
    numbers.forEach(number -> rrset.addRecords(largeText(number)));
    return edit;
  }

  private void batch(int count, IntFunction<BatchItem> items) {
    for (int start = 0; start < count; start += BATCH_ITEMS) {
      var request = BatchRequest.newBuilder();
      IntStream.range(start, Math.min(count, start + BATCH_ITEMS))
          .mapToObj(items)
          .forEach(request::addItems);
      admin
          .batch(request.build())
          .forEachRemaining(result -> {
            assertEquals("", result.getAskAlone());
            result.getProgressList().forEach(NodeFiller::assertAccepted);
          });
    }
  }

  private static void assertAccepted(EditProgress progress) {
    assertFalse(progress.hasRefused(), progress::toString);
  }

  private void addHistory(int count) {
    batch(
        count,
        i -> editItem(textEdit(ZONE, "changed" + i, IntStream.range(0, 3)), "c".repeat(500)));
  }

  private void addTimedChanges(String zone, int count) {
    for (int i = 0; i < count; i++) {
      var request = TimedEditRequest.newBuilder();
      request.getTimingBuilder().setAtMillis(Instant.now().plus(Duration.ofDays(1)).toEpochMilli());
      request.setEdit(editItem(textEdit(zone, "h" + i, IntStream.range(0, 55)), "").getEdit());
      admin.createTimedChange(request.build()).forEachRemaining(NodeFiller::assertAccepted);
    }
  }

  private void addSignedZones(int count) {
    batch(count, i -> importItem("signed" + i + ".test."));
    declare(
        count,
        (settings, i) ->
            settings.addZonesBuilder().setName("signed" + i + ".test.").setSigned(true));
  }

  private void apply(Declarations.Builder settings) {
    var reply =
        admin.applySettings(ApplySettingsRequest.newBuilder().setSettings(settings).build());
    assertEquals(List.of(), reply.getErrorsList().stream().limit(3).toList());
    assertEquals(List.of(), reply.getFailuresList().stream().limit(3).toList());
  }

  private void declare(int count, ObjIntConsumer<Declarations.Builder> item) {
    for (int start = 0; start < count; start += DECLARATIONS_PER_CALL) {
      var settings = Declarations.newBuilder();
      IntStream.range(start, Math.min(count, start + DECLARATIONS_PER_CALL))
          .forEach(i -> item.accept(settings, i));
      apply(settings);
    }
  }

  private static String address(int number) {
    return "10.%d.%d.%d".formatted(number >> 16, number >> 8 & 255, number & 255);
  }

  private void addTsigKeysAndGrants(int count) {
    declare(
        count,
        (settings, i) ->
            settings
                .addKeysBuilder()
                .setName("item" + i)
                .getSecretBuilder()
                .setValue("%044d".formatted(i)));
    declare(
        count,
        (settings, i) ->
            settings
                .addGrantsBuilder()
                .addVerbs(Grant.Verb.TRANSFER)
                .addKeys("item" + i)
                .addNetworks(address(i))
                .addZones(ZONE));
  }

  private void addApiKeys(int count) {
    declare(
        count,
        (settings, i) -> {
          var key = settings.addApiKeysBuilder();
          key.getKeyBuilder()
              .setName("customer" + i)
              .setLevel(AdminPolicy.Level.EDITOR)
              .addZones("customer" + i + ".test.");
          key.getSecretBuilder().setValue("sha256:%064d".formatted(i));
        });
  }

  /// The founder of the cluster is one more administrator.
  private void addAdministratorsAndTokens(int count) throws Exception {
    var generator = KeyPairGenerator.getInstance("Ed25519");
    for (int i = 0; i < count; i++) {
      var request =
          CreateAdminRequest.newBuilder()
              .setName("admin" + i)
              .setLevel(AdminPolicy.Level.EDITOR)
              .setSigningRequest(
                  ByteString.copyFrom(Pkcs10Request.of(generator.generateKeyPair())));
      IntStream.range(0, 20).forEach(zone -> request.addZones("customer" + zone + ".test."));
      var _ = admin.createAdmin(request.build());
      var _ = admin.createToken(CreateTokenRequest.getDefaultInstance());
    }
  }

  /// One call for each ten views, because the views of a call must fit into one log entry.
  private void addViews(int count, int networksPerView) {
    var settings = Declarations.newBuilder();
    for (int i = 0; i < count; i++) {
      var view = settings.addViewsBuilder().setName("item" + i);
      for (int j = 0; j < networksPerView; j++) {
        view.addClientsBuilder().setNetwork(address(i * networksPerView + j));
      }
      if (i % 10 == 9 || i == count - 1) {
        apply(settings);
        settings.clear();
      }
    }
  }

  /// The pools have no health checks, so the node never contacts their targets.
  private void addSteering(int pools, int policies) {
    var settings = Declarations.newBuilder();
    for (int i = 0; i < pools; i++) {
      var pool = settings.addPoolsBuilder().getPoolBuilder().setName("item" + i);
      pool.setMode(PoolSpec.Mode.WEIGHTED);
      for (int j = 0; j < 100; j++) {
        pool.addTargetsBuilder().setAddress(address(i * 100 + j));
      }
    }
    for (int i = 0; i < policies; i++) {
      var policy = settings.addPoliciesBuilder().getPolicyBuilder().setName("item" + i);
      policy.addDefaultPools(NAME);
      for (int j = 0; j < 255; j++) {
        policy.addRulesBuilder().setMatch("network=" + address(j) + "/32").addPools(NAME);
      }
    }
    apply(settings);
  }

  /// Adds 200 drains for the cluster, and for each of ten zones.
  private void addDrains() {
    batch(10, i -> importItem("drained" + i + ".test."));
    for (int i = 0; i <= 10; i++) {
      var request =
          DrainTargetsRequest.newBuilder()
              .setZone(i == 10 ? "" : "drained" + i + ".test.")
              .setReason("r".repeat(200));
      IntStream.range(0, 200).forEach(target -> request.addTargets(address(target * 100 + 1)));
      var _ = admin.drainTargets(request.build());
    }
  }

  private void addSecondaries(int count) throws IOException {
    while (secondaries.size() < count) {
      secondaries.add(startRefusingServer(0));
    }
    declare(
        count,
        (settings, i) -> {
          var secondary =
              settings.addSecondariesBuilder().setAddress(secondaries.get(i)).addZones(ZONE);
          IntStream.range(1, 1_000)
              .forEach(zone -> secondary.addZones("customer" + zone + ".test."));
        });
  }

  /// Starts a DNS server that refuses every request, so that the node never waits for a timeout.
  ///
  /// @return the server's address and port
  private String startRefusingServer(int port) throws IOException {
    var listener = new ServerSocket();
    sockets.add(listener);
    listener.bind(new InetSocketAddress(node.address(), port));
    var socket = new DatagramSocket(listener.getLocalSocketAddress());
    sockets.add(socket);
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          listener.accept().close();
        }
      } catch (IOException _) {
        // The socket has been closed.
      }
    });
    Thread.startVirtualThread(() -> {
      var message = new byte[1_500];
      try {
        while (true) {
          var packet = new DatagramPacket(message, message.length);
          socket.receive(packet);
          message[2] |= (byte) 0x80; // The QR bit.
          message[3] = Rcode.REFUSED;
          socket.send(packet);
        }
      } catch (IOException _) {
        // The socket has been closed.
      }
    });
    return node.address() + ":" + socket.getLocalPort();
  }

  private void backUp() throws Exception {
    var query = BackupsRequest.getDefaultInstance();
    var identity = BackupIdentity.create(admin.getBackups(query).getSigner(), new SecureRandom());
    var _ =
        admin.addRecipient(
            AddRecipientRequest.newBuilder()
                .setName(NAME)
                .setRecipient(identity.recipient().toString())
                .build());
    node.ctl("backup", "now").mustSucceed();
    var keys = EpochKeys.of(new DirectoryVault(node.vault()), identity);
    for (var epoch : admin.getSavedZoneEpochs(savedZone.build()).getEpochsList()) {
      savedZone.addKeysBuilder().setEpoch(epoch).setKey(keys.open(epoch).key());
    }
  }

  @Override
  public void close() throws IOException {
    for (var socket : sockets) {
      socket.close();
    }
  }
}
