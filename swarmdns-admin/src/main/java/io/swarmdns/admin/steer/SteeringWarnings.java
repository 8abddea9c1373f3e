package io.swarmdns.admin.steer;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.DrainSettings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.proto.TargetSpec;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.ClientMatch;
import io.swarmdns.zone.steer.CountryCodes;
import io.swarmdns.zone.steer.Location;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.SteeringRule;
import io.swarmdns.zone.steer.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the targets that are out of service, and the parts of pools and rules that have no effect.
public record SteeringWarnings(AdminContext context) {
  private static final int LISTED_MAX = 10;

  /// The status is exempt from the reply budget, so its size must not grow with the number of
  /// zones.
  private static final int ZONE_DRAINS_LISTED_MAX = 100;

  /// Returns the warnings for `swarmctl status`.
  public Stream<Problem> all() {
    var seen = new HashSet<List<SteeringRule>>();
    var rules =
        context.steering().plans().get().stream()
            .filter(known -> seen.add(known.plan().rules()))
            .flatMap(
                known -> ofRules(known.plan().rules()).map(text -> known.label() + ": " + text));
    var effects = new DrainEffects(context, context.steering().drains().all());
    var plans = context.steering().plans().get();
    return Stream.of(
            first(
                ProblemKind.NO_HEALTHY_TARGET,
                plans.stream().flatMap(known -> effects.lastResort(known).stream())),
            first(
                ProblemKind.DRAIN_BYPASSED,
                plans.stream().flatMap(known -> effects.bypass(known).stream())),
            firstMessages(ProblemKind.TARGET_DOWN, context.steering().pools().get().downTargets()),
            first(ProblemKind.TARGET_FORCED, forced()),
            firstMessages(ProblemKind.RULE_CANNOT_MATCH, rules),
            drains())
        .flatMap(Function.identity());
  }

  /// Lists all drains of the cluster, and the first drains of zones.
  private Stream<Problem> drains() {
    var problems = new ArrayList<Problem>();
    int ofZones = 0;
    for (var drain : DrainSettings.all(context.clusterSettings())) {
      if (drain.getZone().isEmpty() || ++ofZones <= ZONE_DRAINS_LISTED_MAX) {
        problems.add(drained(drain));
      }
    }
    if (ofZones > ZONE_DRAINS_LISTED_MAX) {
      var more = "there are " + (ofZones - ZONE_DRAINS_LISTED_MAX) + " more drains in zones";
      problems.add(new Problem(ProblemKind.DRAIN, more, Remedy.of("See swarmctl pool list")));
    }
    return problems.stream();
  }

  private Problem drained(TargetDrain drain) {
    boolean isOverdue =
        drain.getUntilMillis() > 0 && drain.getUntilMillis() < context.clock().millis();
    var problem =
        new Problem(
            ProblemKind.DRAIN,
            DrainSettings.describe(drain)
                + (isOverdue ? ", which is overdue without a leader" : ""),
            Remedy.of("To end that, run: ", DrainSettings.undrainCommand(drain)));
    return drain.getZone().isEmpty() ? problem : problem.inZone(ZoneId.parse(drain.getZone()));
  }

  private static Stream<Problem> firstMessages(ProblemKind kind, Stream<String> messages) {
    return first(kind, messages.map(message -> new Problem(kind, message)));
  }

  private static Stream<Problem> first(ProblemKind kind, Stream<Problem> problems) {
    var all = problems.distinct().sorted(Comparator.comparing(Problem::text)).toList();
    if (all.size() <= LISTED_MAX) {
      return all.stream();
    }
    var more = "there are " + (all.size() - LISTED_MAX) + " more warnings of this kind";
    return Stream.concat(all.stream().limit(LISTED_MAX), Stream.of(new Problem(kind, more)));
  }

  private Stream<Problem> forced() {
    return new SteeringSettings(context.clusterSettings())
        .all(SettingKey.Kind.POOL).stream()
            .flatMap(pool ->
                pool.getSteering().getPool().getTargetsList().stream()
                    .filter(target -> target.getState() != TargetSpec.State.AUTO)
                    .map(target ->
                        new Problem(
                            ProblemKind.TARGET_FORCED,
                            "target %s of %s is forced %s"
                                .formatted(
                                    target.getAddress(),
                                    SteeringSettings.describe(pool.getKey()),
                                    target.getState().name().toLowerCase(Locale.ROOT)))));
  }

  /// Host names are resolved only when they are checked, so only refused addresses are found.
  static List<String> of(Pool pool, AddressGuard guard) {
    var warnings = new ArrayList<String>();
    for (var target : pool.targets()) {
      pool.checkOf(target)
          .flatMap(it ->
              new Target(it.host())
                  .address()
                  .flatMap(
                      address -> guard.refusal(address, it.check().port(), it.check().reach())))
          .ifPresent(reason ->
              warnings.add(
                  "pool " + pool.name() + " has a target that cannot be checked: " + reason));
    }
    if (pool.answersWithSets()
        && pool.targets().stream()
                .filter(target -> target.weight() > 0)
                .map(target -> List.of(target.type(), target.weight()))
                .distinct()
                .count()
            > pool.types().size()) {
      warnings.add(
          "pool "
              + pool.name()
              + " answers with all its targets, so the weights have no effect; set the mode to weighted or hashed");
    }
    return warnings;
  }

  Stream<String> ofRules(List<SteeringRule> rules) {
    return rules.stream()
        .flatMap(rule -> ClientMatch.leaves(rule.match()))
        .flatMap(this::ofCondition)
        .distinct();
  }

  private Stream<String> ofCondition(ClientMatch condition) {
    var table = context.served().steering().ruleTables().locations();
    return switch (condition) {
      case ClientMatch.Countries(var codes) ->
          codes.stream()
              .filter(code -> CountryCodes.continent(code).isEmpty())
              .map(code ->
                  "country="
                      + code
                      + " matches no client, because that is not an ISO 3166-1 code"
                      + (code.equals("UK") ? "; the United Kingdom is GB" : ""));
      // A node without a database warns by itself.
      case ClientMatch.Subdivisions(var codes) when table.locationCount() > 0 ->
          codes.stream()
              .filter(code -> table.locations().stream().noneMatch(place -> isIn(place, code)))
              .map(code ->
                  "subdivision="
                      + code
                      + " matches no client, because the geolocation database lacks that code; use a first-level ISO 3166-2 code, and a city database with such codes");
      case ClientMatch.NodeRegions(var regions) ->
          regions.stream()
              .filter(region -> !mayHaveNode(region))
              .map(region ->
                  "region=" + region + " matches no query, because no node has that swarm.region");
      default -> Stream.empty();
    };
  }

  private static boolean isIn(Location place, String code) {
    return !place.subdivision().isEmpty()
        && code.endsWith(place.subdivision())
        && (code.equals(place.subdivision())
            || code.equals(place.country() + "-" + place.subdivision()));
  }

  private boolean mayHaveNode(String region) {
    return region.equals(context.served().steering().region())
        || context.clusterSettings().nodes().keySet().stream()
            .filter(node -> !node.equals(context.node()))
            .anyMatch(node ->
                context
                    .gossip()
                    .apply(node)
                    .map(state -> state.metadata().getRegion().equals(region))
                    .orElse(true));
  }
}
