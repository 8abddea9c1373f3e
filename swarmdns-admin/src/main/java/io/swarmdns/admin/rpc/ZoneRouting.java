package io.swarmdns.admin.rpc;

import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SignatureRequest;
import io.swarmdns.proto.WholeImport;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneRequest;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Brings each call about a zone to a node that holds the zone's placement group: this one, or
/// another, which sees the same caller and hands nothing on any more. The service hears by
/// [ForwardedCallInterceptor#group] which group it is.
public final class ZoneRouting implements ServerInterceptor {
  /// Calls about one zone, which their first message names.
  private static final Set<String> SINGLE_ZONE_METHODS =
      names(
          AdminGrpc.getGetZoneMethod(),
          AdminGrpc.getExportZoneMethod(),
          AdminGrpc.getReadZoneMethod(),
          AdminGrpc.getEditMethod(),
          AdminGrpc.getPlanEditMethod(),
          AdminGrpc.getImportMethod(),
          AdminGrpc.getPlanImportMethod(),
          AdminGrpc.getGetHistoryMethod(),
          AdminGrpc.getGetDiffMethod(),
          AdminGrpc.getMoveZoneMethod(),
          AdminGrpc.getNotifyZoneMethod(),
          AdminGrpc.getGetZoneAtSecondariesMethod(),
          AdminGrpc.getGetPrimariesMethod(),
          AdminGrpc.getSignZoneMethod(),
          AdminGrpc.getRequestSignaturesMethod(),
          AdminGrpc.getGetSigningMethod());

  /// Calls about zones: those that nodes may make for others.
  private static final Set<String> FORWARDABLE_METHODS =
      Stream.concat(
              SINGLE_ZONE_METHODS.stream(),
              names(
                  AdminGrpc.getListZonesMethod(),
                  AdminGrpc.getSearchMethod(),
                  AdminGrpc.getBatchMethod(),
                  AdminGrpc.getListDeletedZonesMethod(),
                  AdminGrpc.getListSecondariesMethod(),
                  AdminGrpc.getGetAuditMethod())
                  .stream())
          .collect(Collectors.toUnmodifiableSet());

  private final ZoneLocator places;
  private final IntPredicate isLocal;
  private final RemoteGroupClient remoteGroups;

  private ZoneRouting(ZoneLocator places, IntPredicate isLocal, RemoteGroupClient remoteGroups) {
    this.places = places;
    this.isLocal = isLocal;
    this.remoteGroups = remoteGroups;
  }

  private static Set<String> names(MethodDescriptor<?, ?>... methods) {
    return Stream.of(methods)
        .map(MethodDescriptor::getFullMethodName)
        .collect(Collectors.toUnmodifiableSet());
  }

  /// The admin service, with calls brought to whoever holds their zones.
  ///
  /// @param gate ends calls that are answered here whoever holds their zones
  /// @param isHere whether this node holds a placement group, by its number
  public static BindableService of(
      BindableService admin,
      ServerInterceptor gate,
      ZoneLocator places,
      IntPredicate isHere,
      RemoteGroupClient remoteGroups) {
    return () ->
        ServerInterceptors.interceptForward(
            admin,
            new ForwardedCallInterceptor(FORWARDABLE_METHODS),
            gate,
            new ZoneRouting(places, isHere, remoteGroups));
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (ForwardedCallInterceptor.group().isPresent()
        || !SINGLE_ZONE_METHODS.contains(call.getMethodDescriptor().getFullMethodName())) {
      return next.startCall(call, headers);
    }
    call.request(1);
    return new RoutingListener<>(call, headers, next);
  }

  /// The group that the first message of a call is about; 0 where it says nothing that could be
  /// one.
  public static int group(ZoneLocator places, Object message) {
    return switch (message) {
      case ZoneRequest zone -> places.groupOrRoot(zone.getOrigin());
      case SignZoneRequest zone -> places.groupOrRoot(zone.getOrigin());
      case SignatureRequest zone -> places.groupOrRoot(zone.getOrigin());
      case ReadZoneRequest zone -> places.groupOrRoot(zone.getOrigin());
      case ExportRequest zone -> places.groupOrRoot(zone.getOrigin());
      case HistoryRequest zone when zone.hasGroup() -> zone.getGroup();
      case HistoryRequest zone -> places.groupOrRoot(zone.getOrigin());
      case MoveZoneRequest zone -> places.groupOrRoot(zone.getOrigin());
      case DiffRequest zone -> places.groupOrRoot(zone.getOrigin());
      case EditRequest edit when edit.getChangeset().getZonesCount() > 0 ->
          group(places, edit.getChangeset().getZones(0));
      case ImportRequest part when part.hasHeader() -> group(places, part.getHeader());
      case WholeImport whole -> group(places, whole.getHeader());
      default -> 0;
    };
  }

  private static int group(ZoneLocator places, ZoneEdit edit) {
    return edit.hasCreate() || edit.hasReplace() || edit.getUndelete()
        ? places.groupForNew(
            edit.getOrigin(),
            edit.hasGroup() ? OptionalInt.of(edit.getGroup()) : OptionalInt.empty())
        : places.groupOrRoot(edit.getOrigin());
  }

  private static int group(ZoneLocator places, ImportHeader header) {
    return places.groupForNew(
        header.getOrigin(),
        header.hasGroup() ? OptionalInt.of(header.getGroup()) : OptionalInt.empty());
  }

  /// A call of which nothing has come yet.
  private final class RoutingListener<Q, R> extends ServerCall.Listener<Q> {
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
      var known = delegate;
      if (known != null) {
        known.onMessage(message);
        return;
      }
      int group = group(places, message);
      var nodes = isLocal.test(group) ? List.<Channel>of() : remoteGroups.channels(group);
      if (nodes.isEmpty()) {
        startLocally(group).onMessage(message);
      } else {
        var pipe = new CallProxy<>(call, message, nodes, RemoteGroupClient.unreachable(group));
        delegate = pipe;
        pipe.start();
      }
    }

    /// Lets this node's service answer, be it that nobody can.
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
      var known = delegate;
      (known == null ? startLocally(0) : known).onHalfClose();
    }

    @Override
    public void onCancel() {
      var known = delegate;
      if (known != null) {
        known.onCancel();
      }
    }

    @Override
    public void onComplete() {
      var known = delegate;
      if (known != null) {
        known.onComplete();
      }
    }

    @Override
    public void onReady() {
      ready = true;
      var known = delegate;
      if (known != null) {
        known.onReady();
      }
    }
  }

  /// A call whose first message was asked for already.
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
