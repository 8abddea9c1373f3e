package io.swarmdns.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApplySteeringRequest;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.CreateAdminRequest;
import io.swarmdns.proto.DrainTargetsRequest;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.EnrolmentGrpc;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.NameListRequest;
import io.swarmdns.proto.NameListsGrpc;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.PlanPart;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.PutPoolRequest;
import io.swarmdns.proto.PutSteeringPolicyRequest;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SetTargetStateRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.Sockets;
import io.swarmdns.proto.StandingRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SteeringName;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.proto.ZoneDifference;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Probes the permissions of every kind of caller, and compares the results with the tables in the
/// manual.
class PermissionsIT {
  private static final Path MANUAL = Path.of("../docs/reference/permissions.md");
  private static final String OWN_ZONE = "own.example.";
  private static final String OTHER_ZONE = "other.example.";
  private static final String YES = "yes";
  private static final String NO = "no";

  /// Groups the methods of the admin service by the permission that they require. The test fails
  /// until a new method is added to a group.
  private static final Map<String, Set<String>> GROUPS = new LinkedHashMap<>();

  static {
    GROUPS.put("`status`", Set.of("GetStatus", "WatchStatus"));
    GROUPS.put(
        "Read",
        Set.of(
            "ListZones",
            "GetZone",
            "ExportZone",
            "ReadZone",
            "Batch", // ManyZonesIT covers batch items that change zones
            "Search",
            "GetHistory",
            "GetDiff",
            "ListDeletedZones",
            "ListTimedChanges",
            "GetAudit",
            "ListGroups",
            "ListAdmins",
            "GetSockets",
            "GetZoneDefaults",
            "ShowIssuer",
            "ListSecondaries",
            "GetZoneAtSecondaries",
            "GetBackups",
            "GetBackupHistory",
            "ListObjects",
            "GetObject",
            "ListKeys",
            "ListGrants",
            "DecideRight",
            "GetPrimaries",
            "ListCatalogs",
            "GetSigning",
            "ListSigning",
            "CheckSigning",
            "CheckZone",
            "LookUpNames",
            "ListSigningPolicies",
            "ListPools",
            "GetPool",
            "ListSteeringPolicies",
            "GetSteeringPolicy",
            "GetSteeringUses",
            "ExplainSteering",
            "ListViews"));
    GROUPS.put("`stats`", Set.of("GetStatistics"));
    GROUPS.put("`tail`", Set.of("TailQueries", "Doctor", "ExamineNode", "GetTlsCertificate"));
    GROUPS.put(
        "Edit zones",
        Set.of(
            "Edit",
            "PlanEdit",
            "CreateTimedChange",
            "PlanTimedChange",
            "EndTimedChange",
            "PlanTimedChangeEnd",
            "Import",
            "MoveZone",
            "ReleaseZone",
            "PlanRelease",
            "CompareZone",
            "FollowZone",
            "NotifyZone",
            "ChangeMetadata",
            "RefreshZone",
            "PutPool",
            "SetTargetState",
            "DrainTargets",
            "UndrainTargets",
            "DeletePool",
            "PutSteeringPolicy",
            "DeleteSteeringPolicy",
            "ApplySteering",
            "ChangeDelegation",
            "SetZonePrivacy"));
    GROUPS.put("`diff`", Set.of("PlanImport", "CheckPlan"));
    GROUPS.put("`web`", Set.of("CreateLink"));
    GROUPS.put("Decrypt backups", Set.of("GetSavedZoneEpochs", "ExportSavedZone", "ReadSavedZone"));
    GROUPS.put("Drain that node", Set.of("DrainNode", "UndrainNode"));
    GROUPS.put(
        "Administer",
        Set.of(
            "RemoveNode",
            "SetVoters",
            "SpreadZones",
            "RecoverGroup",
            "CreateToken",
            "ListTokens",
            "RevokeToken",
            "CreateAdmin",
            "RevokeAdmin",
            "SetSockets",
            "SetZoneDefaults",
            "ChangeProtection",
            "ExportSettings",
            "ApplySettings",
            "UnreserveZone",
            "FollowPrimaries",
            "FollowCatalog",
            "OfferCatalog",
            "ForgetCatalog",
            "AllowCatalogRemovals",
            "SetCatalogTemplate",
            "SignZone",
            "EndSigning",
            "RollKeys",
            "ResignZone",
            "RequestSignatures",
            "TakeSignatures",
            "ChangeForeignKeys",
            "ConfirmDelegation",
            "ExportZoneKeys",
            "SetSigningPolicy",
            "ReplaceIssuer",
            "RepairKeys",
            "ConfirmClock",
            "RequestTlsCertificate",
            "RenewTlsCertificate",
            "RemoveTlsCertificate",
            "AddSecondary",
            "AppendSecondary",
            "RemoveSecondary",
            "AddRecipient",
            "RemoveRecipient",
            "BackUpNow",
            "DrillBackups",
            "PutKeys",
            "ChangeAutoPrimary",
            "CreateApiKey",
            "ListApiKeys",
            "RevokeApiKey",
            "ShowKey",
            "DeleteKey",
            "SetHmacMd5",
            "PutView",
            "PutViews",
            "DeleteView",
            "AddGrant",
            "RemoveGrants"));
  }

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final List<AutoCloseable> open = new ArrayList<>();

