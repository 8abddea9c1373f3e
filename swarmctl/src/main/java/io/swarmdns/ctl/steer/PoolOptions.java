package io.swarmdns.ctl.steer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.DurationConverter;
import io.swarmdns.proto.CheckSpec;
import io.swarmdns.proto.PoolSpec;
import io.swarmdns.proto.TargetSpec;
import io.swarmdns.zone.steer.Target;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// The options that `pool create` and `pool set` share. An absent option changes nothing.
final class PoolOptions {
  /// The modes, spelled as on the command line.
  enum Mode {
    all,
    weighted,
    hashed
  }

  @Option(
      names = "--target",
      paramLabel = "TARGET[=WEIGHT]",
      split = ",",
      description =
          "IP address, or host name for CNAME records; may be repeated. The default weight is 1."
              + " A target with weight 0 is checked but not served.")
  private List<String> targets = new ArrayList<>();

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description =
          "all (default): answer with all healthy targets. weighted: with one, at random by weight."
              + " hashed: with one, by a hash of the client's network.")
  private @Nullable Mode mode;

  @Option(
      names = "--min-healthy",
      paramLabel = "N",
      description = "Fail over to the next pool if fewer targets are healthy. Default: 1.")
  private @Nullable Integer minHealthy;

  @Option(
      names = "--check",
      paramLabel = "URL",
      description =
          "Health check: tcp://:PORT, tls://NAME:PORT, http[s]://HOST[:PORT]/PATH or"
              + " dns://[:PORT]/NAME. The check connects to each target, and uses the URL's host"
              + " only for the Host header and SNI.")
  private @Nullable String url;

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      description = "Time between checks. Default: 10s.")
  private @Nullable String interval;

  @Option(
      names = "--check-timeout",
      paramLabel = "TIME",
      description = "Time limit of one check, such as 500ms. Default: 3s, at most the interval.")
  private @Nullable String timeout;

  @Option(
      names = "--rise",
      paramLabel = "N",
      description = "Consecutive successes after which a target is up. Default: 2.")
  private @Nullable Integer rise;

  @Option(
      names = "--fall",
      paramLabel = "N",
      description = "Consecutive failures after which a target is down. Default: 3.")
  private @Nullable Integer fall;

  @Option(
      names = "--expect-status",
      paramLabel = "CODE",
      split = ",",
      description = "Accepted HTTP status codes. Default: 200 to 299.")
  private List<Integer> statuses = new ArrayList<>();

  @Option(
      names = "--expect-text",
      paramLabel = "TEXT",
      description = "Text that the HTTP response must contain.")
  private @Nullable String text;

  @Option(names = "--user-agent", paramLabel = "TEXT", description = "HTTP User-Agent header.")
  private @Nullable String userAgent;

  @Option(
      names = "--server-name",
      paramLabel = "NAME",
      description =
          "TLS server name (SNI), for which the certificate must be valid. Default, or if empty:"
              + " the URL's host.")
  private @Nullable String serverName;

  @Option(
      names = "--insecure",
      negatable = true,
      description = "Do not verify the targets' TLS certificates.")
  private @Nullable Boolean insecure;

  @Option(
      names = "--follow-redirects",
      negatable = true,
      description = "Follow HTTP redirects, always on the same target.")
  private @Nullable Boolean followsRedirects;

  @Option(
      names = "--check-address",
      paramLabel = "TARGET=ADDRESS",
      split = ",",
      description =
          "Probe another address or host name instead of a target. An empty ADDRESS undoes this.")
  private Map<String, String> checkAddresses = new LinkedHashMap<>();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  void applyTo(CommandSession session, PoolSpec.Builder pool) {
    if (timeout == null && command.commandLine().getParseResult().hasMatchedOption("--timeout")) {
      session.warn("--timeout limits only this command; for the health check, use --check-timeout");
    }
    if (!targets.isEmpty()) {
      var before = pool.build().getTargetsList();
      pool.clearTargets();
      targets.forEach(target -> pool.addTargets(target(target, before)));
    }
    Optional.ofNullable(mode)
        .map(value -> PoolSpec.Mode.valueOf(value.name().toUpperCase(Locale.ROOT)))
        .ifPresent(pool::setMode);
    positive("--min-healthy", minHealthy).ifPresent(pool::setMinHealthy);
    var check = check(pool.getCheck().toBuilder());
    if (url != null || pool.hasCheck()) {
      pool.setCheck(check);
    } else if (!check.equals(CheckSpec.getDefaultInstance())) {
      throw CommandFailure.usage("the pool has no health check: add --check URL");
    }
  }

  /// Call this last, when the targets are complete.
  void applyCheckAddresses(CommandSession session, PoolSpec.Builder pool)
      throws InterruptedException {
    checkAddresses.forEach((served, checked) ->
        pool.getTargetsBuilderList().stream()
            .filter(target -> target.getAddress().equals(address(served)))
            .findFirst()
            .orElseThrow(
                () -> CommandFailure.usage("--check-address: the pool has no target " + served))
            .setCheckAddress(checked.isEmpty() ? "" : address(checked)));
  }

  private CheckSpec check(CheckSpec.Builder check) {
    Optional.ofNullable(url).ifPresent(check::setUrl);
    millis("--interval", interval).ifPresent(check::setIntervalMillis);
    millis("--check-timeout", timeout).ifPresent(check::setTimeoutMillis);
    positive("--rise", rise).ifPresent(check::setRise);
    positive("--fall", fall).ifPresent(check::setFall);
    if (!statuses.isEmpty()) {
      check.clearExpectStatus().addAllExpectStatus(statuses);
    }
    Optional.ofNullable(text).ifPresent(check::setExpectText);
    Optional.ofNullable(userAgent).ifPresent(check::setUserAgent);
    Optional.ofNullable(serverName).ifPresent(check::setServerName);
    Optional.ofNullable(followsRedirects).ifPresent(check::setFollowRedirects);
    Optional.ofNullable(insecure).ifPresent(check::setInsecure);
    return check.build();
  }

  private static Optional<Integer> positive(String option, @Nullable Integer value) {
    if (value != null && value < 1) {
      throw CommandFailure.usage(option + " must be at least 1");
    }
    return Optional.ofNullable(value);
  }

  private static Optional<Integer> millis(String option, @Nullable String value) {
    try {
      return Optional.ofNullable(value).map(new DurationConverter.Millis()::convert);
    } catch (TypeConversionException e) {
      throw CommandFailure.usage(option + ": " + e.getMessage());
    }
  }

  /// Parses `TARGET[=WEIGHT]`. A target that is among `before` keeps its forced state and check
  /// address.
  static TargetSpec target(String argument, List<TargetSpec> before) {
    var parts = argument.split("=", 2);
    var target = TargetSpec.newBuilder().setAddress(address(parts[0]));
    if (parts.length == 2) {
      if (!parts[1].matches("[0-9]{1,9}")) {
        throw CommandFailure.usage(
            "invalid target '" + argument + "': the weight must be a number, as in 192.0.2.1=90");
      }
      target.setWeight(Integer.parseInt(parts[1]));
    }
    before.stream()
        .filter(old -> old.getAddress().equals(target.getAddress()))
        .forEach(old -> target.setState(old.getState()).setCheckAddress(old.getCheckAddress()));
    return target.build();
  }

  /// Returns the spelling in which the cluster stores a target.
  static String address(String text) {
    try {
      return new Target(text).host();
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(String.valueOf(e.getMessage()));
    }
  }
}
