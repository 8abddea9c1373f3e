package io.swarmdns.cluster.backup.keys;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.backup.archive.FilePoints;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.BackupSigningGrpc;
import io.swarmdns.proto.SignedPoint;
import java.util.Optional;
import java.util.function.Supplier;

/// Signs the file backups of other nodes, on the peer port. A node can only obtain a signature for
/// a backup of its own files, never for data that could be mistaken for a backup of zones.
public final class FileBackupSigningService extends BackupSigningGrpc.BackupSigningImplBase {
  private final Supplier<Optional<ClusterCa>> authority;

  /// @param authority supplies the cluster's CA, or empty if this node has no issuing key
  public FileBackupSigningService(Supplier<Optional<ClusterCa>> authority) {
    this.authority = authority;
  }

  @Override
  public void signFiles(BackupPoint request, StreamObserver<SignedPoint> observer) {
    var caller = Caller.currentNode();
    var signer = BackupSigners.of(authority.get());
    if (caller.isEmpty()) {
      observer.onError(
          GrpcError.of(
              Status.PERMISSION_DENIED,
              "only cluster nodes may request signatures for file backups"));
    } else if (signer.isEmpty()) {
      observer.onError(
          GrpcError.of(
              Status.FAILED_PRECONDITION,
              "this node cannot sign file backups: it has no issuing key"));
    } else {
      try {
        observer.onNext(FilePoints.sign(signer.get(), caller.get().name(), request));
        observer.onCompleted();
      } catch (IllegalArgumentException e) {
        observer.onError(GrpcError.of(Status.PERMISSION_DENIED, String.valueOf(e.getMessage())));
      }
    }
  }
}
