package io.swarmdns.admin.steer;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.cluster.health.KnownPlan;
import io.swarmdns.proto.DrainTargetsRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.proto.TargetDrains;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.Drains;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Starts and ends the drains of pools and targets. Blocks.
public record DrainHandler(AdminContext context) {
  private static final int REASON_LENGTH_MAX = 200;

  /// The limits for the drains of one zone or of the cluster, and for the drains of all zones
  /// together.
  private static final int DRAINS_MAX = 200;

  private static final int ZONE_DRAINS_MAX = 2_000;
  private static final int WARNINGS_MAX = 5;
  private static final long LIVE_MILLIS = 10_000;

  /// Draining a target again replaces the reason, and can only extend the drain.
  public TargetDrains drain(Actor actor, DrainTargetsRequest request) throws InterruptedException {
    var zone = scope(actor, request);
    var template = template(actor, request).setZone(zone);
    var reply = TargetDrains.newBuilder();
    request.getTargetsList().stream()
        .map(target -> subject(actor, target, template.clone(), reply))
        .distinct()
        .forEach(reply::addDrains);
    change(
        actor,
        request,
        before ->
            withinLimits(
                zone,
                Stream.concat(
                        before.stream().filter(old -> !isReplaced(old, reply)),
                        reply.getDrainsList().stream())
                    .toList()));
    addEffects(actor, reply);
    return finish(request, reply);
  }

  private static boolean isReplaced(TargetDrain old, TargetDrains.Builder reply) {
    var next =
        reply.getDrainsList().stream()
            .filter(drain -> DrainSettings.key(drain).equals(DrainSettings.key(old)))
            .findFirst();
    if (next.isPresent() && !old.getLifted()) {
      long until = next.get().getUntilMillis();
      if (until != 0 && (old.getUntilMillis() == 0 || until < old.getUntilMillis())) {
        throw Arguments.failedPrecondition(
            DrainSettings.describe(old)
                + ", and another drain must not end it early; to shorten it, first run: "
                + DrainSettings.undrainCommand(old));
      }
      if (!old.getReason().equals(next.get().getReason())) {
        reply.addDiagnostics(
            FindingCode.STEERING.of(
                "this drain replaces an earlier one: " + DrainSettings.describe(old)));
      }
    }
    return next.isPresent();
  }

  private TargetDrain.Builder template(Actor actor, DrainTargetsRequest request) {
    var reason = request.getReason().strip();
    if (reason.isEmpty()
        || reason.length() > REASON_LENGTH_MAX
        || reason.chars().anyMatch(Character::isISOControl)) {
      throw Arguments.invalid(
          "a drain needs a reason: one line of up to " + REASON_LENGTH_MAX + " characters");
    }
    if (request.getThisNode() && request.getDurationSeconds() != 0) {
      throw Arguments.invalid("a drain at one node lasts until it is undone; omit its duration");
    }
    if (!request.getZone().isEmpty()
        && context.locator().groupOf(Arguments.zone(request.getZone())).isEmpty()) {
      throw Arguments.notFound("zone " + request.getZone() + " not found; see swarmctl zone list");
    }
    long now = context.clock().notBehind().millis();
    long seconds = Integer.toUnsignedLong(request.getDurationSeconds());
    return TargetDrain.newBuilder()
        .setReason(reason)
        .setAuthor(actor.author())
        .setSinceMillis(now)
        .setUntilMillis(seconds == 0 ? 0 : now + TimeUnit.SECONDS.toMillis(seconds))
        .setNode(request.getThisNode() ? context.node() : "");
  }

  private static String scope(Actor actor, DrainTargetsRequest request) {
    if (request.getTargetsCount() == 0 || request.getTargetsCount() > DRAINS_MAX) {
      throw Arguments.invalid("name between 1 and " + DRAINS_MAX + " pools or addresses");
    }
    if (request.getThisNode() && request.getWaitLive()) {
      throw Arguments.invalid(
          "a drain at one node takes effect at once, so there are no nodes to wait for");
    }
    var zone = SteeringHandler.zone(request.getZone());
    SteeringHandler.requirePermission(actor, SteeringSettings.key(Kind.TARGET_DRAIN, zone, ""));
    return zone;
  }

