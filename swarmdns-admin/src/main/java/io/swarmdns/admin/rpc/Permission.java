package io.swarmdns.admin.rpc;

import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminPolicy.Level;

/// The access level that an admin operation requires, and the nodes at which the operation is
/// allowed. Witnesses and backup nodes are restricted nodes if the cluster's `guarded` policy is
/// enabled; see [NodeRoleInterceptor].
public enum Permission {
  /// Allowed for readers and for other cluster nodes, at any node.
  STATUS(Level.READER),

  /// Allowed for readers, at any node.
  READ(Level.READER),

  /// Allowed for readers, except at restricted nodes.
  SIGN_IN(Level.READER),

  /// Like [#SIGN_IN]. The handler must require a higher level for anything but a preview.
  PREVIEW(Level.READER),

  /// Allowed for editors, except at restricted nodes.
  EDIT(Level.EDITOR),

  /// Allowed for owners; at a restricted node, only through the Unix socket. The handler must call
  /// [NodeRoleInterceptor#requireMayChange].
  DRAIN(Level.OWNER),

  /// Allowed for owners, except at restricted nodes.
  MANAGE(Level.OWNER);

  private final Level level;

  Permission(Level level) {
    this.level = level;
  }

  /// The lowest level that an administrator or an API key must have.
  Level level() {
    return level;
  }

  boolean isGrantedAtRestrictedNode(Caller caller) {
    return switch (this) {
      case STATUS, READ -> true;
      case DRAIN -> caller instanceof Caller.LocalOwner;
      case SIGN_IN, PREVIEW, EDIT, MANAGE -> false;
    };
  }
}
