package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.sign.Delegations;
import io.swarmdns.zone.sign.KeyData;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Derives the roles of imported keys from the RRsets that they have signed and from the parent's
/// DS records. The SEP flag is only a hint (RFC 4034 §2.1.1). Every algorithm gets at least one ZSK
/// and one KSK, because each algorithm must sign every RRset (RFC 4035 §2.2).
record ImportedKeyRoles(ImportedKeys imported) {
  /// How long a revoked key stays published: the remove hold-down time of RFC 5011 §2.4.2.
  private static final Duration REVOKED_HOLD_DOWN = Duration.ofDays(30);

  /// Returns the stored form of an imported key, with its roles and flags.
  SigningKey withRoles(ImportedKey key, SigningKey stored, long nowMillis) {
    var next = stored.toBuilder();
    if (key.isRevoked()) {
      next.getZoneBuilder()
          .setStage(Stage.REPLACED)
          .setSettled(true)
          .setSinceMillis(nowMillis + REVOKED_HOLD_DOWN.toMillis());
    } else if (isZsk(key) || isIdle(key)) {
      next.getZoneBuilder()
          .setStage(isZsk(key) ? Stage.ACTIVE : Stage.REPLACED)
          .setSinceMillis(nowMillis);
    }
    kskState(key)
        .ifPresent(stage -> next.getEntryBuilder().setStage(stage).setSinceMillis(nowMillis));
    int flags = KeyData.flags(key.data());
    return (flags == ZoneKeys.flags(next.build()) ? next : next.setFlags(flags)).build();
  }

  /// Returns the keys that have the same algorithm and are not revoked.
  private List<ImportedKey> peers(ImportedKey key) {
    return imported.keys().stream()
        .filter(other -> other.algorithm() == key.algorithm() && !other.isRevoked())
        .toList();
  }

  boolean isZsk(ImportedKey key) {
    return !key.isRevoked()
        && (key.signsZone() || peers(key).stream().noneMatch(ImportedKey::signsZone));
  }

  boolean isKsk(ImportedKey key) {
    if (key.isRevoked() || isEvidentKsk(key)) {
      return !key.isRevoked();
    }
    boolean hasOtherKsk =
        peers(key).stream().anyMatch(this::isEvidentKsk)
            || imported.offlineKsks().keys().stream()
                .anyMatch(data -> KeyData.algorithm(data) == key.algorithm());
    return !hasOtherKsk
        && (key.signsKeys() || isZsk(key) && peers(key).stream().noneMatch(ImportedKey::signsKeys));
  }

  private boolean isEvidentKsk(ImportedKey key) {
    return hasDs(key) || key.signsKeys() && KeyData.isEntryPoint(key.data());
  }

  boolean hasDs(ImportedKey key) {
    return imported.parentDs().stream()
        .flatMap(rrset -> rrset.records().stream())
        .anyMatch(ds -> Delegations.leadsTo(ds, imported.zone().origin(), key.data()));
  }

  /// Whether the parent's DS records are unknown and could match this key, although it appears to
  /// be only a ZSK. The key must then sign the DNSKEY RRset until the DS records are known.
  private boolean mayHaveDs(ImportedKey key) {
    return imported.parentDs().isEmpty()
        && imported.offlineKsks().keys().isEmpty()
        && key.signsKeys()
        && !key.isRevoked()
        && !isKsk(key);
  }

  /// Whether the key is pre-published or retired. The zone does not reveal which of the two
  /// applies, and removing the key after the cache expiry is safe in both cases.
  private boolean isIdle(ImportedKey key) {
    return !isZsk(key) && kskState(key).isEmpty();
  }

  private Optional<Stage> kskState(ImportedKey key) {
    if (!isKsk(key)) {
      return mayHaveDs(key) ? Optional.of(Stage.REPLACED) : Optional.empty();
    }
    boolean isDsPending =
        imported.parentDs().filter(rrset -> rrset.records().isEmpty()).isPresent()
            || imported.keys().stream().anyMatch(this::mayHaveDs);
    return Optional.of(isDsPending ? Stage.WANTED : Stage.ACTIVE);
  }

  /// Describes how the cluster treats a key that has no plain role.
  Optional<String> warning(ImportedKey key) {
    var name = "key " + KeyData.tag(key.data());
    if (key.isRevoked()) {
      return Optional.of(
          "%s is revoked; it stays published for %d days"
              .formatted(name, REVOKED_HOLD_DOWN.toDays()));
    }
    if (isIdle(key)) {
      return Optional.of(
          name
              + " is published but not in use; it will be removed once its signatures have expired"
              + " from caches");
    }
    if (mayHaveDs(key)) {
      return Optional.of(
          name
              + " continues to sign the DNSKEY RRset, because the parent zone may have a DS record"
              + " for it; check the parent's DS records, then run swarmctl dnssec ds "
              + ShellCommand.word(imported.zone())
              + " --published");
    }
    boolean lacksDs = isKsk(key) && !hasDs(key) && imported.keys().stream().anyMatch(this::hasDs);
    return lacksDs
        ? Optional.of(name + " has no DS record; it remains a KSK until the next rollover")
        : Optional.empty();
  }
}
