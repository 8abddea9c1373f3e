package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.util.Optional;

/// Validates a signing policy before it is stored.
public final class SigningPolicyLimits {
  private static final int DELAY_SECONDS_MAX = 365 * 86_400;
  private static final int KEY_DAYS_MAX = 100_000;
  private static final int SIGNATURE_DAYS_MAX = 3_650;

  private SigningPolicyLimits() {}

  /// Returns the reason why the policy is invalid, if any.
  public static Optional<String> problem(SigningPolicy policy) {
    if (policy.getAlgorithm() != 0 && SigningAlgorithm.of(policy.getAlgorithm()).isEmpty()) {
      return Optional.of(
          "DNSSEC algorithm " + policy.getAlgorithm() + " is not supported for signing");
    }
    if (policy.getDenial() == SigningPolicy.Denial.UNRECOGNIZED) {
      return Optional.of("denial method " + policy.getDenialValue() + " is not supported");
    }
    for (var parent : policy.getParentsList()) {
      try {
        var _ = ServerAddress.parse(parent);
      } catch (IllegalArgumentException e) {
        return Optional.of("invalid parent name server '" + parent + "': " + e.getMessage());
      }
    }
    return range("DNSKEY TTL", policy.getKeyTtlSeconds(), DELAY_SECONDS_MAX, "seconds")
        .or(() ->
            range("propagation time", policy.getSpreadSeconds(), DELAY_SECONDS_MAX, "seconds"))
        .or(() -> range("ZSK lifetime", policy.getZoneKeyDays(), KEY_DAYS_MAX, "days"))
        .or(() -> range("KSK lifetime", policy.getEntryKeyDays(), KEY_DAYS_MAX, "days"))
        .or(() ->
            range("signature validity", policy.getSignatureDays(), SIGNATURE_DAYS_MAX, "days"));
  }

  private static Optional<String> range(String name, int value, int max, String unit) {
    return value >= 0 && value <= max
        ? Optional.empty()
        : Optional.of(
            "the " + name + " must be from 0 to " + max + " " + unit + ", but is " + value);
  }
}
