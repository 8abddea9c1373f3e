package io.swarmdns.admin.dnssec;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.dnssec.ImportedKeys;
import io.swarmdns.authority.dnssec.operator.SigningPolicyCheck;
import io.swarmdns.authority.dnssec.operator.ZoneKeyExport;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.ZoneKeyInfo;
import io.swarmdns.proto.ZoneKeyPairs;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles the admin calls that import and export the private DNSSEC keys of a zone.
public record KeyFilesHandler(AdminContext context, DnssecHandler signing) {
  private static final Logger LOG = LoggerFactory.getLogger(KeyFilesHandler.class);

  /// Continues to sign a zone that was signed elsewhere, with the keys in the request.
  ZoneSigning importKeys(Actor actor, ZoneId zone, SignZoneRequest request)
      throws InterruptedException {
    var known = context.clusterSettings().signedZone(zone);
    var warnings = new ArrayList<String>();
    try {
      var keys = match(zone, request, known).withParents(request.getParentsList());
      keys = new ImportedKeyDsCheck(context).check(zone, keys, request, warnings);
      if (request.getPolicy().isEmpty()) {
        requireUsable(zone, keys.policy());
      } else {
        requireUsablePolicy(zone, request.getPolicy());
      }
      signing.zones().sign(actor.author(), zone, request.getPolicy(), Optional.of(keys));
      if (known.isPresent()) {
        warnings.addAll(keys.skippedWarnings());
        warnings.add("the cluster already has these keys; their roles are unchanged");
      } else {
        warnings.addAll(keys.warnings());
      }
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid(String.valueOf(e.getMessage()));
    }
    return signing.show(zone).toBuilder()
        .addAllDiagnostics(FindingCode.DNSSEC.ofEach(warnings))
        .build();
  }

  /// Matches the keys in the request to the zone's DNSKEY records.
  ///
  /// @param known the zone's signing state, if the cluster already signs the zone
  private ImportedKeys match(ZoneId id, SignZoneRequest request, Optional<SignedZone> known) {
    try (var zone = signing.requireLease(id)) {
      var keys =
          ImportedKeys.of(
              zone.get(), request.getKeysList(), request.getOfflineKsk(), signing.hsm().hsm());
      known.ifPresent(keys::requireSameKeys);
      return keys;
    } catch (IllegalArgumentException e) {
      throw known.map(signed -> ImportedKeys.otherKeys(id, signed)).orElse(e);
    }
  }

  /// Rejects a request to sign a zone with a policy that cannot sign it.
  ///
  /// @param name the policy in the request; if empty, a signed zone keeps its policy
  public void requireUsablePolicy(ZoneId zone, String name) {
    var cluster = context.clusterSettings();
    var current = cluster.signedZone(zone).filter(_ -> name.isEmpty());
    requireUsable(
        zone, current.map(cluster::signingPolicy).orElseGet(() -> cluster.signingPolicy(name)));
  }

  private static void requireUsable(ZoneId zone, SigningPolicy policy) {
    var problem = SigningPolicyCheck.problem(zone, policy);
    if (problem.isPresent()) {
      throw Arguments.failedPrecondition(problem.get());
    }
  }

  public ZoneKeyPairs exportKeys(Actor actor, ZoneRequest request) {
    var zone = actor.requireZone(request.getOrigin());
    var status = signing.show(zone);
    var inDevice =
        status.getKeysList().stream()
            .filter(key -> !key.getDeviceKey().isEmpty())
            .map(key -> "key %d (%s)".formatted(key.getTag(), key.getDeviceKey()))
            .toList();
    if (!inDevice.isEmpty()) {
      throw Arguments.failedPrecondition(
          "cannot export private keys that are stored in the HSM: "
              + String.join(", ", inDevice)
              + "; other signers can use these keys through the HSM");
    }
    LOG.info("exporting the private DNSSEC keys of {} to {}", zone, actor.author());
    var reply =
        ZoneKeyPairs.newBuilder().addAllKeys(new ZoneKeyExport(context.zoneKeys()).of(zone));
    Stream.concat(
            status.getKeysList().stream().filter(ZoneKeyInfo::getOffline),
            status.getForeignKeysList().stream())
        .forEach(key ->
            reply.addDiagnostics(
                FindingCode.DNSSEC.of(
                    ("key %d was not exported, because the cluster does not have its private key; the new"
                            + " server must also publish DNSKEY %s")
                        .formatted(key.getTag(), key.getDnskey()))));
    return reply.build();
  }
}
