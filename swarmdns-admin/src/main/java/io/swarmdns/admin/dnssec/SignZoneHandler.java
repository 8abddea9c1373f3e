package io.swarmdns.admin.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.hsm.HsmException;
import io.swarmdns.authority.dnssec.operator.ManualKeyChange;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.KeyChange;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.Nsec3Parameters;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Handles the admin call that enables signing for a zone, with new or imported keys.
public record SignZoneHandler(AdminContext context, DnssecHandler signing) {
  private static final Duration ZONE_WAIT_MAX = Duration.ofSeconds(1);

  public ZoneSigning sign(Actor actor, SignZoneRequest request) throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    if (request.hasKeyChange() || request.getAutomatic() || request.hasNsec3()) {
      requireConsistent(request);
    }
    awaitZone(zone);
    Arguments.requireSigningPolicy(context.clusterSettings(), request.getPolicy());
    requireSignable(zone);
    try {
      if (request.getAutomatic()) {
        return signing.showIfSigned(zone, signing.zones().automate(actor.author(), zone));
      }
      if (request.hasKeyChange()) {
        return changeKey(actor, zone, request.getKeyChange());
      }
      if (request.getReuseKeys()) {
        return reuseKeys(actor, zone, request);
      }
      if (request.getKeysCount() > 0) {
        return new KeyFilesHandler(context, signing).importKeys(actor, zone, request);
      }
      requireNotPresigned(zone);
      new KeyFilesHandler(context, signing).requireUsablePolicy(zone, request.getPolicy());
      var warnings =
          context.clusterSettings().signedZone(zone).isPresent()
              ? List.<String>of()
              : checkParentDs(zone, request, SignedZone.getDefaultInstance());
      var before = context.state().deletedZoneKeys(zone);
      var nsec3 = Optional.of(request.getNsec3()).filter(_ -> request.hasNsec3());
      signing.zones().sign(actor.author(), zone, request.getPolicy(), nsec3, Optional.empty());
      var status =
          signing.show(zone).toBuilder().addAllDiagnostics(FindingCode.DNSSEC.ofEach(warnings));
      if (before.retained().isPresent() && !before.areAssigned()) {
        status.addDiagnostics(
            FindingCode.DNSSEC.of(
                "a deleted zone named "
                    + zone
                    + " was signed with other keys; if the parent zone still has their DS records, validating"
                    + " resolvers reject the zone until you remove or replace those records"));
      }
      return status.build();
    } catch (HsmException e) {
      throw DnssecHandler.hsmFailure(e);
    }
  }

  private static void requireConsistent(SignZoneRequest request) {
    boolean isExclusive = request.hasKeyChange() || request.getAutomatic();
    if (isExclusive
        ? request.getAllFields().size() > 2
        : request.getReuseKeys() || request.getKeysCount() > 0) {
      throw Arguments.invalid(
          "key_change and automatic exclude all other options, and nsec3 excludes keys and reuse_keys");
    }
    try {
      var _ =
          Nsec3Parameters.forSigning(
              request.getNsec3().getIterations(), request.getNsec3().getSalt().toByteArray());
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid(String.valueOf(e.getMessage()));
    }
  }

  private ZoneSigning changeKey(Actor actor, ZoneId id, KeyChange change)
      throws InterruptedException {
    if (change.getActionCase() == KeyChange.ActionCase.ACTION_NOT_SET) {
      throw Arguments.invalid("a key change must add, update or remove a key");
    }
    if (!change.hasRemove()) {
      requireNotPresigned(id);
      new KeyFilesHandler(context, signing).requireUsablePolicy(id, "");
    }
    int keyId;
    try (var zone = signing.requireLease(id)) {
      var group =
          signing.localGroup(id).orElseThrow(() -> ZoneNotFound.failure(context.locator(), id));
      var keys = context.zoneKeys();
      var signer =
          new ClusterSigner(keys.cluster(), keys.sealer(), group.store().hasher(), keys.clock());
      keyId =
          new ManualKeyChange(signing.zones(), signer, group, zone.get(), change)
              .commit(actor.author(), context.parents());
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid(String.valueOf(e.getMessage()));
    }
    // After the deletion of its only key, the zone may already have no status.
    var reply =
        change.hasRemove()
            ? ZoneSigning.newBuilder().setOrigin(id.toString())
            : signing.show(id).toBuilder();
    return reply.setChangedKey(keyId).build();
  }

  private ZoneSigning reuseKeys(Actor actor, ZoneId id, SignZoneRequest request)
      throws InterruptedException {
    if (request.getKeysCount() > 0 || request.getOfflineKsk()) {
      throw Arguments.invalid(
          "a request cannot both import keys and reuse the keys of a deleted zone");
    }
    var keys = context.state().deletedZoneKeys(id);
    var retained =
        keys.retained()
            .orElseThrow(() ->
                Arguments.failedPrecondition(
                    "the cluster has no unused keys of a deleted zone named "
                        + id
                        + "; see swarmctl dnssec status "
                        + ShellCommand.word(id)
                        + ", or omit --reuse-keys to generate keys"));
    if (keys.areAssigned()) {
      throw Arguments.failedPrecondition(
          "the cluster already signs "
              + id
              + " with other keys; first run swarmctl zone unsign "
              + ShellCommand.word(id));
    }
    try (var zone = signing.requireLease(id)) {
      if (!publishesKsk(retained.getSignedZone(), zone.get())) {
        requireNotPresigned(id);
      }
    }
    if (!request.getPolicy().isEmpty()) {
      new KeyFilesHandler(context, signing).requireUsablePolicy(id, request.getPolicy());
    }
    var warnings = checkParentDs(id, request, retained.getSignedZone());
    signing.zones().reuseKeys(actor.author(), id, request.getPolicy());
    return signing.show(id).toBuilder()
        .addAllDiagnostics(FindingCode.DNSSEC.ofEach(warnings))
        .build();
  }

  /// Refuses to sign a zone with keys that match none of the DS records that its parent has.
  ///
  /// @param keys the keys to sign with; the default instance for new keys, which match no DS record
  /// @return a warning for each server of the parent zone that could not be queried
  private List<String> checkParentDs(ZoneId zone, SignZoneRequest request, SignedZone keys) {
    if (request.getIgnoreDs()) {
      return List.of();
    }
    var cluster = context.clusterSettings();
    var policy =
        request.getPolicy().isEmpty()
            ? cluster.signingPolicy(keys)
            : cluster.signingPolicy(request.getPolicy());
    var lookup = context.parents().ds(zone, policy.getParentsList());
    for (var answer : lookup.answers()) {
      var ds = new KnownDs(zone, keys.toBuilder().clearStripping().build()).with(answer.records());
      if (ds.isBroken()) {
        throw Arguments.failedPrecondition(
            ds.text()
                + " would match no key of the zone, so validating resolvers would reject it."
                + " Remove these records, or sign with their keys (swarmctl dnssec import, or --reuse-keys"
                + " for a deleted zone). If they belong to another operator of the zone, add --ignore-ds");
      }
    }
    return lookup.warnings();
  }

  /// Whether the zone publishes one of the KSKs, as an old copy of the deleted zone does.
  private static boolean publishesKsk(SignedZone keys, ZoneVersion zone) {
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    var dnskeys = apex.ofType(RrType.DNSKEY);
    return dnskeys != null
        && dnskeys.records().stream()
            .map(ByteString::copyFrom)
            .anyMatch(rdata ->
                keys.getKeysList().stream()
                    .anyMatch(key -> key.hasEntry() && rdata.endsWith(key.getPublicKey())));
  }

  /// A zone that was signed elsewhere must keep its keys, because validating resolvers would reject
  /// signatures made with other keys.
  private void requireNotPresigned(ZoneId id) {
    try (var zone = signing.requireLease(id)) {
      if (zone.get().isSigned() && context.clusterSettings().signedZone(id).isEmpty()) {
        throw Arguments.failedPrecondition(
            "the zone is already signed, but the cluster does not have its"
                + " private keys; import them with swarmctl dnssec import "
                + ShellCommand.word(id)
                + " KEY-FILES, or remove the DS records from the parent zone"
                + " and then import the zone file without signatures");
      }
    }
  }

  /// Waits briefly for the zone, because a zone that was just created may not have been replicated
  /// to this node yet.
  private void awaitZone(ZoneId zone) throws InterruptedException {
    long end = System.nanoTime() + ZONE_WAIT_MAX.toNanos();
    while (!isLocal(zone)) {
      if (System.nanoTime() > end) {
        throw ZoneNotFound.failure(context.locator(), zone);
      }
      Thread.sleep(ZONE_WAIT_MAX.toMillis() / 50);
    }
  }

  private boolean isLocal(ZoneId id) {
    var zone = signing.lease(id);
    zone.ifPresent(Lease::close);
    return zone.isPresent();
  }

  private void requireSignable(ZoneId zone) {
    signing.rejectOverlay(zone);
    boolean isOfFile =
        context.groups().apply(0).filter(group -> group.state().isFromFile(zone)).isPresent();
    if (isOfFile) {
      throw Arguments.failedPrecondition(
          "cannot sign the zone while it is served directly from a"
              + " zone file; first run swarmctl zone release "
              + ShellCommand.word(zone));
    }
  }
}
