package io.swarmdns.cluster.backup;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.gossip.channel.CallFailure;
import io.swarmdns.proto.ObjectPiece;
import java.io.IOException;
import java.io.InputStream;

/// An object on its way to another node: never more of it in memory than the connection takes.
final class Outgoing implements Runnable {
  static final int PIECE_BYTES = 256 << 10;

  private final ServerCallStreamObserver<ObjectPiece> observer;
  private final ObjectName name;
  private final InputStream in;
  private boolean begun;
  private boolean ended;

  private Outgoing(
      ServerCallStreamObserver<ObjectPiece> observer, ObjectName name, InputStream in) {
    this.observer = observer;
    this.name = name;
    this.in = in;
  }

  /// @param in closed at the end
  static void send(
      ServerCallStreamObserver<ObjectPiece> observer, ObjectName name, InputStream in) {
    var outgoing = new Outgoing(observer, name, in);
    observer.setOnCancelHandler(outgoing::end);
    observer.setOnReadyHandler(outgoing);
  }

  /// gRPC calls this whenever there is room for more, and one call after the other.
  @Override
  public void run() {
    try {
      while (!ended && observer.isReady()) {
        byte[] bytes = in.readNBytes(PIECE_BYTES);
        if (bytes.length > 0 || !begun) {
          var piece = ObjectPiece.newBuilder().setBytes(UnsafeByteOperations.unsafeWrap(bytes));
          observer.onNext((begun ? piece : piece.setName(name.text())).build());
          begun = true;
        }
        if (bytes.length < PIECE_BYTES) {
          end();
          observer.onCompleted();
        }
      }
    } catch (IOException e) {
      end();
      observer.onError(CallFailure.of(Status.DATA_LOSS, name + " cannot be read"));
    }
  }

  private void end() {
    ended = true;
    try {
      in.close();
    } catch (IOException e) {
      // It was read only.
    }
  }
}
