package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.DsChange;
import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.SigningPolicyValues;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;

/// Reports a KSK that an emergency rollover has replaced, but whose DS record waits for a person.
/// Until that record is removed, the holder of the old private key can forge answers. Stateless.
final class EmergencyRollover {
  private EmergencyRollover() {}

  static Optional<Problem> problem(Settings cluster, ZoneId zone, SignedZone signed) {
    for (var key : signed.getKeysList()) {
      if (key.getEntry().getStage() == Stage.REPLACED
          && wasReplacedEarly(cluster, signed, key)
          && awaitsPerson(cluster, zone, signed)
          && mayHaveDs(zone, signed, key)) {
        var message =
            "key %d of %s was replaced in an emergency rollover, but resolvers trust it as long as the parent zone has its DS record"
                .formatted(ZoneKeys.tag(key), zone);
        var remedy =
            Remedy.of(
                "Change the DS records as described by ",
                ShellCommand.of("swarmctl dnssec status", zone));
        return Optional.of(new Problem(ProblemKind.DNSSEC, message, remedy).inZone(zone));
      }
    }
    return Optional.empty();
  }

  /// Only an expedited key takes over before it has been published for one DNSKEY TTL. Imported
  /// keys have equal creation times, and therefore never count as successors of each other.
  private static boolean wasReplacedEarly(Settings cluster, SignedZone signed, SigningKey old) {
    long ttlMillis = 1_000L * SigningPolicyValues.keyTtlSeconds(cluster.signingPolicy(signed));
    for (var next : signed.getKeysList()) {
      // A lagging server restarts the old key's timer, and a new DS record restarts the new key's
      // timer.
      long takeover = Math.min(old.getEntry().getSinceMillis(), next.getEntry().getSinceMillis());
      if (ZoneKeys.needsDs(next)
          && next.getCreatedMillis() > old.getCreatedMillis()
          && takeover < next.getCreatedMillis() + ttlMillis) {
        return true;
      }
    }
    return false;
  }

  private static boolean awaitsPerson(Settings cluster, ZoneId zone, SignedZone signed) {
    return DsChange.awaited(signed)
        .filter(change -> DsPublisher.of(cluster, zone, signed, change).needsPerson())
        .isPresent();
  }

  private static boolean mayHaveDs(ZoneId zone, SignedZone signed, SigningKey key) {
    return signed.getParentMillis() == 0 || new KnownDs(zone, signed).hasDs(key);
  }
}
