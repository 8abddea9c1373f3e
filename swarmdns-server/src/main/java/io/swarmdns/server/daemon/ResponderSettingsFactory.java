package io.swarmdns.server.daemon;

import io.swarmdns.server.config.AnswersSection;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.CookiesSection;
import io.swarmdns.server.config.RateLimitSection;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.limit.Network;
import io.swarmdns.zone.limit.RateLimiting;
import io.swarmdns.zone.limit.RateLimits;
import io.swarmdns.zone.limit.RatePolicy;
import io.swarmdns.zone.limit.RateTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds the [ResponderSettings] of the query engines from the configuration. Keeps the state that
/// must survive a reload: the locally generated cookie secret and the rate limit table. Not
/// thread-safe.
final class ResponderSettingsFactory {

  private static final Logger LOG = LoggerFactory.getLogger(ResponderSettingsFactory.class);

  private final CookieSecrets localSecret = CookieSecrets.random();
  private final int keepaliveTenths;
  private final int tableBytes;
  private @Nullable RateTable table;
  private @Nullable CookieSecrets clusterSecrets;

  /// @param startupConfig the configuration at startup, which supplies the values that cannot
  ///   change at run time
  ResponderSettingsFactory(Configuration startupConfig) {
    // RFC 7828 §3.1: in units of 100 milliseconds.
    keepaliveTenths = (int) (startupConfig.tcp().idleTimeout().toMillis() / 100);
    tableBytes = startupConfig.rateLimit().tableBytes();
  }

  /// Sets the cookie secrets that all nodes of the cluster share. They are used unless
  /// `cookies.secret-file` is configured.
  void clusterSecrets(CookieSecrets secrets) {
    clusterSecrets = secrets;
  }

  /// @throws IOException if the cookie secret file is unreadable or invalid
  ResponderSettings create(Configuration configuration) throws IOException {
    AnswersSection answers = configuration.answers();
    return new ResponderSettings(
        answers.udpSizeMaxBytes(),
        answers.nsid().getBytes(StandardCharsets.UTF_8),
        answers.version(),
        answers.identity(),
        answers.any() == AnswersSection.Any.FULL,
        keepaliveTenths,
        secrets(configuration.cookies()),
        rateLimiting(configuration.rateLimit()),
        answers.aliases() == AnswersSection.Aliases.SERVER,
        answers.rotate());
  }

  private @Nullable CookieSecrets secrets(CookiesSection cookies) throws IOException {
    if (!cookies.enabled()) {
      return null;
    }
    var file = cookies.secretFile();
    if (file.isPresent()) {
      return CookieSecretFile.read(file.get());
    }
    return clusterSecrets != null ? clusterSecrets : localSecret;
  }

  private @Nullable RateLimiting rateLimiting(RateLimitSection section) {
    if (!section.enabled()) {
      return null;
    }
    if (section.tableBytes() != tableBytes) {
      LOG.warn("the change of 'rate-limit.table-size' takes effect only after a restart");
    }
    if (table == null) {
      table = new RateTable(tableBytes);
    }
    var policy =
        new RatePolicy(
            section.allPerSecond(),
            section.handshakesPerSecond(),
            section.dryRun() ? RatePolicy.Mode.COUNT_ONLY : RatePolicy.Mode.ENFORCE);
    return new RateLimiting(limits(section), policy, table);
  }

  private static RateLimits limits(RateLimitSection section) {
    return new RateLimits(
        section.answersPerSecond(),
        section.referralsPerSecond(),
        section.nodataPerSecond(),
        section.nxdomainPerSecond(),
        section.errorsPerSecond(),
        section.slip(),
        section.ipv4PrefixLength(),
        section.ipv6PrefixLength(),
        section.exempt().stream().map(Network::of).toList());
  }
}
