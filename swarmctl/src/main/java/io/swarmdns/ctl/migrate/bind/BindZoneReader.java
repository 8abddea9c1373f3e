package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UpdateAcl;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Converts BIND zone statements, with the options in effect for each, to [LegacyZone]s.
///
/// @param catalogs the names of the catalog zones that BIND consumes
/// @param keys the names of the TSIG keys that are defined for the view
/// @param options the statements of the global `options` block
/// @param hasViews whether several views are imported together
record BindZoneReader(
    BindAddressMatchLists matchLists,
    BindServerLists serverLists,
    Set<String> catalogs,
    Set<String> keys,
    List<BindStatement> options,
    boolean hasViews,
    ImportNotes remarks) {
  private static final AddressSet LOCALHOST =
      AddressSet.network("127.0.0.1").or(AddressSet.network("::1"));
  private static final Set<String> PRIMARY = Set.of("primary", "master");
  private static final Set<String> SECONDARY = Set.of("secondary", "slave");
  private static final Set<String> RESOLVER_TYPES =
      Set.of("forward", "stub", "static-stub", "mirror", "redirect", "delegation-only");

  /// Zones that every resolver serves locally (RFC 6303), and that Linux distributions include in
  /// their default configuration.
  private static final Set<String> LOCALLY_SERVED_ZONES =
      Set.of(
          "localhost.",
          "localhost.localdomain.",
          "0.in-addr.arpa.",
          "127.in-addr.arpa.",
          "1.0.0.127.in-addr.arpa.",
          "255.in-addr.arpa.",
          "1.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.ip6.arpa.");

  /// The names of the empty zone files that Debian and Red Hat ship.
  private static final Set<String> EMPTY_FILES = Set.of("db.empty", "named.empty");

  /// Converts a zone statement. The result is empty if the zone cannot be imported.
  Optional<LegacyZone> zone(BindViews.FoundZone found) {
    var statement = found.zone();
    var id = found.id();
    var scope = new BindOptionScope(List.of(statement.block(), found.view().options(), options));
    var origin = ZoneOrigins.canonical(statement.word(1));
    var type = scope.word("type").toLowerCase(Locale.ROOT);
    if (LOCALLY_SERVED_ZONES.contains(origin) || EMPTY_FILES.contains(fileName(scope))) {
      remarks.add(
          statement.place(), "default local zones of resolvers, such as localhost, are skipped");
      return Optional.empty();
    }
    if (type.isEmpty()) {
      throw statement.place().failure("zone " + origin + " has no type: add a type option");
    }
    if (!PRIMARY.contains(type) && !SECONDARY.contains(type)) {
      noteOtherType(statement, id, type);
      return Optional.empty();
    }
    reportUntranslated(found, scope);
    // A secondary zone that BIND signs is transferred from BIND, because the zone's primary servers
    // lack the signatures. The same applies to a zone that BIND transfers between its views.
    boolean isFromBind =
        PRIMARY.contains(type) || isSigned(scope) || (hasViews && isOwnSecondary(scope));
    var primaries = isFromBind ? List.<RemoteServer>of() : primaries(scope);
    if (!isFromBind && primaries.isEmpty()) {
      remarks.skipZone(
          statement.place(), id, "the zone has no primary server that the nodes can use");
      return Optional.empty();
    }
    if (hasViews && primaries.stream().anyMatch(primary -> primary.key().isEmpty())) {
      reportTransferSource(found);
    }
    return Optional.of(zone(found, origin, scope, primaries));
  }

  private void reportUntranslated(BindViews.FoundZone found, BindOptionScope scope) {
    var untranslated = new BindUntranslatedOptions(matchLists, remarks);
    untranslated.reportZone(found.id(), scope);
    if (catalogs.contains(ZoneOrigins.origin(found.id()))) {
      var ofMembers = new BindOptionScope(List.of(found.view().options(), options));
      untranslated.reportRestriction(
          found.id(), ofMembers, "allow-query", AccessNotes.RESTRICTS_MEMBERS);
    }
  }

  private boolean isOwnSecondary(BindOptionScope scope) {
    return primaries(scope).stream().anyMatch(primary -> primary.host().isWithin(LOCALHOST));
  }

  private void reportTransferSource(BindViews.FoundZone found) {
    var reason =
        "may select a view on the primary server, but the nodes transfer all views from the same addresses: use a TSIG key instead";
    new BindOptionScope(List.of(found.zone().block(), found.view().options()))
        .find("transfer-source", "transfer-source-v6")
        .map(option -> BindUntranslatedOptions.skipsZone(option, reason))
        .ifPresent(setting -> remarks.addUnsupported(found.id(), setting));
  }

  private void noteOtherType(BindStatement statement, String origin, String type) {
    if (RESOLVER_TYPES.contains(type)) {
      remarks.add(
          statement.place(),
          "zone %s of type %s is skipped: SwarmDNS is authoritative only".formatted(origin, type));
    } else if (!type.equals("hint")) {
      remarks.skipZone(
          statement.place(),
          origin,
          "BIND has no zone type " + type + "; for PowerDNS, see swarmctl import-config --help");
    }
  }

  private List<RemoteServer> primaries(BindOptionScope scope) {
    return scope.find("primaries", "masters").map(serverLists::of).orElse(List.of());
  }

  private static String fileName(BindOptionScope scope) {
    return scope.word("file").replaceFirst(".*/", "");
  }

  private LegacyZone zone(
      BindViews.FoundZone found,
      String origin,
      BindOptionScope scope,
      List<RemoteServer> primaries) {
    var statement = found.zone();
    boolean isPrimary = PRIMARY.contains(scope.word("type").toLowerCase(Locale.ROOT));
    var notify = scope.word("notify").toLowerCase(Locale.ROOT);
    boolean notifies =
        !Set.of("no", "false", "0").contains(notify) && !(notify.endsWith("-only") && !isPrimary);
    boolean notifiesNameServers = notifies && !notify.equals("explicit");
    if (notifiesNameServers) {
      noteNotifyPort(scope);
    }
    if (!isPrimary) {
      noteUpdateForwarding(scope);
    }
    var clients = found.clients().minus(blackhole(scope));
    return new LegacyZone(
        statement.place(),
        found.id(),
        primaries,
        catalogs.contains(origin),
        isSigned(scope),
        queryAcl(scope),
        transferAcl(statement, scope).and(clients),
        primaries.isEmpty() ? Requesters.NOBODY : acl(scope, "allow-notify").and(clients),
        isPrimary ? updateAcl(statement, scope).and(clients.and(queryAcl(scope))) : UpdateAcl.NONE,
        notifies
            ? new TreeSet<>(scope.find("also-notify").map(serverLists::of).orElse(List.of()))
            : Set.of(),
        notifiesNameServers,
        found.clients(),
        Set.of());
  }

  private void noteNotifyPort(BindOptionScope scope) {
    scope
        .find("port")
        .filter(option -> !option.word(1).equals("53"))
        .ifPresent(option ->
            remarks.add(
                option.place(),
                "the servers in the NS records receive NOTIFY on port 53; for"
                    + " another port, run: swarmctl secondary add ADDRESS:PORT"));
  }

  private void noteUpdateForwarding(BindOptionScope scope) {
    scope
        .find("allow-update-forwarding")
        .filter(option -> !matchLists.silent().possibleMatches(option).isNobody())
        .ifPresent(option ->
            remarks.add(
                option.place(),
                "allow-update-forwarding is skipped: allow the clients with swarmctl grant update"));
  }

  /// Returns the clients that BIND ignores. BIND applies `blackhole` before it verifies TSIG.
  private Requesters blackhole(BindOptionScope scope) {
    return scope
        .find("blackhole")
        .map(option -> Requesters.from(matchLists.possibleMatches(option).others()))
        .orElse(Requesters.NOBODY);
  }

  /// Returns the clients that are allowed to query a zone. BIND accepts updates only from them.
  private Requesters queryAcl(BindOptionScope scope) {
    return scope.find("allow-query").map(matchLists::certainMatches).orElse(Requesters.ANYBODY);
  }

  /// Returns the clients that are allowed to transfer a zone. If `allow-transfer` is not set, BIND
  /// up to 9.18 allows all clients, whereas later versions and this import allow none.
  private Requesters transferAcl(BindStatement statement, BindOptionScope scope) {
    if (scope.find("allow-transfer").isEmpty()) {
      remarks.add(
          statement.place(),
          "allow-transfer is not set: BIND up to 9.18 then allows transfers to"
              + " any client, but SwarmDNS allows none; allow a secondary server"
              + " with: swarmctl grant transfer ZONE --from ADDRESS");
    }
    return acl(scope, "allow-transfer");
  }

  private UpdateAcl updateAcl(BindStatement statement, BindOptionScope scope) {
    return new BindOptionScope(List.of(statement.block()))
        .find("update-policy")
        .map(policy ->
            new BindUpdatePolicy(ZoneOrigins.canonical(statement.word(1)), keys, remarks)
                .read(policy))
        .orElseGet(() -> UpdateAcl.unrestricted(acl(scope, "allow-update")));
  }

  private Requesters acl(BindOptionScope scope, String option) {
    return scope.find(option).map(matchLists::certainMatches).orElse(Requesters.NOBODY);
  }

  private static boolean isSigned(BindOptionScope scope) {
    var policy = scope.word("dnssec-policy").toLowerCase(Locale.ROOT);
    return !Set.of("", "none").contains(policy)
        || scope.find("inline-signing").filter(BindStatement::isEnabled).isPresent()
        || scope.word("auto-dnssec").equalsIgnoreCase("maintain");
  }
}
