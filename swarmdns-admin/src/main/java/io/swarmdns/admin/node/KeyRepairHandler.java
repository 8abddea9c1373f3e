package io.swarmdns.admin.node;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.acme.CertificateKeys;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.IssuerStore;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.keys.DnssecKeyEscrow;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.RepairKeysReply;
import io.swarmdns.proto.RepairKeysRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Restores the access to the private DNSSEC and ACME keys after the issuing key that encrypted
/// them was lost. Every repair can be repeated after an interruption. Blocks.
public record KeyRepairHandler(AdminContext context, IssuerStore issuer) {
  private static final int SECRET_BYTES = 32;
  private static final List<Kind> KINDS =
      List.of(Kind.SIGNED_ZONE, Kind.DELETED_ZONE_KEYS, Kind.TLS_CERTIFICATE);

  public RepairKeysReply repair(Actor actor, RepairKeysRequest request)
      throws InterruptedException {
    var authority =
        issuer
            .authority()
            .orElseThrow(() ->
                Arguments.failedPrecondition(
                    "node "
                        + context.node()
                        + " does not have the current issuing key; send the request to a primary node, and see swarmctl status"));
    var keys = context.zoneKeys();
    var lost = unreadable(keys.seal());
    switch (request.getRepairCase()) {
      case SECRET -> context.changeIfNeeded(actor, now -> reseal(now, request.getSecret()));
      case NEW_KEYS -> {
        if (request.getNewKeys()) {
          replaceKeys(actor);
        }
      }
      case BACKUP_SIGNER -> useSigner(actor, authority, request.getBackupSigner());
      case REPAIR_NOT_SET -> {}
    }
    var reply =
        RepairKeysReply.newBuilder()
            .setReadable(keys.isSealReadable() && unreadable(keys.seal()).isEmpty())
            .setCertificate(lost.stream().anyMatch(Setting::hasTlsCertificate));
    keys.seal().ifPresent(seal -> reply.addAllRecipients(seal.getKeySeal().getRecipientsList()));
    lost.stream()
        .filter(Setting::hasSignedZone)
        .map(setting -> setting.getKey().getName())
        .distinct()
        .forEach(reply::addZones);
    return reply.build();
  }

  private List<Setting> unreadable(Optional<Setting> seal) {
    byte[] secret = secret(seal);
    return KINDS.stream()
        .flatMap(kind -> context.clusterSettings().all(kind).stream())
        .filter(setting -> !isReadable(setting, secret))
        .toList();
  }

  private byte[] secret(Optional<Setting> seal) {
    return context.zoneKeys().sealer().secret(seal).orElse(new byte[0]);
  }

  private static boolean isReadable(Setting setting, byte[] secret) {
    if (setting.hasTlsCertificate()) {
      return CertificateKeys.canDecrypt(setting.getTlsCertificate(), secret);
    }
    var zone = ZoneId.parse(setting.getKey().getName());
    var signed = setting.getSignedZone();
    return Stream.concat(signed.getKeysList().stream(), signed.getPlannedKeysList().stream())
        .allMatch(key -> ZoneKeys.isReadable(zone, key, secret));
  }

  private Optional<SettingsChange.Builder> reseal(Settings now, ByteString secret) {
    var sealer = context.zoneKeys().sealer();
    var broken = brokenSeal(now);
    if (broken.isEmpty()) {
      return Optional.empty();
    }
    var repaired = sealer.reseal(broken.get(), secret.toByteArray());
    if (secret.size() != SECRET_BYTES || !unreadable(repaired).isEmpty()) {
      throw Arguments.invalid(
          "nothing was changed, because the secret does not decrypt the private keys");
    }
    // The lost issuing key was replaced, so it must not protect the keys that are generated later.
    return repaired.flatMap(sealer::rotate).map(next -> replacement(now, broken.get(), next));
  }

  private Optional<Setting> brokenSeal(Settings now) {
    return now.get(Kind.KEY_SEAL, Settings.SINGLETON)
        .filter(seal -> secret(Optional.of(seal)).length == 0);
  }

  private SettingsChange.Builder replacement(Settings now, Setting broken, Setting seal) {
    return SettingsChange.newBuilder()
        .addExpected(broken)
        .addSet(DnssecKeyEscrow.escrowed(seal, now, context.zoneKeys().sealer()).orElseThrow());
  }

  private void replaceKeys(Actor actor) throws InterruptedException {
    if (brokenSeal(context.clusterSettings()).isPresent()) {
      requireLostEverywhere();
    }
    var keys = context.zoneKeys();
    context.changeIfNeeded(
        actor,
        now ->
            brokenSeal(now)
                .map(broken -> replacement(now, broken, keys.sealer().newSeal().orElseThrow())));
    for (var lost : unreadable(keys.seal())) {
      var key = lost.getKey();
      context.changeIfNeeded(
          actor,
          now ->
              now.get(key.getKind(), key.getName())
                  .filter(setting -> !isReadable(setting, keys.secret(keys.seal())))
                  .map(this::withNewKeys));
    }
  }

  /// A node that was stopped during a replacement can have the last copy of the issuing key.
  private void requireLostEverywhere() {
    context
        .clusterSettings()
        .nodes()
        .forEach((name, node) -> {
          boolean reportsLoss =
              context.nodes().of(name).stream()
                  .anyMatch(
                      state -> ProblemMessages.isGossiped(ProblemKind.KEY_SEAL, state.metadata()));
          if (node.getRole() == Role.PRIMARY && !name.equals(context.node()) && !reportsLoss) {
            throw Arguments.failedPrecondition(
                "nothing was changed, because the primary node %s may still be able to decrypt the keys; upgrade it, start it and wait a minute, or remove it from the cluster"
                    .formatted(name));
          }
        });
  }

  private SettingsChange.Builder withNewKeys(Setting lost) {
    // The key of an external account binding is lost too, so only the operator can request a
    // certificate.
    if (lost.getKey().getKind() != Kind.SIGNED_ZONE) {
      return SettingsChanges.remove(lost);
    }
    var keys = context.zoneKeys();
    var signed =
        lost.getSignedZone().toBuilder()
            .clearKeys()
            .clearPlannedKeys()
            .clearOffline()
            .clearManual()
            .clearDormant()
            .clearRefusal();
    var next = keys.withInitialKeys(ZoneId.parse(lost.getKey().getName()), signed, keys.seal());
    return SettingsChanges.replace(lost, lost.toBuilder().setSignedZone(next));
  }

  private void useSigner(Actor actor, ClusterCa authority, ByteString fingerprint)
      throws InterruptedException {
    var key =
        BackupSigners.find(authority.issuing(), fingerprint)
            .orElseThrow(() ->
                Arguments.failedPrecondition(
                    "node %s does not have the signer that the backup key trusts; try the other primary nodes, or update the backup key with swarmctl backup keygen NAME --from FILE"
                        .formatted(context.node())));
    if (BackupSigners.isReplacement(context.clusterSettings(), authority.issuing(), key)) {
      throw Arguments.failedPrecondition(
          "the backup key trusts a signer that is not the cluster's first; update it with swarmctl backup keygen NAME --from FILE, or see swarmctl issuer repair --help");
    }
    context.changeIfNeeded(
        actor,
        now ->
            BackupSigners.publication(
                now, BackupSigners.of(authority.cluster(), key).keys(), List.of()));
  }
}
