package io.swarmdns.authority.settings;

import io.swarmdns.proto.CheckSpec;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.SteeringPolicySpec;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.TargetSpec;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.ClientMatch;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.HealthCheck.Protocol;
import io.swarmdns.zone.steer.HealthCheck.Timing;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.PoolDetails;
import io.swarmdns.zone.steer.SteeringRule;
import io.swarmdns.zone.steer.Target;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.text.RecordTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Converts the protobuf definitions of pools and steering policies to the zone library's values.
/// The methods throw `IllegalArgumentException`, with a message for users, if a definition is
/// invalid.
public final class SteeringSpecs {
  /// `java.net.URI` cannot parse a URL with a port but without a host.
  private static final Pattern URL =
      Pattern.compile(
          "(?i)(?<scheme>tcp|tls|https?|dns)://(?<host>\\[[0-9a-f:.]+]|[\\w.-]*)"
              + "(?::(?<port>[0-9]{1,5}))?(?<path>/[^#]*)?");

  private static final Pattern DNS_PATH = Pattern.compile("/([\\w.-]+)(?:\\?type=(\\w+))?");

  private SteeringSpecs() {}

  public static Pool pool(SteeringSetting setting) {
    var spec = setting.getPool();
    require(spec.getMode() != PoolSpec.Mode.UNRECOGNIZED, "the pool's mode is unknown");
    var pool =
        new Pool(
                spec.getName(),
                spec.getTargetsList().stream().map(SteeringSpecs::target).toList(),
                spec.hasCheck() ? Optional.of(check(spec.getCheck())) : Optional.empty(),
                orDefault(spec.getMinHealthy(), 1),
                Pool.Mode.valueOf(spec.getMode().name()))
            .with(details(spec));
    return setting.getRestricted() ? pool.withReach(HealthCheck.Reach.PUBLIC_ONLY) : pool;
  }

  private static PoolDetails details(PoolSpec spec) {
    var checked = new HashMap<String, String>();
    spec.getTargetsList().stream()
        .filter(target -> !target.getCheckAddress().isEmpty())
        .forEach(target ->
            checked.put(target(target).host(), new Target(target.getCheckAddress()).host()));
    require(
        checked.isEmpty() || spec.hasCheck(),
        "a target has a check address, but the pool has no health check");
    return new PoolDetails(
        "",
        spec.getCheck().getFollowRedirects()
            ? Set.of(PoolDetails.Option.FOLLOW_REDIRECTS)
            : Set.of(),
        checked,
        Map.of());
  }

  private static Target target(TargetSpec spec) {
    require(spec.getState() != TargetSpec.State.UNRECOGNIZED, "the target's state is unknown");
    return new Target(
        spec.getAddress(),
        spec.hasWeight() ? spec.getWeight() : 1,
        Target.State.valueOf(spec.getState().name()));
  }

  private static HealthCheck check(CheckSpec spec) {
    var url = URL.matcher(spec.getUrl());
    require(
        url.matches(),
        "the health check must be one of tcp://:PORT, tls://NAME:PORT, http://HOST[:PORT]/PATH,"
            + " https://HOST[:PORT]/PATH and dns://[:PORT]/NAME[?type=TYPE]");
    var protocol = Protocol.valueOf(url.group("scheme").toUpperCase(Locale.ROOT));
    var host = url.group("host");
    var path = Objects.requireNonNullElse(url.group("path"), "/");
    requireApplicable(spec, protocol, host, path);
    int queryType = RrType.SOA;
    if (protocol == Protocol.DNS) {
      var question = DNS_PATH.matcher(path);
      require(question.matches(), "a DNS check needs a query name, as in dns:///example.org");
      host = DomainName.parse(question.group(1)).toString();
      path = "/";
      queryType =
          RecordTypes.parse(Objects.requireNonNullElse(question.group(2), "SOA"))
              .orElseThrow(() -> new IllegalArgumentException("the DNS check's type is unknown"));
    }
    return new HealthCheck(
        protocol,
        url.group("port") == null ? defaultPort(protocol) : Integer.parseInt(url.group("port")),
        host,
        spec.getServerName(),
        path,
        spec.getExpectStatusList(),
        spec.getExpectText(),
        spec.getUserAgent(),
        queryType,
        spec.getInsecure() ? HealthCheck.Certificate.UNVERIFIED : HealthCheck.Certificate.VERIFIED,
        timing(spec),
        HealthCheck.Reach.ANY);
  }

