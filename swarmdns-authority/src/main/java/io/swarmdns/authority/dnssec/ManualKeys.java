package io.swarmdns.authority.dnssec;

import io.grpc.Status;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.ManualKeyState;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyInfo;
import io.swarmdns.zone.sign.KeyData;
import java.util.List;

/// The manual key policy. An administrator declares each key active or inactive, and published or
/// unpublished, and the cluster starts no rollovers. The roles follow as in PowerDNS: if an
/// algorithm has active keys with and without the SEP flag, they are KSKs and ZSKs; otherwise each
/// active key is a CSK.
///
/// The roles are stored as the states of [KeyRollover], so the signer treats both policies alike.
/// The KSK role only advances from COMING over WANTED to ACTIVE, which means that the key has had a
/// DS record. Stateless.
public final class ManualKeys {
  private ManualKeys() {}

  /// Returns whether a key is active and published, under either policy.
  public static ManualKeyState state(ZoneKeyInfo info) {
    var key = SigningKey.newBuilder();
    key.getZoneBuilder().setStage(info.getZone());
    key.getEntryBuilder().setStage(info.getEntry());
    return info.hasManual() ? info.getManual() : stateOfRoles(key.build()).build();
  }

  private static ManualKeyState.Builder stateOfRoles(SigningKey key) {
    return ManualKeyState.newBuilder()
        .setActive(ZoneKeys.signsZone(key) || key.getEntry().getStage() != Stage.STAGE_UNSPECIFIED)
        .setPublished(ZoneKeys.isPublished(key));
  }

  /// Switches a zone to the manual policy, without changing the use of any key. A rollover stops
  /// where it is, and its waiting periods restart.
  public static SignedZone toManual(SignedZone zone, long nowMillis) {
    if (zone.getManual()) {
      return zone;
    }
    if (zone.hasOffline()
        || zone.getForeignKeysCount() > 0
        || zone.getKeysList().stream().anyMatch(ZoneKeys::isRevoked)) {
      throw refusal(
          "cannot change single keys of a zone that has an offline KSK, keys of another"
              + " operator or a revoked key; use swarmctl dnssec roll");
    }
    long since = KeyRollover.isRolling(zone) ? nowMillis : 0;
    var next = zone.toBuilder().setManual(true).clearRefusal().clearPlannedKeys().clearKeys();
    for (var key : zone.getKeysList()) {
      var state =
          stateOfRoles(key)
              .setPublishedMillis(since)
              .setSigningMillis(since)
              .setUnsettled(since > 0);
      var manual = key.toBuilder().setFlags(ZoneKeys.flags(key)).setManual(state);
      if (key.getEntry().getStage() == Stage.REPLACED) {
        manual.getEntryBuilder().setStage(Stage.ACTIVE);
      }
      next.addKeys(ZoneKeys.withFreeId(manual.build(), next.getKeysList()));
    }
    return next.build();
  }

  /// Switches a zone to the automatic policy. Keys that are being introduced or retired are
  /// refused, because their state does not reveal which of the two applies.
  static SignedZone toAutomatic(SignedZone zone, long nowMillis) {
    if (!zone.getManual()) {
      return zone;
    }
    var next = zone.toBuilder().clearManual();
    for (var key : next.getKeysBuilderList()) {
      if (!isInUse(key.build())) {
        throw refusal(
            "cannot enable automatic rollovers while key %d is inactive or unpublished; use or delete the key through the HTTP API"
                .formatted(ZoneKeys.id(key.build())));
      }
      key.clearManual();
      if (key.hasZone()) {
        key.getZoneBuilder().setSinceMillis(nowMillis);
      }
    }
    return next.build();
  }

  /// @param action the refused operation, for the message
  public static void requireAutomatic(SignedZone zone, String action) {
    if (zone.getManual()) {
      throw refusal(
          "cannot "
              + action
              + ", because the zone's keys are managed through the HTTP API;"
              + " first run swarmctl dnssec automatic");
    }
  }

  /// Refuses to sign a zone whose manual keys are all inactive, or to resume signing with keys that
  /// cannot sign.
  static void requireSigner(SignedZone zone) {
    if (zone.getManual()
        && zone.getKeysList().stream()
            .noneMatch(key -> zone.getEnding() ? isInUse(key) : key.getManual().getActive())) {
      throw refusal(
          "none of the zone's keys is active and published; activate and publish a key through"
              + " the HTTP API, or discard the keys with swarmctl zone unsign");
    }
  }

