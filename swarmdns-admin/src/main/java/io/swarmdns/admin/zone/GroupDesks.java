package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.NodeTable;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.submit.ZonePlaces;
import io.swarmdns.gossip.channel.CallFailure;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The desks of the placement groups that this node holds. Thread-safe.
public final class GroupDesks {
  private final AdminContext parts;
  private final NodeTable nodes;
  private final ZonePlaces places;
  private final CallExecutor calls;
  private final GroupDesk everywhere;
  private final Map<Integer, GroupDesk> made = new HashMap<>();

  public GroupDesks(AdminContext parts, NodeTable nodes, ZonePlaces places, CallExecutor calls) {
    this.parts = parts;
    this.nodes = nodes;
    this.places = places;
    this.calls = calls;
    everywhere = GroupDesk.of(parts.rootGroup(), parts, places, calls);
  }

  /// The desk of a group; empty when this node does not hold it, or has not caught up with it.
  public Optional<GroupDesk> find(int number) {
    if (number == 0) {
      return Optional.of(everywhere);
    }
    if (!nodes.servesGroup(parts.node(), number)) {
      return Optional.empty();
    }
    return parts
        .groups()
        .apply(number)
        .map(group -> {
          synchronized (made) {
            // A group that was given up and came back has another store.
            return made.compute(
                number,
                (_, known) ->
                    known != null && known.group().store() == group.store()
                        ? known
                        : GroupDesk.of(group, parts, places, calls));
          }
        });
  }

  /// All desks there are, that of group 0 first.
  public List<GroupDesk> all() {
    var all = new ArrayList<GroupDesk>();
    all.add(everywhere);
    parts.state().settings().groups().keySet().stream()
        .flatMap(number -> find(number).stream())
        .forEach(all::add);
    return all;
  }

  /// The desk for the current call.
  ///
  /// @throws StatusRuntimeException when this node has none: UNAVAILABLE, if that may pass
  public GroupDesk current() {
    int number = ForwardedCallInterceptor.group().orElse(0);
    return find(number).orElseThrow(() -> absent(number));
  }

  private StatusRuntimeException absent(int number) {
    var swarm = parts.state().settings();
    var group = swarm.group(number);
    if (group.getNodesCount() == 0 && (number < 1 || number > swarm.placedGroups())) {
      return CallFailure.of(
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
