package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordSink;
import io.swarmdns.zone.text.TextSource;
import io.swarmdns.zone.text.ZoneTextReader;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Builds the zone file of a new zone from the fields `zone`, `rrsets`, `nameservers` and `serial`.
/// Missing SOA and NS records come from the zone defaults, or else are [Placeholders].
record NewZoneText(ApiCall call, ZoneId zone, JsonFields fields, List<RRsetJson> rrsets) {

  static final String PLACEHOLDER_NS =
      "@ %d NS %s\n".formatted(Placeholders.TTL_SECONDS, Placeholders.NAME);

  /// The MNAME that PowerDNS uses by default. Such an SOA record is not a placeholder, because
  /// clients expect to read an SOA record from a new zone.
  private static final String UNKNOWN_SERVER = "a.misconfigured.dns.server.invalid.";

  /// Returns the SOA of a secondary zone without data. Any transferred serial supersedes 0.
  static String placeholderSoa() {
    return "@ 3600 SOA %s hostmaster 0 10800 3600 604800 %d\n"
        .formatted(Placeholders.SUSPENDED, Placeholders.TTL_SECONDS);
  }

  boolean hasData() {
    return !rrsets.isEmpty() || !fields.text("zone", "").isEmpty();
  }

  String build(ZonePrimaries primaries) throws IOException {
    var text = sentRecords();
    var apex = checkRecords(text.toString());
    boolean isSecondary = ZoneProperties.isSecondary(primaries.kind());
    var servers = nameServers();
    if (!servers.isEmpty() && apex.containsKey(RrType.NS)) {
      throw ApiException.invalid("Nameservers list MUST NOT be mixed with zone-level NS in rrsets");
    }
    if (primaries.follows() && !apex.containsKey(RrType.SOA)) {
      throw ApiException.invalid(
          "the records of a secondary zone must include the SOA record, because they are served"
              + " until the first transfer; add the SOA record, or omit 'rrsets' and 'zone'");
    }
    if (servers.isEmpty() && !apex.containsKey(RrType.NS) && !isSecondary) {
      servers = call.settings().zoneDefaults().getNameServersList();
    }
    text.append("$ORIGIN ").append(zone.origin()).append('\n');
    servers.forEach(
        server -> text.append("@ %d NS %s\n".formatted(CreateZoneAction.TTL_SECONDS, server)));
    if (servers.isEmpty() && !apex.containsKey(RrType.NS)) {
      text.append(PLACEHOLDER_NS);
    }
    if (!apex.containsKey(RrType.SOA)) {
      var first =
          servers.isEmpty() ? apex.getOrDefault(RrType.NS, UNKNOWN_SERVER) : servers.getFirst();
      text.append(isSecondary ? placeholderSoa() : soa(first));
    }
    return text.toString();
  }

  private StringBuilder sentRecords() throws IOException {
    var text = new StringBuilder(fields.text("zone", ""));
    if (!text.isEmpty() && !rrsets.isEmpty()) {
      throw ApiException.invalid("You cannot give rrsets AND zone data as text");
    }
    var writer = new ZoneTextWriter(text.append('\n'));
    for (var sent : rrsets) {
      sent.checkRecords(checks());
      var rrset = sent.patch("REPLACE", call.cluster().clock().instant()).getRrset();
      for (var content : rrset.getRecordsList()) {
        writer.record(sent.owner(), sent.type(), rrset.getTtlSeconds(), sent.rdata(content));
      }
    }
    writer.flush();
    return text;
  }

  private RecordChecks checks() {
    return RecordChecks.of(Settings.EMPTY, zone);
  }

  /// Checks each record, and returns the RDATA of the first record of each type at the apex. Syntax
  /// errors are left to the import.
  private Map<Integer, String> checkRecords(String text) {
    var apex = new HashMap<Integer, String>();
    var checks = checks();
    RecordSink sink =
        (name, nameLength, type, _, data, offset, length, _) -> {
          var owner = DomainName.ofWire(name, 0, nameLength);
          byte[] rdata = Arrays.copyOfRange(data, offset, offset + length);
          checks.check(owner, type, rdata);
          if (owner.equals(zone.origin())) {
            apex.putIfAbsent(type, RdataText.of(type, rdata));
          }
        };
    ZoneTextReader.read(TextSource.of("zone", text), zone.origin(), sink, new Problems(), _ -> {});
    return apex;
  }

  private List<String> nameServers() {
    for (var name : fields.texts("nameservers")) {
      if (name.isEmpty()) {
        throw ApiException.invalid("Nameservers must be non-empty strings");
      }
      if (!name.endsWith(".")) {
        throw ApiException.invalid("Nameserver is not canonical: '" + name + "'");
      }
      checks().check(zone.origin(), RrType.NS, ApiNames.of(name).wire());
    }
    return fields.texts("nameservers");
  }

  private String soa(String server) {
    var contact = call.settings().zoneDefaults().getContact();
    long serial = fields.has("serial") ? fields.number("serial", 0xffff_ffffL) : 0;
    // PowerDNS increases the given serial unless `soa_edit_api` is empty.
    if (serial == 0 || !fields.text("soa_edit_api", "DEFAULT").isEmpty()) {
      var today = LocalDate.ofInstant(call.cluster().clock().instant(), ZoneOffset.UTC);
      serial =
          Math.max(
              Integer.toUnsignedLong(SerialArithmetic.next((int) serial)),
              Integer.toUnsignedLong(SerialArithmetic.ofDay(today) + 1));
    }
    return "@ %d SOA %s %s %d 10800 3600 604800 3600\n"
        .formatted(
            CreateZoneAction.TTL_SECONDS,
            server,
            contact.isEmpty() ? "hostmaster" : contact,
            serial);
  }
}
