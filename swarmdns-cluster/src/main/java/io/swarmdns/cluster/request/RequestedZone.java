package io.swarmdns.cluster.request;

import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Predicate;

/// The zone that an AXFR, IXFR, NOTIFY or UPDATE refers to in the requester's view.
///
/// A private zone exists only for requesters that may query it or that have a grant for their
/// request. For all others, the request is handled exactly as if the zone were missing, so that the
/// response reveals nothing.
///
/// @param exists if false, the handler must not access any zone or setting with this ID
/// @param acl the ACL against which to check the request
/// @param hidden the private zone that the request would refer to if the requester had a grant
/// @param settingsIndex the position of the settings that selected the zone
record RequestedZone(
    ZoneId id, boolean exists, Acl acl, Optional<ZoneId> hidden, long settingsIndex) {
  /// @param local the address that received the request
  static RequestedZone find(
      ServedZones zones,
      Settings settings,
      Acl acl,
      DnsRequest request,
      Requester requester,
      InetAddress local) {
    var views = ViewSettings.views(settings);
    var view = views.match(requester.address(), local, requester.key());
    Predicate<ZoneId> exists =
        zone ->
            zones.current().get(zone) != null
                || settings.placedZones().containsKey(zone)
                || settings.primarySource(zone).isPresent();
    var visible =
        views.resolve(
            view, request.name(), exists.and(zone -> isVisible(acl, request, zone, requester)));
    var hidden =
        views
            .resolve(view, request.name(), exists)
            .filter(zone -> !visible.equals(Optional.of(zone)));
    if (visible.isPresent()) {
      return new RequestedZone(visible.get(), true, acl, hidden, settings.order().applied());
    }
    var missing =
        views
            .resolve(view, request.name(), ZoneId::isInDefaultView)
            .orElseGet(() -> new ZoneId(request.name(), view));
    return new RequestedZone(
        missing, false, acl.forMissingZones(), hidden, settings.order().applied());
  }

  private static boolean isVisible(Acl acl, DnsRequest request, ZoneId zone, Requester requester) {
    return acl.decide(Verb.QUERY, zone, requester).allowed()
        || switch (request.requestType()) {
          case AXFR, IXFR -> acl.decide(Verb.TRANSFER, zone, requester).allowed();
          case NOTIFY -> acl.decide(Verb.NOTIFY, zone, requester).allowed();
          case UPDATE -> acl.decidePrerequisites(zone, requester).allowed();
          case QUERY -> false;
        };
  }

  /// Returns the explanation of a hidden zone for the end of a log message, or an empty string.
  String hiddenNote() {
    return hidden
        .map(zone -> "; the private zone " + zone + " is hidden from this requester")
        .orElse("");
  }
}
