package io.swarmdns.authority.dnssec;

import io.grpc.Status;
import io.swarmdns.authority.dnssec.keys.HsmZoneKeys;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.settings.DefaultSigning;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.DeletedZoneKeys;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.Nsec3Hashing;
import io.swarmdns.proto.PendingSigning;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The DNSSEC operations that administrators request: signing and unsigning zones, and rolling
/// keys. Blocks.
///
/// @param settings writes the cluster's settings
public record DnssecOperations(SettingsWriter settings, ZoneKeyGenerator keys) {
  /// Selects the ZSK, the KSK or both. A single key with both roles is a CSK.
  public enum KeyRole {
    ALL,
    ZSK,
    KSK
  }

  private Settings cluster() {
    return settings.state().settings();
  }

  /// Enables signing for a zone. If the zone is being unsigned, signing resumes.
  ///
  /// @param imported the keys with which the zone is already signed; empty to generate new keys
  /// @throws IllegalStateException if this node is not a primary node
  public void sign(String author, ZoneId zone, String policy, Optional<ImportedKeys> imported)
      throws InterruptedException {
    sign(author, zone, policy, Optional.empty(), imported);
  }

  /// Like [#sign(String, ZoneId, String, Optional)], with an NSEC3 salt and iterations.
  ///
  /// @param nsec3 empty to keep the zone's parameters, or to have none if a policy is given
  public void sign(
      String author,
      ZoneId zone,
      String policy,
      Optional<Nsec3Hashing> nsec3,
      Optional<ImportedKeys> imported)
      throws InterruptedException {
    var key = Settings.key(Kind.SIGNED_ZONE, zone.toString());
    settings.change(
        author,
        now -> {
          var known = now.zoneKeys(zone);
          if (known.isPresent()) {
            imported.ifPresent(each -> each.requireSameKeys(known.get()));
            var next = withNsec3(resumed(known.get(), policy), nsec3);
            return next.equals(known.get())
                ? Optional.empty()
                : Optional.of(changed(now, zone, next));
          }
          var change = SettingsChange.newBuilder().addAbsent(key);
          var seal = keys.sealFor(now, change);
          var signed =
              imported.isEmpty()
                  ? keys.initialKeys(
                      zone, policy.isEmpty() ? pendingPolicy(now, zone) : policy, seal)
                  : requireSafe(
                      zone,
                      SignedZone.getDefaultInstance(),
                      adopted(now, zone, keys.importKeys(zone, policy, imported.get(), seal)));
          return Optional.of(
              change.addSet(
                  Setting.newBuilder().setKey(key).setSignedZone(withNsec3(signed, nsec3))));
        },
        rejected -> {
          // Imported keys are never deleted, because they belong to the operator.
          if (imported.isEmpty()) {
            deleteGeneratedKeys(zone, rejected);
          }
        });
  }

  /// A command that overtakes the default signing of a new zone must have the same result as one
  /// that follows it.
  private static String pendingPolicy(Settings now, ZoneId zone) {
    return now.get(Kind.PENDING_SIGNING, zone)
        .map(Setting::getPendingSigning)
        .filter(pending -> pending.getRefusal().isEmpty())
        .map(PendingSigning::getPolicy)
        .filter(policy -> DefaultSigning.missingPolicy(now, policy).isEmpty())
        .orElse("");
  }

  /// Replaces a `PENDING_SIGNING` setting with new keys. Has no effect if that setting has changed.
  /// The keys of a concurrent command take precedence.
  public void signByDefault(String author, ZoneId zone, Setting pending)
      throws InterruptedException {
    var key = Settings.key(Kind.SIGNED_ZONE, zone.toString());
    settings.change(
        author,
        now -> {
          if (!pending.equals(now.byKey().get(pending.getKey()))) {
            return Optional.empty();
          }
          var change = SettingsChange.newBuilder().addExpected(pending).addRemove(pending.getKey());
          if (now.zoneKeys(zone).isEmpty()) {
            var signed =
                SignedZone.newBuilder()
                    .setPolicy(pending.getPendingSigning().getPolicy())
                    .setByDefault(!pending.getPendingSigning().getRequested());
            var withKeys = keys.withInitialKeys(zone, signed, keys.sealFor(now, change));
            change.addAbsent(key).addSet(Setting.newBuilder().setKey(key).setSignedZone(withKeys));
          }
          return Optional.of(change);
        },
        rejected -> deleteGeneratedKeys(zone, rejected));
  }

  /// Enables signing for a zone with the keys of a deleted zone of the same name. Has no effect if
  /// no such keys are retained.
  ///
  /// @param policy the name of the signing policy; empty to keep the deleted zone's policy
  public void reuseKeys(String author, ZoneId zone, String policy) throws InterruptedException {
    settings.change(
        author,
        now ->
            new DeletedZoneKeys(now, zone)
                .retained()
                .map(retained ->
                    DeletedZoneKeys.reuse(
                        retained, adopted(now, zone, resumed(retained.getSignedZone(), policy)))));
  }

  /// A managed delegation would publish the DS record of an active key at once.
  private SignedZone adopted(Settings now, ZoneId zone, SignedZone oldKeys) {
    return new DelegationSettings(now).maintainsDs(zone) && !oldKeys.getManual()
        ? KeyRollover.withoutDs(oldKeys, keys.clock().millis())
        : oldKeys;
  }

