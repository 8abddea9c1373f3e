package io.swarmdns.admin.finding.setting;

import io.swarmdns.admin.rpc.GrantValidator;
import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.GrantNumbers;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds likely mistakes in a new grant.
///
/// @param settings the settings that contain the grant
/// @param plannedZones the zones that are about to be created
public record GrantAdvice(ZoneLocator locator, Settings settings, Set<ZoneId> plannedZones) {
  List<TextProblem> of(Grant grant) {
    var privacyCode =
        grant.getVerbsList().contains(Verb.QUERY)
            ? FindingCode.GRANT_WITHOUT_EFFECT
            : FindingCode.QUERY_GRANT_MISSING;
    var zone = grant.getZonesCount() == 1 ? grant.getZones(0) : "";
    return Stream.of(
            FindingCode.GRANT_OVERRIDDEN.of(
                OverriddenGrants.warning(grant, GrantNumbers.numbered(settings)).orElse("")),
            advice(grant),
            privacyCode.of(privacyAdvice(grant)),
            FindingCode.OPEN_GRANT.of(
                isForAnybody(grant) && !grant.getVerbsList().contains(Verb.UPDATE)
                    ? "this grant has neither keys nor networks, so it applies to anybody"
                    : ""))
        .filter(each -> !each.getMessage().isEmpty())
        .map(each -> each.toBuilder().setZone(zone).build())
        .toList();
  }

  private static String noun(Grant grant) {
    return grant.getException() ? "exception" : "grant";
  }

  /// Returns whether the grant is open because its lists of keys and networks are empty.
  public static boolean isForAnybody(Grant grant) {
    return acceptsUnsigned(grant) && grant.getNetworksCount() == 0;
  }

  /// Returns whether every client matches the grant.
  public static boolean isOpen(Grant grant) {
    return acceptsUnsigned(grant)
        && (grant.getNetworksCount() == 0
            || grant.getNetworksList().stream().anyMatch(network -> network.endsWith("/0")));
  }

  private static boolean acceptsUnsigned(Grant grant) {
    return grant.getKeysCount() == 0
        && !GrantValidator.requiresTsig(grant)
        && !grant.getException();
  }

  private TextProblem advice(Grant grant) {
    if (grant.getVerbsList().contains(Verb.UPDATE) && acceptsUnsigned(grant)) {
      return isOpen(grant)
          ? FindingCode.OPEN_GRANT.of(
              "this grant allows unsigned updates from anybody"
                  + (grant.getZonesCount() == 0 ? ", in every public zone" : "")
                  + "; require a TSIG key with --key")
          : FindingCode.UNSIGNED_UPDATES.of(
              "this grant allows unsigned updates, but source addresses can be spoofed; require a TSIG key with --key");
    }
    var missing =
        grant.getZonesList().stream()
            .map(ZoneId::parse)
            .filter(zone -> !hasZoneAtOrBelow(zone))
            .findFirst();
    return FindingCode.NO_SUCH_ZONE.of(
        missing
            .map(zone ->
                "zone "
                    + zone
                    + " does not exist yet, nor does any zone below it"
                    + hint(grant, zone))
            .orElse(""));
  }

  private String privacyAdvice(Grant grant) {
    var selection =
        ZoneSelection.parse(
            grant.getZonesList(), grant.getIncludePrivate() || grant.getException());
    var covered =
        settings.all(Kind.PRIVATE_ZONE).stream()
            .map(setting -> ZoneId.parse(setting.getKey().getName()))
            .filter(selection::coversPrivate)
            .toList();
    if (grant.getVerbsList().contains(Verb.QUERY)) {
      return selection.zones().stream()
          .filter(zone ->
              covered.stream()
                  .noneMatch(
                      new ZoneSelection(Set.of(zone), selection.includesPrivate())::coversPrivate))
          .min(Comparator.naturalOrder())
          .map(zone -> noEffectAdvice(grant, zone))
          .orElse("");
    }
    return grant.getVerbsList().contains(Verb.TRANSFER)
            && !grant.getException()
            && !covered.isEmpty()
            && !hasQueryGrant(grant)
        ? "secondary servers query the SOA record before a transfer, so for a private zone"
            + " they also need: swarmctl grant query"
        : "";
  }

  private static String noEffectAdvice(Grant grant, ZoneId zone) {
    if (!zone.origin().equals(DomainName.ROOT)) {
      return ("this %s has no effect on %s yet, because the zone is not private;"
              + " make it private with: swarmctl zone set %2$s --private")
          .formatted(noun(grant), ShellCommand.word(zone));
    }
    return grant.getIncludePrivate() || grant.getException()
        ? "this " + noun(grant) + " has no effect yet, because it covers no private zone"
        : "this grant has no effect, because it names no private zone;"
            + " to cover all private zones, use --include-private";
  }

  /// Returns advice for an operator who, in an update grant, has mistaken a name inside a zone for
  /// a zone.
  private String hint(Grant grant, ZoneId granted) {
    return locator
        .zoneOf(granted.origin())
        .filter(_ -> granted.isInDefaultView() && grant.getVerbsList().contains(Verb.UPDATE))
        .map(zone ->
            "; to allow updates of this name, grant them for zone "
                + zone
                + " with --below "
                + ShellCommand.word(granted.origin()))
        .orElse("");
  }

  private boolean hasZoneAtOrBelow(ZoneId zone) {
    return locator.groupOf(zone).isPresent()
        || Stream.concat(plannedZones.stream(), locator.names())
            .filter(other -> other.view().equals(zone.view()))
            .anyMatch(other -> other.origin().isAtOrBelow(zone.origin()));
  }

  /// Whether the clients of a transfer grant have a query grant for the same zones.
  private boolean hasQueryGrant(Grant transfer) {
    return settings.all(Kind.GRANT).stream()
        .map(Setting::getGrant)
        .anyMatch(other ->
            other.getVerbsList().contains(Verb.QUERY)
                && !other.getException()
                && other.getKeysList().equals(transfer.getKeysList())
                && other.getNetworksList().containsAll(transfer.getNetworksList())
                && other.getZonesList().equals(transfer.getZonesList()));
  }
}
