package io.swarmdns.zone.steer;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.LuaExpression.Call;
import io.swarmdns.zone.steer.Pool.Mode;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Translates the script of a PowerDNS LUA record into a [SteeringPlan]. The script is never
/// executed, so only the grammar of [LuaParser] and a fixed set of functions are supported.
public final class LuaScript {

  /// The script cannot be checked without its zone.
  private static final class NeedsZone extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final int type;
  private final List<SteeringRule> rules = new ArrayList<>();
  private final Map<PoolContent, Pool> pools = new LinkedHashMap<>();

  /// A pool without its name. Branches with the same result share one pool.
  private record PoolContent(List<Target> targets, Optional<HealthCheck> check, Mode mode) {}

  private LuaScript(int type) {
    this.type = type;
  }

  /// Checks a script up to its first `include()`.
  public static void check(int type, String script) {
    UnaryOperator<String> includes =
        _ -> {
          throw new NeedsZone();
        };
    try {
      if (type == RrType.POWERDNS_LUA) {
        LuaParser.parseConstants(script, includes);
      } else {
        var _ = translate(type, script, includes);
      }
    } catch (NeedsZone _) {
      // The leader checks the rest when it derives the plan.
    }
  }

  /// Returns the plan that answers as the script does. Equal scripts yield equal plans.
  ///
  /// @param type the type of the records that the script returns
  /// @param includes returns the script for an argument of `include()`
  /// @throws IllegalArgumentException naming the function, option or syntax that is not supported
  public static SteeringPlan translate(int type, String script, UnaryOperator<String> includes) {
    if (type != RrType.A && type != RrType.AAAA && type != RrType.CNAME) {
      throw new IllegalArgumentException(
          "LUA records of type %s are not supported, only A, AAAA and CNAME"
              .formatted(RecordTypes.name(type)));
    }
    try {
      return new LuaScript(type).plan(LuaParser.parse(script, includes));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("cannot translate the Lua script: " + e.getMessage(), e);
    }
  }

  private SteeringPlan plan(LuaParser.Script script) {
    script.branches().forEach(branch -> addRules(condition(branch.condition()), branch.result()));
    addRules(ClientMatch.EVERYONE, script.fallback());
    return new SteeringPlan("lua", rules, List.copyOf(pools.values()));
  }

  private static ClientMatch condition(LuaExpression expression) {
    return switch (expression) {
      case LuaExpression.And(var operands) ->
          new ClientMatch.And(operands.stream().map(LuaScript::condition).toList());
      case LuaExpression.Or(var operands) ->
          new ClientMatch.Or(operands.stream().map(LuaScript::condition).toList());
      case Call call ->
          switch (call.function()) {
            case "continent" -> new ClientMatch.Continents(call.argument().texts("the continents"));
            case "country" -> new ClientMatch.Countries(call.argument().texts("the countries"));
            case "region" -> new ClientMatch.Subdivisions(call.argument().texts("the regions"));
            case "netmask" -> networks(call.argument());
            default ->
                throw unsupported(call, "condition", "continent, country, region or netmask");
          };
      case LuaExpression.Literal _, LuaExpression.Table _ ->
          throw new IllegalArgumentException("a string, number or table is not a condition");
    };
  }

  private static ClientMatch.Networks networks(LuaExpression list) {
    return new ClientMatch.Networks(
        list.texts("the networks").stream().map(LuaScript::network).toList());
  }

  /// Ignores host bits, as PowerDNS does.
  private static Prefix network(String text) {
    try {
      return text.matches("[^/]+/\\d{1,3}")
          ? Prefix.around(
              Prefix.address(text.substring(0, text.indexOf('/'))),
              Integer.parseInt(text.substring(text.indexOf('/') + 1)))
          : Prefix.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("'" + text + "' is not a valid network", e);
    }
  }

  private void addRules(ClientMatch match, LuaExpression result) {
    if (result instanceof Call call && call.function().equals("view")) {
      addViewRules(match, call.argument().list("the argument of view()"));
    } else {
      rules.add(new SteeringRule(match, result instanceof Call call ? pools(call) : fixed(result)));
    }
  }

