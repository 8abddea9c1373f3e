package io.swarmdns.admin.rpc;

import io.grpc.Channel;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.TimedEditRequest;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Routes each call for a zone to a node that holds the zone's placement group. A node that
/// receives a forwarded call sees the original caller, and does not forward the call again. The
/// service obtains the group number from [ForwardedCallInterceptor#group].
///
/// @param isLocal tests whether this node holds a placement group
public record ZoneRouting(AdminContext context, OperationTable operations, IntPredicate isLocal)
    implements ServerInterceptor {
  /// The time for a holder's first response to a change by HTTP. Longer than the holder's own
  /// attempts to commit.
  private static final Duration HTTP_CHANGE_TIMEOUT = LeaderClient.EDIT_TIMEOUT.plusSeconds(2);

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (ForwardedCallInterceptor.group().isPresent()
        || !operations.get(call.getMethodDescriptor()).isRouted()) {
      return next.startCall(call, headers);
    }
    call.request(1);
    return new RoutingListener<>(call, headers, next);
  }

  /// Returns the placement group of an edit's first zone. If the edit creates that zone, this is
  /// the group in which the zone will be placed.
  public static int groupOfEdit(ZoneLocator locator, EditRequest request) {
    if (request.getChangeset().getZonesCount() == 0) {
      return 0;
    }
    var edit = request.getChangeset().getZones(0);
    var wanted = edit.hasGroup() ? OptionalInt.of(edit.getGroup()) : OptionalInt.empty();
    return edit.hasCreate() || edit.hasReplace() || edit.hasOverlay() || edit.getUndelete()
        ? locator.groupForNew(edit.getOrigin(), wanted)
        : locator.groupOrRoot(edit.getOrigin());
  }

  public static int groupOfImport(ZoneLocator locator, ImportRequest first) {
    var header = first.getHeader();
    var wanted = header.hasGroup() ? OptionalInt.of(header.getGroup()) : OptionalInt.empty();
    return first.hasHeader() ? locator.groupForNew(header.getOrigin(), wanted) : 0;
  }

  public static int groupOfHistory(ZoneLocator locator, HistoryRequest request) {
    return request.hasGroup() ? request.getGroup() : locator.groupOrRoot(request.getOrigin());
  }

  private static boolean isHttpChange(Object message) {
    return switch (message) {
      case EditRequest edit -> edit.getWaitIsBudget();
      case TimedEditRequest timed -> isHttpChange(timed.getEdit());
      case EndTimedChangeRequest end -> isHttpChange(end.getEdit());
      default -> false;
    };
  }

  private static Status silent(int group) {
    return Status.DEADLINE_EXCEEDED.withDescription(
        "a node that holds placement group %d did not respond within %d s"
            .formatted(group, HTTP_CHANGE_TIMEOUT.toSeconds()));
  }

  /// Waits for the first message of a call, and then routes the call.
  private final class RoutingListener<Q, R> extends ForwardingServerCallListener<Q> {
    private final ServerCall<Q, R> call;
    private final Metadata headers;
    private final ServerCallHandler<Q, R> next;
    private ServerCall.@Nullable Listener<Q> delegate;
    private boolean ready;

    RoutingListener(ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      this.call = call;
      this.headers = headers;
      this.next = next;
    }

    @Override
    public void onMessage(Q message) {
      if (delegate != null) {
        delegate.onMessage(message);
        return;
      }
      var operation = operations.get(call.getMethodDescriptor());
      int group = operation.group(context.locator(), message);
      var remote =
          operation.permission().isGrantedAtRestrictedNode(Caller.current())
              ? context.remoteGroups()
              : context.remoteGroupsForChanges();
      var nodes = isLocal.test(group) ? List.<Channel>of() : remote.channels(group);
      if (nodes.isEmpty()) {
        startLocally(group).onMessage(message);
      } else {
        var proxy = new CallProxy<>(call, message, nodes, RemoteGroupClient.unreachable(group));
        delegate = proxy;
        if (isHttpChange(message)) {
          proxy.limitFirstResponse(context.timer(), HTTP_CHANGE_TIMEOUT, silent(group));
        }
        proxy.start();
      }
    }

    /// Passes the call to this node's service. If no node with the group is reachable, the service
    /// reports the error.
    private ServerCall.Listener<Q> startLocally(int group) {
      var listener =
          Contexts.interceptCall(
              ForwardedCallInterceptor.withGroup(group), new PrefetchedCall<>(call), headers, next);
      delegate = listener;
      if (ready) {
        listener.onReady();
      }
      return listener;
    }

    @Override
    public void onHalfClose() {
      (delegate == null ? startLocally(0) : delegate).onHalfClose();
    }

    @Override
    public void onReady() {
      ready = true;
      super.onReady();
    }

    /// Ignores all other events until the call has been routed.
    @Override
    protected ServerCall.Listener<Q> delegate() {
      return delegate == null ? new ServerCall.Listener<>() {} : delegate;
    }
  }

  /// Wraps a call whose first message has already been requested, so that flow control does not
  /// count that message twice.
  private static final class PrefetchedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private boolean prefetched = true;

    PrefetchedCall(ServerCall<Q, R> call) {
      super(call);
    }

    @Override
    public void request(int count) {
      int more = prefetched ? count - 1 : count;
      prefetched = false;
      if (more > 0) {
        super.request(more);
      }
    }
  }
}
