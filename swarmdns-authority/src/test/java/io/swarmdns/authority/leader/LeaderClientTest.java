package io.swarmdns.authority.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.memory.MemoryAdmission;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.SpoolFile;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.NumberedReply;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ReplyBatch;
import io.swarmdns.proto.SubmitBatch;
import io.swarmdns.proto.SubmitReply;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.UploadRequest;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.StubLog;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests [LeaderClient] on a follower, against a leader with scripted replies.
final class LeaderClientTest {
  private static final long TIMEOUT_SECONDS = 60;
  private static final EditOutcome DONE = new EditOutcome.Committed(7, List.of(), true);
  private static final EditOutcome OVERLOADED =
      new EditOutcome.Rejected(
          ZoneMessages.refused(Refused.Kind.OVERLOADED, Optional.empty(), "much to do"));
  private static final EditOutcome FAILED = new EditOutcome.Unknown("the stream breaks");

  private static final EditOutcome SILENCE = new EditOutcome.Unknown("the leader is frozen");

  private final FollowerLog log = new FollowerLog("b.1");
  private final Semaphore unanswered = new Semaphore(0);
  private final ScriptedLeader script = new ScriptedLeader();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private Server server;
  private ManagedChannel channel;
  private LeaderClient client;

  /// Replies to each changeset with the next scripted outcome. [EditOutcome.Unknown] makes the
  /// stream fail instead, except for [#SILENCE].
  private final class ScriptedLeader extends PeerGrpc.PeerImplBase {
    final ConcurrentLinkedQueue<EditOutcome> outcomes = new ConcurrentLinkedQueue<>();
    final List<String> uploads = new CopyOnWriteArrayList<>();

    @Override
    public StreamObserver<UploadRequest> upload(StreamObserver<SubmitReply> reply) {
      var received = new ByteArrayOutputStream();
      return new StreamObserver<>() {
        @Override
        public void onNext(UploadRequest part) {
          received.writeBytes(part.getStream().toByteArray());
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {
          uploads.add(received.toString(StandardCharsets.UTF_8));
          var outcome = outcomes.remove();
          if (outcome.equals(SILENCE)) {
            unanswered.release();
          } else {
            reply.onNext(SubmitReplies.of(outcome));
            reply.onCompleted();
          }
        }
      };
    }

    @Override
    public StreamObserver<SubmitBatch> submit(StreamObserver<ReplyBatch> replies) {
      return new StreamObserver<>() {
        @Override
        public void onNext(SubmitBatch batch) {
          for (var submit : batch.getSubmitsList()) {
            var outcome = outcomes.remove();
            if (outcome.equals(SILENCE)) {
              unanswered.release();
              continue;
            }
            if (outcome.equals(FAILED)) {
              replies.onError(Status.UNAVAILABLE.asRuntimeException());
              return;
            }
            replies.onNext(
                ReplyBatch.newBuilder()
                    .addReplies(
                        NumberedReply.newBuilder()
                            .setNumber(submit.getNumber())
                            .setReply(SubmitReplies.of(outcome)))
                    .build());
          }
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {
          replies.onCompleted();
        }
      };
    }
  }

  @BeforeEach
  void start() throws Exception {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(script)
            .build()
            .start();
    channel =
        NettyChannelBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort()))
            .usePlaintext()
            .build();
    client = follower();
  }

  /// The client's clock stands still, so no timeout can cause a retry.
  private LeaderClient follower() {
    var hasher = new NameHash(5);
    var store = new ZoneStore(hasher, ZoneValidator.NONE);
    var own = new ProposedVersions(store);
    var state = new GroupState(store, own);
    var clock = InstantSource.system();
    var parser =
        new ChangesetParser(
            new ZoneTextLoader(hasher, clock), state::deletedSerial, store::serialAfter);
    var editor = new Editor(state, own, log, workers, clock, () -> 1, () -> FeatureLevel.CURRENT);
    var memory = new MemoryAdmission(MemoryMonitor.INSTANCE, List::of);
    var uploader = new Uploader(editor, parser, state, hasher, workers, memory);
    var progress =
        new ProgressExchange("a", log, state, new ProgressTracker(), _ -> Optional.empty());
    var here =
        new PeerService(editor, uploader, log, progress, state::settings, Optional::empty, workers);
    return new LeaderClient(
        "a",
        log,
        here,
        uploader,
        _ -> Optional.of(PeerGrpc.newStub(channel)),
        timer,
        workers,
        () -> 0);
  }

