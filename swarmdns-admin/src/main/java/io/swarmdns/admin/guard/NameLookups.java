package io.swarmdns.admin.guard;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RecordTypes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Looks up names, and the references to them, in any placement group on behalf of the current
/// caller. Blocks; thread-safe.
public final class NameLookups {
  public static final int NAMES_MAX = 1_000;

  /// The limit on the zones for one name, and on the references from each zone.
  private static final int REFERENCES_MAX = 10;

  private final AdminContext context;
  private final Map<Integer, ReferenceIndex> indexes = new ConcurrentHashMap<>();

  public NameLookups(AdminContext context) {
    this.context = context;
  }

  /// Returns empty if no node of the group can reply.
  public Optional<NameLookupReply> inAnyGroup(Actor actor, NameLookup request) {
    int group = request.getGroup();
    try {
      return Optional.of(
          group == 0 || context.nodes().servesGroup(context.node(), group)
              ? local(actor, request)
              : context.remoteGroups().call(group, admin -> admin.lookUpNames(request)));
    } catch (StatusRuntimeException _) {
      return Optional.empty();
    }
  }

  public NameLookupReply local(Actor actor, NameLookup request) {
    if (request.getTargetsCount() + request.getReferencedCount() > NAMES_MAX) {
      throw Arguments.invalid("a lookup can have at most " + NAMES_MAX + " names");
    }
    var id = Arguments.zone(request.getOrigin());
    var store =
        context
            .groups()
            .apply(request.getGroup())
            .orElseThrow(
                () -> RemoteGroupClient.unreachable(request.getGroup()).asRuntimeException())
            .store();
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
                        ? state(lookup, name)
                        : TargetState.newBuilder()));
      }
    }
    if (request.getReferencedCount() > 0) {
      var index =
          indexes.compute(
              request.getGroup(),
              (_, known) ->
                  known != null && known.store.equals(store) ? known : new ReferenceIndex(store));
      addReferences(
          actor,
          index,
          id,
          request.getReferencedList().stream().map(Arguments::origin).collect(Collectors.toSet()),
          reply);
    }
    return reply.build();
  }

  private static TargetState.Builder state(ZoneTargetLookup zone, DomainName name) {
    var state = TargetState.newBuilder();
    var source = zone.source(name);
    return switch (zone.find(name).orElse(null)) {
      case null -> state.setKind(Kind.DELEGATED);
      case AliasStep.Redirect next ->
          state
              .setKind(
                  source.filter(it -> it.type() == RrType.ALIAS).isPresent()
                      ? Kind.ALIAS
                      : Kind.CNAME)
              .setNext(next.target().toString());
      case AliasStep.Found found ->
          state.setKind(
              found.addresses().isEmpty() && source.isEmpty() ? Kind.NO_ADDRESS : Kind.ADDRESS);
      case AliasStep.Failed _, AliasStep.Hidden _ ->
          state.setKind(zone.match(name).answers() ? Kind.UNKNOWN : Kind.NXDOMAIN);
    };
  }

  private void addReferences(
      Actor actor,
      ReferenceIndex index,
      ZoneId changed,
      Set<DomainName> names,
      NameLookupReply.Builder reply) {
    var visibility = ZoneVisibility.ofCaller(context);
    Predicate<ZoneId> isSelected =
        zone -> actor.scope().allows(zone) && visibility.test(zone) && seesAnswersOf(zone, changed);
    var zones = index.zones(names, isSelected, REFERENCES_MAX);
    changed
        .origin()
        .upwards()
        .flatMap(origin -> Stream.of(changed.withOrigin(origin), ZoneId.of(origin)))
        .filter(isSelected)
        .forEach(zones::add);
    for (var id : zones) {
      try (var zone = index.store.lease(id).orElse(null)) {
        if (zone != null && zone.get().recordCount() > ReferenceIndex.RECORDS_MAX) {
          reply.setIncomplete(true);
        } else if (zone != null) {
          var counts = new HashMap<DomainName, Integer>();
          RecordTarget.forEach(
              zone.get(),
              record -> {
                if (names.contains(record.target())
                    && counts.merge(record.target(), 1, Integer::sum) <= REFERENCES_MAX) {
                  reply
                      .addReferencesBuilder()
                      .setZone(id.toString())
                      .setOwner(record.owner().toString())
                      .setType(RecordTypes.name(record.type()))
                      .setTarget(record.target().toString());
                }
              });
        }
      }
    }
  }

  /// Whether some view serves both zones.
  private boolean seesAnswersOf(ZoneId zone, ZoneId changed) {
    var locator = context.locator();
    return locator.served(zone.withOrigin(changed.origin())).equals(changed)
        || locator.served(changed.withOrigin(zone.origin())).equals(zone);
  }
}
