package io.swarmdns.raft.ratis;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.channel.CallExecutors;
import io.swarmdns.proto.HeartbeatsGrpc;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupManagementRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ListenerTimer;
import org.jspecify.annotations.Nullable;

/// Serves the [RaftMethods]: authorizes each request, and passes it to the Ratis server.
///
/// A Raft message is accepted only if the sender's certificate matches the peer ID in the message.
/// Requests to join or leave the group must pass [GroupAccess]. Any failure closes the call.
final class RaftService {
  private final RaftServer server;
  private final PeerAccess access;
  private final GroupAccess groups;
  private final ElectionGuard votes;
  private final FollowerQuorum followers;
  private final SnapshotReceiver snapshots;
  private final DeniedCallLogger denials = new DeniedCallLogger();

  /// Serializes the requests that can change the term, the vote or the log (RATIS-2644).
  ///
  /// Ratis checks a leader's term under its own lock, but appends the entries after releasing it. A
  /// vote in between would ignore entries that this node then acknowledges, and the late append
  /// could overwrite the entries of a later leader. This lock is released when the entries are in
  /// the log's memory, before they are synced. The lock of Ratis cannot be held instead, because
  /// Ratis waits for threads that need it.
  private final Object requestLock = new Object();

  @FunctionalInterface
  private interface RequestHandler<Q, R> {
    CompletableFuture<R> handle(Q request, PeerAccess.PeerPrincipal caller)
        throws IOException, StatusException;
  }

  RaftService(
      RaftServer server,
      PeerAccess access,
      GroupAccess groups,
      ElectionGuard votes,
      FollowerQuorum followers) {
    this.server = server;
    this.access = access;
    this.groups = groups;
    this.votes = votes;
    this.followers = followers;
    this.snapshots = new SnapshotReceiver(server);
  }

  /// AppendEntries runs on the connection's event loop. It can wait for [#requestLock] and the lock
  /// of the Ratis server, but so would every other request on the log port.
  List<ServerServiceDefinition> definitions() {
    return List.of(
        ServerServiceDefinition.builder(RaftMethods.RAFT_SERVICE)
            .addMethod(CallExecutors.nonBlocking(RaftMethods.APPEND), calls(this::append))
            .addMethod(RaftMethods.VOTE, calls(this::vote))
            .addMethod(RaftMethods.START_ELECTION, calls(this::startElection))
            .addMethod(RaftMethods.SNAPSHOT, calls(this::installSnapshot))
            .build(),
        ServerServiceDefinition.builder(RaftMethods.ADMIN_SERVICE)
            .addMethod(RaftMethods.JOIN_OR_LEAVE, calls(this::joinOrLeave))
            .build(),
        ServerServiceDefinition.builder(RaftMethods.LEADER_SERVICE)
            .addMethod(
                CallExecutors.nonBlocking(RaftMethods.REQUEST_HEARTBEAT), calls(this::heartbeat))
            .build());
  }

  ServerServiceDefinition definition(SharedHeartbeats heartbeats) {
    return ServerServiceDefinition.builder(HeartbeatsGrpc.SERVICE_NAME)
        .addMethod(
            CallExecutors.nonBlocking(HeartbeatsGrpc.getExchangeMethod()),
            calls((request, caller) ->
                CompletableFuture.completedFuture(heartbeats.receive(request, caller))))
        .build();
  }

  private CompletableFuture<AppendEntriesReplyProto> append(
      AppendEntriesRequestProto request, PeerAccess.PeerPrincipal caller)
      throws IOException, StatusException {
    authorize(request.getServerRequest(), caller);
    CompletableFuture<AppendEntriesReplyProto> reply;
    synchronized (requestLock) {
      reply =
          request.getEntriesCount() == 0
              ? server.appendEntriesAsync(request)
              : appendEntries(request);
    }
    return reply.thenApply(this::afterTermIsDurable);
  }

