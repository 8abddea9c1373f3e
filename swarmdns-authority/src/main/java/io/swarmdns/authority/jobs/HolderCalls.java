package io.swarmdns.authority.jobs;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.function.Function;

/// Calls the nodes that hold a placement group, which this node does not hold.
public final class HolderCalls {
  private HolderCalls() {}

  /// Returns the reply of the first node that has one. Blocks.
  ///
  /// @param zone the subject of the call
  /// @throws IllegalStateException if no node replies
  public static <T> T first(List<Channel> nodes, ZoneId zone, Function<Channel, T> call) {
    var reason = "none is alive";
    for (var node : nodes) {
      try {
        return call.apply(node);
      } catch (StatusRuntimeException e) {
        reason = String.valueOf(e.getMessage());
      }
    }
    throw new IllegalStateException(
        "cannot query the nodes that hold zone " + zone + ": " + reason);
  }
}
