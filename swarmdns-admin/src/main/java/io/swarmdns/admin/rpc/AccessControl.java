package io.swarmdns.admin.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.acl.ApiKeyScope;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.HexFormat;
import java.util.function.Supplier;

/// Authorizes admin calls by looking up the caller's level and zones in the replicated settings. A
/// caller on the node's Unix socket has all permissions. Thread-safe.
record AccessControl(Supplier<Settings> settings) {

  /// Authorizes the current call and returns its caller.
  ///
  /// @throws StatusRuntimeException PERMISSION_DENIED or UNAUTHENTICATED if the caller lacks the
  ///   permission
  Actor require(Permission permission) {
    if (permission == Permission.STATUS && Caller.currentNode().isPresent()) {
      var node = Caller.currentNode().orElseThrow().name();
      return new Actor("node " + node, Level.READER, ZoneScope.NONE, "");
    }
    return actor().require(permission.level());
  }

  /// Returns the scope of the current caller. Another node has no restriction, and a caller with an
  /// unknown or revoked credential has no zones.
  ZoneScope callerScope() {
    try {
      return Caller.currentNode().isPresent() ? ZoneScope.ALL : actor().scope();
    } catch (StatusRuntimeException _) {
      return ZoneScope.NONE;
    }
  }

  private Actor actor() {
    return switch (Caller.current()) {
      case Caller.LocalOwner _ ->
          new Actor(NodePermissions.LOCAL, Level.OWNER, ZoneScope.ALL, forwardedBy());
      case Caller.Certified(CertifiedSubject subject) ->
          switch (subject.kind()) {
            case ADMIN -> adminActor(subject);
            case NODE ->
                throw Arguments.denied(
                    "a node certificate cannot be used for administration; use an"
                        + " administrator certificate, or the Unix socket on the node");
          };
      case Caller.KeyHolder(var name) -> apiKeyActor(name);
      case Caller.Anonymous _ ->
          throw GrpcError.of(Status.UNAUTHENTICATED, "an administrator certificate is required");
    };
  }

  /// Returns the actor for an API key. The HTTP layer, which verifies the key's secret, also checks
  /// which zones and records the key may access; see [ApiKeyScope].
  private Actor apiKeyActor(String name) {
    var key =
        settings
            .get()
            .get(Kind.API_KEY, name)
            .orElseThrow(() -> Arguments.denied("API key " + name + " is unknown or was revoked"))
            .getApiKey();
    var limits = new ApiKeyScope(key);
    var scope = limits.isUnrestricted() ? ZoneScope.ALL : new ZoneScope(false, limits.zones());
    return new Actor(
        ApiKeys.author(key),
        key.getLevel(),
        scope,
        forwardedBy(),
        key.getPurpose() == ApiKey.Purpose.PROGRAM ? name : "");
  }

  Actor adminActor(CertifiedSubject subject) {
    var policy =
        settings
            .get()
            .admin(subject.name())
            .filter(found ->
                HexFormat.of()
                    .formatHex(found.getEnrolment().toByteArray())
                    .equals(subject.enrolment()))
            .orElseThrow(() ->
                Arguments.denied(
                    "the certificate of administrator "
                        + subject.name()
                        + " is unknown or was revoked; ask an owner of the cluster for a new one"));
    return switch (policy.getLevel()) {
      case READER, EDITOR, OWNER ->
          new Actor(
              author(subject.name(), policy),
              policy.getLevel(),
              ZoneScope.of(policy.getZonesList(), policy.getIncludePrivate()),
              forwardedBy());
      case LEVEL_UNSPECIFIED, UNRECOGNIZED ->
          throw Arguments.denied(
              "this node does not support the access level of administrator "
                  + subject.name()
                  + "; upgrade the node");
    };
  }

  private static String forwardedBy() {
    return ForwardedCallInterceptor.forwardedBy().orElse("");
  }

  /// Returns the author name for zone histories. An administrator who reuses the name of a revoked
  /// one is a different identity and gets a suffix, such as `alice#2`.
  private static String author(String name, AdminPolicy policy) {
    int predecessors = policy.getPredecessors();
    return predecessors == 0 ? name : name + "#" + (predecessors + 1);
  }
}
