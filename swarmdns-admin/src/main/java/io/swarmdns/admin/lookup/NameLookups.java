package io.swarmdns.admin.lookup;

import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.OwnAuthority;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.guard.TargetStates;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.timed.TimedOutcomes;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.proto.TemporaryName;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Looks up names, and the references to them, in any placement group on behalf of the current
/// caller. Blocks; thread-safe.
public final class NameLookups {
  public static final int NAMES_MAX = 1_000;

  private final AdminContext context;
  private final Map<Integer, ReferenceIndex> indexes = new ConcurrentHashMap<>();

  public NameLookups(AdminContext context) {
    this.context = context;
  }

  /// Returns empty if no node of the group can reply.
  public Optional<NameLookupReply> inAnyGroup(Actor actor, NameLookup request) {
    return inAnyGroup(actor, request, Optional.empty());
  }

  private Optional<NameLookupReply> inAnyGroup(
      Actor actor, NameLookup request, Optional<Deadline> deadline) {
    int group = request.getGroup();
    try {
      return Optional.of(
          isLocal(group)
              ? local(actor, request)
              : context
                  .remoteGroups()
                  .call(
                      group,
                      admin ->
                          deadline.map(admin::withDeadline).orElse(admin).lookUpNames(request)));
    } catch (StatusRuntimeException _) {
      return Optional.empty();
    }
  }

  boolean isLocal(int group) {
    return group == 0 || context.nodes().servesGroup(context.node(), group);
  }

  /// Like [#inAnyGroup], but also searches the zones that are hidden from the current caller, to
  /// whom the reply must not be passed on.
  public Optional<NameLookupReply> inAllZones(NameLookup request) {
    return inAllZones(request, Optional.empty());
  }

  Optional<NameLookupReply> inAllZones(NameLookup request, Optional<Deadline> deadline) {
    var outer = OwnAuthority.CONTEXT.attach();
    try {
      return inAnyGroup(OwnAuthority.ACTOR, request, deadline);
    } finally {
      OwnAuthority.CONTEXT.detach(outer);
    }
  }

  public NameLookupReply local(Actor actor, NameLookup request) {
    if (request.getTargetsCount() + request.getReferencedCount() + request.getReferencedTreesCount()
        > NAMES_MAX) {
      throw Arguments.invalid("a lookup can have at most " + NAMES_MAX + " names");
    }
    var id = Arguments.zone(request.getOrigin());
    var group =
        context
            .groups()
            .apply(request.getGroup())
            .orElseThrow(
                () -> RemoteGroupClient.unreachable(request.getGroup()).asRuntimeException());
    var store = group.store();
    var reply = NameLookupReply.newBuilder();
    if (request.getTargetsCount() > 0) {
      try (var zone =
          store.lease(id).orElseThrow(() -> Arguments.notFound("zone " + id + " not found"))) {
        var lookup = new ZoneTargetLookup(zone.get(), store.hasher());
        request.getTargetsList().stream()
            .map(Arguments::origin)
            .forEach(name ->
                reply.addTargets(
                    name.isAtOrBelow(id.origin())
                        ? withExpiry(TargetStates.of(lookup, name), group, zone.get(), name)
                        : TargetState.getDefaultInstance()));
      }
    }
    if (request.getReferencedCount() + request.getReferencedTreesCount() > 0) {
      var index =
          indexes.compute(
              request.getGroup(),
              (_, known) ->
                  known != null && known.store.equals(store)
                      ? known
                      : new ReferenceIndex(group.state()));
      var visibility = ZoneVisibility.ofCaller(context);
      new ReferenceSearch(request, reply)
          .run(
              index,
              id,
              context.served().views().names(),
              zone ->
                  actor.scope().allows(zone)
                      && visibility.test(zone)
                      && (request.getForCheck() || seesAnswersOf(zone, id)));
    }
    return reply.build();
  }

  /// An overlay that has no own records at a name follows the timed changes of its base zone.
  private static TargetState withExpiry(
      TargetState state, GroupContext group, ZoneVersion zone, DomainName name) {
    if (inheritsAll(zone, name)) {
      try (var base = group.store().lease(ZoneId.of(zone.origin())).orElse(null)) {
        return base == null ? state : withExpiry(state, group, base.get(), name);
      }
    }
    if (zone.notes().at(name).isEmpty()) {
      return state;
    }
    return new TimedOutcomes(zone, group.store().hasher())
        .reverting(name)
        .map(change ->
            TemporaryName.newBuilder()
                .setZone(zone.id().toString())
                .setTimedChange(change.id())
                .setRevertMillis(change.dueMillis()))
        .map(temporary -> state.toBuilder().setTemporary(temporary).build())
        .orElse(state);
  }

  static boolean inheritsAll(ZoneVersion zone, DomainName name) {
    return zone.isOverlay()
        && zone.notes().at(name).keySet().stream().noneMatch(NoteKind.OVERRIDE::has);
  }

  /// Whether some view serves both zones.
  boolean seesAnswersOf(ZoneId zone, ZoneId changed) {
    var locator = context.locator();
    var served = locator.served(zone.withOrigin(changed.origin()));
    return served.equals(changed)
        || (changed.isInDefaultView() && mayBeOverlay(served))
        || locator.served(changed.withOrigin(zone.origin())).equals(zone);
  }

  private boolean mayBeOverlay(ZoneId id) {
    try (var zone = context.state().leaseInAnyGroup(id).orElse(null)) {
      return zone == null || zone.get().isOverlay();
    }
  }
}
