package io.swarmdns.ctl.migrate.pdns;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Evaluates the PowerDNS settings and zone metadata that allow transfers and dynamic updates.
record PdnsAcls(PdnsParser config) {
  /// One entry of an address list, such as `192.0.2.0/24` or `!192.0.2.7`.
  private record Entry(AddressSet network, int prefixLength, boolean isNegated) {
    static Entry parse(String text) {
      var network = AddressSet.network(text.replaceFirst("^!", ""));
      int length = Integer.parseInt(network.networks().getFirst().replaceFirst(".*/", ""));
      return new Entry(network, length, text.startsWith("!"));
    }

    Requesters.Rule rule() {
      var clients = Requesters.from(network);
      return isNegated ? Requesters.Rule.deny(clients) : Requesters.Rule.allow(clients);
    }
  }

  /// Returns the clients that are allowed to transfer a zone. A client needs either an allowed
  /// address or one of the zone's TSIG keys.
  Requesters mayTransfer(LegacyConfigSection zone) {
    if (config.isOn("disable-axfr")) {
      return Requesters.NOBODY;
    }
    var own = metadata(zone, "ALLOW-AXFR-FROM", Effect.TRANSFER_GRANTS);
    var byAddress = Requesters.from(addresses(global("allow-axfr-ips")).or(addresses(own)));
    return keys(zone, "TSIG-ALLOW-AXFR").map(byAddress::or).orElse(byAddress);
  }

  /// Returns the clients that are allowed to update a zone. A client needs an allowed address. If
  /// the zone has TSIG-ALLOW-DNSUPDATE keys, the client also needs one of these keys.
  Requesters mayUpdate(LegacyConfigSection zone) {
    if (!config.isOn("dnsupdate")) {
      return Requesters.NOBODY;
    }
    var entries = metadata(zone, "ALLOW-DNSUPDATE-FROM", Effect.UPDATE_GRANTS);
    entries.addAll(global("allow-dnsupdate-from"));
    var withoutKeys =
        config.isOn("dnsupdate-require-tsig") ? Requesters.NOBODY : Requesters.ANYBODY;
    return Requesters.from(addresses(entries))
        .and(keys(zone, "TSIG-ALLOW-DNSUPDATE").orElse(withoutKeys));
  }

  private static Optional<Requesters> keys(LegacyConfigSection zone, String kind) {
    return zone.all(kind)
        .map(line -> Requesters.withKey(ZoneOrigins.canonical(line.value(0))))
        .reduce(Requesters::or);
  }

  /// Evaluates an address list. The longest matching prefix decides, and among equal networks the
  /// last entry decides.
  private static AddressSet addresses(List<Entry> entries) {
    var rules =
        entries.stream()
            .sorted(Comparator.comparingInt(Entry::prefixLength))
            .map(Entry::rule)
            .toList();
    return Requesters.firstMatch(rules.reversed()).others();
  }

  private List<Entry> global(String keyword) {
    var line = config.settings().find(keyword);
    if (!config.assigned().contains(keyword)) {
      note(
          line.map(LegacyConfigLine::place).orElse(config.settings().place()),
          keyword
              + " allows the old machine's loopback addresses by default:"
              + " these addresses get no grant");
    }
    var entries = new ArrayList<Entry>();
    for (var text : config.settings().values(keyword)) {
      try {
        entries.add(Entry.parse(text));
      } catch (IllegalArgumentException e) {
        throw line.orElseThrow()
            .place()
            .failure("'" + text + "' is not a network such as 192.0.2.0/24");
      }
    }
    return entries;
  }

  /// Parses a zone's address list. PowerDNS stores metadata without validation, and rejects a
  /// request when it reaches an invalid entry.
  private List<Entry> metadata(LegacyConfigSection zone, String kind, Effect effect) {
    var entries = new ArrayList<Entry>();
    for (var line : zone.all(kind).toList()) {
      var text = line.value(0);
      boolean isForTransfers = effect == Effect.TRANSFER_GRANTS;
      if (isForTransfers && text.equalsIgnoreCase("AUTO-NS")) {
        note(
            line.place(),
            "AUTO-NS is not imported: set it with the HTTP API, or allow each name"
                + " server by its address with swarmctl grant transfer");
        continue;
      }
      // ALLOW-AXFR-FROM is the only address list without negation.
      var entry = isForTransfers && text.startsWith("!") ? Optional.<Entry>empty() : parse(text);
      entry.ifPresent(entries::add);
      if (entry.isEmpty()) {
        var reason = "has the entry '" + text + "', which is not one network";
        config
            .remarks()
            .addUnsupported(
                ZoneOrigins.canonical(zone.keyword()),
                new UnsupportedSetting(
                    line.place(), kind.toLowerCase(Locale.ROOT), effect, reason));
      }
    }
    return entries;
  }

  private static Optional<Entry> parse(String text) {
    try {
      return Optional.of(Entry.parse(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private void note(ConfigLocation place, String sentence) {
    config.remarks().add(place, sentence);
  }
}
