package io.swarmdns.zone.steer;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Protocol;
import io.swarmdns.zone.steer.HealthCheck.Timing;
import io.swarmdns.zone.steer.LuaExpression.Call;
import io.swarmdns.zone.steer.LuaExpression.Literal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/// The health check and the selectors of a call of `ifportup` or `ifurlup`, with PowerDNS'
/// defaults.
///
/// @param backupMode the selector that applies when all addresses are down
record LuaHealthCheck(HealthCheck check, Pool.Mode mode, Pool.Mode backupMode) {
  private static final Pattern URL =
      Pattern.compile("http(s)?://([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?(/[^#]*)?");

  /// The options that have not been used yet.
  private record Options(Map<String, LuaExpression> unused) {
    String text(String name, String absent) {
      return Objects.requireNonNullElse(unused.remove(name), new Literal(absent)).text(name);
    }

    int number(String name, int absent) {
      return unused.containsKey(name) ? new Literal(text(name, "")).number(name) : absent;
    }
  }

  /// @throws IllegalArgumentException if an argument is invalid or an option is not supported
  static LuaHealthCheck of(Call call) {
    var arguments = call.arguments();
    if (arguments.size() < 2 || arguments.size() > 3) {
      throw new IllegalArgumentException(call.function() + "() takes two or three arguments");
    }
    var given =
        arguments.size() == 3
            ? arguments.getLast().fields("the options")
            : Map.<String, LuaExpression>of();
    var options = new Options(new LinkedHashMap<>(given));
    var check =
        call.function().equals("ifportup")
            ? HealthCheck.of(Protocol.TCP, arguments.getFirst().number("the port"))
            : http(arguments.getFirst().text("the URL"), options);
    var result =
        new LuaHealthCheck(
            check.withTiming(timing(options)),
            mode(options, "selector"),
            mode(options, "backupSelector"));
    if (!options.unused().isEmpty()) {
      throw new IllegalArgumentException(
          "%s() does not support these options: %s"
              .formatted(call.function(), String.join(", ", options.unused().keySet())));
    }
    return result;
  }

  private static HealthCheck http(String text, Options options) {
    var url = URL.matcher(text);
    if (!url.matches()) {
      throw new IllegalArgumentException(
          "the URL of ifurlup() must have the form http[s]://HOST[:PORT][/PATH]");
    }
    boolean isHttps = url.group(1) != null;
    return new HealthCheck(
        isHttps ? Protocol.HTTPS : Protocol.HTTP,
        Integer.parseInt(Objects.requireNonNullElse(url.group(3), isHttps ? "443" : "80")),
        url.group(2),
        "",
        Objects.requireNonNullElse(url.group(4), "/"),
        List.of(options.number("httpcode", 200)),
        options.text("stringmatch", ""),
        options.text("useragent", ""),
        RrType.SOA,
        HealthCheck.Certificate.UNVERIFIED,
        Timing.DEFAULT,
        HealthCheck.Reach.ANY);
  }

  /// PowerDNS waits for a check to end before it repeats the check, so a long timeout extends the
  /// interval.
  private static Timing timing(Options options) {
    int timeout = options.number("timeout", 2);
    int given = options.number("interval", 0);
    int interval = Math.max(timeout, given == 0 ? 5 : given);
    int fall = Math.max(1, options.number("minimumFailures", 1));
    return new Timing(Duration.ofSeconds(interval), Duration.ofSeconds(timeout), 1, fall);
  }

  private static Pool.Mode mode(Options options, String option) {
    var selector = options.text(option, "random");
    return switch (selector) {
      case "all" -> Pool.Mode.ALL;
      case "random" -> Pool.Mode.WEIGHTED;
      case "hashed" -> Pool.Mode.HASHED;
      default ->
          throw new IllegalArgumentException(
              option + "='" + selector + "' is not supported; use all, random or hashed");
    };
  }
}
