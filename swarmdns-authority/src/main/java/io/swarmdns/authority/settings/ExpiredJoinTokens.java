package io.swarmdns.authority.settings;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.TrustedTime;
import java.time.Duration;
import java.util.List;

/// Selects the join tokens that may be deleted.
public final class ExpiredJoinTokens {
  /// How long an expired token stays in the token list, and a late attempt to use it is reported as
  /// an expiry.
  private static final Duration RETENTION = Duration.ofDays(7);

  private ExpiredJoinTokens() {}

  public static List<Setting> deletable(Settings cluster, TrustedTime now) {
    long cutoffMillis = now.millis() - RETENTION.toMillis();
    return cluster.all(Kind.TOKEN).stream()
        .filter(setting -> setting.getToken().getExpiresMillis() < cutoffMillis)
        .toList();
  }
}
