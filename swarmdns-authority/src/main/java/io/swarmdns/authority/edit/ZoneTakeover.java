package io.swarmdns.authority.edit;

import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.settings.ZoneReservations;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.view.ViewZones;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Prevents an author who is limited to some zones from taking over the names of a hidden zone. The
/// closest enclosing zone answers a query, so a new public zone `vpn.example.org` would replace
/// that name of `example.org..office` for the clients of the view.
///
/// The rule fails closed. It assumes that some client has a query grant for each private zone, it
/// protects zones that are only announced, and it assumes that a zone on other nodes has records at
/// every name.
///
/// The leader's copy of group 0 is recent enough for this decision: a zone in another group is
/// created only after the leader has applied the reservation of its name (`SettingsBarrier`).
public final class ZoneTakeover {
  private final GroupContents state;
  private final Settings settings;

  /// Reads the cluster's settings once, so an instance serves one request.
  public ZoneTakeover(GroupContents state) {
    this.state = state;
    settings = state.clusterSettings();
  }

  /// Returns a rejection if the zone is new in this placement group, and would take over names of a
  /// zone that is hidden from the author. The caller checks that the scope covers the zone.
  public Optional<Refused> creationRejection(ZoneScope scope, ZoneId zone) {
    if (scope.all() || !scope.allows(zone) || state.store.current().get(zone) != null) {
      return Optional.empty();
    }
    boolean takesAnnouncedName = isAnnounced(zone) && isHidden(scope, zone);
    return takesAnnouncedName || takesOver(scope, zone)
        ? rejection(zone, "create this zone")
        : Optional.empty();
  }

  /// Returns a rejection if a private zone would take over names of a hidden zone by becoming
  /// public. That zone has so far answered the clients without a query grant.
  public Optional<Refused> publicationRejection(ZoneScope scope, ZoneId zone) {
    return !scope.all() && isPrivate(zone) && takesOver(scope, zone)
        ? rejection(zone, "make this zone public")
        : Optional.empty();
  }

  /// Returns a rejection if a hidden overlay would become private together with its base zone. The
  /// clients without a query grant would lose the overrides, and could get the base zone instead.
  public Optional<Refused> privatizationRejection(ZoneScope scope, ZoneId zone) {
    boolean isPublicBase = zone.isInDefaultView() && state.has(zone) && !isPrivate(zone);
    if (scope.all() || !isPublicBase) {
      return Optional.empty();
    }
    for (var twin : settings.twins(zone)) {
      boolean isExposed = state.existsInAnyGroup(twin) && !isPrivate(twin) && isHidden(scope, twin);
      if (isExposed && mayBeOverlayWithOverrides(twin)) {
        return rejection(zone, "make this zone private");
      }
    }
    return Optional.empty();
  }

  /// The message is the same for every cause, so that it does not describe the hidden zone. It
  /// omits the name, because a message with a name inside a hidden private zone would be withheld.
  private static Optional<Refused> rejection(ZoneId zone, String action) {
    var problem =
        "the credential is not permitted to %s; ask an administrator of all zones"
            .formatted(action);
    return Optional.of(ZoneMessages.refused(Refused.Kind.NOT_ALLOWED, Optional.of(zone), problem));
  }

  private boolean takesOver(ZoneScope scope, ZoneId zone) {
    for (var other : displacedBy(zone)) {
      if (isHidden(scope, other)
          && !isGrantedBelow(scope, zone, other.origin())
          && !onlyInherits(scope, other, zone.origin())) {
        return true;
      }
    }
    return false;
  }

  /// Returns the zones that would answer some client for the names of a zone, if that zone did not
  /// exist.
  public Set<ZoneId> displacedBy(ZoneId zone) {
    var displaced = new TreeSet<ZoneId>();
    var views = ViewSettings.views(settings);
    for (var name : views.names()) {
      var view = Objects.requireNonNull(views.named(name));
      if (view.serves(zone)) {
        addDisplaced(view, zone, displaced);
      }
    }
    return displaced;
  }