  /// An unused address or absolute host name is accepted, so that a server can be drained before it
  /// joins a pool.
  private TargetDrain subject(
      Actor actor, String text, TargetDrain.Builder drain, TargetDrains.Builder reply) {
    var ofPool = drain.clone().setPool(text.toLowerCase(Locale.ROOT)).build();
    // The pools of a LUA record are named by position, so their drains would not survive an edit.
    if ((!ofPool.getPool().startsWith("lua-") && hasEffect(actor, ofPool))
        || new SteeringSettings(context.clusterSettings())
            .resolve(Kind.POOL, drain.getZone(), ofPool.getPool())
            .isPresent()) {
      return ofPool;
    }
    var target = SteeringHandler.parse(() -> new Target(text));
    if (!hasEffect(actor, drain.setAddress(target.host()).build())) {
      if (target.address().isEmpty() && !text.endsWith(".")) {
        throw Arguments.notFound(
            "there is no pool or target "
                + text
                + "; see swarmctl pool list, and add --zone ZONE for a zone's own pool. The targets of LUA records are drained by address");
      }
      reply.addDiagnostics(
          FindingCode.STEERING.of(
              "this node knows no pool or LUA record with the target "
                  + target.host()
                  + "; plain A and AAAA records are never drained"));
    }
    return drain.build();
  }

  private Stream<KnownPlan> plans(Actor actor) {
    return context.steering().plans().get().stream()
        .filter(known -> actor.scope().allows(known.zone()));
  }

  private boolean hasEffect(Actor actor, TargetDrain drain) {
    var drains = DrainSettings.index(List.of(drain));
    return SteeringSettings.pools(context.clusterSettings()).stream()
            .anyMatch(pool -> affects(drains, pool, List.of()))
        || plans(actor).anyMatch(known -> affects(drains, known));
  }

  private static boolean affects(Drains drains, KnownPlan known) {
    return known.plan().pools().stream().anyMatch(pool -> affects(drains, pool, known.zones()));
  }

  private static boolean affects(Drains drains, Pool pool, List<String> zones) {
    return pool.targets().stream().anyMatch(target -> drains.covers(pool, target, zones));
  }

  private void addEffects(Actor actor, TargetDrains.Builder reply) {
    var started = DrainSettings.index(reply.getDrainsList());
    var effects =
        new DrainEffects(
            context,
            Stream.concat(
                    context.steering().drains().all().stream()
                        .filter(drain -> isVisible(actor, drain)),
                    reply.getDrainsList().stream())
                .toList());
    plans(actor)
        .flatMap(known ->
            Stream.concat(
                effects.lastResort(known).filter(_ -> affects(started, known)).stream(),
                effects.bypass(known).stream()))
        .map(Problem::text)
        .distinct()
        .limit(WARNINGS_MAX)
        .forEach(warning -> reply.addDiagnostics(FindingCode.STEERING.of(warning)));
  }

  static boolean isVisible(Actor actor, TargetDrain drain) {
    return drain.getZone().isEmpty() || actor.scope().allows(ZoneId.parse(drain.getZone()));
  }

  private static List<TargetDrain> withinLimits(String zone, List<TargetDrain> all) {
    if (all.stream().filter(drain -> drain.getZone().equals(zone)).count() > DRAINS_MAX
        || all.stream().filter(drain -> !drain.getZone().isEmpty()).count() > ZONE_DRAINS_MAX) {
      throw Arguments.failedPrecondition(
          "the cluster and each zone can have %d drains, and all zones together %d; drain whole pools instead of their addresses"
              .formatted(DRAINS_MAX, ZONE_DRAINS_MAX));
    }
    return all;
  }

  /// A drain that has already ended only causes a warning, because it may have expired.
  public TargetDrains undrain(Actor actor, DrainTargetsRequest request)
      throws InterruptedException {
    var zone = scope(actor, request);
    if (!request.getReason().isEmpty() || request.getDurationSeconds() != 0) {
      throw Arguments.invalid("a reason and a duration apply only to the start of a drain");
    }
    var reply = TargetDrains.newBuilder();
    change(
        actor,
        request,
        before -> {
          reply.clear();
          // Without a leader, a drain of the cluster must not keep the only healthy site out of
          // service.
          var liftable =
              request.getThisNode() && context.rootGroup().reachableLeader().isEmpty()
                  ? context.steering().drains().all()
                  : List.<TargetDrain>of();
          request
              .getTargetsList()
              .forEach(text ->
                  Stream.concat(
                          before.stream().filter(drain -> !drain.getLifted()), liftable.stream())
                      .filter(drain -> drain.getZone().equals(zone) && hasName(drain, text))
                      .findFirst()
                      .ifPresentOrElse(
                          reply::addDrains,
                          () ->
                              reply.addDiagnostics(
                                  FindingCode.STEERING.of(notDrained(actor, text, zone)))));
          return Stream.concat(
                  before.stream().filter(drain -> !reply.getDrainsList().contains(drain)),
                  reply.getDrainsList().stream()
                      .filter(drain -> !before.contains(drain))
                      .map(drain ->
                          drain.toBuilder().setNode(context.node()).setLifted(true).build()))
              .toList();
        });
    request.getTargetsList().stream()
        .flatMap(text -> related(actor, text))
        .filter(drain -> !reply.getDrainsList().contains(drain))
        .distinct()
        .forEach(drain -> reply.addDiagnostics(FindingCode.STEERING.of(stillDrained(drain))));
    context.clusterSettings().nodes().keySet().stream()
        .filter(this::hasOwnDrains)
        .forEach(node ->
            reply.addDiagnostics(
                FindingCode.STEERING.of(
                    "node "
                        + node
                        + " has local drains; to end them, use --this-node on that node; see swarmctl status")));
    return finish(request, reply);
  }

