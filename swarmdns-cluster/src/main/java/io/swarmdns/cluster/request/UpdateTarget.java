package io.swarmdns.cluster.request;

import io.swarmdns.authority.acl.PrivateChildren;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.settings.ZoneReservations;
import io.swarmdns.authority.update.UpdateMessage;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.OwnerLookup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Refuses an UPDATE that the ACL allows, but that could write internal data into a more public
/// zone. The ACL is checked first, so requesters without a grant see no difference.

public record UpdateTarget(RequestedZone zone) {
  /// The entries of `PrimarySource.update_keys` that are not the names of keys.
  public static final String ALL_KEYS = "all";

  public static final String UNSIGNED = "unsigned";

  /// Returns the reason for refusing this UPDATE, if any.
  Optional<String> obstacle(UpdateMessage update) {
    var additions =
        update.operations().stream()
            .filter(EditOperation.AddRecords.class::isInstance)
            .map(EditOperation.AddRecords.class::cast)
            .toList();
    var newServers =
        additions.stream()
            .filter(add -> add.type() == RrType.NS)
            .flatMap(add -> add.records().stream())
            .map(data -> DomainName.ofWire(data, 0, data.length))
            .collect(Collectors.toSet());
    return obstacle()
        .or(() ->
            additions.stream()
                .flatMap(add -> additionObstacle(add.owner(), add.type(), newServers).stream())
                .findFirst());
  }

  /// Returns the reason for refusing every UPDATE of this requester, if any.
  public Optional<String> obstacle() {
    var settings = zone.resolver().settings();
    if (!zone.exists()) {
      return Optional.empty();
    }
    if (ViewSettings.views(settings).isEmpty() && !settings.views().isEmpty()) {
      return Optional.of(
          "the requester's view is unknown, because a stored view is invalid; see swarmctl view list");
    }
    var reservation = zone.reservation();
    if (reservation.isPresent()) {
      return reservation;
    }
    var intended = zone.hidden().orElse(zone.id());
    if (zone.resolver().isLost(intended)) {
      return Optional.of(lostZoneReason(intended));
    }
    if (zone.hidden().isPresent()) {
      return Optional.of(
          "the requester's view has its own zone with this name; allow the update with: swarmctl grant update "
              + ShellCommand.word(zone.hidden().get()));
    }
    var key = zone.resolver().requester().key().map(DomainName::toString).orElse(UNSIGNED);
    return mayForward(key)
        ? Optional.empty()
        : Optional.of(
            ("the primary server of %s might apply a forwarded UPDATE to another view; send it to that server, or, if the nodes get"
                    + " the same view there, repeat swarmctl zone follow with --forward-updates %s")
                .formatted(zone.id(), ShellCommand.word(key)));
  }

  /// Returns whether an UPDATE with this key selects the same view on the primary server as a
  /// transfer does. That server sees the node's address instead of the requester's.
  boolean mayForward(String key) {
    var resolver = zone.resolver();
    var source = resolver.settings().primarySource(zone.id()).orElse(null);
    if (source == null || key.equals(source.getKey().isEmpty() ? UNSIGNED : source.getKey())) {
      return true;
    }
    var confirmed = source.getUpdateKeysList();
    return confirmed.isEmpty()
        ? resolver.settings().views().stream()
            .noneMatch(view -> resolver.exists(new ZoneId(zone.id().origin(), view.getName())))
        : confirmed.contains(key) || confirmed.contains(ALL_KEYS);
  }

  /// Returns the reason for refusing a new record, if any. A client that cannot see a private zone
  /// finds the SOA record of the parent, and sends its UPDATE there.
  ///
  /// @param newServers the targets of the NS records that the same UPDATE adds
  public Optional<String> additionObstacle(DomainName owner, int type, Set<DomainName> newServers) {
    var resolver = zone.resolver();
    var reserved = reservedChild(owner);
    if (reserved.isPresent() || !zone.exists() || resolver.zones().isPrivate(zone.id())) {
      return reserved.map(ZoneReservations::reason);
    }
    return resolver
        .closest(
            owner,
            id ->
                (resolver.zones().isPrivate(id) || resolver.isLost(id))
                    && !zone.id().origin().isAtOrBelow(id.origin()))
        .filter(child -> !PrivateChildren.belongsInParent(child, owner, type, newServers))
        .filter(child -> !PrivateChildren.belongsInParent(child, owner, type, nameServers(child)))
        .filter(child ->
            !zone.acl().grantsInParent(zone.id(), child, resolver.requester(), owner, type))
        .map(child ->
            resolver.isLost(child)
                ? lostZoneReason(child)
                : ("%s is inside the private zone %s, but would become public in %s; let the client find the private zone with"
                        + " swarmctl grant query %2$s, or allow a public record with swarmctl grant update %3$s --name %1$s")
                    .formatted(
                        ShellCommand.word(owner),
                        ShellCommand.word(child),
                        ShellCommand.word(zone.id())));
  }

  private Optional<ZoneId> reservedChild(DomainName owner) {
    var resolver = zone.resolver();
    return ViewSettings.views(resolver.settings())
        .closest(resolver.view(), owner, resolver::isReserved)
        .filter(child -> zone.exists() && !zone.id().origin().isAtOrBelow(child.origin()));
  }

  private static String lostZoneReason(ZoneId lost) {
    return "the zone "
        + lost
        + " was lost with its placement group; restore it, or create it again";
  }

  private List<DomainName> nameServers(ZoneId child) {
    var zones = zone.resolver().zones();
    try (var parent = zones.lease(zone.id()).orElse(null)) {
      return parent == null
          ? List.of()
          : PrivateChildren.nameServers(
              parent.get(), child.origin(), new OwnerLookup(zones.hasher()));
    }
  }
}
