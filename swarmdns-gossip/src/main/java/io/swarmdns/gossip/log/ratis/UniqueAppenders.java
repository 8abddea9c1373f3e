package io.swarmdns.gossip.log.ratis;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.StreamSupport;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;

/// Ratis over gRPC, with one appender of the log for each follower.
///
/// Ratis makes two for a member that has a vote in one of the two lists of members and none in the
/// other: whoever becomes the leader in the middle of a promotion or a demotion. It notices that,
/// and ends the election that was won: the node says that it leads, does not, and keeps everybody
/// else from it, for ever. Here the appender that was made first steps aside, under another id, for
/// the one whose progress Ratis counts; it goes when the change is through.
public final class UniqueAppenders extends GrpcFactory {
  /// How Ratis finds this class: by the type's name, which is the type's class.
  public static final class Type implements RpcType {
    @Override
    public String name() {
      return getClass().getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return new UniqueAppenders(parameters);
    }
  }

  /// Between the beginnings of two attempts to give a follower a snapshot.
  private static final Duration SNAPSHOT_PAUSE = Duration.ofSeconds(1);

  /// Those made and not started, by the leadership's group and the follower.
  private final Map<Follower, Appender> waiting = new ConcurrentHashMap<>();

  private final Parameters parameters;

  /// What the appenders send by; Ratis insists on its own class there.
  private volatile @Nullable GrpcServicesImpl services;

  private record Follower(RaftGroupId group, RaftPeerId id) {}

  private UniqueAppenders(Parameters parameters) {
    super(parameters);
    this.parameters = parameters;
  }

  @Override
  public GrpcServices newRaftServerRpc(RaftServer server) {
    var own = super.newRaftServerRpc(server);
    services = (GrpcServicesImpl) own;
    PeerAddresses.attach(parameters, ((GrpcServicesImpl) own)::getProxies);
    return VoteRequester.of(parameters, own);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a leadership is itself and nothing else
  public LogAppender newLogAppender(
      RaftServer.Division server, LeaderState state, FollowerInfo follower) {
    var appender = new Appender(server, state, follower);
    var first = waiting.put(appender.key(), appender);
    if (first != null && first.getLeaderState() == state) {
      first.supersede();
    }
    return appender;
  }

  private void started(Appender appender) {
    waiting.remove(appender.key(), appender);
  }

  private final class Appender extends CoalescingAppender {
    private volatile boolean superseded;
    private long snapshotNanos = System.nanoTime() - SNAPSHOT_PAUSE.toNanos();

    Appender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
      super(server, state, follower);
    }

    @Override
    public GrpcServicesImpl getServerRpc() {
      return Objects.requireNonNull(services);
    }

    Follower key() {
      return new Follower(getServer().getMemberId().getGroupId(), getFollower().getId());
    }

    void supersede() {
      superseded = true;
    }

    /// Of a member that there is none of, so that this appender goes with the next list of members.
    @Override
    public RaftPeerId getFollowerId() {
      var id = super.getFollowerId();
      return superseded ? RaftPeerId.valueOf(id + " twice") : id;
    }

    /// A follower that has lost the end of its log says so to a heartbeat. Ratis sends it nothing
    /// then until there is a new entry: it takes what was acknowledged once for what is there.
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
      return requestFirstIndex == RaftLog.INVALID_LOG_INDEX
          ? replyNextIndex
          : super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    }

    /// Ratis tries again at once where a follower refuses a snapshot, and reads it anew each time:
    /// that can take all of a leader's heap. The thread is this follower's alone.
    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(
        String requestId, SnapshotInfo snapshot) {
      long pause = SNAPSHOT_PAUSE.toNanos() - (System.nanoTime() - snapshotNanos);
      try {
        TimeUnit.NANOSECONDS.sleep(pause);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // it ends
      }
      snapshotNanos = System.nanoTime();
      var chunks = super.newInstallSnapshotRequests(requestId, snapshot);
      return () ->
          StreamSupport.stream(chunks.spliterator(), false)
              .map(UniqueAppenders::throttle)
              .iterator();
    }

    @Override
    public void start() {
      started(this);
      if (!superseded) {
        super.start();
      }
    }
  }

  /// Ratis keeps each chunk of a snapshot until its timeout is over, answered or not. At this pace
  /// they take a third of the heap that is free.
  private static InstallSnapshotRequestProto throttle(InstallSnapshotRequestProto chunk) {
    var jvm = Runtime.getRuntime();
    long free =
        Math.max(jvm.maxMemory() / 16, jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory());
    long keptNanos =
        GrpcConfigKeys.Server.INSTALL_SNAPSHOT_REQUEST_TIMEOUT_DEFAULT.toLong(TimeUnit.NANOSECONDS);
    LockSupport.parkNanos(keptNanos * chunk.getSerializedSize() / (free / 3));
    return chunk;
  }
}