  private boolean hasOwnDrains(String node) {
    return !node.equals(context.node())
        && context.gossip().apply(node).stream()
            .anyMatch(
                state -> ProblemMessages.isGossiped(ProblemKind.NODE_DRAINS, state.metadata()));
  }

  private String notDrained(Actor actor, String text, String zone) {
    var other = related(actor, text).findFirst();
    if (other.isPresent()) {
      throw Arguments.failedPrecondition(
          text + " has no such drain, but " + stillDrained(other.get()));
    }
    var _ =
        subject(
            actor,
            text,
            TargetDrain.newBuilder().setZone(zone),
            TargetDrains.newBuilder()); // Rejects a mistyped name.
    return text + " had no such drain";
  }

  private static String stillDrained(TargetDrain drain) {
    return DrainSettings.subject(drain)
        + " is still drained; to end that, run: "
        + DrainSettings.undrainCommand(drain);
  }

  /// Returns the drains of a name in any scope, of a pool's addresses, and of an address's pools.
  private Stream<TargetDrain> related(Actor actor, String text) {
    var names = new HashSet<>(Set.of(text));
    for (var pool : SteeringSettings.pools(context.clusterSettings())) {
      for (var target : pool.targets()) {
        if (text.equals(pool.name()) || text.equals(target.host())) {
          names.addAll(List.of(pool.name(), target.host()));
        }
      }
    }
    return context.steering().drains().all().stream()
        .filter(drain ->
            (hasName(drain, text) || names.contains(DrainSettings.name(drain)))
                && isVisible(actor, drain));
  }

  private static boolean hasName(TargetDrain drain, String text) {
    try {
      return drain.getPool().isEmpty()
          ? drain.getAddress().equals(new Target(text).host())
          : drain.getPool().equalsIgnoreCase(text);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private void change(
      Actor actor, DrainTargetsRequest request, UnaryOperator<List<TargetDrain>> change)
      throws InterruptedException {
    try {
      if (request.getDryRun()) {
        var _ =
            change.apply(
                request.getThisNode()
                    ? context.steering().drains().all().stream()
                        .filter(drain -> !drain.getNode().isEmpty())
                        .toList()
                    : DrainSettings.all(context.clusterSettings()));
      } else if (request.getThisNode()) {
        context.steering().drains().changeLocal(change);
      } else {
        context.changeIfNeeded(actor, now -> difference(now, change.apply(DrainSettings.all(now))));
      }
    } catch (IOException e) {
      throw Arguments.failedPrecondition(
          "cannot save the drains of this node: " + ExceptionText.of(e));
    }
  }

  private static Optional<SettingsChange.Builder> difference(
      Settings now, List<TargetDrain> wanted) {
    var change = SettingsChange.newBuilder();
    var keys = wanted.stream().map(DrainSettings::key).collect(Collectors.toSet());
    now.all(Kind.TARGET_DRAIN).stream()
        .filter(old -> !keys.contains(old.getKey()))
        .forEach(old -> change.mergeFrom(SettingsChanges.remove(old).build()));
    wanted.stream()
        .filter(Predicate.not(Set.copyOf(DrainSettings.all(now))::contains))
        .forEach(drain ->
            change.mergeFrom(
                SettingsChanges.put(
                        now,
                        Setting.newBuilder().setKey(DrainSettings.key(drain)).setTargetDrain(drain))
                    .build()));
    return Optional.of(change).filter(it -> it.getSetCount() + it.getRemoveCount() > 0);
  }

  private TargetDrains finish(DrainTargetsRequest request, TargetDrains.Builder reply)
      throws InterruptedException {
    return reply
        .setNotLive(
            request.getWaitLive()
                && !context
                    .rootGroup()
                    .waits()
                    .awaitAll(context.state().visibleIndex(), LIVE_MILLIS))
        .build();
  }
}
