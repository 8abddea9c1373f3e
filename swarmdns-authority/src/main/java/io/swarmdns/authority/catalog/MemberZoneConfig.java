package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.proto.CatalogMember;
import io.swarmdns.proto.CatalogTemplate;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.name.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/// Derives the [PrimarySource] setting (primary servers and TSIG key) of a catalog's member zones.
/// A member uses the first template that matches one of the member's `group` values. Without a
/// template, the member uses the catalog's own primary servers. The DNSSEC policy is selected
/// separately, so that one group can name the servers and another the policy.
///
/// @param source the setting of the catalog zone itself
/// @param templates the templates, by value of the `group` property
/// @param placement chooses a zone's placement group if no template sets one
record MemberZoneConfig(
    ZoneId catalog,
    PrimarySource source,
    Map<String, CatalogTemplate> templates,
    ToIntFunction<ZoneId> placement) {

  /// Returns the primary source for a member zone that does not exist yet.
  PrimarySource forNewMember(Member member) {
    var template = template(member);
    return primaries(template)
        .setGroup(
            template
                .filter(CatalogTemplate::hasGroup)
                .map(CatalogTemplate::getGroup)
                .orElseGet(() -> placement.applyAsInt(member.zone())))
        .setAsked(1)
        .setGiven(1)
        .setMember(entry(member))
        .build();
  }

  /// Returns the updated primary source for an existing member zone. A change of primary servers or
  /// TSIG key forces a refresh.
  PrimarySource forExistingMember(Member member, PrimarySource before) {
    var next =
        primaries(template(member))
            .setGroup(before.getGroup())
            .setAsked(before.getAsked())
            .setGiven(before.getGiven())
            .setMember(entry(member))
            .build();
    boolean isElsewhere =
        !next.getAddressesList().equals(before.getAddressesList())
            || !next.getKey().equals(before.getKey());
    return isElsewhere
        ? next.toBuilder().setAsked(before.getAsked() + 1).setGiven(before.getAsked() + 1).build()
        : next;
  }

  private Optional<CatalogTemplate> template(Member member) {
    return matching(member).filter(template -> !hasOnlyPolicy(template)).findFirst();
  }

  private Stream<CatalogTemplate> matching(Member member) {
    return member.groups().stream().filter(templates::containsKey).map(templates::get);
  }

  private static boolean hasOnlyPolicy(CatalogTemplate template) {
    return !template.getSigningPolicy().isEmpty()
        && template.getAddressesCount() == 0
        && !template.hasGroup();
  }

  private String signingPolicy(Member member) {
    return matching(member)
        .map(CatalogTemplate::getSigningPolicy)
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse("");
  }

  private PrimarySource.Builder primaries(Optional<CatalogTemplate> template) {
    var origin = PrimarySource.newBuilder();
    var other = template.filter(known -> known.getAddressesCount() > 0);
    if (other.isPresent()) {
      origin
          .addAllAddresses(other.get().getAddressesList())
          .setKey(other.get().getKey())
          .setZonemd(other.get().getZonemd())
          .setValidateDnssec(other.get().getValidateDnssec());
    } else {
      origin
          .addAllAddresses(source.getAddressesList())
          .setKey(source.getKey())
          .addAllUpdateKeys(source.getUpdateKeysList());
    }
    boolean isByTls = other.map(CatalogTemplate::hasTrust).orElse(source.hasTrust());
    return isByTls
        ? origin.setTrust(other.map(CatalogTemplate::getTrust).orElse(source.getTrust()))
        : origin;
  }

  private CatalogMember entry(Member member) {
    return CatalogMember.newBuilder()
        .setCatalog(catalog.toString())
        .setId(member.id())
        .setHeir(member.newOwner().map(ZoneId::toString).orElse(""))
        .setSigningPolicy(signingPolicy(member))
        .build();
  }
}
