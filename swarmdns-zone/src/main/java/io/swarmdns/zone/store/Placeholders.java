package io.swarmdns.zone.store;

import io.swarmdns.system.Internal;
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

  private Placeholders() {}

  /// Returns whether a record in presentation format is a placeholder.
  public static boolean matches(String type, String rdata) {
    return type.equals("NS") && rdata.equals(NAME)
        || type.equals("SOA") && rdata.startsWith(NAME + " ");
  }

  private static boolean matches(byte[] rdata, int length) {
    return length >= WIRE.length && Arrays.equals(rdata, 0, WIRE.length, WIRE, 0, WIRE.length);
  }

  /// Returns whether the zone has a placeholder record. The caller must keep the version alive.
  public static boolean existIn(ZoneVersion zone) {
    var reader = new NodeReader(zone.origin());
    boolean[] found = {false};
    for (int type : new int[] {RrType.NS, RrType.SOA}) {
      long rrset = OwnerNode.rrset(zone.apex(), type);
      if (rrset != 0) {
        reader.read(zone.apex(), rrset, (_, _, data, length) -> found[0] |= matches(data, length));
      }
    }
    return found[0];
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
  @Internal
  public static boolean matches(int type, RRsetData rrset) {
    return (type == RrType.SOA || type == RrType.NS)
        && rrset.records().stream()
            .allMatch(data -> matches(RecordTypes.name(type), RdataText.of(type, data)));
  }
}