  private void addDisplaced(ViewZones view, ZoneId zone, Set<ZoneId> displaced) {
    boolean isAfterZone = false;
    for (var candidate : searchOrder(view, zone.origin())) {
      if (candidate.equals(zone)) {
        isAfterZone = true;
        continue;
      }
      if (isAfterZone && (state.existsInAnyGroup(candidate) || isAnnounced(candidate))) {
        displaced.add(candidate);
      }
      if (answersEveryClient(candidate)) {
        return;
      }
    }
  }

  /// Returns the IDs that `ZoneFinder` tries for a name, in the same order.
  private static List<ZoneId> searchOrder(ViewZones view, DomainName name) {
    var order = new ArrayList<ZoneId>();
    for (var origin : name.upwards().toList()) {
      for (var source : view.sources()) {
        var candidate = new ZoneId(origin, source);
        if (view.serves(candidate)) {
          order.add(candidate);
        }
      }
    }
    return order;
  }

  /// A name that another request has only reserved does not count, because that request may fail.
  private boolean answersEveryClient(ZoneId zone) {
    return state.existsInAnyGroup(zone)
        && settings.placedZone(zone).getMaker().isEmpty()
        && !isPrivate(zone);
  }

  /// Whether the zone is expected from a transfer, a zone file, `swarmctl apply` or a restore.
  private boolean isAnnounced(ZoneId zone) {
    return settings.primarySource(zone).isPresent()
        || settings.get(Kind.FOLLOWED_ZONE, zone).isPresent()
        || new ZoneReservations(settings).contains(zone)
        || settings.get(Kind.LOST_ZONE, zone).isPresent();
  }

  /// A reservation does not state whether its zone will be private.
  private boolean isPrivate(ZoneId zone) {
    try (var held = state.leaseInAnyGroup(zone).orElse(null)) {
      return settings.isPrivate(zone)
          || (held == null
              ? new ZoneReservations(settings).contains(zone)
              : held.get().isPrivate());
    }
  }

  private boolean isHidden(ZoneScope scope, ZoneId zone) {
    return !scope.sees(zone, id -> isPrivate(id) || ZoneSelection.listsPrivateZones(settings, id));
  }

  /// Whether the zone is covered by a grant for a name below the hidden origin. Such a grant is the
  /// owner's decision to give up that part of the hidden zone.
  private static boolean isGrantedBelow(ZoneScope scope, ZoneId zone, DomainName hiddenOrigin) {
    return zone.origin()
        .upwards()
        .takeWhile(name -> !name.equals(hiddenOrigin))
        .anyMatch(name -> scope.selection().zones().contains(zone.withOrigin(name)));
  }

  /// Whether the zone is an overlay that takes all answers at and below a name from a visible base.
  private boolean onlyInherits(ZoneScope scope, ZoneId zone, DomainName name) {
    try (var held = state.leaseInAnyGroup(zone).orElse(null)) {
      return held != null
          && held.get().isOverlay()
          && !isHidden(scope, ZoneId.of(zone.origin()))
          && !hasOverrideAtOrBelow(held.get(), name)
          && !hasRedirectionAbove(held.get(), name);
    }
  }

  /// A zone on other nodes can be an overlay that a move has separated from its base zone.
  private boolean mayBeOverlayWithOverrides(ZoneId zone) {
    try (var held = state.leaseInAnyGroup(zone).orElse(null)) {
      return held == null
          || (held.get().isOverlay() && hasOverrideAtOrBelow(held.get(), zone.origin()));
    }
  }

  private static boolean hasOverrideAtOrBelow(ZoneVersion overlay, DomainName top) {
    for (var notes : overlay.notes().byOwner().tailMap(top, true).entrySet()) {
      if (!notes.getKey().isAtOrBelow(top)) {
        break;
      }
      if (notes.getValue().keySet().stream().anyMatch(NoteKind.OVERRIDE::has)) {
        return true;
      }
    }
    return false;
  }

  /// The overlay's own delegation or DNAME record determines the answers of all names below it.
  private static boolean hasRedirectionAbove(ZoneVersion overlay, DomainName name) {
    for (var owner : name.upwards().toList()) {
      var notes = overlay.notes().at(owner);
      boolean isCut =
          notes.containsKey(NoteKind.OVERRIDE.on(RrType.NS)) && !owner.equals(overlay.origin());
      if (isCut || notes.containsKey(NoteKind.OVERRIDE.on(RrType.DNAME))) {
        return true;
      }
    }
    return false;
  }
}
