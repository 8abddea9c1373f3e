package io.swarmdns.admin.rpc;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.raft.log.LogStatus;
import java.util.Optional;

/// Restricts the admin calls that are made at, or forwarded by, witnesses and backup nodes, if the
/// cluster's `guarded` policy is enabled. These nodes allow only read access, except that a caller
/// on a node's Unix socket may drain and undrain that same node.
///
/// All other calls are denied with an error that names a primary node. Even administrators are
/// denied, because the leader would have to trust the restricted node about the caller's identity.
/// Calls that carry backup keys are denied too, because a restricted node must not see these keys.
public record NodeRoleInterceptor(AdminContext context, OperationTable operations)
    implements ServerInterceptor {

  /// A trailer that tells a client with several configured nodes to try the next one.
  private static final Metadata.Key<String> TRY_OTHER_NODE =
      Metadata.Key.of("swarmdns-ask-another", Metadata.ASCII_STRING_MARSHALLER);

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var restricted = restriction(operations.get(call.getMethodDescriptor()).permission());
    if (restricted.isEmpty()) {
      return next.startCall(call, headers);
    }
    var trailers = new Metadata();
    trailers.put(TRY_OTHER_NODE, restricted.get());
    call.close(denial(restricted.get()), trailers);
    return new ServerCall.Listener<>() {};
  }

  /// Applies the node restriction to an item of a batch.
  void require(Permission permission) {
    var restricted = restriction(permission);
    if (restricted.isPresent()) {
      throw denial(restricted.get()).asRuntimeException();
    }
  }

  /// Returns the restricted node that prevents the current call from using the permission; empty if
  /// there is none.
  private Optional<String> restriction(Permission permission) {
    return permission.isGrantedAtRestrictedNode(Caller.current())
        ? Optional.empty()
        : restrictedNode();
  }

  /// Checks that the current call may change the given node. A restricted node may change only
  /// itself.
  ///
  /// @throws StatusRuntimeException PERMISSION_DENIED, with a message that names a primary node
  public void requireMayChange(String other) {
    if (!other.equals(context.node()) && restrictedNode().isPresent()) {
      throw denial(context.node()).asRuntimeException();
    }
  }

  /// Returns the restricted node that forwarded the current call, or this node if it is restricted
  /// itself.
  private Optional<String> restrictedNode() {
    var now = context.clusterSettings();
    return ForwardedCallInterceptor.forwardedBy()
        .filter(other -> NodePermissions.isRestricted(now, other))
        .or(() -> Optional.of(context.node()).filter(_ -> isRestricted(now)));
  }

  /// Returns whether this node is restricted to read access. There are two exceptions for witnesses
  /// and backup nodes. A node that has not received the settings yet leaves the decision to the
  /// leader. A node that became the only voter after all others were lost is unrestricted, because
  /// no other node could accept the call.
  private boolean isRestricted(Settings now) {
    return now.get(Kind.NODE, context.node()).isPresent()
        && NodePermissions.isRestricted(now, context.node())
        && !isOnlyVoter(context.log().status());
  }

  private static boolean isOnlyVoter(LogStatus status) {
    return status.isLeader()
        && status.members().stream().filter(member -> member.vote().isVoting()).count() == 1;
  }

  private Status denial(String restricted) {
    var now = context.clusterSettings();
    return Status.PERMISSION_DENIED.withDescription(
        NodePermissions.refusal(
            now, restricted, context.nodes().otherPrimaryHint(restricted, now)));
  }
}
