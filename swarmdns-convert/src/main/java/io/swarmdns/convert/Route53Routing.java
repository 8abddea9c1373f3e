package io.swarmdns.convert;

import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.CountryCodes;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts Route 53's weighted, failover, geolocation and multivalue record sets into pools and
/// policies that the zone owns.
final class Route53Routing {
  /// Leaves room for a hash and a role within the 63 characters of a pool's name.
  private static final int NAME_LENGTH_MAX = 32;

  /// @param policy the field that defines the routing policy
  /// @param role `primary`, `secondary`, `default` or the condition of a rule; each role becomes a
  ///   pool
  /// @param check describes the health check; empty if there is none
  record RecordSet(
      int line,
      String policy,
      String role,
      int weight,
      int ttlSeconds,
      List<Target> targets,
      boolean isAlias,
      String check) {}

  private final String file;
  private final ZoneId zone;
  private final Consumer<ImportedRecord> records;
  private final SteeringDefinitions.Builder steering;
  private final Problems problems;
  private final Map<DomainName, List<RecordSet>> byOwner = new LinkedHashMap<>();

  Route53Routing(
      String file,
      ZoneId zone,
      Consumer<ImportedRecord> records,
      SteeringDefinitions.Builder steering,
      Problems problems) {
    this.file = file;
    this.zone = zone;
    this.records = records;
    this.steering = steering;
    this.problems = problems;
  }

  void add(DomainName owner, RecordSet set) {
    byOwner.computeIfAbsent(owner, _ -> new ArrayList<>()).add(set);
  }

  void convert() {
    var checks = new TreeSet<String>();
    byOwner.forEach((owner, sets) -> {
      try {
        validate(sets);
        convert(owner, sets, checks);
      } catch (IllegalArgumentException e) {
        problems.error(file, sets.getFirst().line(), owner + ": " + e.getMessage(), "");
      }
    });
    if (!checks.isEmpty()) {
      problems.warning(
          file,
          0,
          "the export contains no health checks, so these pools do not fail over yet: "
              + String.join(", ", checks),
          "recreate each check with: swarmctl pool set POOL --zone " + zone + " --check URL");
    }
  }