  private static SignedZone withNsec3(SignedZone zone, Optional<Nsec3Hashing> nsec3) {
    var hashing = nsec3.orElse(zone.getNsec3());
    var next = zone.toBuilder().clearNsec3();
    return (hashing.equals(Nsec3Hashing.getDefaultInstance()) ? next : next.setNsec3(hashing))
        .build();
  }

  private SignedZone resumed(SignedZone before, String policy) {
    ManualKeys.requireSigner(before);
    var next = KeyRollover.resumeSigning(before, keys.clock().millis());
    return policy.isEmpty()
        ? next
        : next.toBuilder().setPolicy(policy).clearOwnPolicy().clearNsec3().clearByDefault().build();
  }

  /// Deletes the HSM keys that were generated for a rejected settings change. The next attempt
  /// generates new keys, so the keys of the rejected attempt would otherwise stay in the HSM
  /// unused.
  public void deleteGeneratedKeys(ZoneId zone, SettingsChange rejected) {
    HsmZoneKeys.deleteRetired(
        zone,
        signedZone(rejected.getSetList()),
        signedZone(rejected.getExpectedList()),
        cluster(),
        keys.sealer().hsm());
  }

  private static SignedZone signedZone(List<Setting> settings) {
    return settings.stream()
        .filter(Setting::hasSignedZone)
        .map(Setting::getSignedZone)
        .findFirst()
        .orElse(SignedZone.getDefaultInstance());
  }

  private static SettingsChange.Builder changed(Settings now, ZoneId zone, SignedZone next) {
    var before = now.get(Kind.SIGNED_ZONE, zone.toString()).orElseThrow();
    return SettingsChange.newBuilder()
        .addExpected(before)
        .addSet(before.toBuilder().setSignedZone(next));
  }

  /// @return false if the cluster does not sign the zone
  public boolean change(String author, ZoneId zone, UnaryOperator<SignedZone> next)
      throws InterruptedException {
    return force(author, zone, before -> requireSafe(zone, before, next.apply(before)));
  }

  private SignedZone requireSafe(ZoneId zone, SignedZone before, SignedZone after) {
    var problem = KeyStateCheck.problem(zone, before, after);
    if (problem.isPresent()) {
      throw GrpcError.of(
          Status.FAILED_PRECONDITION,
          "nothing was changed, because validating resolvers would reject the zone: "
              + problem.get());
    }
    return after;
  }

  /// Like [#change], but without the safety check, for operators who accept validation failures.
  private boolean force(String author, ZoneId zone, UnaryOperator<SignedZone> next)
      throws InterruptedException {
    if (cluster().zoneKeys(zone).isEmpty()) {
      return false;
    }
    settings.change(
        author,
        now -> {
          var before = now.zoneKeys(zone);
          return before
              .map(next)
              .filter(after -> !before.equals(Optional.of(after)))
              .map(after -> changed(now, zone, after));
        },
        rejected -> deleteGeneratedKeys(zone, rejected));
    return true;
  }

  /// Starts unsigning a zone. A new zone that still awaits its default signing stays unsigned.
  ///
  /// @param atOnce whether to remove the signatures even if the parent zone still has a DS record
  public boolean unsign(String author, ZoneId zone, boolean atOnce) throws InterruptedException {
    settings.change(
        author,
        now ->
            now.get(Kind.PENDING_SIGNING, zone)
                .map(pending ->
                    SettingsChange.newBuilder().addExpected(pending).addRemove(pending.getKey())));
    return force(
        author,
        zone,
        before -> KeyRollover.startUnsigning(before.toBuilder().clearByDefault().build(), atOnce));
  }

  /// Records the operator's confirmation that the parent zone has exactly the required DS records.
  public boolean confirmDs(String author, ZoneId zone) throws InterruptedException {
    return change(
        author,
        zone,
        before -> {
          Set<Integer> tags =
              before.getEnding()
                  ? Set.of()
                  : before.getKeysList().stream()
                      .filter(ZoneKeys::needsDs)
                      .map(ZoneKeys::tag)
                      .collect(Collectors.toSet());
          return KeyRollover.withConfirmedDs(
              before.toBuilder().clearParentDs().build(), tags, keys.clock().millis());
        });
  }

  /// Records the operator's decision that the keys stored on removed nodes are not compromised.
  public boolean keepExposedKeys(String author, ZoneId zone) throws InterruptedException {
    return change(
        author, zone, before -> before.toBuilder().setKeptMillis(keys.clock().millis()).build());
  }

  /// Returns a zone whose keys are managed manually to automatic rollovers.
  public boolean automate(String author, ZoneId zone) throws InterruptedException {
    return change(author, zone, before -> ManualKeys.toAutomatic(before, keys.clock().millis()));
  }

  /// Starts a key rollover.
  ///
  /// @param atOnce whether the new keys start signing before the old DNSKEY RRset has expired from
  ///   caches
  public boolean roll(String author, ZoneId zone, KeyRole role, boolean atOnce)
      throws InterruptedException {
    // The new keys are not used yet. The leader checks each of the rollover's steps.
    return force(
        author,
        zone,
        before -> {
          ManualKeys.requireAutomatic(before, "start a rollover");
          var policy = cluster().signingPolicy(before);
          if (before.hasOffline()) {
            return new KeyPregenerator(keys, zone, policy).startRollover(before, atOnce);
          }
          var next = keys.startRollover(zone, before, policy, role, atOnce);
          return atOnce ? KeyRollover.expedite(before, next) : next;
        });
  }
}
