package io.swarmdns.admin.rpc;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.gossip.channel.Caller;
import io.swarmdns.gossip.log.LogStatus;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is asked at witnesses and backup nodes of a guarded swarm, and through them. There people
/// read, and whoever opens the Unix socket takes that very node out of service and back. All else
/// is refused with the name of a primary, an administrator's requests, too: the leader has only the
/// node's word for who has asked. So are calls that take the keys of backups, which such a machine
/// should not see.
///
/// @param node this one's name
/// @param log of placement group 0
public record NodeRoleInterceptor(
    String node, Supplier<Settings> settings, Supplier<LogStatus> log, NodeTable nodes)
    implements ServerInterceptor {
  /// What is answered by every node. A call that is in neither set is for primaries.
  private static final Set<String> READ_ONLY_METHODS =
      names(
          AdminGrpc.getGetStatusMethod(),
          AdminGrpc.getWatchStatusMethod(),
          AdminGrpc.getListZonesMethod(),
          AdminGrpc.getGetZoneMethod(),
          AdminGrpc.getExportZoneMethod(),
          AdminGrpc.getReadZoneMethod(),
          AdminGrpc.getSearchMethod(),
          AdminGrpc.getBatchMethod(),
          AdminGrpc.getGetHistoryMethod(),
          AdminGrpc.getGetDiffMethod(),
          AdminGrpc.getListDeletedZonesMethod(),
          AdminGrpc.getGetAuditMethod(),
          AdminGrpc.getListGroupsMethod(),
          AdminGrpc.getListAdminsMethod(),
          AdminGrpc.getGetSocketsMethod(),
          AdminGrpc.getGetZoneDefaultsMethod(),
          AdminGrpc.getShowIssuerMethod(),
          AdminGrpc.getListSecondariesMethod(),
          AdminGrpc.getGetZoneAtSecondariesMethod(),
          AdminGrpc.getGetPrimariesMethod(),
          AdminGrpc.getListCatalogsMethod(),
          AdminGrpc.getGetSigningMethod(),
          AdminGrpc.getListSigningMethod(),
          AdminGrpc.getListSigningPoliciesMethod(),
          AdminGrpc.getGetBackupsMethod(),
          AdminGrpc.getGetBackupHistoryMethod(),
          AdminGrpc.getListObjectsMethod(),
          AdminGrpc.getGetObjectMethod(),
          AdminGrpc.getListKeysMethod(),
          AdminGrpc.getListGrantsMethod(),
          AdminGrpc.getDecideRightMethod());

  /// What a node's own socket may ask about that node.
  private static final Set<String> NODE_METHODS =
      names(AdminGrpc.getDrainNodeMethod(), AdminGrpc.getUndrainNodeMethod());

  /// Tells a client that knows several nodes to go on to the next.
  private static final Metadata.Key<String> TRY_OTHER_NODE =
      Metadata.Key.of("swarmdns-ask-another", Metadata.ASCII_STRING_MARSHALLER);

  private static Set<String> names(MethodDescriptor<?, ?>... methods) {
    return Stream.of(methods)
        .map(MethodDescriptor::getFullMethodName)
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var method = call.getMethodDescriptor().getFullMethodName();
    boolean isOpen =
        READ_ONLY_METHODS.contains(method)
            || (NODE_METHODS.contains(method) && Caller.current() instanceof Caller.LocalOwner);
    var bound = isOpen ? Optional.<String>empty() : restrictedNode();
    if (bound.isEmpty()) {
      return next.startCall(call, headers);
    }
    var trailers = new Metadata();
    trailers.put(TRY_OTHER_NODE, bound.get());
    call.close(denial(bound.get()), trailers);
    return new ServerCall.Listener<>() {};
  }

  /// Lets a part of a batch go on that is for primaries.
  public void requirePrimary() {
    restrictedNode()
        .ifPresent(other -> {
          throw denial(other).asRuntimeException();
        });
  }

  /// Lets a call about a node go on where this node may change that one.
  ///
  /// @throws StatusRuntimeException PERMISSION_DENIED, with the name of a primary
  public void requireMayChange(String other) {
    if (!other.equals(node) && restrictedNode().isPresent()) {
      throw denial(node).asRuntimeException();
    }
  }

  /// The node that the current call has come through and that changes nothing beyond itself.
  private Optional<String> restrictedNode() {
    var now = settings.get();
    return ForwardedCallInterceptor.forwardedBy()
        .filter(other -> NodePermissions.isRestricted(now, other))
        .or(() -> Optional.of(node).filter(_ -> isRestricted(now)));
  }

  /// Whether this node is bound. The settings may not have reached it yet: then the leader decides.
  /// A node that was made the only voter, after all others were lost, is all that there is.
  private boolean isRestricted(Settings now) {
    return now.get(Kind.NODE, node).isPresent()
        && NodePermissions.isRestricted(now, node)
        && !isOnlyVoter(log.get());
  }

  private static boolean isOnlyVoter(LogStatus status) {
    return status.isLeader()
        && status.members().stream().filter(member -> member.vote().isVoting()).count() == 1;
  }

  private Status denial(String bound) {
    var now = settings.get();
    return Status.PERMISSION_DENIED.withDescription(
        NodePermissions.refusal(now, bound, nodes.otherPrimaryHint(bound, now)));
  }
}
