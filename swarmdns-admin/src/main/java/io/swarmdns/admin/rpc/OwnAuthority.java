package io.swarmdns.admin.rpc;

import io.grpc.Context;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminPolicy.Level;

/// The identity with which a node reads all zones for internal checks.

public final class OwnAuthority {
  public static final Actor ACTOR =
      new Actor(NodePermissions.LOCAL, Level.OWNER, ZoneScope.ALL, "");

  /// A context that is detached from the call that the current thread may be serving.
  public static final Context CONTEXT = Context.ROOT.withValue(Caller.KEY, new Caller.LocalOwner());

  private OwnAuthority() {}
}
