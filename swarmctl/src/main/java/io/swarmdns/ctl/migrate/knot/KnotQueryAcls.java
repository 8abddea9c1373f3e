package io.swarmdns.ctl.migrate.knot;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.AddressRangeCheck;
import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import java.util.List;
import java.util.stream.Stream;

/// Evaluates `mod-queryacl`. A query must pass each instance of the module that is global or that
/// the zone uses.
record KnotQueryAcls(List<LegacyConfigSection> items, ImportNotes remarks) {
  static final String MODULE = "mod-queryacl";

  /// Returns the clients that are allowed to query a zone.
  ///
  /// @param origin the zone that is skipped if a module cannot be translated
  /// @param zone the settings of the zone, or the template of a catalog's member zones
  Requesters allowed(String origin, LegacyConfigSection zone) {
    var global = items.stream().flatMap(item -> item.all("global-module"));
    var allowed = AddressSet.ALL;
    for (var line : Stream.concat(global, zone.all("module")).toList()) {
      for (var module : line.values()) {
        if (module.startsWith(MODULE + "/")) {
          allowed = allowed.and(addresses(origin, line, module.substring(MODULE.length() + 1)));
        }
      }
    }
    return Requesters.from(allowed);
  }

  private AddressSet addresses(String origin, LegacyConfigLine use, String id) {
    var settings =
        items.stream()
            .filter(item -> item.keyword().equals(MODULE) && item.value("id").equals(id))
            .flatMap(item -> item.settings().stream())
            .toList();
    var module = new LegacyConfigSection(use.place(), MODULE, settings);
    if (settings.isEmpty() || !module.values("interface").isEmpty()) {
      var reason =
          settings.isEmpty()
              ? "has no section with id " + id
              : AccessNotes.RESTRICTS_LOCAL_ADDRESSES;
      remarks.addUnsupported(
          origin, new UnsupportedSetting(use.place(), MODULE, Effect.ZONE, reason));
    }
    return module
        .all("address")
        .flatMap(line -> line.values().stream().map(text -> network(origin, line, text)))
        .collect(AddressSet.UNION)
        .orElse(AddressSet.ALL);
  }

  private AddressSet network(String origin, LegacyConfigLine line, String text) {
    var addresses = KnotAcls.addresses(line, text);
    if (KnotAcls.isIpv4Range(text)) {
      new AddressRangeCheck(remarks, origin, Effect.ZONE).allowed(line, addresses);
    }
    return addresses;
  }
}
