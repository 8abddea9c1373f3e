package io.swarmdns.authority.settings;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;

/// Selects the DNSSEC policy with which a new zone is signed without a command: that of the zone
/// defaults, or of a catalog member's template. Also words the notices for the zone's author.
public record DefaultSigning(Settings cluster, ZoneId zone) {
  /// Returns the policy for a public primary zone; empty if the defaults do not cover the zone.
  public Optional<String> policyOfDefaults() {
    var defaults = cluster.zoneDefaults();
    return defaults.getSign() && zone.isInDefaultView()
        ? Optional.of(defaults.getSigningPolicy())
        : Optional.empty();
  }

  /// Returns the policy for the zone that an edit of the request creates; empty if the zone stays
  /// unsigned. The zone's content is checked after the creation.
  public Optional<String> policy(SubmitRequest request, ZoneEdit edit) {
    if (edit.getSetup().getSign() && request.getByOwner()) {
      return Optional.of(policyOfDefaults().filter(_ -> !edit.getPrivate()).orElse(""));
    }
    // A node's zone files also describe the zones that the node served before it joined.
    if ((edit.hasSign() && !edit.getSign()) || !request.getFileAt().isEmpty()) {
      return Optional.empty();
    }
    if (request.getFromPrimary()) {
      return policyOfMember();
    }
    return edit.getPrivate() ? Optional.empty() : policyOfDefaults();
  }

  /// A member that is transferred again after the loss of its placement group is not new.
  private Optional<String> policyOfMember() {
    return cluster
        .primarySource(zone)
        .map(source -> source.getMember().getSigningPolicy())
        .filter(policy -> !policy.isEmpty())
        .filter(_ -> !new DeletedZoneKeys(cluster, zone).belongToSecondaryZone());
  }

  /// Whether a name refers to a stored policy. The default policy exists without a setting.
  public static boolean namesStoredPolicy(String name) {
    return !name.isEmpty() && !name.equals(Settings.DEFAULT_POLICY);
  }

  /// Returns an error message unless the named policy exists.
  public static Optional<String> missingPolicy(Settings cluster, String name) {
    return namesStoredPolicy(name) && cluster.get(Kind.SIGNING_POLICY, name).isEmpty()
        ? Optional.of("DNSSEC policy " + name + " not found; see swarmctl dnssec policy")
        : Optional.empty();
  }

  public TextProblem signedNotice(String policy) {
    return remark(
        "%s is signed by default, with the DNSSEC policy '%s'; for the DS record, see: swarmctl dnssec status %s"
            .formatted(
                zone,
                policy.isEmpty() ? Settings.DEFAULT_POLICY : policy,
                ShellCommand.word(zone)));
  }

  public TextProblem pendingNotice() {
    return remark(
        "%s is still unsigned, and will be signed by default in the background; see swarmctl dnssec status %s"
            .formatted(zone, ShellCommand.word(zone)));
  }

  public TextProblem refusalWarning(String reason) {
    return FindingCode.NOT_SIGNED
        .about(zone, zone + " is not signed by default: " + reason)
        .build();
  }

  private TextProblem remark(String message) {
    return FindingCode.SIGNED_BY_DEFAULT.about(zone, message).setInformational(true).build();
  }
}