  private CompletableFuture<AppendEntriesReplyProto> appendEntries(
      AppendEntriesRequestProto request) throws IOException {
    var division =
        server.getDivision(
            RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId()));
    for (var entry : request.getEntriesList()) {
      if (entry.hasConfigurationEntry()) {
        ListenerTimer.end(division); // The entry may promote this node to a voter.
      }
    }
    var writes = ((RatisStateMachine) division.getStateMachine()).data();
    var log = division.getRaftLog();
    if (writes.isTruncating(log)) {
      throw notSynced(); // Ratis would also advance the commit index beyond the synced entries.
    }
    return votes
        .appendWithoutCandidacy(request, server)
        .thenApply(reply -> {
          // Ratis acknowledges resent entries at once, even if it is still writing their first
          // copy. It does the same for the entries that follow a truncation (RATIS-2906).
          if (writes.isTruncating(log) || reply.getMatchIndex() > log.getFlushIndex()) {
            throw notSynced();
          }
          return reply;
        });
  }

  /// If Ratis fails to write a new term, it accepts the leader's next request without another
  /// attempt (RATIS-2645). After a restart, an earlier leader could then overwrite the entries.
  private <R> R afterTermIsDurable(R reply) {
    try {
      votes.persistVote();
      return reply;
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  private static StatusRuntimeException notSynced() {
    return Status.UNAVAILABLE
        .withDescription("the entries are not on disk yet")
        .asRuntimeException();
  }

  private CompletableFuture<AppendEntriesRequestProto> heartbeat(
      RaftRpcRequestProto request, PeerAccess.PeerPrincipal caller) throws StatusException {
    authorize(request, caller);
    var heartbeat = followers.heartbeatFor(RaftPeerId.valueOf(request.getRequestorId()));
    if (heartbeat.isEmpty()) {
      throw Status.FAILED_PRECONDITION
          .withDescription("this node does not replicate to the caller")
          .asException();
    }
    return CompletableFuture.completedFuture(heartbeat.get());
  }

  private CompletableFuture<RequestVoteReplyProto> vote(
      RequestVoteRequestProto request, PeerAccess.PeerPrincipal caller)
      throws IOException, StatusException {
    authorize(request.getServerRequest(), caller);
    if (request.getPreVote()) { // A pre-vote promises nothing, and may wait for the leader.
      return CompletableFuture.completedFuture(votes.vote(request, server::requestVote));
    }
    synchronized (requestLock) {
      return CompletableFuture.completedFuture(votes.vote(request, server::requestVote));
    }
  }

  private CompletableFuture<StartLeaderElectionReplyProto> startElection(
      StartLeaderElectionRequestProto request, PeerAccess.PeerPrincipal caller)
      throws IOException, StatusException {
    authorize(request.getServerRequest(), caller);
    return CompletableFuture.completedFuture(server.startLeaderElection(request));
  }

  private CompletableFuture<InstallSnapshotReplyProto> installSnapshot(
      InstallSnapshotRequestProto request, PeerAccess.PeerPrincipal caller)
      throws IOException, StatusException {
    authorize(request.getServerRequest(), caller);
    synchronized (requestLock) {
      return CompletableFuture.completedFuture(afterTermIsDurable(snapshots.receive(request)));
    }
  }

  private CompletableFuture<RaftClientReplyProto> joinOrLeave(
      GroupManagementRequestProto request, PeerAccess.PeerPrincipal caller) throws StatusException {
    var denial = groups.denial(request, caller);
    if (denial.isPresent()) {
      throw denied(denial.get());
    }
    var keeping = request.toBuilder();
    if (request.hasGroupRemove()) {
      // After a disk rollback, this log may have committed entries that the leader lacks.
      keeping.getGroupRemoveBuilder().setDeleteDirectory(false);
    }
    return server
        .groupManagementAsync(ClientProtoUtils.toGroupManagementRequest(keeping.build()))
        .whenComplete((_, _) -> groups.onExecuted(request))
        .thenApply(ClientProtoUtils::toRaftClientReplyProto);
  }

  private void authorize(RaftRpcRequestProto header, PeerAccess.PeerPrincipal caller)
      throws StatusException {
    if (!caller.isPeer(header.getRequestorId().toStringUtf8())) {
      throw denied("the caller's certificate does not match the sender's peer ID in the message");
    }
    // Ratis would process a message for another peer ID. The sender would then attribute the
    // response to the wrong peer, and two streams of entries or snapshots would be interleaved.
    if (groups.isMisaddressed(header)) {
      throw Status.NOT_FOUND
          .withDescription("this address now belongs to a different peer ID")
          .asException();
    }
  }

  private static StatusException denied(String reason) {
    return Status.PERMISSION_DENIED.withDescription(reason).asException();
  }

  private <Q, R> ServerCallHandler<Q, R> calls(RequestHandler<Q, R> handler) {
    return (call, _) -> {
      call.request(1);
      return new CallListener<>(call, handler);
    };
  }

  /// Handles the requests of one unary or streaming call. Responses arrive on the threads of Ratis.
  private final class CallListener<Q, R> extends ServerCall.Listener<Q> {
    private final ServerCall<Q, R> call;
    private final RequestHandler<Q, R> handler;
    private PeerAccess.@Nullable PeerPrincipal caller;
    private boolean hasSentHeaders;
    private volatile boolean isClosed;

    CallListener(ServerCall<Q, R> call, RequestHandler<Q, R> handler) {
      this.call = call;
      this.handler = handler;
    }

    @Override
    public void onMessage(Q request) {
      try {
        if (!isClosed) {
          var _ = handler.handle(request, trustedCaller()).whenComplete(this::respond);
          call.request(1);
        }
      } catch (IOException | StatusException | RuntimeException e) {
        fail(e);
      }
    }

    private PeerAccess.PeerPrincipal trustedCaller() throws StatusException {
      try {
        if (caller == null) {
          var session =
              Objects.requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
          caller = access.principal((X509Certificate) session.getPeerCertificates()[0]);
        }
      } catch (CertificateException | SSLPeerUnverifiedException e) {
        throw denied("cannot identify the caller from its certificate: " + e.getMessage());
      }
      if (!caller.isTrusted()) {
        throw denied("the caller's certificate has been revoked");
      }
      return caller;
    }

    private synchronized void respond(R response, @Nullable Throwable failure) {
      if (failure != null) {
        fail(Objects.requireNonNullElse(RatisErrors.unwrap(failure), failure));
      } else if (!isClosed) {
        if (!hasSentHeaders) {
          hasSentHeaders = true;
          call.sendHeaders(new Metadata());
        }
        call.sendMessage(response);
        if (isUnary()) {
          close(Status.OK, new Metadata());
        }
      }
    }

    @Override
    public void onHalfClose() {
      if (!isUnary()) {
        close(Status.OK, new Metadata());
      }
    }

    private boolean isUnary() {
      return call.getMethodDescriptor().getType() == MethodType.UNARY;
    }

    private void fail(Throwable failure) {
      var status = Status.fromThrowable(failure);
      var trailers = new Metadata();
      if (status.getCode() == Status.Code.UNKNOWN) {
        status = Status.INTERNAL.withDescription(ExceptionText.of(failure));
        trailers.put(RaftMethods.EXCEPTION_TYPE, failure.getClass().getName());
      } else if (status.getCode() == Status.Code.PERMISSION_DENIED) {
        denials.log(
            call.getMethodDescriptor().getFullMethodName(),
            String.valueOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)),
            String.valueOf(status.getDescription()));
      }
      close(status, trailers);
    }

    private synchronized void close(Status status, Metadata trailers) {
      if (!isClosed) {
        isClosed = true;
        call.close(status, trailers);
      }
    }
  }
}
