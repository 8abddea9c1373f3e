package io.swarmdns.zone.steer;

import io.swarmdns.zone.name.RrType;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/// The test that decides whether the targets of a [Pool] are healthy.
///
/// @param host the Host header, or the name in a DNS query; may be empty
/// @param serverName the TLS server name (SNI) and the name in the certificate; if empty, the host
/// @param path the path and query of an HTTP request
/// @param statuses the HTTP status codes that pass; if empty, 200 to 299 pass
/// @param text the text that the response must contain; may be empty
/// @param userAgent the User-Agent header; empty for the default
/// @param queryType the record type in a DNS query
public record HealthCheck(
    Protocol protocol,
    int port,
    String host,
    String serverName,
    String path,
    List<Integer> statuses,
    String text,
    String userAgent,
    int queryType,
    Certificate certificate,
    Timing timing,
    Reach reach) {
  private static final int TEXT_LENGTH_MAX = 1024;
  private static final Pattern HOST = Pattern.compile("[!-~]{0,255}");
  private static final String LABEL = "\\p{Alnum}([\\p{Alnum}-]{0,61}\\p{Alnum})?";

  /// Empty, or a host name that is not an IP address (RFC 6066 §3).
  private static final Pattern SERVER_NAME =
      Pattern.compile("|(?=.{1,253}$)(?![0-9.]+$)" + LABEL + "(\\." + LABEL + ")*");

  private static final Pattern PATH = Pattern.compile("/[!-~]{0,1023}");
  private static final Pattern USER_AGENT = Pattern.compile("[ -~]{0,255}");

  /// The protocol that a check uses.
  public enum Protocol {
    TCP,
    TLS,
    HTTP,
    HTTPS,
    DNS
  }

  /// Specifies whether a TLS or HTTPS check verifies the target's certificate.
  public enum Certificate {
    VERIFIED,
    UNVERIFIED
  }

  /// The addresses that a check may connect to, or that an ALIAS may yield.
  public enum Reach {
    ANY,
    /// Only public addresses, because the author's credential is limited to certain zones.
    PUBLIC_ONLY
  }

  /// The schedule of a check. Durations have a precision of one millisecond.
  ///
  /// @param rise the number of consecutive successes after which a target is up again
  /// @param fall the number of consecutive failures after which a target is down
  public record Timing(Duration interval, Duration timeout, int rise, int fall) {
    public static final Timing DEFAULT =
        new Timing(Duration.ofSeconds(10), Duration.ofSeconds(3), 2, 3);

    /// @throws IllegalArgumentException if a value is out of range
    public Timing {
      interval = Duration.ofMillis(interval.toMillis());
      timeout = Duration.ofMillis(timeout.toMillis());
      require(
          interval.toSeconds() >= 1 && interval.compareTo(Duration.ofHours(1)) <= 0,
          "interval must be between 1 second and 1 hour");
      require(
          timeout.isPositive() && timeout.compareTo(interval) <= 0,
          "timeout must be positive and no longer than the interval");
      require(rise >= 1 && rise <= 100, "rise must be between 1 and 100");
      require(fall >= 1 && fall <= 100, "fall must be between 1 and 100");
    }
  }

  /// @throws IllegalArgumentException if a value is invalid
  public HealthCheck {
    statuses = statuses.stream().distinct().sorted().toList();
    require(port >= 1 && port <= 65_535, "port must be between 1 and 65535");
    require(HOST.matcher(host).matches(), "host must be up to 255 ASCII characters without spaces");
    require(
        SERVER_NAME.matcher(serverName).matches(),
        "server name must be a host name without a final dot, such as www.example.org");
    require(
        PATH.matcher(path).matches(),
        "path must start with / and be up to 1024 ASCII characters without spaces");
    require(
        statuses.stream().allMatch(status -> status >= 100 && status <= 599),
        "expected status must be between 100 and 599");
    require(text.length() <= TEXT_LENGTH_MAX, "expected text must be up to 1024 characters");
    require(
        USER_AGENT.matcher(userAgent).matches(),
        "User-Agent must be up to 255 printable ASCII characters");
    require(queryType >= 1 && queryType <= 65_535, "query type must be between 1 and 65535");
  }

  private static void require(boolean isValid, String rule) {
    if (!isValid) {
      throw new IllegalArgumentException("the health check's " + rule);
    }
  }

  /// Creates a check with default values.
  public static HealthCheck of(Protocol protocol, int port) {
    return new HealthCheck(
        protocol,
        port,
        "",
        "",
        "/",
        List.of(),
        "",
        "",
        RrType.SOA,
        Certificate.VERIFIED,
        Timing.DEFAULT,
        Reach.ANY);
  }

  public HealthCheck withTiming(Timing other) {
    return new HealthCheck(
        protocol,
        port,
        host,
        serverName,
        path,
        statuses,
        text,
        userAgent,
        queryType,
        certificate,
        other,
        reach);
  }

  public HealthCheck withReach(Reach other) {
    return new HealthCheck(
        protocol,
        port,
        host,
        serverName,
        path,
        statuses,
        text,
        userAgent,
        queryType,
        certificate,
        timing,
        other);
  }

  /// Returns whether an HTTP response with this status code passes.
  public boolean accepts(int status) {
    return statuses.isEmpty() ? status / 100 == 2 : statuses.contains(status);
  }

  /// Returns the ID of this check of one target. The ID is the same on every node, in every pool
  /// and in every release, and does not depend on the target's weight or state.
  public long id(Target target) {
    return new TargetCheck(this, target.host(), false, "").id();
  }
}
