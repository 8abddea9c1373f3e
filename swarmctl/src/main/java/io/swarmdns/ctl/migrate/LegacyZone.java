package io.swarmdns.ctl.migrate;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A zone as configured on the old server, that is, the server that is being migrated.
///
/// @param origin the zone's absolute name in lower case, followed by its view as in
///   `example.org..office`
/// @param primaries the zone's primary servers; empty if the zone must be transferred from the old
///   server itself
/// @param isCatalog whether this is a catalog zone that the old server consumes
/// @param isSigned whether the old server signs the zone
/// @param mayQuery the clients that are allowed to query the zone
/// @param mayTransfer the clients that are allowed to transfer the zone
/// @param mayNotify the clients that are allowed to send NOTIFY, in addition to the primary servers
/// @param updates the ACL for dynamic updates
/// @param notifyTargets the servers to which the old server sends NOTIFY
/// @param notifiesNameServers whether the servers in the zone's NS records also receive NOTIFY
/// @param viewClients if a single BIND view is imported, the clients that get this zone from the
///   old server, and not a zone of the same name in another view
/// @param transferChecks the checks that a transfer from `primaries` must pass
public record LegacyZone(
    ConfigLocation place,
    String origin,
    List<RemoteServer> primaries,
    boolean isCatalog,
    boolean isSigned,
    Requesters mayQuery,
    Requesters mayTransfer,
    Requesters mayNotify,
    UpdateAcl updates,
    Set<RemoteServer> notifyTargets,
    boolean notifiesNameServers,
    Requesters viewClients,
    Set<TransferCheck> transferChecks) {
  public enum TransferCheck {
    ZONEMD,
    DNSSEC
  }

  /// Creates a zone of a server that has no views, and does not check transfers.
  public LegacyZone(
      ConfigLocation place,
      String origin,
      List<RemoteServer> primaries,
      boolean isCatalog,
      boolean isSigned,
      Requesters mayQuery,
      Requesters mayTransfer,
      Requesters mayNotify,
      UpdateAcl updates,
      Set<RemoteServer> notifyTargets,
      boolean notifiesNameServers) {
    this(
        place,
        origin,
        primaries,
        isCatalog,
        isSigned,
        mayQuery,
        mayTransfer,
        mayNotify,
        updates,
        notifyTargets,
        notifiesNameServers,
        Requesters.ANYBODY,
        Set.of());
  }

  /// Returns whether the zone must become a private zone. A catalog zone need not, because it
  /// answers only clients with a transfer grant.
  public boolean isPrivate() {
    return !isCatalog && !mayQuery.isAnybody();
  }

  /// Returns the names of the TSIG keys that this zone's configuration refers to.
  public Stream<String> keys() {
    return Stream.concat(
            Stream.concat(
                Stream.of(mayQuery, mayTransfer, mayNotify)
                    .flatMap(requesters -> requesters.byKey().keySet().stream()),
                updates.keys()),
            Stream.concat(primaries.stream(), notifyTargets.stream()).map(RemoteServer::key))
        .filter(key -> !key.isEmpty());
  }

  /// Returns a copy of this zone without the remote servers and ACL entries that use an unknown
  /// TSIG key. Returns empty if the zone has primary servers and all of them use unknown keys.
  ///
  /// @param known the names of the known TSIG keys
  public Optional<LegacyZone> retainKeys(Set<String> known) {
    var itsPrimaries = primaries.stream().filter(peer -> isKnown(peer, known)).toList();
    return itsPrimaries.isEmpty() && !primaries.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new LegacyZone(
                place,
                origin,
                itsPrimaries,
                isCatalog,
                isSigned,
                mayQuery.retainKeys(known),
                mayTransfer.retainKeys(known),
                mayNotify.retainKeys(known),
                updates.retainKeys(known),
                notifyTargets.stream()
                    .filter(peer -> isKnown(peer, known))
                    .collect(Collectors.toSet()),
                notifiesNameServers,
                viewClients,
                transferChecks));
  }

  private static boolean isKnown(RemoteServer peer, Set<String> known) {
    return peer.key().isEmpty() || known.contains(peer.key());
  }
}
