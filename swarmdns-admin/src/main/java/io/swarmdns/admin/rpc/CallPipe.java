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
final class CallPipe<Q, R> extends ServerCall.Listener<Q> {
  private final ServerCall<Q, R> from;
  private final Iterator<Channel> nodes;
  private final Status nobody;
  private final Q first;

  // Guarded by this.
  private ClientCall<Q, R> to;
  private boolean answered;
  private boolean ended;
  private boolean halfClosed;

  /// The caller waits until the node has room for its next message, and the other way round.
  private boolean callerWaits;

  private boolean nodeWaits;

  /// @param from whose first message has been taken
  /// @param nodes at least one, to be tried in this order
  /// @param nobody what the caller is told when none of them can be reached
  CallPipe(ServerCall<Q, R> from, Q first, List<Channel> nodes, Status nobody) {
    this.from = from;
    this.nodes = nodes.iterator();
    this.nobody = nobody;
    this.first = first;
    to = next();
  }

  private ClientCall<Q, R> next() {
    return nodes.next().newCall(from.getMethodDescriptor(), CallOptions.DEFAULT);
  }

  /// Begins; the first message goes out.
  synchronized void start() {
    var call = to;
    call.start(new Answers(call), new Metadata());
    call.request(1);
    call.sendMessage(first);
    if (halfClosed) {
      call.halfClose();
    } else {
      takeNext();
    }
  }

  /// Asks the caller for its next message once there is room for it.
  private synchronized void takeNext() {
    callerWaits = !to.isReady();
    if (!callerWaits) {
      from.request(1);
    }
  }

  @Override
  public synchronized void onMessage(Q message) {
    if (!ended) {
      to.sendMessage(message);
      takeNext();
    }
  }

  @Override
  public synchronized void onHalfClose() {
    halfClosed = true;
    if (!ended) {
      to.halfClose();
    }
  }

  @Override
  public synchronized void onCancel() {
    ended = true;
    to.cancel("the caller has gone", null);
  }

  @Override
  public synchronized void onReady() {
    if (nodeWaits && from.isReady()) {
      nodeWaits = false;
      to.request(1);
    }
  }

  private boolean isRepeatable() {
    return !answered && from.getMethodDescriptor().getType().clientSendsOneMessage();
  }

  /// What a node answers.
  private final class Answers extends ClientCall.Listener<R> {
    private final ClientCall<Q, R> call;

    Answers(ClientCall<Q, R> call) {
      this.call = call;
    }

    @Override
    public void onMessage(R message) {
      synchronized (CallPipe.this) {
        if (ended) {
          return;
        }
        if (!answered) {
          answered = true;
          from.sendHeaders(new Metadata());
        }
        from.sendMessage(message);
        nodeWaits = !from.isReady();
        if (!nodeWaits) {
          call.request(1);
        }
      }
    }

    @Override
    public void onReady() {
      synchronized (CallPipe.this) {
        if (callerWaits && !ended) {
          takeNext();
        }
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      synchronized (CallPipe.this) {
        if (ended) {
          return;
        }
        if (status.getCode() == Status.Code.UNAVAILABLE && isRepeatable() && nodes.hasNext()) {
          to = next();
          start();
          return;
        }
        ended = true;
        from.close(said(status), new Metadata());
      }
    }

    /// What has no answer has the last node's reason in it.
    private Status said(Status status) {
      return answered || status.getCode() != Status.Code.UNAVAILABLE
          ? status
          : nobody.augmentDescription(String.valueOf(status.getDescription()));
    }
  }
}
