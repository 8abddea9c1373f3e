package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The safety check that the leader applies before it commits a rollover step. In addition to
/// [KeyStateCheck], it signs the apex with the new keys and validates the resulting zone.
public record KeyStepCheck(Supplier<Settings> cluster, ClusterSigner signer) {
  private static final Logger LOG = LoggerFactory.getLogger(KeyStepCheck.class);

  /// Returns `next` if the step is safe. Otherwise returns `current` with the reason, which
  /// `swarmctl status` shows; the step is tried again in the zone's next maintenance run.
  ///
  /// @param zone a version on which the caller holds a lease
  public SignedZone apply(ZoneVersion zone, SignedZone current, SignedZone next) {
    var problem = problem(zone, current, next);
    if (problem.isEmpty()) {
      return next.getRefusal().isEmpty() ? next : next.toBuilder().clearRefusal().build();
    }
    if (!problem.get().equals(current.getRefusal())) {
      LOG.error("{}", warning(zone.id(), problem.get()));
    }
    return current.toBuilder().setRefusal(problem.get()).build();
  }

  /// Returns the reason why the step would make the zone bogus.
  public Optional<String> problem(ZoneVersion zone, SignedZone current, SignedZone next) {
    return KeyStateCheck.problem(zone.id(), current, next).or(() -> trial(zone, current, next));
  }

  public static String warning(ZoneId zone, String reason) {
    return "the next DNSSEC key change of %s is suspended, because validating resolvers would reject the zone: %s"
        .formatted(zone, reason);
  }

  /// Returns a problem that the step would introduce. A problem that the zone already has, such as
  /// expired signatures, neither blocks a step nor excuses another problem.
  private Optional<String> trial(ZoneVersion zone, SignedZone current, SignedZone next) {
    if (next.getStripping() || effectiveKeys(current).equals(effectiveKeys(next))) {
      return Optional.empty();
    }
    var introduced = new LinkedHashMap<>(signer.problemsWith(zone, next));
    if (!introduced.isEmpty()) {
      introduced.keySet().removeAll(signer.problemsWith(zone, current).keySet());
    }
    return introduced.values().stream().findFirst();
  }

  /// Returns what determines the DNSKEY RRset and the signatures, without the timers.
  private static List<List<?>> effectiveKeys(SignedZone zone) {
    return zone.getKeysList().stream()
        .<List<?>>map(key ->
            List.of(
                key.getPublicKey(),
                ZoneKeys.isPublished(key),
                ZoneKeys.signsKeys(key),
                ZoneKeys.signsZone(key)))
        .toList();
  }
}
