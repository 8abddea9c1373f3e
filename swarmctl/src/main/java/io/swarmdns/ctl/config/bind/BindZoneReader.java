package io.swarmdns.ctl.config.bind;

import io.swarmdns.ctl.config.ImportNotes;
import io.swarmdns.ctl.config.LegacyZone;
import io.swarmdns.ctl.config.RemoteServer;
import io.swarmdns.ctl.config.Requesters;
import io.swarmdns.ctl.config.UpdateAcl;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Zones, with the options that hold for each.
///
/// @param catalogs names of zones that BIND takes other zones from
record BindZoneReader(
    BindAddressMatchLists matchLists,
    BindServerLists serverLists,
    Set<String> catalogs,
    ImportNotes remarks) {
  private static final Set<String> PRIMARY = Set.of("primary", "master");
  private static final Set<String> SECONDARY = Set.of("secondary", "slave");

  /// RFC 6303: what every resolver has by itself, and distributions put into their files.
  private static final Set<String> LOCALLY_SERVED_ZONES =
      Set.of(
          "localhost.",
          "localhost.localdomain.",
          "0.in-addr.arpa.",
          "127.in-addr.arpa.",
          "1.0.0.127.in-addr.arpa.",
          "255.in-addr.arpa.",
          "1.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.ip6.arpa.");

  /// Those of Debian and Red Hat that have nothing inside.
  private static final Set<String> EMPTY_FILES = Set.of("db.empty", "named.empty");

  /// The zone, if it can be had here.
  ///
  /// @param levels options of the zone, the view and the server
  Optional<LegacyZone> zone(BindStatement statement, List<List<BindStatement>> levels) {
    var scope = new BindOptionScope(levels);
    var origin = ZoneOrigins.canonical(statement.word(1));
    var type = scope.word("type").toLowerCase(Locale.ROOT);
    if (LOCALLY_SERVED_ZONES.contains(origin) || EMPTY_FILES.contains(fileName(scope))) {
      remarks.add(statement.place(), "zones that every resolver has by itself are left out");
      return Optional.empty();
    }
    if (type.isEmpty()) {
      throw statement.place().failure("zone " + origin + " has no type: say what it is");
    }
    if (!PRIMARY.contains(type) && !SECONDARY.contains(type)) {
      if (!type.equals("hint")) {
        remarks.add(
            statement.place(), "zones of type " + type + " are for resolvers, which nodes are not");
      }
      return Optional.empty();
    }
    if (scope
        .find("allow-query")
        .filter(option -> !matchLists.matchesEveryone(option))
        .isPresent()) {
      remarks.add(
          statement.place(),
          "zones that not everybody may ask for (allow-query) are left out: nodes answer everybody");
      return Optional.empty();
    }
    boolean isPrimary = PRIMARY.contains(type);
    var primaries = isPrimary ? List.<RemoteServer>of() : primaries(scope);
    if (!isPrimary && primaries.isEmpty()) {
      remarks.add(statement.place(), "zones without a primary that nodes can ask are left out");
      return Optional.empty();
    }
    return Optional.of(zone(statement, origin, scope, primaries));
  }

  private List<RemoteServer> primaries(BindOptionScope scope) {
    return scope.find("primaries", "masters").map(serverLists::of).orElse(List.of());
  }

  private static String fileName(BindOptionScope scope) {
    return scope.word("file").replaceFirst(".*/", "");
  }

  private LegacyZone zone(
      BindStatement statement, String origin, BindOptionScope scope, List<RemoteServer> primaries) {
    boolean isPrimary = primaries.isEmpty();
    var notify = scope.word("notify").toLowerCase(Locale.ROOT);
    boolean notifies = !notify.equals("no") && !(notify.endsWith("-only") && !isPrimary);
    return new LegacyZone(
        statement.place(),
        origin,
        primaries,
        catalogs.contains(origin),
        isPrimary && isSigned(scope),
        transferAcl(statement, scope),
        isPrimary ? Requesters.NOBODY : acl(scope, "allow-notify"),
        isPrimary ? updateAcl(statement, scope) : UpdateAcl.NONE,
        notifies
            ? new TreeSet<>(scope.find("also-notify").map(serverLists::of).orElse(List.of()))
            : Set.of(),
        notifies && !notify.equals("explicit"));
  }

  /// Without the option BIND 9.18 lets everybody transfer, and later versions nobody.
  private Requesters transferAcl(BindStatement statement, BindOptionScope scope) {
    if (scope.find("allow-transfer").isEmpty()) {
      remarks.add(
          statement.place(),
          "allow-transfer is not there, which lets everybody transfer up to BIND 9.18: here nobody"
              + " may; to let a secondary: swarmctl grant transfer ZONE --from ADDRESS");
    }
    return acl(scope, "allow-transfer");
  }

  private UpdateAcl updateAcl(BindStatement statement, BindOptionScope scope) {
    return new BindOptionScope(List.of(statement.block()))
        .find("update-policy")
        .map(policy ->
            new BindUpdatePolicy(ZoneOrigins.canonical(statement.word(1)), remarks).read(policy))
        .orElseGet(() -> UpdateAcl.unrestricted(acl(scope, "allow-update")));
  }

  private Requesters acl(BindOptionScope scope, String option) {
    return scope.find(option).map(matchLists::certainMatches).orElse(Requesters.NOBODY);
  }

  private static boolean isSigned(BindOptionScope scope) {
    var policy = scope.word("dnssec-policy").toLowerCase(Locale.ROOT);
    return !Set.of("", "none").contains(policy)
        || scope.word("inline-signing").equalsIgnoreCase("yes")
        || scope.word("auto-dnssec").equalsIgnoreCase("maintain");
  }
}
