package io.swarmdns.ctl.migrate;

import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import java.util.stream.Stream;

/// Describes the differences from SwarmDNS that several other servers have in common.
public final class AccessNotes {
  /// A grant cannot be limited to unsigned requests. No client gains access through this
  /// difference, because a client can always omit its signature.
  public static final String UNSIGNED_ONLY =
      "rules without a TSIG key match only unsigned requests on the old server:"
          + " their grants also accept signed requests from the same addresses";

  public static final String FORWARDED_UPDATES =
      "update rules of secondary zones are skipped: allow clients with swarmctl grant update";

  public static final String CATALOG_MEMBERS =
      "the ACLs and NOTIFY targets of a catalog's member zones are skipped:"
          + " add them with swarmctl grant and swarmctl secondary add";

  public static final String RESTRICTS_MEMBERS =
      "restricts queries for a catalog's member zones, which would be public";

  public static final String RESTRICTS_LOCAL_ADDRESSES =
      "restricts queries by the server's address, which a query grant cannot express";

  private AccessNotes() {}

  /// Returns the reason for skipping a catalog zone that the old server produces.
  ///
  /// @param serverProduces the server's name and its term for producing, such as "Knot generates"
  public static String producedCatalog(String serverProduces) {
    return "catalog zones that "
        + serverProduces
        + " are skipped; after you release the"
        + " member zones, create a new catalog with: swarmctl catalog create";
  }

  /// Describes a setting that gives a catalog's member zones other primary servers than the
  /// catalog.
  public static UnsupportedSetting memberPrimaries(LegacyConfigLine line) {
    var reason = "names other primary servers, but SwarmDNS uses the catalog's for member zones";
    return new UnsupportedSetting(line.place(), line.keyword(), Effect.ZONE, reason);
  }

  /// Describes a setting that enables the PROXY protocol. If an ACL covers the proxy's address, the
  /// equivalent grant would apply to every client of the proxy.
  public static Stream<UnsupportedSetting> proxyProtocol(ConfigLocation place, String keyword) {
    var reason =
        "applies ACLs to the clients of a proxy, but grants would see the proxy's address unless"
            + " listen.proxy-protocol is set";
    return Stream.of(Effect.TRANSFER_GRANTS, Effect.UPDATE_GRANTS, Effect.NOTIFY_GRANTS)
        .map(effect -> new UnsupportedSetting(place, keyword, effect, reason));
  }
}
