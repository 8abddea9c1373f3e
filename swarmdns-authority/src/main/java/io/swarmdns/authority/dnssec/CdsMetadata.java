package io.swarmdns.authority.dnssec;

import io.grpc.Status;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The PowerDNS metadata that selects a zone's CDS and CDNSKEY records. The value 0 requests the
/// deletion of the DS records (RFC 8078 §4). If neither kind is set, the cluster selects the
/// records.
///
/// @param cds the values of PUBLISH-CDS, which are lists of DS digest types
/// @param cdnskey the values of PUBLISH-CDNSKEY
public record CdsMetadata(List<String> cds, List<String> cdnskey) {
  static final CdsMetadata UNSET = new CdsMetadata(List.of(), List.of());

  /// @param metadata the values of each kind of a zone's metadata
  public static CdsMetadata of(Map<String, List<String>> metadata) {
    return new CdsMetadata(
        metadata.getOrDefault("PUBLISH-CDS", List.of()),
        metadata.getOrDefault("PUBLISH-CDNSKEY", List.of()));
  }

  public static CdsMetadata stored(Settings cluster, ZoneId zone) {
    return of(MetadataEntries.of(cluster, zone.toString()).all());
  }

  /// Returns the metadata that the signer follows. Older versions stored any value without effect.
  public static CdsMetadata effective(Settings cluster, ZoneId zone) {
    var stored = stored(cluster, zone);
    return stored.problem(cluster, zone).isEmpty() ? stored : UNSET;
  }

  /// Throws a gRPC status exception unless the signer can follow this metadata.
  public void requireValid(Settings cluster, ZoneId zone) {
    var problem = problem(cluster, zone);
    if (problem.isPresent()) {
      throw GrpcError.of(Status.INVALID_ARGUMENT, problem.get());
    }
  }

  public Optional<String> problem(Settings cluster, ZoneId zone) {
    if (equals(UNSET)) {
      return Optional.empty();
    }
    if (!words(cds).allMatch(Set.of("0", "1", "2", "4")::contains)) {
      return Optional.of(
          "PUBLISH-CDS must list the digest types 1, 2 or 4, or be 0 to delete the DS records, but is "
              + cds);
    }
    if (!words(cdnskey).allMatch(Set.of("0", "1")::contains)) {
      return Optional.of(
          "PUBLISH-CDNSKEY must be 1, or 0 to delete the DS records, but is " + cdnskey);
    }
    return cluster
        .signedZone(zone)
        .filter(SignedZone::hasOffline)
        .map(_ ->
            "PUBLISH-CDS and PUBLISH-CDNSKEY cannot be used with an offline KSK, which signs"
                + " these records in advance; delete this metadata");
  }

  private static Stream<String> words(List<String> values) {
    return values.stream()
        .flatMap(value -> Stream.of(value.split("[, ]")))
        .filter(word -> !word.isEmpty());
  }

  /// Returns the digest types in PUBLISH-CDS, which must be valid.
  public List<Integer> digestTypes() {
    return words(cds).map(Integer::valueOf).distinct().toList();
  }

  boolean publishesCdnskey() {
    return words(cdnskey).findAny().isPresent();
  }

  boolean deletesByCdnskey() {
    return words(cdnskey).anyMatch("0"::equals);
  }
}
