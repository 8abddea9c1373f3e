package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.Delegations;
import io.swarmdns.zone.sign.KeyData;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares a zone's keys with the DS records that its parent is known to publish. The records are
/// known from a lookup, or by key tag only from an operator's confirmation.
public record KnownDs(ZoneId id, SignedZone zone) {
  /// Added to the key tag of a DS record that has the tag of one of the zone's keys, but does not
  /// match that key. The result is not the tag of any key.
  private static final int NO_MATCH = 1 << 16;

  /// Returns the key tags to store for the parent's DS RRset. A key's tag is included only if a DS
  /// record also has the key's algorithm and digest.
  Set<Integer> tags(List<byte[]> records) {
    var tags = new HashSet<Integer>();
    for (byte[] ds : records) {
      int tag = KeyData.namedTag(ds);
      boolean isWrong =
          zone.getKeysList().stream().anyMatch(key -> ZoneKeys.tag(key) == tag)
              && zone.getKeysList().stream().noneMatch(key -> matches(ds, key));
      tags.add(isWrong ? tag + NO_MATCH : tag);
    }
    return tags;
  }

  private boolean matches(byte[] ds, SigningKey key) {
    return Delegations.isSupported(ds)
        && Delegations.leadsTo(ds, id.origin(), ZoneKeys.dnskeyRdata(key));
  }

  /// Whether the parent is known to publish a DS record for the key.
  public boolean hasDs(SigningKey key) {
    return zone.getParentDsCount() == 0
        ? zone.getParentKeysList().contains(ZoneKeys.tag(key))
        : zone.getParentDsList().stream().anyMatch(ds -> matches(ds.toByteArray(), key));
  }

  /// Returns the RDATA of the DS records that the parent should have, including those of other
  /// signers (RFC 8901). Empty until one of the zone's own keys is ready.
  public List<byte[]> required() {
    var own =
        zone.getKeysList().stream().filter(ZoneKeys::needsDs).map(ZoneKeys::dnskeyRdata).toList();
    if (own.isEmpty() || zone.getEnding()) {
      return List.of();
    }
    var foreign =
        zone.getForeignKeysList().stream()
            .map(ByteString::toByteArray)
            .filter(KeyData::isEntryPoint);
    return Stream.concat(own.stream(), foreign)
        .map(key -> KeyData.delegation(id.origin(), key))
        .toList();
  }

  /// Whether a lookup has returned news. The absence of DS records is news only if some were known,
  /// or if the removal of the signatures waits for it.
  boolean differsFrom(List<byte[]> records) {
    if (records.isEmpty()) {
      return zone.getParentKeysCount() > 0 || (zone.getEnding() && zone.getParentMillis() == 0);
    }
    var known = zone.getParentDsList().stream().map(ByteString::toByteArray).toList();
    return zone.getParentMillis() == 0 || !DnskeyCheck.isSame(records, known);
  }

  /// Returns the signing state with the given DS records as the known ones, for a check.
  public KnownDs with(List<byte[]> records) {
    return new KnownDs(
        id,
        zone.toBuilder()
            .clearParentKeys()
            .clearParentDs()
            .addAllParentDs(records.stream().map(ByteString::copyFrom).toList())
            .build());
  }

  /// Whether the parent has DS records, but none of them matches a key that signs the DNSKEY RRset.
  /// Validating resolvers then reject the whole zone.
  public boolean isBroken() {
    var signers =
        zone.getKeysList().stream().filter(key -> ZoneKeys.signsKeys(key) && !zone.getStripping());
    if (zone.getParentDsCount() == 0) {
      return zone.getParentKeysCount() > 0
          && signers.map(ZoneKeys::tag).noneMatch(zone.getParentKeysList()::contains);
    }
    var usable =
        Delegations.usable(zone.getParentDsList().stream().map(ByteString::toByteArray).toList());
    return !usable.isEmpty()
        && signers.noneMatch(key -> usable.stream().anyMatch(ds -> matches(ds, key)));
  }

  private boolean matchesForeignKey() {
    return zone.getParentDsList().stream()
        .anyMatch(ds ->
            zone.getForeignKeysList().stream()
                .anyMatch(
                    key -> Delegations.leadsTo(ds.toByteArray(), id.origin(), key.toByteArray())));
  }

  /// Describes the known DS records by their key tags.
  public String text() {
    var tags =
        zone.getParentDsCount() == 0
            ? zone.getParentKeysList().stream().map(tag -> tag % NO_MATCH)
            : zone.getParentDsList().stream().map(ds -> KeyData.namedTag(ds.toByteArray()));
    return "the parent zone's DS records (key tags "
        + tags.distinct().sorted().map(String::valueOf).collect(Collectors.joining(", "))
        + ")";
  }

  /// Returns a warning if the DS records break the chain of trust, and for each DS record that has
  /// the tag of a key but a wrong digest.
  public List<Problem> warnings() {
    var warnings = new ArrayList<Problem>();
    var showDs = ShellCommand.of("swarmctl dnssec ds", id);
    if (isBroken() && matchesForeignKey()) {
      warnings.add(
          problem(
              "the parent zone has DS records only for the other operator of " + id,
              Remedy.of(
                  "Add the records from ",
                  showDs,
                  " before you list this cluster's name servers")));
    } else if (isBroken()) {
      warnings.add(
          problem(
              "validating resolvers reject %s, because %s match no key that signs its DNSKEY RRset"
                  .formatted(id, text()),
              Remedy.of("Replace them with the output of ", showDs, ", or remove them")));
    }
    for (int tag : zone.getParentKeysList()) {
      if (tag >= NO_MATCH) {
        warnings.add(
            problem(
                "the parent zone's DS record for key %d of %s has a wrong digest, digest type or algorithm"
                    .formatted(tag - NO_MATCH, id),
                Remedy.of("Replace it with the output of ", showDs)));
      }
    }
    return warnings;
  }

  private Problem problem(String message, Remedy remedy) {
    return new Problem(ProblemKind.DNSSEC, message, remedy).inZone(id);
  }

  /// Returns the number of signed zones whose DS records break the chain of trust.
  public static long brokenCount(Settings cluster) {
    return cluster.all(Kind.SIGNED_ZONE).stream()
        .map(setting ->
            new KnownDs(ZoneId.parse(setting.getKey().getName()), setting.getSignedZone()))
        .filter(KnownDs::isBroken)
        .count();
  }

  /// Returns why an operator's confirmation contradicts the DS records that a lookup has returned.
  /// The confirmation says that the parent has a DS record for each current KSK, and for no
  /// replaced KSK; or no DS record at all if DNSSEC is being disabled.
  public Optional<String> contradiction(List<byte[]> records) {
    if (zone.getEnding()) {
      return records.isEmpty()
          ? Optional.empty()
          : Optional.of(with(records).text() + " are still published");
    }
    for (var key : zone.getKeysList()) {
      boolean hasDs = records.stream().anyMatch(ds -> matches(ds, key));
      if (ZoneKeys.needsDs(key) && !hasDs) {
        return Optional.of("the parent zone has no correct DS record for key " + ZoneKeys.tag(key));
      }
      if (hasDs && key.getEntry().getStage() == Stage.REPLACED) {
        return Optional.of("the parent zone still has the DS record for key " + ZoneKeys.tag(key));
      }
    }
    return Optional.empty();
  }
}
