package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A secondary server's copy of one zone, which follows the cluster by IXFR (RFC 1995).
final class IxfrConsumer {
  private final String id;
  private final Set<String> records = new TreeSet<>();
  private Optional<SOARecord> soa = Optional.empty();

  IxfrConsumer(String id) {
    this.id = id;
  }

  /// Refreshes the copy, which must then equal an AXFR.
  void refresh(ModelNode primary) throws IOException {
    var whole = transfer(primary, Optional.empty());
    var expected = new TreeSet<>(whole.stream().map(Record::toString).toList());
    var difference = soa.isEmpty() ? whole : transfer(primary, soa);
    if (difference.size() > 1 && difference.get(1) instanceof SOARecord) {
      boolean adds = true;
      for (var each : difference.subList(1, difference.size() - 1)) {
        adds ^= each instanceof SOARecord;
        assertTrue(
            adds ? records.add(each.toString()) : records.remove(each.toString()),
            () -> "the IXFR of " + id + " does not apply at " + each);
      }
    } else if (difference.size() > 1) {
      records.clear();
      difference.forEach(each -> records.add(each.toString()));
    }
    assertEquals(expected, records, "the secondary server's copy of " + id);
    soa = Optional.of((SOARecord) whole.getFirst());
  }

  /// Returns whether the copy has DNSSEC records.
  boolean hasDnssec() {
    return records.stream()
        .anyMatch(text ->
            text.contains("\tRRSIG\t") || text.contains("\tNSEC") || text.contains("\tDNSKEY\t"));
  }

  Set<String> addresses(String name) {
    return records.stream()
        .filter(text -> text.startsWith(name) && text.contains("\tIN\tA\t"))
        .map(text -> text.substring(text.lastIndexOf('\t') + 1))
        .collect(Collectors.toSet());
  }

  private List<Record> transfer(ModelNode primary, Optional<SOARecord> from) throws IOException {
    var query =
        Message.newQuery(
            Record.newRecord(
                Name.fromString(Model.origin(id)),
                from.isEmpty() ? Type.AXFR : Type.IXFR,
                DClass.IN));
    from.ifPresent(known -> query.addRecord(known, Section.AUTHORITY));
    var response = primary.request(query, Model.Client.trustedFor(id));
    assertEquals(Rcode.NOERROR, response.getRcode(), "the transfer of " + id);
    return response.getSection(Section.ANSWER);
  }
}
