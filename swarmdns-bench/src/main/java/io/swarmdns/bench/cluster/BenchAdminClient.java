package io.swarmdns.bench.cluster;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.netty.NegotiationType;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.GroupInfo;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.SpreadZonesRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.TextPiece;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A client for one node's admin service, over the node's Unix socket. Connects on first use, and
/// reconnects after the node restarts. Thread-safe; one connection carries at most [#CALLS_MAX]
/// concurrent calls.
public final class BenchAdminClient implements AutoCloseable {
  /// The maximum number of concurrent calls that a node accepts on one connection.
  public static final int CALLS_MAX = 64;

  private static final int PIECE_BYTES = 64 << 10;
  private static final int MESSAGE_MAX_BYTES = 16 << 20;
  private static final long CALL_SECONDS_MAX = 20;
  private static final long START_SECONDS_MAX = 120;
  private static final long START_POLL_MILLIS = 100;
  private static final int LIVE_WAIT_MILLIS = 60_000;
  private static final EventLoopGroup LOOP =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("admin", true), NioIoHandler.newFactory());

  private final ManagedChannel channel;

  /// @param socket the path of the admin socket, which need not exist yet
  public BenchAdminClient(Path socket) {
    channel =
        NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
            .channelType(NioDomainSocketChannel.class)
            .eventLoopGroup(LOOP)
            .overrideAuthority("localhost")
            .negotiationType(NegotiationType.PLAINTEXT)
            .disableRetry()
            .maxInboundMessageSize(MESSAGE_MAX_BYTES)
            .build();
  }

  /// Returns a stub without a deadline.
  AdminBlockingV2Stub stub() {
    return AdminGrpc.newBlockingV2Stub(channel);
  }

  /// Returns a stub with a deadline, for short calls.
  public AdminBlockingV2Stub withDeadline() {
    return stub().withDeadlineAfter(CALL_SECONDS_MAX, TimeUnit.SECONDS);
  }

  /// Makes the next call reconnect immediately. Otherwise gRPC backs off exponentially after failed
  /// connections.
  public void resetBackoff() {
    channel.resetConnectBackoff();
  }

  public SwarmStatus status() throws StatusException {
    return withDeadline().getStatus(StatusRequest.getDefaultInstance());
  }

  public ZoneInfo zone(String origin) throws StatusException {
    return withDeadline().getZone(ZoneRequest.newBuilder().setOrigin(origin).build());
  }

  /// Waits until the admin service of a starting node responds.
  public void awaitStart() throws StatusException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
    while (true) {
      try {
        var _ = status();
        return;
      } catch (StatusException e) {
        if (System.nanoTime() - end > 0) {
          throw e;
        }
        Thread.sleep(START_POLL_MILLIS);
        resetBackoff();
      }
    }
  }

  /// Grants an operation on all zones to all clients in the given network.
  public void grant(Verb verb, String network) throws IOException, InterruptedException {
    var grant = Grant.newBuilder().addVerbs(verb).addNetworks(network).build();
    callWhenSupported(admin -> admin.addGrant(grant));
  }

  /// One call of the admin service.
  @FunctionalInterface
  public interface Call {
    Object invoke(AdminBlockingV2Stub admin) throws StatusException;
  }

  /// Makes a call, and retries the call while it fails with `FAILED_PRECONDITION`. A cluster
  /// rejects calls for newer features until every node has reported that it supports the feature.
  public void callWhenSupported(Call call) throws IOException, InterruptedException {
    Await.until(
        "the cluster accepts the admin call",
        Duration.ofSeconds(CALL_SECONDS_MAX),
        () -> tryCall(call));
  }

  private boolean tryCall(Call call) throws IOException {
    try {
      var _ = call.invoke(withDeadline());
      return true;
    } catch (StatusException e) {
      if (e.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
        return false;
      }
      throw new IOException(e);
    }
  }

  /// Creates a secondary zone with the given primary server. Does not wait for the transfer.
  public void follow(String origin, String primary) throws StatusException {
    var _ =
        withDeadline()
            .followPrimaries(
                FollowPrimariesRequest.newBuilder()
                    .setOrigin(origin)
                    .addAddresses(primary)
                    .setMustBeNew(true)
                    .build());
  }

  /// Creates a token that allows one node to join the cluster.
  public String token() throws StatusException {
    return withDeadline().createToken(CreateTokenRequest.getDefaultInstance()).getToken();
  }

  /// Creates an API key that may edit all zones, and returns its secret.
  public String createApiKey() throws StatusException {
    var key = ApiKey.newBuilder().setName("bench").setLevel(AdminPolicy.Level.EDITOR).build();
    return withDeadline().createApiKey(key).getSecret();
  }

  /// Removes a node from the cluster permanently.
  public void remove(String node) throws StatusException {
    var _ = withDeadline().removeNode(NodeRequest.newBuilder().setNode(node).build());
  }

  /// Makes the cluster distribute new zones over `groups` placement groups, each with `copies`
  /// primary nodes.
  public void spread(int groups, int copies) throws StatusException {
    var _ =
        withDeadline()
            .spreadZones(
                SpreadZonesRequest.newBuilder().setGroups(groups).setCopies(copies).build());
  }

  public List<GroupInfo> groups() throws StatusException {
    return withDeadline().listGroups(ListGroupsRequest.getDefaultInstance()).getGroupsList();
  }

  /// Returns all history entries that the cluster retains for a zone, newest first.
  public List<HistoryEntry> history(String origin) throws StatusException {
    var all = new ArrayList<HistoryEntry>();
    var request = HistoryRequest.newBuilder().setOrigin(origin).setPageSize(1000);
    while (true) {
      var page = withDeadline().getHistory(request.build());
      all.addAll(page.getEntriesList());
      if (!page.getMore() || page.getEntriesCount() == 0) {
        return all;
      }
      request.setBeforeSerial(all.getLast().getSerial());
    }
  }

  /// Exports this node's copy of a zone as zone-file text.
  public String text(String origin) throws StatusException, InterruptedException {
    var call = withDeadline().exportZone(ExportRequest.newBuilder().setOrigin(origin).build());
    var text = new StringBuilder();
    for (TextPiece piece = call.read(); piece != null; piece = call.read()) {
      text.append(piece.getText());
    }
    return text.toString();
  }

  /// Imports a zone from a file and waits until every live node serves the zone.
  ///
  /// @throws IOException if the import is rejected or some live node does not serve the zone in
  ///   time
  public void importZone(String origin, Path file)
      throws IOException, StatusException, InterruptedException {
    var header =
        ImportHeader.newBuilder()
            .setOrigin(origin)
            .setRequestId(RecordEdits.requestId())
            .setWait(Wait.LIVE)
            .setWaitMillis(LIVE_WAIT_MILLIS);
    var call = stub().withDeadlineAfter(10, TimeUnit.MINUTES).import_();
    var upload = Thread.ofVirtual().start(() -> upload(call, header.build(), file));
    EditProgress last = EditProgress.getDefaultInstance();
    for (EditProgress next = call.read(); next != null; next = call.read()) {
      last = next;
    }
    upload.join();
    if (!last.hasLive() || !last.getLive().getAllLive()) {
      throw new IOException(
          "the imported zone "
              + origin
              + " is not served by all nodes; last progress report: "
              + last);
    }
  }

  private static void upload(
      BlockingClientCall<ImportRequest, ?> call, ImportHeader header, Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      boolean open = call.write(ImportRequest.newBuilder().setHeader(header).build());
      for (byte[] piece = in.readNBytes(PIECE_BYTES);
          open && piece.length > 0;
          piece = in.readNBytes(PIECE_BYTES)) {
        open = call.write(ImportRequest.newBuilder().setText(ByteString.copyFrom(piece)).build());
      }
      call.halfClose();
    } catch (IOException | StatusException e) {
      call.cancel("uploading the zone file failed", e);
    } catch (InterruptedException e) {
      call.cancel("interrupted", e);
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
