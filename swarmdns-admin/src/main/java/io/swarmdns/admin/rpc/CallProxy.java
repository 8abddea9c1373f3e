package io.swarmdns.admin.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Iterator;
import java.util.List;

/// A call that is handed on to another node, message by message, no faster in either direction than
/// they are taken at the other end. Blocks nowhere.
///
/// A node that cannot be reached, or says that it does not hold the zones, is replaced by the next
/// as long as nothing was answered and the caller's one message can be sent again. An edit has a
/// request id, which makes that safe.
final class CallProxy<Q, R> extends ServerCall.Listener<Q> {
  private final ServerCall<Q, R> inbound;
  private final Iterator<Channel> nodes;
  private final Status unreachableStatus;
  private final Q firstMessage;

  // Guarded by this.
  private ClientCall<Q, R> outbound;
  private boolean answered;
  private boolean ended;
  private boolean halfClosed;

  /// The caller waits until the node has room for its next message, and the other way round.
  private boolean requestsPaused;

  private boolean responsesPaused;

  /// @param inbound whose first message has been taken
  /// @param nodes at least one, to be tried in this order
  /// @param unreachableStatus what the caller is told when none of them can be reached
  CallProxy(
      ServerCall<Q, R> inbound, Q firstMessage, List<Channel> nodes, Status unreachableStatus) {
    this.inbound = inbound;
    this.nodes = nodes.iterator();
    this.unreachableStatus = unreachableStatus;
    this.firstMessage = firstMessage;
    outbound = callNextNode();
  }

  private ClientCall<Q, R> callNextNode() {
    return nodes.next().newCall(inbound.getMethodDescriptor(), CallOptions.DEFAULT);
  }

  /// Begins; the first message goes out.
  synchronized void start() {
    var call = outbound;
    call.start(new ResponseListener(call), new Metadata());
    call.request(1);
    call.sendMessage(firstMessage);
    if (halfClosed) {
      call.halfClose();
    } else {
      requestNext();
    }
  }

  /// Asks the caller for its next message once there is room for it.
  private synchronized void requestNext() {
    requestsPaused = !outbound.isReady();
    if (!requestsPaused) {
      inbound.request(1);
    }
  }

  @Override
  public synchronized void onMessage(Q message) {
    if (!ended) {
      outbound.sendMessage(message);
      requestNext();
    }
  }

  @Override
  public synchronized void onHalfClose() {
    halfClosed = true;
    if (!ended) {
      outbound.halfClose();
    }
  }

  @Override
  public synchronized void onCancel() {
    ended = true;
    outbound.cancel("the caller has gone", null);
  }

  @Override
  public synchronized void onReady() {
    if (responsesPaused && inbound.isReady()) {
      responsesPaused = false;
      outbound.request(1);
    }
  }

  private boolean isRetryable() {
    return !answered && inbound.getMethodDescriptor().getType().clientSendsOneMessage();
  }

  /// What a node answers.
  private final class ResponseListener extends ClientCall.Listener<R> {
    private final ClientCall<Q, R> call;

    ResponseListener(ClientCall<Q, R> call) {
      this.call = call;
    }

    @Override
    public void onMessage(R message) {
      synchronized (CallProxy.this) {
        if (ended) {
          return;
        }
        if (!answered) {
          answered = true;
          inbound.sendHeaders(new Metadata());
        }
        inbound.sendMessage(message);
        responsesPaused = !inbound.isReady();
        if (!responsesPaused) {
          call.request(1);
        }
      }
    }

    @Override
    public void onReady() {
      synchronized (CallProxy.this) {
        if (requestsPaused && !ended) {
          requestNext();
        }
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      synchronized (CallProxy.this) {
        if (ended) {
          return;
        }
        if (status.getCode() == Status.Code.UNAVAILABLE && isRetryable() && nodes.hasNext()) {
          outbound = callNextNode();
          start();
          return;
        }
        ended = true;
        inbound.close(statusForCaller(status), new Metadata());
      }
    }

    /// What has no answer has the last node's reason in it.
    private Status statusForCaller(Status status) {
      return answered || status.getCode() != Status.Code.UNAVAILABLE
          ? status
          : unreachableStatus.augmentDescription(String.valueOf(status.getDescription()));
    }
  }
}
