package io.swarmdns.admin.finding.change;

import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.MetadataAcl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.notify.NotifySet;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import io.swarmdns.zone.view.Views;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Warns about the clients and secondary servers that are affected when a view's own zone takes the
/// place of an inherited zone, or the reverse. A warning with a requester lists no zones, because
/// the name of a TSIG key can reveal any zone.
///
/// @param own the view's own zone
/// @param inherited the zone that the view serves without its own zone
record InheritanceWarnings(Settings settings, ZoneId own, ZoneId inherited) {
  /// The number of networks of a grant or a view from which requesters are sampled.
  private static final int NETWORKS_MAX = 64;

  static Optional<InheritanceWarnings> of(ZoneLocator locator, ZoneId own) {
    var settings = locator.settings().get();
    return ViewSettings.views(settings)
        .resolve(own.view(), own.origin(), id -> !id.equals(own) && locator.isKnown(id))
        .map(inherited -> new InheritanceWarnings(settings, own, inherited));
  }

  /// @param isPrivate the overlay's privacy, which the settings do not know before its creation
  Stream<Problem> ofOverlay(boolean isPrivate) {
    var acl =
        new Acl(
            settings, id -> id.equals(own) ? isPrivate : settings.isPrivate(id), _ -> List.of());
    return Stream.concat(ofQueries(acl), ofUpdates(acl));
  }

  /// A client that may not query a private overlay is answered from the base zone.
  private Stream<Problem> ofQueries(Acl acl) {
    if (!settings.isPrivate(inherited)) {
      return Stream.empty();
    }
    return grantees(Grant.Verb.QUERY)
        .filter(requester -> acl.decide(Grant.Verb.QUERY, inherited, requester).allowed())
        .filter(requester -> !acl.decide(Grant.Verb.QUERY, own, requester).allowed())
        .limit(1)
        .map(requester ->
            new Problem(
                    ProblemKind.OVERLAY_LACKS_QUERY_GRANT,
                    "the query grants of %s do not cover the overlay %s, so clients of its view, for example %s, are answered from the base zone"
                        .formatted(inherited, own, requester),
                    Remedy.of(
                        "Allow their queries in the overlay's settings on the web page, or run ",
                        ShellCommand.of("swarmctl grant query", own),
                        " with --from or --key"))
                .inZone(own));
  }

  private Stream<Problem> ofUpdates(Acl acl) {

    return updaters()
        .filter(requester -> !acl.decidePrerequisites(own, requester).allowed())
        .limit(1)
        .map(requester ->
            new Problem(
                    ProblemKind.OVERLAY_REFUSES_UPDATES,
                    "the update grants of %s do not cover the overlay %s, so updates from its view are refused, for example from %s"
                        .formatted(inherited, own, requester),
                    Remedy.of(
                        "For internal records, run ",
                        ShellCommand.of("swarmctl grant update", own),
                        "; for public records such as ACME challenges, exclude the client from the view with ",
                        ShellCommand.of("swarmctl view set", own.view())))
                .inZone(own));
  }

  Stream<Problem> ofDeletion() {
    return updaters()
        .limit(1)
        .map(requester ->
            new Problem(
                    ProblemKind.UPDATES_REACH_INHERITED_ZONE,
                    "without %s, updates from its view change %s, for example from %s"
                        .formatted(own, inherited, requester),
                    Remedy.of(
                        "If their records are internal, keep or undelete the view's zone, or revoke the update grant"))
                .inZone(own));
  }

  /// Applies if the cluster cannot raise the inherited zone's serial above that of the view's zone.
  Stream<Problem> ofLowerSerial() {
    var servers =
        NotifySet.of(settings).of(own).stream().map(server -> server.address().toString()).toList();
    return servers.stream()
        .limit(1)
        .map(_ ->
            Problem.unlisted(
                    FindingCode.FORCED_TRANSFER.toString(),
                    "secondary servers keep their copies of %s, because the cluster cannot raise the serial of %s"
                        .formatted(own, inherited),
                    Remedy.of(
                        "Force a transfer in that view on ",
                        String.join(", ", servers),
                        ", for example with rndc retransfer"))
                .inZones(own, inherited));
  }

  /// Returns samples of the view's requesters that may update the inherited zone.
  private Stream<Requester> updaters() {
    var acl = new Acl(settings);
    return grantees(Grant.Verb.UPDATE)
        .filter(requester -> acl.decidePrerequisites(inherited, requester).allowed());
  }

  /// Returns samples of the view's requesters from the grants that might cover the inherited zone.
  private Stream<Requester> grantees(Grant.Verb verb) {
    var above =
        inherited
            .origin()
            .upwards()
            .map(name -> inherited.withOrigin(name).toString())
            .collect(Collectors.toSet());
    var ofMetadata =
        new MetadataAcl(inherited, MetadataEntries.of(settings, inherited.toString())).grants();
    return Stream.concat(
            settings.all(SettingKey.Kind.GRANT).stream().map(Setting::getGrant), ofMetadata)
        .filter(grant -> grant.getVerbsList().contains(verb) && !grant.getException())
        .filter(grant ->
            grant.getZonesCount() == 0 || !Collections.disjoint(above, grant.getZonesList()))
        .flatMap(this::samples);
  }

  /// If two networks overlap, one of them contains the first address of the other.
  private Stream<Requester> samples(Grant grant) {
    var view = settings.get(SettingKey.Kind.VIEW, own.view()).orElseThrow().getView();
    var local =
        addresses(networks(view.getLocalAddressesList())).findFirst().orElse(Views.UNKNOWN_ADDRESS);
    var keys =
        grant.getKeysCount() == 0
            ? List.of(Optional.<DomainName>empty())
            : grant.getKeysList().stream().map(key -> Optional.of(DomainName.parse(key))).toList();
    return Stream.concat(
            addresses(grant.getNetworksList().stream()), addresses(networks(view.getClientsList())))
        .flatMap(address -> keys.stream().map(key -> new Requester(address, key)))
        .filter(requester ->
            ViewSettings.views(settings)
                .match(requester.address(), local, requester.key())
                .equals(own.view()));
  }

  private static Stream<String> networks(List<ViewMatch> matches) {
    return matches.stream()
        .filter(match -> !match.getNegated())
        .map(match -> match.getNetwork().isEmpty() ? "0.0.0.0/0" : match.getNetwork());
  }

  /// Returns the first address of each network, and the last one in case the first is excluded.
  private static Stream<InetAddress> addresses(Stream<String> networks) {
    return networks
        .limit(NETWORKS_MAX)
        .map(Prefix::parse)
        .flatMap(network -> Stream.of(network.address(), network.last()));
  }
}
