package io.swarmdns.cluster.request;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.DetourBytes;
import io.swarmdns.proto.DetourQuestion;
import io.swarmdns.proto.PrimaryDetourGrpc;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.function.Supplier;

/// Sends a request to a primary server on behalf of a leader that cannot reach that server, and
/// streams the response back to the leader.
public final class TransferProxyService extends PrimaryDetourGrpc.PrimaryDetourImplBase {
  private static final int CHUNK_BYTES = 64 << 10;

  private final Supplier<Settings> settings;
  private final DnsClient client;

  public TransferProxyService(Supplier<Settings> settings, DnsClient client) {
    this.settings = settings;
    this.client = client;
  }

  @Override
  public void ask(DetourQuestion question, StreamObserver<DetourBytes> observer) {
    var responses = new ResponseStream<>(observer);
    // Primary servers may trust this node's address, so witnesses and backup nodes must not use
    // this proxy.
    if (Caller.currentNode()
        .filter(node -> !NodePermissions.isRestricted(settings.get(), node.name()))
        .isEmpty()) {
      responses.fail(
          Status.PERMISSION_DENIED.withDescription(
              "only primary nodes may use the transfer proxy"));
      return;
    }
    Thread.ofVirtual().name("detour").start(() -> proxy(question, responses));
  }

  private void proxy(DetourQuestion question, ResponseStream<DetourBytes> responses) {
    try (var answer = client.send(question)) {
      responses.onCancel(answer::close);
      int waitMillis = Math.toIntExact(client.limits().responseTimeout().toMillis());
      byte[] piece = new byte[CHUNK_BYTES];
      int count;
      while ((count = answer.read(piece, 0, piece.length, waitMillis)) >= 0) {
        responses.sendBlocking(
            DetourBytes.newBuilder().setBytes(ByteString.copyFrom(piece, 0, count)).build());
      }
      responses.complete();
    } catch (IOException | RuntimeException e) {
      responses.fail(Status.UNAVAILABLE.withDescription(ExceptionText.of(e)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      responses.fail(Status.CANCELLED);
    }
  }
}
