package io.swarmdns.admin.zone;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.gossip.channel.GrpcError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The desks of the placement groups that this node holds. Thread-safe.
public final class GroupHandlerRegistry {
  private final AdminContext context;
  private final NodeTable nodes;
  private final ZoneLocator places;
  private final CallExecutor calls;
  private final GroupHandlers rootGroup;
  private final Map<Integer, GroupHandlers> byGroup = new HashMap<>();

  public GroupHandlerRegistry(
      AdminContext context, NodeTable nodes, ZoneLocator places, CallExecutor calls) {
    this.context = context;
    this.nodes = nodes;
    this.places = places;
    this.calls = calls;
    rootGroup = GroupHandlers.of(context.rootGroup(), context, places, calls);
  }

  /// The desk of a group; empty when this node does not hold it, or has not caught up with it.
  public Optional<GroupHandlers> find(int number) {
    if (number == 0) {
      return Optional.of(rootGroup);
    }
    if (!nodes.servesGroup(context.node(), number)) {
      return Optional.empty();
    }
    return context
        .groups()
        .apply(number)
        .map(group -> {
          synchronized (byGroup) {
            // A group that was given up and came back has another store.
            return byGroup.compute(
                number,
                (_, known) ->
                    known != null && known.group().store() == group.store()
                        ? known
                        : GroupHandlers.of(group, context, places, calls));
          }
        });
  }

  /// All desks there are, that of group 0 first.
  public List<GroupHandlers> all() {
    var all = new ArrayList<GroupHandlers>();
    all.add(rootGroup);
    context.state().settings().groups().keySet().stream()
        .flatMap(number -> find(number).stream())
        .forEach(all::add);
    return all;
  }

  /// The desk for the current call.
  ///
  /// @throws StatusRuntimeException when this node has none: UNAVAILABLE, if that may pass
  public GroupHandlers current() {
    int number = ForwardedCallInterceptor.group().orElse(0);
    return find(number).orElseThrow(() -> groupUnavailable(number));
  }

  private StatusRuntimeException groupUnavailable(int number) {
    var cluster = context.state().settings();
    var group = cluster.group(number);
    if (group.getNodesCount() == 0 && (number < 1 || number > cluster.placedGroups())) {
      return GrpcError.of(
          Status.NOT_FOUND,
          "there is no placement group "
              + Integer.toUnsignedString(number)
              + "; see swarmctl group list");
    }
    return (group.getFounded()
            ? RemoteGroupClient.unreachable(number)
            : Status.UNAVAILABLE.withDescription(
                "placement group " + number + " is being made: try again in a moment"))
        .asRuntimeException();
  }
}