  public static RuntimeException refusal(String reason) {
    return GrpcError.of(Status.FAILED_PRECONDITION, reason);
  }

  private static boolean isInUse(SigningKey key) {
    return key.getManual().getActive() && key.getManual().getPublished();
  }

  /// Returns the zone with the given keys, in the roles that follow from their manual states.
  public static SignedZone withKeys(SignedZone zone, List<SigningKey> keys, long nowMillis) {
    boolean signs = keys.stream().anyMatch(ManualKeys::isInUse);
    var next =
        zone.toBuilder().clearKeys().setStripping(!signs).setDormant(zone.getDormant() && !signs);
    for (var key : keys) {
      var peers = keys.stream().filter(peer -> peer.getAlgorithm() == key.getAlgorithm()).toList();
      next.addKeys(withTimers(key, withRoles(key, peers, nowMillis), nowMillis));
    }
    return next.build();
  }

  /// @param peers all keys of the same algorithm
  private static SigningKey withRoles(SigningKey key, List<SigningKey> peers, long nowMillis) {
    var state = key.getManual();
    // Each algorithm in the DNSKEY RRset must sign the zone (RFC 4035 §2.2).
    boolean isPublished = state.getPublished() && peers.stream().anyMatch(ManualKeys::isInUse);
    // A published key leaves a role only to a key that is published too.
    boolean isSplit =
        peers.stream()
            .filter(peer -> hasSepFlag(peer) != hasSepFlag(key))
            .anyMatch(peer -> isPublished ? isInUse(peer) : peer.getManual().getActive());
    boolean isKsk = isInUse(key) && (hasSepFlag(key) || !isSplit);
    boolean isZsk = state.getActive() && (!hasSepFlag(key) || !isSplit);
    var next = key.toBuilder().clearZone();
    if (isZsk) {
      next.getZoneBuilder().setStage(isPublished ? Stage.ACTIVE : Stage.EARLY);
    } else if (isPublished && !isKsk) {
      next.getZoneBuilder().setStage(Stage.COMING);
    }
    if (!isKsk) {
      next.clearEntry();
    } else if (!ZoneKeys.signsKeys(key)) {
      next.setEntry(duty(Stage.COMING, nowMillis));
    }
    return next.build();
  }

  private static SigningKey withTimers(SigningKey before, SigningKey after, long nowMillis) {
    var next = after.toBuilder();
    if (ZoneKeys.isPublished(before) != ZoneKeys.isPublished(after)) {
      next.getManualBuilder().setPublishedMillis(nowMillis);
    }
    if (ZoneKeys.signsZone(before) != ZoneKeys.signsZone(after)) {
      next.getManualBuilder().setSigningMillis(nowMillis).setUnsettled(true);
    }
    return next.build();
  }

  private static boolean hasSepFlag(SigningKey key) {
    return (ZoneKeys.flags(key) & KeyData.ENTRY_POINT) != 0;
  }

  private static Duty duty(Stage stage, long sinceMillis) {
    return Duty.newBuilder().setStage(stage).setSinceMillis(sinceMillis).build();
  }

  /// Records which keys are ready for a DS record or have one, and when the zone's signatures have
  /// followed a change. No key changes its use.
  static SignedZone advance(SignedZone zone, RolloverTiming timing, KeyRollover.Inputs inputs) {
    long now = inputs.nowMillis();
    var next = zone.toBuilder();
    for (var key : next.getKeysBuilderList()) {
      int tag = ZoneKeys.tag(key.build());
      var stage = key.getEntry().getStage();
      if (key.getManual().getUnsettled() && !inputs.unsettled().contains(tag)) {
        key.getManualBuilder().setSigningMillis(now).clearUnsettled();
      }
      if (key.hasEntry() && stage != Stage.ACTIVE && zone.getParentKeysList().contains(tag)) {
        key.setEntry(duty(Stage.ACTIVE, now));
      } else if (stage == Stage.COMING && now >= timing.dsSubmitTime(key.getEntry())) {
        key.setEntry(duty(Stage.WANTED, now));
      }
    }
    return next.build();
  }

  /// Returns a warning for each key that is declared published, but is withheld.
  public static List<String> warnings(SignedZone zone) {
    return zone.getKeysList().stream()
        .filter(key -> key.getManual().getPublished() && !ZoneKeys.isPublished(key))
        .map(key ->
            "key %d is not in the DNSKEY RRset until a key of its algorithm is active and published"
                .formatted(ZoneKeys.id(key)))
        .toList();
  }
}
