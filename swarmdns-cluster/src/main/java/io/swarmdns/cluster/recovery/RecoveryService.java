package io.swarmdns.cluster.recovery;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.cluster.replica.DiskRollbackDetector;
import io.swarmdns.cluster.replica.GroupReplica;
import io.swarmdns.cluster.replica.LocalGroup;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.CheckReplicaReply;
import io.swarmdns.proto.FindMissingReply;
import io.swarmdns.proto.FindMissingRequest;
import io.swarmdns.proto.FindPeerIdReply;
import io.swarmdns.proto.GroupLog;
import io.swarmdns.proto.IdentifyReply;
import io.swarmdns.proto.IdentifyRequest;
import io.swarmdns.proto.RecoveryGrpc;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.Comparator;
import java.util.concurrent.Executor;

/// Serves the calls with which other nodes detect cloned and rolled-back disks. Thread-safe.
public final class RecoveryService extends RecoveryGrpc.RecoveryImplBase {
  private final LocalGroups groups;
  private final DuplicateNodeMonitor guard;
  private final Executor workers;

  public RecoveryService(LocalGroups groups, DuplicateNodeMonitor guard, Executor workers) {
    this.groups = groups;
    this.guard = guard;
    this.workers = workers;
  }

  @Override
  public void identify(IdentifyRequest request, StreamObserver<IdentifyReply> observer) {
    answer(observer, caller -> guard.identify(caller, request));
  }

  @Override
  public void findMissing(FindMissingRequest request, StreamObserver<FindMissingReply> observer) {
    answer(
        observer,
        caller -> {
          var replica = replica(request.getLog());
          var log = replica.log();
          var status = log.status();
          boolean isNew = status.role() == LogRole.NEW_LEADER;
          // Only a leader in the caller's term or a later term is certain to have every entry that
          // the caller has seen committed.
          if (!(status.isLeader() || isNew) || status.term() < request.getTerm()) {
            throw GrpcError.of(Status.FAILED_PRECONDITION, "this node is not the current leader");
          }
          if (request.getEntriesCount() > DiskRollbackDetector.ENTRIES_PER_CALL_MAX) {
            throw GrpcError.of(Status.INVALID_ARGUMENT, "too many log entries in one request");
          }
          var reply = FindMissingReply.newBuilder();
          for (var id : request.getEntriesList()) {
            if (isNew
                ? DiskRollbackDetector.isContradicted(log, status.committedIndex(), id)
                : DiskRollbackDetector.isMissing(log, status.committedIndex(), id)) {
              reply.addIndexes(id.getIndex());
            }
          }
          if (reply.getIndexesCount() > 0) {
            replica.leaderConflicts().add(caller, status);
          }
          if (isNew) { // its reply could be incomplete
            throw GrpcError.of(Status.UNAVAILABLE, "this leader has not committed an entry yet");
          }
          return reply.build();
        });
  }

  @Override
  public void findPeerId(GroupLog request, StreamObserver<FindPeerIdReply> observer) {
    answer(
        observer,
        caller -> {
          var status = replica(request).status();
          if (!status.hasLeaderContact()) {
            throw GrpcError.of(Status.UNAVAILABLE, "this node has no contact with a leader");
          }
          var newest =
              status.members().stream()
                  .map(LogMember::peerId)
                  .filter(peerId -> PeerIds.node(peerId).equals(caller))
                  .max(Comparator.comparingInt(PeerIds::incarnation));
          return FindPeerIdReply.newBuilder().setPeerId(newest.orElse("")).build();
        });
  }

  @Override
  public void checkReplica(GroupLog request, StreamObserver<CheckReplicaReply> observer) {
    answer(observer, _ -> replica(request).check());
  }

  private GroupReplica replica(GroupLog wanted) {
    return groups
        .get(wanted.getGroup())
        .filter(group -> group.location().groupLog().equals(wanted))
        .filter(group -> group.groupContext().isPresent())
        .map(LocalGroup::group)
        .orElseThrow(() ->
            GrpcError.of(Status.FAILED_PRECONDITION, "this node does not hold the requested log"));
  }

  @FunctionalInterface
  private interface Handler<T> {
    T handle(String caller) throws IOException;
  }

  /// Runs a handler on a worker thread, because handlers may read the disk and the connection's
  /// thread must not block.
  private <T> void answer(StreamObserver<T> observer, Handler<T> handler) {
    var caller =
        Caller.currentNode()
            .orElseThrow(() ->
                GrpcError.of(
                    Status.PERMISSION_DENIED, "only cluster nodes may call the recovery service"))
            .name();
    workers.execute(() -> {
      try {
        observer.onNext(handler.handle(caller));
        observer.onCompleted();
      } catch (StatusRuntimeException e) {
        observer.onError(e);
      } catch (IOException | RuntimeException e) {
        observer.onError(GrpcError.of(Status.INTERNAL, ExceptionText.of(e)));
      }
    });
  }
}
