package io.swarmdns.authority.dnssec;

import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.sign.SigningAlgorithm;

/// Reads the values of a signing policy, with defaults for those that are not set.
public final class SigningPolicyValues {
  private static final int SIGNATURE_DAYS = 7;
  private static final int KEY_TTL_SECONDS = 3_600;
  private static final int PROPAGATION_SECONDS = 3_600;

  private SigningPolicyValues() {}

  private static int orDefault(int value, int fallback) {
    return value == 0 ? fallback : value;
  }

  public static SigningAlgorithm algorithm(SigningPolicy policy) {
    return SigningAlgorithm.of(policy.getAlgorithm()).orElse(SigningAlgorithm.ECDSAP256SHA256);
  }

  static int signatureDays(SigningPolicy policy) {
    return orDefault(policy.getSignatureDays(), SIGNATURE_DAYS);
  }

  public static int keyTtlSeconds(SigningPolicy policy) {
    return orDefault(policy.getKeyTtlSeconds(), KEY_TTL_SECONDS);
  }

  static int propagationSeconds(SigningPolicy policy) {
    return orDefault(policy.getSpreadSeconds(), PROPAGATION_SECONDS);
  }
}
