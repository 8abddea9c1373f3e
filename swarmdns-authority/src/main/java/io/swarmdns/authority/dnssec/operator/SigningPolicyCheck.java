package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import java.util.Optional;

/// Detects signing policies with which a zone cannot be signed, so that a command can be refused
/// instead of failing later in the background.
public final class SigningPolicyCheck {
  /// An NSEC3 owner name adds a label of 32 characters to the zone name (RFC 5155 §10.1).
  private static final int NSEC3_ORIGIN_BYTES_MAX = DomainName.LENGTH_MAX - 33;

  private SigningPolicyCheck() {}

  /// Returns the reason why the zone cannot be signed with the policy, if any.
  public static Optional<String> problem(ZoneId zone, SigningPolicy policy) {
    return cause(zone, policy)
        .map(cause ->
            "cannot sign %s: %s; change the policy with swarmctl dnssec policy"
                .formatted(zone, cause));
  }

  /// Returns the reason why a zone that uses the named policy cannot be signed with its new values,
  /// if any.
  public static Optional<String> problemOfChange(
      Settings cluster, String name, SigningPolicy next) {
    for (var setting : cluster.all(Kind.SIGNED_ZONE)) {
      var signed = setting.getSignedZone();
      var used = signed.getPolicy().isEmpty() ? Settings.DEFAULT_POLICY : signed.getPolicy();
      var zone = ZoneId.parse(setting.getKey().getName());
      var cause = cause(zone, next).filter(_ -> used.equals(name) && !signed.hasOwnPolicy());
      if (cause.isPresent()) {
        return Optional.of("the policy could no longer sign " + zone + ": " + cause.get());
      }
    }
    return Optional.empty();
  }

  private static Optional<String> cause(ZoneId zone, SigningPolicy policy) {

    if (ClusterSigner.denial(policy) != SigningPlan.Denial.NSEC
        && zone.origin().wireLength() > NSEC3_ORIGIN_BYTES_MAX) {
      return Optional.of(
          "NSEC3 requires a zone name of at most " + NSEC3_ORIGIN_BYTES_MAX + " octets");
    }
    return SigningPolicyLimits.problem(policy);
  }
}