  @AfterEach
  void stop() throws InterruptedException {
    channel.shutdownNow();
    server.shutdownNow();
    timer.shutdownNow();
    workers.close();
    assertTrue(server.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    assertEquals(0, script.outcomes.size(), "unused scripted outcomes");
  }

  private EditOutcome outcome(EditOutcome... leaderSays) throws Exception {
    script.outcomes.addAll(List.of(leaderSays));
    return client.submit(SubmitRequest.getDefaultInstance()).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void theLeadersReplyIsTheOutcome() throws Exception {
    assertEquals(DONE, outcome(DONE));
    assertEquals(OVERLOADED, outcome(OVERLOADED));
  }

  @Test
  void belowTheFloorNoEditReachesTheLeader() throws Exception {
    client.setFeatureLevel(() -> FeatureLevel.FLOOR - 1);
    var rejected = assertInstanceOf(EditOutcome.Rejected.class, outcome());
    assertTrue(rejected.text().contains("no changes at feature level 12"), rejected.text());
  }

  @Test
  void anUnknownOutcomeIsRetried() throws Exception {
    assertEquals(DONE, outcome(FAILED, FAILED, DONE));
  }

  @Test
  void overloadAfterAnUnknownOutcomeIsRetried() throws Exception {
    assertEquals(DONE, outcome(FAILED, OVERLOADED, OVERLOADED, DONE));
  }

  @Test
  void anotherLeaderIsFound() throws Exception {
    var toItself = new EditOutcome.NotLeader(Optional.of("b.1"));
    var nobody = new EditOutcome.NotLeader(Optional.empty());
    assertEquals(DONE, outcome(toItself, nobody, DONE));
  }

  @Test
  void anEditIsRetriedAsSoonAsAnotherLeaderIsKnown() throws Exception {
    script.outcomes.addAll(List.of(SILENCE, DONE));
    var outcome = client.submit(SubmitRequest.getDefaultInstance());
    unanswered.acquire();
    log.leader = "c.1";
    assertEquals(DONE, outcome.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  @Test
  void anUploadIsRepeatedInFullForAnotherLeader(@TempDir Path directory) throws Exception {
    script.outcomes.addAll(List.of(SILENCE, DONE));
    try (var zone = SpoolFile.in(directory)) {
      zone.append(ByteString.copyFromUtf8("the zone"));
      var outcome = client.upload(SubmitRequest.getDefaultInstance(), zone, Optional.empty());
      unanswered.acquire();
      log.leader = "c.1";
      assertEquals(DONE, outcome.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }
    assertEquals(List.of("the zone", "the zone"), script.uploads);
  }

  @Test
  void aRedirectedEditStaysWithTheLeaderThatThisNodeLearnsAboutLater() throws Exception {
    script.outcomes.addAll(List.of(new EditOutcome.NotLeader(Optional.of("c.1")), SILENCE, DONE));
    var outcome = client.submit(SubmitRequest.getDefaultInstance());
    unanswered.acquire();
    for (var known : List.of("b.1", "c.1")) {
      log.leader = known;
      Poll.throughout(Duration.ofMillis(200), "the edit waits", () -> !outcome.isDone());
    }
    log.leader = "d.1";
    assertEquals(DONE, outcome.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  /// The log of a follower.
  private static final class FollowerLog extends StubLog {
    private volatile String leader;

    FollowerLog(String leader) {
      this.leader = leader;
    }

    @Override
    public LogStatus status() {
      return new LogStatus(
          LogRole.FOLLOWER,
          Optional.of(leader),
          OptionalLong.of(0),
          1,
          0,
          0,
          -1,
          Set.of(),
          Map.of(),
          new LogHealth.Ok());
    }

    @Override
    public int entryBytesMax() {
      return 1 << 20;
    }

    @Override
    public void subscribe(LogListener listener) {}
  }
}