  private void validate(List<RecordSet> sets) {
    if (sets.stream().map(RecordSet::policy).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "the A and AAAA record sets have different routing policies; use the same for both");
    }
    if (sets.stream().allMatch(set -> set.role().contains("="))) {
      throw new IllegalArgumentException(
          "a steering policy must answer every client; add a record set with the CountryCode \"*\"");
    }
    if (sets.stream()
        .anyMatch(set ->
            set.isAlias()
                && byOwner.containsKey(DomainName.parse(set.targets().getFirst().host())))) {
      throw new IllegalArgumentException(
          "an alias leads to another routing policy, but policies cannot be nested; remove these record sets, and combine the pools with swarmctl steering create");
    }
  }

  private void convert(DomainName owner, List<RecordSet> sets, Set<String> checks) {
    var name = name(owner);
    boolean hasAlias = sets.stream().anyMatch(RecordSet::isAlias);
    var byRole =
        sets.stream()
            .collect(Collectors.groupingBy(RecordSet::role, TreeMap::new, Collectors.toList()));
    var pools = new TreeMap<String, String>();
    byRole.forEach((role, members) -> {
      var pool =
          byRole.size() == 1 ? name : name + "-" + role.replace('=', '-').toLowerCase(Locale.ROOT);
      pools.put(role, pool);
      addPool(pool, hasAlias ? members.stream().map(set -> asHost(pool, set)).toList() : members);
      members.stream()
          .filter(set -> !set.check().isEmpty())
          .forEach(set -> checks.add(pool + " (" + set.check() + ")"));
    });
    if (pools.size() > 1) {
      addPolicy(name, pools);
    }
    var shortest = Collections.min(sets, Comparator.comparingInt(RecordSet::ttlSeconds));
    var steered = hasAlias ? auxiliary(name) : owner;
    write(steered, pools.size() > 1 ? "STEER" : "POOL", name, shortest);
    if (hasAlias) {
      write(owner, "ALIAS", steered.toString(), shortest);
    }
  }

  private String name(DomainName owner) {
    var relative =
        owner.equals(zone.origin())
            ? "apex"
            : owner
                .toString()
                .replaceFirst(Pattern.quote("." + zone.origin()) + "$", "")
                .replace("*", "wildcard");
    var name = relative.replaceAll("^[^a-z0-9]|[^a-z0-9_.-]", "x");
    return name.equals(relative) && name.length() <= NAME_LENGTH_MAX
        ? name
        : name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX))
            + "-"
            + Integer.toHexString(relative.hashCode());
  }

  /// A pool of host names yields a CNAME record, so it needs a name of its own, to which an ALIAS
  /// record leads.
  private DomainName auxiliary(String name) {
    return DomainName.parse(name + "._steering." + zone.origin());
  }

  /// A policy cannot mix addresses with host names, so addresses beside an alias get a host name.
  private RecordSet asHost(String pool, RecordSet set) {
    if (set.isAlias()) {
      return set;
    }
    var host =
        auxiliary(
            (set.policy().equals("Weight")
                    ? "set-" + Integer.toHexString(set.targets().getFirst().host().hashCode())
                    : "set")
                + "."
                + pool);
    set.targets()
        .forEach(target -> write(host, RecordTypes.name(target.type()), target.host(), set));
    return new RecordSet(
        set.line(),
        set.policy(),
        set.role(),
        set.weight(),
        set.ttlSeconds(),
        List.of(new Target(host.toString())),
        true,
        set.check());
  }

  private void write(DomainName owner, String type, String data, RecordSet from) {
    records.accept(
        ImportedRecord.parse(
            file, from.line(), owner, type, String.valueOf(from.ttlSeconds()), data));
  }

  /// The addresses of one record set share its weight. The A and AAAA aliases of a host become one
  /// target.
  private void addPool(String name, List<RecordSet> sets) {
    var pool = steering.addPoolsBuilder().setName(name).setZone(zone.toString());
    int scale = sets.stream().allMatch(set -> set.targets().size() == 1) ? 1 : 120;
    var weights = new LinkedHashMap<String, Integer>();
    for (var set : sets) {
      set.targets()
          .forEach(target ->
              weights.merge(
                  target.host(),
                  Math.ceilDiv(set.weight() * scale, set.targets().size()),
                  set.isAlias() ? Math::max : Integer::sum));
    }
    if (sets.getFirst().policy().equals("Weight")) {
      pool.setMode(PoolSpec.Mode.WEIGHTED);
      weights.forEach(
          (host, weight) -> pool.addTargetsBuilder().setAddress(host).setWeight(weight));
    } else {
      weights.keySet().forEach(host -> pool.addTargetsBuilder().setAddress(host));
    }
  }

  /// Route 53 prefers the smallest matching area, and fails over to the larger ones. The reverse
  /// alphabetical order is subdivision, country, continent.
  private void addPolicy(String name, NavigableMap<String, String> pools) {
    var policy = steering.addPoliciesBuilder().setName(name).setZone(zone.toString());
    pools.forEach((role, pool) -> {
      if (!role.contains("=")) {
        policy.addDefaultPools(pool);
      }
    });
    for (var role : pools.descendingKeySet().stream().filter(each -> each.contains("=")).toList()) {
      var country = role.startsWith("continent") ? "" : role.split("[=-]", -1)[1];
      policy
          .addRulesBuilder()
          .setMatch(role)
          .addAllPools(
              Stream.of(
                      role,
                      "country=" + country,
                      "continent=" + CountryCodes.continent(country),
                      "default")
                  .distinct()
                  .filter(pools::containsKey)
                  .map(pools::get)
                  .toList());
    }
  }
}
