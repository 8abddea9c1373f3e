package io.swarmdns.ctl.connect;

import io.grpc.Status;
import io.grpc.StatusException;
import io.swarmdns.ctl.call.NodeChannel;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import java.net.ConnectException;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/// One node that can be asked. Connects at the first call. Not for several threads.
public final class NodeClient {
  private final Endpoint endpoint;
  private final NodeConnector connector;
  private @Nullable NodeChannel channel;

  NodeClient(Endpoint endpoint, NodeConnector connector) {
    this.endpoint = endpoint;
    this.connector = connector;
  }

  public Endpoint endpoint() {
    return endpoint;
  }

  /// The node's admin service.
  ///
  /// @throws StatusException when it is plain before connecting that nobody is there
  public AdminBlockingV2Stub admin() throws StatusException {
    if (endpoint instanceof Endpoint.UnixSocket(var path)) {
      if (!Files.exists(path)) {
        throw unavailable("no such socket; does the node run?");
      }
      if (!Files.isWritable(path)) {
        throw unavailable("permission denied; ask as root, or as the user of the node");
      }
    }
    if (channel == null) {
      channel = connector.open(endpoint);
    }
    return AdminGrpc.newBlockingV2Stub(channel);
  }

  private static StatusException unavailable(String why) {
    return Status.UNAVAILABLE.withCause(new ConnectException(why)).asException();
  }

  /// Judges a failed call. Where it was the connection, the next call makes a new one.
  public AdminCallFailure classifyFailure(StatusException failure) {
    var judged = AdminCallFailure.of(endpoint, failure);
    if (judged.isRetryable()) {
      close();
    }
    return judged;
  }

  void close() {
    if (channel != null) {
      channel.close();
      channel = null;
    }
  }
}
