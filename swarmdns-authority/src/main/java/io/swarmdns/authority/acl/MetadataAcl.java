package io.swarmdns.authority.acl;

import static io.swarmdns.authority.settings.MetadataEntries.AUTO_NS;
import static io.swarmdns.authority.settings.MetadataEntries.TRANSFER_KEYS;
import static io.swarmdns.authority.settings.MetadataEntries.TRANSFER_NETWORKS;
import static io.swarmdns.authority.settings.MetadataEntries.UPDATE_KEYS;
import static io.swarmdns.authority.settings.MetadataEntries.UPDATE_NETWORKS;

import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The permissions in the metadata of one zone. As in PowerDNS, a transfer needs a listed address
/// or a listed TSIG key, whereas an UPDATE must satisfy both lists if both are set.
public record MetadataAcl(ZoneId zone, MetadataEntries metadata) {
  static MetadataAcl of(Settings settings, ZoneId zone) {
    return new MetadataAcl(zone, MetadataEntries.of(settings, zone.toString()));
  }

  /// Returns the metadata kinds that allow a request, or empty if the metadata does not allow it.
  ///
  /// @param nameServers returns the addresses of a zone's name servers; called only for AUTO-NS
  Optional<String> allowingKinds(
      Verb verb, Requester requester, Function<ZoneId, List<InetAddress>> nameServers) {
    if (verb == Verb.UPDATE) {
      var kinds = updateKinds();
      boolean isAllowed = !kinds.isEmpty() && kinds.stream().allMatch(it -> lists(it, requester));
      return isAllowed ? Optional.of(String.join(" and ", kinds)) : Optional.empty();
    }
    if (verb != Verb.TRANSFER) {
      return Optional.empty();
    }
    return Stream.of(TRANSFER_KEYS, TRANSFER_NETWORKS)
        .filter(kind -> lists(kind, requester))
        .findFirst()
        .or(() ->
            Optional.of(TRANSFER_NETWORKS + " " + AUTO_NS)
                .filter(_ ->
                    allowsNameServers() && nameServers.apply(zone).contains(requester.address())));
  }

  private boolean allowsNameServers() {
    return metadata.values(TRANSFER_NETWORKS).contains(AUTO_NS);
  }

  private List<String> updateKinds() {
    return Stream.of(UPDATE_NETWORKS, UPDATE_KEYS)
        .filter(kind -> !metadata.values(kind).isEmpty())
        .toList();
  }

  /// Whether the zone requires a TSIG key for updates, and the requester has none of those keys.
  boolean lacksUpdateKey(Requester requester) {
    return !metadata.values(UPDATE_KEYS).isEmpty() && !lists(UPDATE_KEYS, requester);
  }

  private boolean lists(String kind, Requester requester) {
    if (kind.equals(TRANSFER_KEYS) || kind.equals(UPDATE_KEYS)) {
      return requester
          .key()
          .map(DomainName::toString)
          .filter(metadata.keys(kind)::contains)
          .isPresent();
    }
    return metadata.values(kind).stream()
        .anyMatch(network ->
            !network.equals(AUTO_NS) && Prefix.parse(network).contains(requester.address()));
  }

  /// Explains a denied request by describing each list of the metadata that lacks the requester.
  Stream<String> nearMisses(Verb verb, Requester requester) {
    var kinds =
        verb == Verb.TRANSFER
            ? List.of(TRANSFER_NETWORKS, TRANSFER_KEYS)
            : verb == Verb.UPDATE ? updateKinds() : List.<String>of();
    return kinds.stream()
        .filter(kind -> !metadata.values(kind).isEmpty() && !lists(kind, requester))
        .map(kind ->
            "the zone's metadata "
                + kind
                + " lists only "
                + AclRule.list(Set.copyOf(metadata.values(kind))));
  }

  /// Describes the permissions as grants, for display. They do not cover the zones below this one.
  public Stream<Grant> grants() {
    return Stream.of(
            grant(Verb.TRANSFER).addAllNetworks(metadata.values(TRANSFER_NETWORKS)),
            grant(Verb.TRANSFER).addAllKeys(metadata.keys(TRANSFER_KEYS)),
            grant(Verb.UPDATE)
                .addAllNetworks(metadata.values(UPDATE_NETWORKS))
                .addAllKeys(metadata.keys(UPDATE_KEYS)))
        .filter(grant -> grant.getNetworksCount() + grant.getKeysCount() > 0)
        .map(Grant.Builder::build);
  }

  private Grant.Builder grant(Verb verb) {
    return Grant.newBuilder().addVerbs(verb).addZones(zone.toString());
  }
}
