package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Arrays;
import java.util.List;

/// Placeholder records at the zone apex. A zone cannot exist without an SOA and an NS record, but
/// clients of the PowerDNS API create zones without these records, and delete them. A placeholder
/// is an ordinary record whose RDATA starts with a reserved name, so it needs no special handling
/// in the log, in backups or in zone transfers.
public final class Placeholders {

  /// The target of a placeholder NS record, and the MNAME of a placeholder SOA record. Names below
  /// `invalid.` never resolve (RFC 6761 §6.4).
  public static final String NAME = "placeholder.swarmdns.invalid.";

  /// The TTL of a placeholder NS record. It is short, because a resolver that has cached the record
  /// may be unable to reach the zone.
  public static final int TTL_SECONDS = 60;

  private static final byte[] WIRE = DomainName.parse(NAME).wire();

  /// The MNAME of the placeholder SOA record of a zone that answers nothing; written from feature
  /// level 11 on.
  public static final String SUSPENDED = "suspended.swarmdns.invalid.";

  private static final byte[] SUSPENDED_WIRE = DomainName.parse(SUSPENDED).wire();

  private Placeholders() {}

  /// Returns whether a record in presentation format is a placeholder.
  public static boolean matches(String type, String rdata) {
    return type.equals("NS") && rdata.equals(NAME)
        || type.equals("SOA")
            && (rdata.startsWith(NAME + " ") || rdata.startsWith(SUSPENDED + " "));
  }

  /// Returns whether every record of an RRset at the apex starts with a name.
  private static boolean startsWith(ZoneVersion zone, int type, byte[] name) {
    long rrset = OwnerNode.rrset(zone.apex(), type);
    // Every published version is tested, so the first letter spares most zones the decompression.
    if (rrset == 0
        || Memory.getShort(RRset.records(rrset) + RRsetData.HEADER_BYTES)
            != NetworkOrder.getShort(name, 0)) {
      return false;
    }
    boolean[] all = {true};
    new NodeReader(zone.origin())
        .read(
            zone.apex(),
            rrset,
            (_, _, data, length) ->
                all[0] &=
                    length >= name.length
                        && Arrays.equals(data, 0, name.length, name, 0, name.length));
    return all[0];
  }

  /// Returns whether the zone's SOA record is disabled, or the zone is a secondary zone without
  /// data. Earlier releases gave the latter the ordinary placeholder, with serial 0.
  public static boolean isSuspended(ZoneVersion zone) {
    return startsWith(zone, RrType.SOA, SUSPENDED_WIRE)
        || (zone.serial() == 0 && startsWith(zone, RrType.SOA, WIRE));
  }

  static boolean lacksNameServers(ZoneVersion zone) {
    return startsWith(zone, RrType.NS, WIRE);
  }

  /// Returns whether the zone has a placeholder record. The caller must keep the version alive.
  public static boolean existIn(ZoneVersion zone) {
    // A transferred RRset can have the placeholder beside other records.
    long servers = OwnerNode.rrset(zone.apex(), RrType.NS);
    boolean[] found = {false};
    if (servers != 0) {
      new NodeReader(zone.origin())
          .read(
              zone.apex(),
              servers,
              (_, _, data, length) ->
                  found[0] |= Arrays.equals(data, 0, length, WIRE, 0, WIRE.length));
    }
    return found[0] || startsWith(zone, RrType.SOA, WIRE) || isSuspended(zone);
  }

  /// Returns whether an RRset consists only of the placeholder NS record.
  static boolean isOnlyRecord(int type, RRsetData rrset) {
    return type == RrType.NS && rrset.records().size() == 1 && rrset.contains(type, WIRE);
  }

  /// Removes the placeholder NS record if the apex has another NS record.
  static void removeIfSuperseded(ZoneDraft draft) {
    var servers = draft.get(draft.origin(), RrType.NS);
    if (servers != null && servers.records().size() > 1) {
      EditResolver.apply(
          draft, new EditOperation.RemoveRecords(draft.origin(), RrType.NS, List.of(WIRE)));
    }
  }

  /// Like [#matches(String, String)], for a whole RRset.
  public static boolean matches(int type, RRsetData rrset) {
    return (type == RrType.SOA || type == RrType.NS)
        && rrset.records().stream()
            .allMatch(data -> matches(RecordTypes.name(type), RdataText.of(type, data)));
  }
}
