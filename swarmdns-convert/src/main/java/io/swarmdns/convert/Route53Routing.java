package io.swarmdns.convert;

import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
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

/// Converts Route 53's weighted, failover, geolocation and multivalue record sets into pools and
/// policies that the zone owns.
final class Route53Routing {
  /// Leaves room for a hash and a role within the 63 characters of a pool's name.
  private static final int NAME_LENGTH_MAX = 32;

  private final String file;
  private final ZoneId zone;
  private final Consumer<ImportedRecord> records;
  private final SteeringDefinitions.Builder steering;
  private final Problems problems;
  private final Map<DomainName, List<Route53RecordSet>> byOwner = new LinkedHashMap<>();
  private final Set<DomainName> ownersOfAddresses = new HashSet<>();
  private final Set<String> checks = new TreeSet<>();
  private final Set<String> policyNames = new HashSet<>();
  private final Set<String> poolNames = new HashSet<>();
  private final Set<String> hostNames = new HashSet<>();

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

  void add(DomainName owner, Route53RecordSet set) {
    byOwner.computeIfAbsent(owner, _ -> new ArrayList<>()).add(set);
  }

  /// Notes a name that has A or AAAA records without a routing policy.
  void addUnrouted(DomainName owner) {
    ownersOfAddresses.add(owner);
  }

  void convert() {
    byOwner.forEach((owner, sets) -> {
      try {
        validate(sets);
        convert(owner, sets);
      } catch (IllegalArgumentException e) {
        var message = String.valueOf(e.getMessage());
        problems.add(
            new Problem(Problem.Severity.ERROR, file, sets.getFirst().line(), message, "")
                .at(owner.toString(), ""));
      }
    });
    if (!checks.isEmpty()) {
      problems.warning(
          file,
          0,
          "the export contains no health checks, so these pools do not fail over yet: "
              + String.join(", ", checks),
          "recreate each check with: swarmctl pool set POOL --zone "
              + ShellCommand.word(zone)
              + " --check URL");
    }
  }

