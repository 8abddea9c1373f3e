package io.swarmdns.authority.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.memory.MemoryAdmission;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitReply;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.UploadRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.StubLog;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the upload of a large zone from a node to the leader and into the replicated log.
final class UploadStreamTest {
  private static final long TIMEOUT_SECONDS = 60;
  private static final DomainName ORIGIN = DomainName.parse("large.test.");

  /// Half of G1's smallest region size. An array of this size or larger occupies whole regions.
  private static final int HUMONGOUS_BYTES = 512 << 10;

  private static final int ARRAY_HEADER_BYTES = 16;

  @TempDir Path directory;
  private final NameHash hasher = new NameHash(5);
  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);
  private final ProposedVersions proposedVersions = new ProposedVersions(store);
  private final GroupState state = new GroupState(store, proposedVersions);
  private final ImmediateLog log = new ImmediateLog();
  private final ExecutorService serial = Executors.newSingleThreadExecutor();
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private Uploader uploader;
  private Server server;
  private ManagedChannel channel;

  /// A log that commits and applies each entry immediately, and records the entry sizes.
  private final class ImmediateLog extends StubLog {
    final List<Integer> sizes = new CopyOnWriteArrayList<>();

    @Override
    public CompletableFuture<Long> propose(byte[] entry) {
      long index = sizes.size();
      sizes.add(entry.length);
      state.apply(1, index, entry);
      return CompletableFuture.completedFuture(index);
    }

    @Override
    public CompletableFuture<Void> broadcastCommit() {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public int entryBytesMax() {
      return 1 << 20;
    }

    @Override
    public void subscribe(LogListener listener) {
      listener.leadershipGained(1);
    }
  }

  @BeforeEach
  void start() throws Exception {
    state.setUploadDirectory(directory.resolve("uploads"));
    var clock = InstantSource.system();
    var parser =
        new ChangesetParser(
            new ZoneTextLoader(hasher, clock), state::deletedSerial, store::serialAfter);
    var editor =
        new Editor(
            state, proposedVersions, log, serial, clock, () -> 7, () -> FeatureLevel.CURRENT);
    var memory = new MemoryAdmission(MemoryMonitor.INSTANCE, List::of);
    uploader = new Uploader(editor, parser, state, hasher, workers, memory);
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(
                new PeerGrpc.PeerImplBase() {
                  @Override
                  public StreamObserver<UploadRequest> upload(StreamObserver<SubmitReply> replies) {
                    return new UploadRequestStream(
                        (ServerCallStreamObserver<SubmitReply>) replies,
                        uploader,
                        header -> header,
                        _ -> Optional.empty());
                  }
                })
            .build()
            .start();
    channel =
        NettyChannelBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort()))
            .usePlaintext()
            .build();
  }

  @AfterEach
  void stop() throws Exception {
    channel.shutdownNow();
    server.shutdownNow();
    assertTrue(server.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    workers.close();
    serial.close();
    state.clear();
  }

  private static SubmitRequest header() {
    return SubmitRequest.newBuilder()
        .setAuthor("test")
        .setAllZonesAllowed(true)
        .setChangeset(
            Changeset.newBuilder()
                .setRequestId(ByteString.copyFromUtf8("sixteen letters!"))
                .addZones(
                    ZoneEdit.newBuilder()
                        .setOrigin(ORIGIN.toString())
                        .setCreate(ZoneText.getDefaultInstance())))
        .build();
  }

  private ZoneVersion zone(int hosts) {
    var text = new StringBuilder("@ 300 SOA ns hostmaster 1 7200 3600 1209600 300\n@ 300 NS ns\n");
    for (int i = 0; i < hosts; i++) {
      text.append("h").append(i).append(" 300 A 192.0.2.1\n");
    }
    byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
    return new ZoneTextLoader(hasher, InstantSource.system())
        .load(
            new TextSource("test", bytes.length, () -> new ByteArrayInputStream(bytes)),
            ZoneId.of(ORIGIN),
            _ -> {})
        .version()
        .orElseThrow();
  }

  private SpoolFile stream(ZoneVersion version) throws Exception {
    var out = ByteString.newOutput();
    CanonicalZoneWriter.write(version, out);
    var file = SpoolFile.in(directory);
    file.append(out.toByteString());
    return file;
  }

  @Test
  void uploadPartsAreNotHumongousAllocations() throws Exception {
    var version = zone(60_000);
    try (var stream = stream(version)) {
      version.release();
      var outcome =
          UploadStream.send(PeerGrpc.newStub(channel), header(), stream)
              .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      assertInstanceOf(EditOutcome.Committed.class, outcome);
      assertEquals(
          1 + (stream.bytes() + Uploader.PART_BYTES - 1) / Uploader.PART_BYTES, log.sizes.size());
    }
    for (int size : log.sizes) {
      assertTrue(size + ARRAY_HEADER_BYTES < HUMONGOUS_BYTES, "an entry of " + size + " bytes");
    }
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      assertEquals(60_002, zone.get().recordCount());
    }
    assertTrue(state.uploads().isEmpty());
    try (var left = Files.list(directory.resolve("uploads"))) {
      assertEquals(List.of(), left.toList());
    }
  }

  @Test
  void theLeaderReusesTheZoneItHasBuilt() throws Exception {
    var version = zone(60_000);
    try (var stream = stream(version)) {
      var outcome = uploader.upload(header(), stream, Optional.of(version));
      version.release();
      assertInstanceOf(EditOutcome.Committed.class, outcome.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }
    try (var zone = store.lease(ZoneId.of(ORIGIN)).orElseThrow()) {
      assertSame(version, zone.get());
      assertEquals(60_002, zone.get().recordCount());
    }
    assertTrue(log.sizes.size() > 1, "the log must still contain the zone for the other nodes");
  }

  @Test
  void anOversizedZoneIsRejectedBeforeUpload() throws Exception {
    var replies = new ArrayList<SubmitReply>();
    var ended = new CompletableFuture<Void>();
    var to =
        PeerGrpc.newStub(channel)
            .upload(
                new StreamObserver<>() {
                  @Override
                  public void onNext(SubmitReply reply) {
                    replies.add(reply);
                  }

                  @Override
                  public void onError(Throwable failure) {
                    ended.completeExceptionally(failure);
                  }

                  @Override
                  public void onCompleted() {
                    ended.complete(null);
                  }
                });
    to.onNext(
        UploadRequest.newBuilder()
            .setHeader(header())
            .setStreamBytes(Uploader.BYTES_MAX + 1)
            .build());
    ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    var refused = replies.getFirst().getRefused();
    assertEquals(Refused.Kind.TOO_LARGE, refused.getKind());
    assertTrue(refused.getProblems(0).getMessage().contains("2048 MiB"), refused.toString());
    assertEquals(List.of(), log.sizes);
  }
}
