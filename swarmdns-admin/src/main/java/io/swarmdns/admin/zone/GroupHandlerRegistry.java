package io.swarmdns.admin.zone;

import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.ForwardedCallInterceptor;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.admin.zone.edit.EditReplies;
import io.swarmdns.admin.zone.history.UndeleteHandler;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.PlanPiece;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The handlers of the placement groups that this node holds. Thread-safe.
public final class GroupHandlerRegistry {
  private final AdminContext context;
  private final CallExecutor calls;
  private final BindableService service;
  private final NameLookups lookups;
  private final GroupHandlers rootGroup;
  private final Map<Integer, GroupHandlers> byGroup = new HashMap<>();

  /// @param calls runs the edits that require blocking steps
  public GroupHandlerRegistry(AdminContext context, CallExecutor calls, BindableService service) {
    this.context = context;
    this.calls = calls;
    this.service = service;
    lookups = new NameLookups(context);
    rootGroup = GroupHandlers.of(context.rootGroup(), context, calls, lookups, service);
  }

  public NameLookups lookups() {
    return lookups;
  }

  /// Returns the handlers of a placement group; empty if this node does not hold the group or has
  /// not caught up with it.
  public Optional<GroupHandlers> find(int number) {
    if (number == 0) {
      return Optional.of(rootGroup);
    }
    if (!context.nodes().servesGroup(context.node(), number)) {
      return Optional.empty();
    }
    return context.groups().apply(number).map(this::handlersOf);
  }

  private synchronized GroupHandlers handlersOf(GroupContext group) {
    var handlers = byGroup.get(group.number());
    // If this node dropped the group and later received it again, the group has a new store and
    // needs new handlers.
    if (handlers == null || handlers.group().store() != group.store()) {
      handlers = GroupHandlers.of(group, context, calls, lookups, service);
      byGroup.put(group.number(), handlers);
    }
    return handlers;
  }

  /// Returns the handlers of all placement groups on this node, starting with group 0.
  public List<GroupHandlers> all() {
    var all = new ArrayList<GroupHandlers>();
    all.add(rootGroup);
    context.clusterSettings().groups().keySet().stream()
        .flatMap(number -> find(number).stream())
        .forEach(all::add);
    return all;
  }

  /// Returns the handlers for the placement group of the current call.
  ///
  /// @throws StatusRuntimeException NOT_FOUND if the group does not exist, or UNAVAILABLE if this
  ///   node cannot serve it at the moment
  public GroupHandlers current() {
    int number = ForwardedCallInterceptor.group().orElse(0);
    return find(number).orElseThrow(() -> groupUnavailable(number));
  }

  /// Starts an edit in the placement group of the current call. Never blocks.
  public void edit(Actor actor, EditRequest request, ResponseStream<EditProgress> responses) {
    try {
      var handlers = current();
      if (UndeleteHandler.isUndelete(request.getChangeset())) {
        calls.run(responses, () -> handlers.undelete().run(actor, request, responses));
      } else {
        handlers.edits().edit(actor, request, responses);
      }
    } catch (RuntimeException e) {
      EditReplies.fail(responses, CallExecutor.status(e));
    }
  }

  /// Previews an edit in the placement group of the current call. Blocks.
  public void planEdit(Actor actor, EditRequest request, ResponseStream<PlanPiece> responses)
      throws IOException, InterruptedException {
    var handlers = current();
    if (UndeleteHandler.isUndelete(request.getChangeset())) {
      handlers.undelete().plan(actor, request, responses);
    } else {
      handlers.plans().planEdit(actor, request, responses);
    }
  }

  private StatusRuntimeException groupUnavailable(int number) {
    var cluster = context.clusterSettings();
    var group = cluster.group(number);
    if (group.getNodesCount() == 0 && (number < 1 || number > cluster.placedGroups())) {
      return noSuchGroup(number);
    }
    return (group.getFounded()
            ? RemoteGroupClient.unreachable(number)
            : Status.UNAVAILABLE.withDescription(
                "placement group " + number + " is still being created; retry in a moment"))
        .asRuntimeException();
  }

  public static StatusRuntimeException noSuchGroup(int number) {
    var group = Integer.toUnsignedString(number);
    return Arguments.notFound("placement group " + group + " not found; see swarmctl group list");
  }
}