  /// PowerDNS fails a query that matches no entry. A plan answers every client, so an entry for all
  /// IPv4 or all IPv6 addresses also serves the other address family.
  private void addViewRules(ClientMatch outer, List<LuaExpression> entries) {
    SteeringRule fallback = null;
    for (var entry : entries) {
      var pair = entry.pair("an entry of view()");
      var networks = networks(pair.getFirst());
      var pool = List.of(pool(targets(pair.getLast()), Optional.empty(), Mode.WEIGHTED));
      var both = new ClientMatch.And(List.of(outer, networks));
      rules.add(new SteeringRule(outer.equals(ClientMatch.EVERYONE) ? networks : both, pool));
      if (networks.networks().stream().anyMatch(network -> network.length() == 0)) {
        fallback = new SteeringRule(outer, pool);
      }
    }
    if (fallback == null) {
      throw new IllegalArgumentException(
          "view() does not answer every client; add an entry for '0.0.0.0/0'");
    }
    if (rules.getLast().pools().equals(fallback.pools())) {
      rules.removeLast();
    }
    rules.add(fallback);
  }

  private List<String> fixed(LuaExpression result) {
    var targets = targets(result);
    if (type == RrType.CNAME && targets.size() > 1) {
      throw new IllegalArgumentException("a CNAME has only one target; use pickrandom()");
    }
    return List.of(pool(targets, Optional.empty(), Mode.ALL));
  }

  private List<String> pools(Call call) {
    return switch (call.function()) {
      case "pickrandom" -> List.of(pool(targets(call.argument()), Optional.empty(), Mode.WEIGHTED));
      case "all" -> fixed(call.argument());
      case "pickhashed" -> List.of(pool(targets(call.argument()), Optional.empty(), Mode.HASHED));
      case "pickwrandom" -> List.of(pool(weighted(call), Optional.empty(), Mode.WEIGHTED));
      case "pickwhashed" -> List.of(pool(weighted(call), Optional.empty(), Mode.HASHED));
      case "ifportup", "ifurlup" -> checkedPools(call);
      default ->
          throw unsupported(
              call,
              "result",
              "all, ifportup, ifurlup, pickhashed, pickrandom, pickwrandom, pickwhashed or view");
    };
  }

  private List<String> checkedPools(Call call) {
    if (type == RrType.CNAME) {
      throw new IllegalArgumentException(call.function() + "() returns addresses, not a CNAME");
    }
    var check = LuaHealthCheck.of(call);
    var addresses = call.arguments().get(1);
    var items = addresses.list("the addresses");
    var groups = items.getFirst() instanceof LuaExpression.Table ? items : List.of(addresses);
    var names = new LinkedHashSet<String>();
    for (var group : groups) {
      names.add(pool(targets(group), Optional.of(check.check()), check.mode()));
    }
    // If all addresses are down, PowerDNS applies backupSelector to the first group. A plan uses
    // its first pool in that case, so only a different selector needs a pool without a check.
    var first = targets(groups.getFirst());
    if (check.backupMode() != check.mode() && first.size() > 1) {
      names.add(pool(first, Optional.empty(), check.backupMode()));
    }
    return List.copyOf(names);
  }

  private static List<Target> targets(LuaExpression list) {
    return list.texts("the targets").stream().map(Target::new).toList();
  }

  private static List<Target> weighted(Call call) {
    return call.argument().list("the argument of " + call.function() + "()").stream()
        .map(entry -> entry.pair("an entry of " + call.function() + "()"))
        .map(pair ->
            new Target(
                pair.getLast().text("a target"),
                pair.getFirst().number("a weight"),
                Target.State.AUTO))
        .toList();
  }

  /// Adds a pool to the plan, and returns its name. The weights of a repeated target add up.
  private String pool(List<Target> targets, Optional<HealthCheck> check, Mode mode) {
    var byHost = new LinkedHashMap<String, Target>();
    for (var target : targets) {
      if (target.type() != type) {
        throw new IllegalArgumentException(
            target.host() + " is not valid in a record of type " + RecordTypes.name(type));
      }
      byHost.merge(
          target.host(),
          target,
          (a, b) -> new Target(a.host(), a.weight() + b.weight(), a.state()));
    }
    var name = "lua-" + (pools.size() + 1);
    var content = new PoolContent(List.copyOf(byHost.values()), check, mode);
    return pools
        .computeIfAbsent(content, _ -> new Pool(name, content.targets(), check, 1, mode))
        .name();
  }

  private static IllegalArgumentException unsupported(Call call, String role, String supported) {
    return new IllegalArgumentException(
        "%s() is not supported as a %s; use %s".formatted(call.function(), role, supported));
  }
}
