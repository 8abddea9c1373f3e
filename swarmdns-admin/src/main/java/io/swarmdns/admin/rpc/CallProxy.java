package io.swarmdns.admin.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Forwards a call to another node message by message, with flow control in both directions. Never
/// blocks.
///
/// If the node is unreachable or reports that it does not hold the zones, the call is retried on
/// the next node, provided that no response has arrived and only one request message was sent.
/// Retrying an edit is safe because of its request ID.
final class CallProxy<Q, R> extends ServerCall.Listener<Q> {
  private final ServerCall<Q, R> inbound;
  private final Iterator<Channel> nodes;
  private final Status unreachableStatus;
  private final Q firstMessage;

  // The following fields are guarded by `this`.
  private ClientCall<Q, R> outbound;
  private boolean answered;
  private boolean ended;
  private boolean halfClosed;
  private boolean hasFurtherMessages;
  private @Nullable Future<?> firstResponseTimer;

  /// Flow control: whether requests are paused until the target node is ready, and whether
  /// responses are paused until the client is ready.
  private boolean requestsPaused;

  private boolean responsesPaused;

  /// @param inbound the client's call, whose first message has already been received
  /// @param nodes the nodes to try, in order; at least one
  /// @param unreachableStatus the status for the client if none of the nodes is reachable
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

  /// Starts the outbound call and sends the first message.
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

  /// Ends the call with the given status unless the first response arrives in time. Later responses
  /// have no time limit.
  synchronized void limitFirstResponse(
      ScheduledExecutorService timer, Duration timeout, Status status) {
    firstResponseTimer =
        timer.schedule(() -> failIfUnanswered(status), timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  private synchronized void failIfUnanswered(Status status) {
    if (!answered && !ended) {
      ended = true;
      outbound.cancel("the node did not respond in time", null);
      inbound.close(status, new Metadata());
    }
  }

  /// Requests the client's next message as soon as the outbound call can accept it.
  private synchronized void requestNext() {
    requestsPaused = !outbound.isReady();
    if (!requestsPaused) {
      inbound.request(1);
    }
  }

  @Override
  public synchronized void onMessage(Q message) {
    if (!ended) {
      hasFurtherMessages = true;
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
    outbound.cancel("the client cancelled the call", null);
  }

  @Override
  public synchronized void onReady() {
    if (responsesPaused && inbound.isReady()) {
      responsesPaused = false;
      outbound.request(1);
    }
  }

  private boolean isRetryable() {
    return !answered && !hasFurtherMessages;
  }

  /// Passes the target node's responses back to the client.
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
        if (firstResponseTimer != null) {
          firstResponseTimer.cancel(false); // The timer would keep the request in memory.
        }
        inbound.close(statusForCaller(status), new Metadata());
      }
    }

    /// Returns the status for the client. If no node was available, the status includes the last
    /// node's error.
    private Status statusForCaller(Status status) {
      return answered || status.getCode() != Status.Code.UNAVAILABLE
          ? status
          : unreachableStatus.augmentDescription(String.valueOf(status.getDescription()));
    }
  }
}
