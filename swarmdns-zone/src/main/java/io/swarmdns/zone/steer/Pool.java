package io.swarmdns.zone.steer;

import io.swarmdns.zone.name.RrType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// A group of interchangeable targets: either IP addresses or host names.
///
/// @param check the health check; without a check, all targets are healthy
/// @param minimum the number of healthy targets below which a rule continues with its next pool
public record Pool(
    String name,
    List<Target> targets,
    Optional<HealthCheck> check,
    int minimum,
    Mode mode,
    PoolDetails details) {
  public static final int TARGETS_MAX = 100;

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_.-]{0,62}");

  /// Specifies which of the healthy targets an answer contains. A CNAME answer always has one.
  public enum Mode {
    ALL,
    /// One target, selected at random by weight.
    WEIGHTED,
    /// One target, selected by weight with a hash of the client's network.
    HASHED
  }

  /// @throws IllegalArgumentException if the pool is invalid
  public Pool {
    requireName(name);
    targets = List.copyOf(targets);
    if (targets.isEmpty() || targets.size() > TARGETS_MAX) {
      throw invalid(name, "must have between 1 and " + TARGETS_MAX + " targets");
    }
    var hosts = new HashSet<String>();
    for (var target : targets) {
      if (!hosts.add(target.host())) {
        throw invalid(name, "lists target " + target.host() + " more than once");
      }
    }
    var types = types(targets);
    if (types.contains(RrType.CNAME) && types.size() > 1) {
      throw invalid(name, "mixes addresses and host names, but a CNAME excludes other records");
    }
    if (!types(weighted(targets)).equals(types)) {
      throw invalid(name, "needs a target with a weight above 0, in each address family it uses");
    }
    int weighted = weighted(targets).size();
    if (minimum < 1 || minimum > weighted) {
      throw invalid(name, "needs a minimum of healthy targets between 1 and " + weighted);
    }
    if (!details.addresses().isEmpty()) {
      for (var target : targets) {
        if (details.addresses().getOrDefault(target.host(), List.of()).isEmpty()) {
          throw invalid(name, "has a host name without addresses");
        }
      }
    }
  }

  /// Creates a pool that belongs to the cluster and has no options.
  public Pool(
      String name, List<Target> targets, Optional<HealthCheck> check, int minimum, Mode mode) {
    this(name, targets, check, minimum, mode, PoolDetails.NONE);
  }

  private static IllegalArgumentException invalid(String name, String problem) {
    return new IllegalArgumentException("pool " + name + " " + problem);
  }

  /// Checks the name of a pool or steering policy.
  ///
  /// @throws IllegalArgumentException if the name is invalid
  public static void requireName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is not a valid name for a pool or steering policy: use up to 63 lower-case"
              + " letters, digits, dots, hyphens and underscores, starting with a letter or digit");
    }
  }

  /// Returns the record types of the targets, in ascending order.
  public List<Integer> types() {
    var addresses = details.addresses();
    return types(
        addresses.isEmpty()
            ? targets
            : addresses.values().stream().flatMap(List::stream).map(Target::new).toList());
  }

  private static List<Integer> types(List<Target> targets) {
    return targets.stream().map(Target::type).distinct().sorted().toList();
  }

  private static List<Target> weighted(List<Target> targets) {
    return targets.stream().filter(target -> target.weight() > 0).toList();
  }

  /// Returns whether the target is forced up, or follows its check and is healthy.
  ///
  /// @param healthy tests a [HealthCheck#id]
  public boolean isUp(Target target, LongPredicate healthy) {
    return switch (target.state()) {
      case UP -> true;
      case DOWN -> false;
      case AUTO -> check.isEmpty() || healthy.test(checkOf(target).orElseThrow().id());
    };
  }

  /// Returns the targets that are up and have a weight above 0.
  public List<Target> serving(LongPredicate healthy) {
    return weighted(targets).stream().filter(target -> isUp(target, healthy)).toList();
  }

  /// Returns the targets that are served if every target is down. Never empty. Targets that are
  /// forced down are included only if there are no others.
  public List<Target> lastResort() {
    var serving = serving(_ -> true);
    return serving.isEmpty() ? weighted(targets) : serving;
  }

  /// Returns a copy with only the targets of one record type, which must be one of [#types].
  Pool only(int type) {
    return retaining(target -> target.type() == type);
  }

  /// @throws IllegalArgumentException if no target with a weight remains
  public Pool retaining(Predicate<Target> isKept) {
    var kept = targets.stream().filter(isKept).toList();
    return new Pool(name, kept, check, Math.min(minimum, weighted(kept).size()), mode, details);
  }

  public Pool withReach(HealthCheck.Reach reach) {
    return new Pool(
        name, targets, check.map(each -> each.withReach(reach)), minimum, mode, details);
  }

  public Pool with(PoolDetails other) {
    return new Pool(name, targets, check, minimum, mode, other);
  }

  /// Returns the pool as feature level 11 stores it: with its owner, and with rendezvous hashing.
  public Pool ownedBy(String zone) {
    var owned =
        new PoolDetails(zone, details.options(), details.checkedHosts(), details.addresses());
    return with(mode == Mode.HASHED ? owned.with(PoolDetails.Option.RENDEZVOUS_HASHING) : owned);
  }

  public Optional<TargetCheck> checkOf(Target target) {
    var host = details.checkedHosts().getOrDefault(target.host(), target.host());
    return check.map(it ->
        new TargetCheck(
            it,
            host,
            details.options().contains(PoolDetails.Option.FOLLOW_REDIRECTS),
            host.endsWith(".") ? details.zone() : ""));
  }

  /// Returns the RDATA of the records that serve some of the targets.
  public List<byte[]> rdata(List<Target> served) {
    var addresses = details.addresses();
    var records =
        addresses.isEmpty()
            ? served.stream()
            : served.stream()
                .flatMap(target -> addresses.getOrDefault(target.host(), List.of()).stream())
                .distinct()
                .map(Target::new);
    return records.map(Target::rdata).toList();
  }

  /// Returns whether an answer contains several targets.
  public boolean answersWithSets() {
    return mode == Mode.ALL && targets.getFirst().type() != RrType.CNAME;
  }
}
