package io.swarmdns.cluster.backup.vault;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.ObjectPiece;
import java.io.IOException;
import java.io.InputStream;

/// Streams a backup object to another node with flow control, so that no more data is held in
/// memory than the connection accepts.
final class VaultObjectSender implements Runnable {
  static final int CHUNK_BYTES = 256 << 10;

  private final ServerCallStreamObserver<ObjectPiece> observer;
  private final ObjectName name;
  private final InputStream in;
  private boolean started;
  private boolean ended;

  private VaultObjectSender(
      ServerCallStreamObserver<ObjectPiece> observer, ObjectName name, InputStream in) {
    this.observer = observer;
    this.name = name;
    this.in = in;
  }

  /// @param in the object's content; closed when the transfer ends
  static void send(
      ServerCallStreamObserver<ObjectPiece> observer, ObjectName name, InputStream in) {
    var outgoing = new VaultObjectSender(observer, name, in);
    observer.setOnCancelHandler(outgoing::close);
    observer.setOnReadyHandler(outgoing);
  }

  /// Sends chunks while the connection is ready. gRPC calls this method whenever the connection can
  /// accept more data, and never concurrently.
  @Override
  public void run() {
    try {
      while (!ended && observer.isReady()) {
        byte[] bytes = in.readNBytes(CHUNK_BYTES);
        if (bytes.length > 0 || !started) {
          var piece = ObjectPiece.newBuilder().setBytes(UnsafeByteOperations.unsafeWrap(bytes));
          observer.onNext((started ? piece : piece.setName(name.text())).build());
          started = true;
        }
        if (bytes.length < CHUNK_BYTES) {
          close();
          observer.onCompleted();
        }
      }
    } catch (IOException e) {
      close();
      observer.onError(GrpcError.of(Status.DATA_LOSS, "cannot read backup object " + name));
    }
  }

  private void close() {
    ended = true;
    try {
      in.close();
    } catch (IOException e) {
      // The stream was only read, so no data is lost.
    }
  }
}