  @Test
  void everyCallBelongsToAGroup() {
    var known = new TreeSet<String>();
    GROUPS.values().forEach(known::addAll);
    var there =
        AdminGrpc.getServiceDescriptor().getMethods().stream()
            .map(MethodDescriptor::getBareMethodName)
            .collect(Collectors.toCollection(TreeSet::new));
    assertEquals(there, known, "add each new admin method to GROUPS");
  }

  @Test
  void permissionsMatchTheManual() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var primary = cluster.found("p");
      var backup = cluster.join(primary, "b", "--role", "backup");
      var witness = cluster.join(primary, "w", "--role", "witness");
      cluster.await("the backup node is ready", backup::isReady);
      cluster.await("the witness is ready", witness::isReady);
      var tables = commands(primary, backup, witness) + "\n" + ports(primary, backup, witness);
      assertFalse(
          tables.contains("not all the same"),
          "methods in one group have different permissions:\n" + tables);
      assertTrue(
          Files.readString(MANUAL).contains(tables),
          () -> "the manual must contain these tables:\n\n" + tables);
      assertTrue(mayFetchNameList(primary, backup));
      assertFalse(mayFetchNameList(primary, witness));
    } finally {
      for (var closing : open) {
        closing.close();
      }
      var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }

  // Commands.

  private String commands(TestNode primary, TestNode backup, TestNode witness) throws Exception {
    var socket = socket(primary);
    var owner = administrator(socket, "olga", Level.OWNER);
    var people = new LinkedHashMap<String, Target>();
    people.put("Owner", at(primary, owner));
    people.put("Editor", at(primary, administrator(socket, "edith", Level.EDITOR)));
    people.put(
        "Editor of some zones", at(primary, administrator(socket, "emil", Level.EDITOR, OWN_ZONE)));
    people.put("Reader", at(primary, administrator(socket, "rita", Level.READER)));
    people.put("Owner, at a backup node", at(backup, owner));
    people.put("Owner, at a witness", at(witness, owner));
    people.put("Primary node's socket", new Target(primary.name(), socket));
    people.put("Backup node's socket", new Target(backup.name(), socket(backup)));
    people.put("Witness's socket", new Target(witness.name(), socket(witness)));
    people.put("Primary node's certificate", at(primary, identity(primary)));
    people.put("Backup node's certificate", at(primary, identity(backup)));
    people.put("Witness's certificate", at(primary, identity(witness)));
    people.put("Anonymous", new Target(primary.name(), anonymousChannel(primary, 0)));
    var table = new Table("Caller", GROUPS.keySet());
    for (var person : people.entrySet()) {
      var cells = new ArrayList<String>();
      for (var group : GROUPS.entrySet()) {
        cells.add(permission(person.getValue(), group.getValue()));
      }
      table.row(person.getKey(), cells);
    }
    return table.text();
  }

  /// A node, and a connection to it.
  private record Target(String node, Channel channel) {}

  private Target at(TestNode node, Identity identity) throws Exception {
    return new Target(node.name(), channels(identity).toAnyNode(port(node, 0)));
  }

  private static HostPort port(TestNode node, int next) {
    var control = HostPort.parse(node.control()).orElseThrow();
    return new HostPort(control.host(), control.port() + next);
  }

  private PeerChannels channels(Identity identity) throws Exception {
    var trust = new ClusterTrust(identity, _ -> false, InstantSource.system());
    var channels = new PeerChannels(trust);
    open.add(channels);
    return channels;
  }

  private static Identity identity(TestNode node) throws Exception {
    return new IdentityDirectory(node.data().resolve("identity")).load();
  }

  private ManagedChannel opened(NettyChannelBuilder builder) {
    var channel = builder.eventLoopGroup(loops).build();
    open.add(channel::shutdownNow);
    return channel;
  }

  private Channel socket(TestNode node) {
    return opened(
        NettyChannelBuilder.forAddress(
                UnixDomainSocketAddress.of(node.data().resolve("admin.sock")))
            .channelType(NioDomainSocketChannel.class)
            .overrideAuthority("localhost")
            .usePlaintext());
  }

  /// A connection without a certificate.
  private Channel anonymousChannel(TestNode node, int next) throws Exception {
    var tls =
        GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
            .trustManager(InsecureTrustManagerFactory.INSTANCE)
            .protocols("TLSv1.3")
            .build();
    var address = port(node, next);
    return opened(
        NettyChannelBuilder.forAddress(address.host(), address.port())
            .channelType(NioSocketChannel.class)
            .overrideAuthority(ClusterTrust.ANY_NODE)
            .sslContext(tls));
  }

  private static Identity administrator(Channel owner, String name, Level level, String... zones)
      throws Exception {
    var keys = Pkcs10Request.newKeys();
    var reply =
        AdminGrpc.newBlockingStub(owner)
            .createAdmin(
                CreateAdminRequest.newBuilder()
                    .setName(name)
                    .setLevel(level)
                    .addAllZones(List.of(zones))
                    .setSigningRequest(ByteString.copyFrom(Pkcs10Request.of(keys)))
                    .build());
    var chain = new ArrayList<X509Certificate>();
    for (var certificate : reply.getCertificateChainList()) {
      chain.add(
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(certificate.toByteArray())));
    }
    return new Identity(keys.getPrivate(), chain, Optional.empty());
  }

  private static String permission(Target asked, Set<String> calls) throws Exception {
    var rights = new LinkedHashMap<String, String>();
    for (var method : AdminGrpc.getServiceDescriptor().getMethods()) {
      if (calls.contains(method.getBareMethodName())) {
        rights.put(method.getBareMethodName(), permission(asked, method));
      }
    }
    var different = new LinkedHashSet<>(rights.values());
    return different.size() == 1 ? different.getFirst() : "not all the same: " + rights;
  }

  private static String permission(Target asked, MethodDescriptor<?, ?> method) throws Exception {
    if (!isAllowed(asked, method, OWN_ZONE)) {
      return NO;
    }
    return isAllowed(asked, method, OTHER_ZONE) ? YES : "their own";
  }

  @SuppressWarnings("unchecked") // a message of the method's own type is sent
  private static boolean isAllowed(Target asked, MethodDescriptor<?, ?> method, String zone)
      throws Exception {
    var requests = (PrototypeMarshaller<?>) method.getRequestMarshaller();
    var empty = (Message) Objects.requireNonNull(requests.getMessagePrototype());
    return AccessProbe.call(
            asked.channel(),
            (MethodDescriptor<Object, Object>) method,
            request(empty, asked.node(), zone))
        .isAllowed();
  }

  /// Builds a harmless request that refers to the given zone or node, if the method has such a
  /// parameter.
  private static Message request(Message empty, String node, String zone) {
    return switch (empty) {
      case NodeRequest _ -> NodeRequest.newBuilder().setNode(node).build();
      case Sockets _ -> Sockets.newBuilder().setGuarded(true).build();
      case EditRequest _ ->
          EditRequest.newBuilder()
              .setChangeset(
                  Changeset.newBuilder()
                      .setRequestId(requestId())
                      .addZones(ZoneEdit.newBuilder().setOrigin(zone).setRemove(true)))
              .build();
      case TimedEditRequest _ ->
          TimedEditRequest.newBuilder()
              .setEdit((EditRequest) request(EditRequest.getDefaultInstance(), node, zone))
              .build();
      case ImportRequest _ ->
          ImportRequest.newBuilder()
              .setHeader(ImportHeader.newBuilder().setOrigin(zone).setRequestId(requestId()))
              .build();
      case PlanPart _ ->
          PlanPart.newBuilder().addZones(ZoneDifference.newBuilder().setOrigin(zone)).build();
      case SteeringName _ -> SteeringName.newBuilder().setName("none").setZone(zone).build();
      case SetTargetStateRequest _ ->
          SetTargetStateRequest.newBuilder().setName("none").setZone(zone).build();
      case DrainTargetsRequest _ ->
          DrainTargetsRequest.newBuilder().addTargets("none").setZone(zone).build();
      case PutPoolRequest _ -> PutPoolRequest.newBuilder().setPool(emptyPool(zone)).build();
      case ApplySteeringRequest _ ->
          ApplySteeringRequest.newBuilder().addPools(emptyPool(zone)).build();
      case PutSteeringPolicyRequest _ ->
          PutSteeringPolicyRequest.newBuilder()
              .setPolicy(SteeringPolicySpec.newBuilder().setName("none").setZone(zone))
              .build();
      default -> {
        var origin = empty.getDescriptorForType().findFieldByName("origin");
        yield origin == null ? empty : empty.toBuilder().setField(origin, zone).build();
      }
    };
  }

  private static PoolSpec emptyPool(String zone) {
    return PoolSpec.newBuilder().setName("none").setZone(zone).build();
  }

  private static ByteString requestId() {
    var id = UUID.randomUUID();
    return ByteString.copyFrom(
        ByteBuffer.allocate(16)
            .putLong(id.getMostSignificantBits())
            .putLong(id.getLeastSignificantBits())
            .flip());
  }

  // Ports.

  private String ports(TestNode primary, TestNode backup, TestNode witness) throws Exception {
    // The DNS and metrics ports require no authentication.
    assertTrue(primary.rcode(OWN_ZONE) >= 0, "DNS");
    assertTrue(primary.isReady(), "metrics and health");
    var table =
        new Table(
            "Client", List.of("swarmctl, 7530", "Changes, 7531", "Log, 7532", "DNS", "Metrics"));
    var administrator = administrator(socket(primary), "otto", Level.OWNER);
    table.row("Administrator", cells(primary, administrator));
    table.row("Primary node", cells(primary, identity(primary)));
    table.row("Backup node", cells(primary, identity(backup)));
    table.row("Witness", cells(primary, identity(witness)));
    table.row(
        "Anonymous",
        List.of(
            control(anonymousChannel(primary, 0)),
            edits(anonymousChannel(primary, 1), "x"),
            log(anonymousChannel(primary, 2), "x"),
            YES,
            YES));
    return table.text();
  }

  private List<String> cells(TestNode at, Identity identity) throws Exception {
    var channels = channels(identity);
    var name = identity.subject().name();
    return List.of(
        control(channels.toAnyNode(port(at, 0))),
        edits(channels.toAnyNode(port(at, 1)), name),
        log(channels.toAnyNode(port(at, 2)), name),
        YES,
        YES);
  }

  private static String control(Channel channel) throws Exception {
    if (AccessProbe.call(
            channel, AdminGrpc.getGetStatusMethod(), StatusRequest.getDefaultInstance())
        .isAllowed()) {
      return YES;
    }
    var question = StandingRequest.getDefaultInstance();
    return AccessProbe.call(channel, EnrolmentGrpc.getStandingMethod(), question).isAllowed()
        ? "to join"
        : NO;
  }

  private static String edits(Channel channel, String name) throws Exception {
    var change = SettingsChange.newBuilder().setAuthor("node " + name).setRequestId(requestId());
    var token = change.clone().addRemove(Settings.key(Kind.TOKEN, "none"));
    var others = AccessProbe.call(channel, PeerGrpc.getChangeSettingsMethod(), token.build());
    if (others.isConnectionRejected()) {
      return NO;
    }
    var files =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SAVED_FILES, name))
            .setSavedGroup(SavedGroup.getDefaultInstance());
    var own = change.setRequestId(requestId()).addSet(files).build();
    assertTrue(AccessProbe.call(channel, PeerGrpc.getChangeSettingsMethod(), own).isAllowed());
    return others.isAllowed() ? YES : "about itself";
  }

  private boolean mayFetchNameList(TestNode holder, TestNode requester) throws Exception {
    var channel = channels(identity(requester)).toAnyNode(port(holder, 1));
    var request = NameListRequest.newBuilder().setZone(OWN_ZONE).build();
    return AccessProbe.call(channel, NameListsGrpc.getListMethod(), request).isAllowed();
  }

  /// Probes the log port by requesting a vote in a Raft group that does not exist.
  private static String log(Channel channel, String name) throws Exception {
    if (vote(channel, PeerIds.of("somebody", 1)).isAllowed()) {
      return YES;
    }
    return vote(channel, PeerIds.of(name, 1)).isAllowed() ? "as itself" : NO;
  }

  private static AccessProbe vote(Channel channel, String peer) throws Exception {
    var method =
        MethodDescriptor.newBuilder(new Bytes(), new Bytes())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("ratis.grpc.RaftServerProtocolService/requestVote")
            .build();
    byte[] name = peer.getBytes(StandardCharsets.US_ASCII);
    // Field 1 of the request describes the sender, and its field 1 is the sender's peer ID.
    var request = new ByteArrayOutputStream();
    request.writeBytes(new byte[] {10, (byte) (name.length + 2), 10, (byte) name.length});
    request.writeBytes(name);
    return AccessProbe.call(channel, method, request.toByteArray());
  }

  /// Passes request bytes through unchanged, and discards the content of replies.
  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      return new byte[0];
    }
  }

  /// A Markdown table in the format of the manual.
  private static final class Table {
    private final List<String> lines = new ArrayList<>();

    Table(String corner, Iterable<String> columns) {
      var head = new ArrayList<String>();
      columns.forEach(head::add);
      row(corner, head);
      row("---", head.stream().map(_ -> "---").toList());
    }

    void row(String first, List<String> cells) {
      lines.add(
          Stream.concat(Stream.of(first), cells.stream())
              .collect(Collectors.joining(" | ", "| ", " |")));
    }

    String text() {
      return String.join("\n", lines) + "\n";
    }
  }
}
