package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import java.util.Optional;

/// A change of the DS records in the parent zone that the state of a zone's keys requires.
///
/// @param keyTag 0 for [Kind#REMOVE_ALL]
public record DsChange(Kind kind, int keyTag) {
  public static final String AT_REGISTRAR = " at your registrar";

  public enum Kind {
    /// The key will need a DS record later.
    UPCOMING,
    /// The zone has no other key for which the parent may have a DS record.
    ADD,
    REPLACE,
    REMOVE_OLD,
    REMOVE_ALL
  }

  /// Returns the change that the zone waits for now. A timed step of another key may be earlier.
  public static Optional<DsChange> awaited(SignedZone zone) {
    if (zone.getStripping()) {
      return Optional.empty();
    }
    if (zone.getEnding()) {
      return ofUnsigning(zone).filter(_ -> KeyRollover.mayHaveDs(zone));
    }
    for (var key : zone.getKeysList()) {
      var change = ofKey(zone, key);
      // A key keeps its state for a moment after its DS record has been confirmed.
      if (change.isPresent() && !(change.get().addsRecord() && hasDs(zone, key))) {
        return change;
      }
    }
    return Optional.empty();
  }

  static Optional<DsChange> ofUnsigning(SignedZone zone) {
    boolean isRemoved = zone.getParentMillis() > 0 && zone.getParentKeysCount() == 0;
    return isRemoved ? Optional.empty() : Optional.of(new DsChange(Kind.REMOVE_ALL, 0));
  }

  static Optional<DsChange> ofKey(SignedZone zone, SigningKey key) {
    var stage = key.getEntry().getStage();
    if (stage == Stage.WANTED) {
      return Optional.of(
          new DsChange(mayHaveOtherDs(zone, key) ? Kind.REPLACE : Kind.ADD, ZoneKeys.tag(key)));
    }
    return stage == Stage.REPLACED && hasActiveDs(zone) && hasDs(zone, key)
        ? Optional.of(new DsChange(Kind.REMOVE_OLD, ZoneKeys.tag(key)))
        : Optional.empty();
  }

  public boolean addsRecord() {
    return kind == Kind.ADD || kind == Kind.REPLACE;
  }

  private static boolean mayHaveOtherDs(SignedZone zone, SigningKey key) {
    boolean hasOtherKsk =
        zone.getKeysList().stream()
            .anyMatch(other ->
                !other.equals(key) && other.getEntry().getStage() != Stage.STAGE_UNSPECIFIED);
    return hasOtherKsk
        || zone.getParentKeysList().stream().anyMatch(tag -> tag != ZoneKeys.tag(key));
  }

  private static boolean hasDs(SignedZone zone, SigningKey key) {
    return zone.getParentMillis() > 0 && zone.getParentKeysList().contains(ZoneKeys.tag(key));
  }

  /// Whether the parent zone has the DS record of an active KSK. While this is false, the next step
  /// is that of the new KSK and not that of the old KSK.
  static boolean hasActiveDs(SignedZone zone) {
    return zone.getParentMillis() > 0
        && zone.getKeysList().stream().anyMatch(key -> key.getEntry().getStage() == Stage.ACTIVE);
  }

  /// Describes the change for the person who makes it.
  ///
  /// @param place a phrase such as [#AT_REGISTRAR]
  public String instruction(String place) {
    return switch (kind) {
      case UPCOMING -> "key " + keyTag + " will be ready for a DS record" + place;
      case ADD -> "waiting for the parent zone: add the DS record for key " + keyTag + place;
      case REPLACE ->
          "waiting for the parent zone: add the DS record for key %d%s, and remove those of older keys"
              .formatted(keyTag, place);
      case REMOVE_OLD ->
          "waiting for the parent zone: remove the DS record for key " + keyTag + place;
      case REMOVE_ALL -> "remove all DS records of the zone" + place;
    };
  }
}