  /// Rejects the parts of a check that its protocol would ignore.
  private static void requireApplicable(
      CheckSpec spec, Protocol protocol, String host, String path) {
    boolean isHttp = protocol == Protocol.HTTP || protocol == Protocol.HTTPS;
    require(
        host.isEmpty() || isHttp || protocol == Protocol.TLS,
        "a TCP or DNS check connects to each target, so its URL has no host:"
            + " write tcp://:PORT or dns://[:PORT]/NAME");
    require(
        path.equals("/") || isHttp || protocol == Protocol.DNS, "a TCP or TLS check has no path");
    require(
        isHttp
            || (spec.getExpectStatusCount() == 0
                && spec.getExpectText().isEmpty()
                && spec.getUserAgent().isEmpty()),
        "an expected status, an expected text and a User-Agent apply only to HTTP and HTTPS checks");
    require(
        isHttp || !spec.getFollowRedirects(), "only HTTP and HTTPS checks can follow redirects");
    boolean isTls =
        protocol == Protocol.TLS || protocol == Protocol.HTTPS || spec.getFollowRedirects();
    require(isTls || !spec.getInsecure(), "only TLS and HTTPS checks can be insecure");
    require(
        isTls || spec.getServerName().isEmpty(), "only TLS and HTTPS checks have a server name");
  }

  private static int defaultPort(Protocol protocol) {
    return switch (protocol) {
      case HTTP -> 80;
      case TLS, HTTPS -> 443;
      case DNS -> 53;
      case TCP -> throw new IllegalArgumentException("a TCP check needs a port, as in tcp://:443");
    };
  }

  private static Timing timing(CheckSpec spec) {
    var defaults = Timing.DEFAULT;
    int interval = orDefault(spec.getIntervalMillis(), (int) defaults.interval().toMillis());
    int timeout = (int) Math.min(interval, defaults.timeout().toMillis());
    return new Timing(
        Duration.ofMillis(interval),
        Duration.ofMillis(orDefault(spec.getTimeoutMillis(), timeout)),
        orDefault(spec.getRise(), defaults.rise()),
        orDefault(spec.getFall(), defaults.fall()));
  }

  /// Returns a valid check with the default values of its schedule filled in.
  public static CheckSpec withDefaults(CheckSpec spec) {
    var timing = timing(spec);
    return spec.toBuilder()
        .setIntervalMillis((int) timing.interval().toMillis())
        .setTimeoutMillis((int) timing.timeout().toMillis())
        .setRise(timing.rise())
        .setFall(timing.fall())
        .build();
  }

  private static int orDefault(int value, int defaultValue) {
    return value == 0 ? defaultValue : value;
  }

  /// Returns the policy's rules, followed by its default rule.
  public static List<SteeringRule> rules(SteeringPolicySpec policy) {
    var rules = new ArrayList<SteeringRule>();
    for (var rule : policy.getRulesList()) {
      var conditions =
          Stream.of(rule.getMatch().split("\\+", -1)).map(SteeringSpecs::condition).toList();
      var match = conditions.size() == 1 ? conditions.getFirst() : new ClientMatch.And(conditions);
      rules.add(new SteeringRule(match, rule.getPoolsList()));
    }
    rules.add(new SteeringRule(ClientMatch.EVERYONE, policy.getDefaultPoolsList()));
    return rules;
  }

  private static ClientMatch condition(String text) {
    var parts = text.split("=", 2);
    var values = List.of(parts[parts.length - 1].split(",", -1));
    return switch (parts.length == 2 && !values.contains("") ? parts[0] : "") {
      case "network" ->
          new ClientMatch.Networks(values.stream().map(SteeringSpecs::network).toList());
      case "continent" -> new ClientMatch.Continents(values);
      case "country" -> new ClientMatch.Countries(values);
      case "subdivision" -> new ClientMatch.Subdivisions(values);
      case "region" -> new ClientMatch.NodeRegions(values);
      default ->
          throw new IllegalArgumentException(
              "'"
                  + text
                  + "' is not a condition: write KEY=VALUE[,VALUE...], where KEY is network,"
                  + " continent, country, subdivision or region");
    };
  }

  private static Prefix network(String text) {
    try {
      return Prefix.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("'" + text + "' " + e.getMessage(), e);
    }
  }

  private static void require(boolean isValid, String problem) {
    if (!isValid) {
      throw new IllegalArgumentException(problem);
    }
  }
}