  private void validate(List<Route53RecordSet> sets) {
    if (sets.stream().map(Route53RecordSet::policy).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "the A and AAAA record sets have different routing policies; use the same for both");
    }
    if (sets.stream().map(set -> set.type().equals("CNAME")).distinct().count() > 1) {
      throw new IllegalArgumentException("a CNAME record cannot stand beside addresses");
    }
    if (sets.stream()
        .anyMatch(set ->
            set.isAlias()
                && byOwner.containsKey(DomainName.parse(set.targets().getFirst().host())))) {
      throw new IllegalArgumentException(
          "an alias leads to another routing policy, but policies cannot be nested; remove these record sets, and combine the pools with swarmctl steering create");
    }
  }

  private void convert(DomainName owner, List<Route53RecordSet> sets) {
    var name = unique(name(owner), policyNames);
    var roles = Route53Role.of(sets);
    boolean hasHosts = roles.values().stream().anyMatch(Route53Role::needsHosts);
    boolean isPaired = roles.values().stream().allMatch(role -> role.paired().isPresent());
    var pools = new TreeMap<String, String>();
    roles.forEach((role, members) -> {
      var suffix = roles.size() == 1 ? "" : "-" + role.replace('=', '-').toLowerCase(Locale.ROOT);
      var pool = unique(name + suffix, poolNames);
      pools.put(role, pool);
      if (hasHosts) {
        var choices = isPaired ? members.paired().orElseThrow() : members.first();
        addPool(pool, choices.stream().map(set -> asHost(pool, set)).toList());
      } else {
        addPool(pool, members.all());
      }
      members.all().stream()
          .filter(set -> !set.check().isEmpty())
          .forEach(set -> checks.add(pool + " (" + set.check() + ")"));
    });
    var shortest = Collections.min(sets, Comparator.comparingInt(Route53RecordSet::ttlSeconds));
    // Only an ALIAS record can stand beside the addresses of the other family.
    boolean needsAlias = hasHosts || ownersOfAddresses.contains(owner);
    var steered = needsAlias ? auxiliary(name) : owner;
    if (pools.size() > 1) {
      addPolicy(name, pools);
      write(steered, "STEER", name, shortest);
    } else {
      write(steered, "POOL", pools.firstEntry().getValue(), shortest);
    }
    if (needsAlias) {
      write(owner, "ALIAS", steered.toString(), shortest);
    }
    if (hasHosts && !isPaired) {
      convertUnpairedIpv6(owner, sets);
    }
    warnOfDifferences(owner, sets, shortest);
  }

  private void convertUnpairedIpv6(DomainName owner, List<Route53RecordSet> sets) {
    var ipv6 = sets.stream().filter(set -> set.type().equals("AAAA")).toList();
    var first = ipv6.getFirst();
    if (ipv6.size() == 1 && !first.isAlias()) {
      first.targets().forEach(target -> write(owner, "AAAA", target.host(), first));
      return;
    }
    problems.warning(
        file,
        first.line(),
        "%s: the AAAA record sets (%s) are skipped, because they are routed differently from the A record sets; the name has IPv6 addresses only if all targets of the A record sets have some"
            .formatted(
                owner,
                ipv6.stream().map(Route53RecordSet::values).collect(Collectors.joining(", "))),
        "give both types the same record sets, or add AAAA records to the name");
  }

  private void warnOfDifferences(
      DomainName owner, List<Route53RecordSet> sets, Route53RecordSet shortest) {
    if (sets.stream().anyMatch(set -> !set.isAlias() && set.ttlSeconds() > shortest.ttlSeconds())) {
      problems.warning(
          file,
          shortest.line(),
          "%s: the record sets have different TTLs, so all get the lowest, %d"
              .formatted(owner, shortest.ttlSeconds()),
          "");
    }
    if (sets.stream().allMatch(set -> set.isAlias() && set.type().equals(shortest.type()))
        && !ownersOfAddresses.contains(owner)) {
      problems.warning(
          file,
          shortest.line(),
          "%s has only %s aliases, but its ALIAS record yields both A and AAAA records if all targets have them"
              .formatted(owner, shortest.type()),
          "");
    }
  }

  /// The names `www` with the role primary, and `www-primary`, must not share a pool.
  private static String unique(String wanted, Set<String> used) {
    var name = wanted;
    for (int number = 2; !used.add(name); number++) {
      name = wanted + "-" + number;
    }
    return name;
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
  private Route53RecordSet asHost(String pool, Route53RecordSet set) {
    if (set.isAlias()) {
      return set;
    }
    var label = set.isWeighted() ? "set-" + Integer.toHexString(set.values().hashCode()) : "set";
    var host = auxiliary(unique(label + "." + pool, hostNames));
    set.targets()
        .forEach(target -> write(host, RecordTypes.name(target.type()), target.host(), set));
    return set.withTargets(List.of(new Target(host.toString())));
  }

  private void write(DomainName owner, String type, String data, Route53RecordSet from) {
    records.accept(
        ImportedRecord.parse(
            file, from.line(), owner, type, String.valueOf(from.ttlSeconds()), data));
  }

  /// A weighted set with several addresses is the only one of its type, so all are served.
  private void addPool(String name, List<Route53RecordSet> sets) {
    var pool = steering.addPoolsBuilder().setName(name).setZone(zone.toString());
    var weights = new LinkedHashMap<String, Integer>();
    for (var set : sets) {
      set.targets().forEach(target -> weights.merge(target.host(), set.weight(), Integer::sum));
    }
    if (sets.stream().allMatch(set -> set.isWeighted() && set.targets().size() == 1)) {
      pool.setMode(PoolSpec.Mode.WEIGHTED);
      weights.forEach(
          (host, weight) -> pool.addTargetsBuilder().setAddress(host).setWeight(weight));
    } else {
      weights.keySet().forEach(host -> pool.addTargetsBuilder().setAddress(host));
    }
  }

  /// The reverse alphabetical order of the rules is subdivision, country, continent.
  private void addPolicy(String name, NavigableMap<String, String> pools) {
    var policy = steering.addPoliciesBuilder().setName(name).setZone(zone.toString());
    pools.forEach((role, pool) -> {
      if (!role.contains("=")) {
        policy.addDefaultPools(pool);
      }
    });
    for (var role : pools.descendingKeySet().stream().filter(each -> each.contains("=")).toList()) {
      var fallbacks = Route53RecordSet.fallbacks(role).filter(pools::containsKey).map(pools::get);
      policy.addRulesBuilder().setMatch(role).addAllPools(fallbacks.toList());
    }
  }
}
