package io.swarmdns.server.it;

import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Validates a zone with dnsjava at any date, and plays the part of its parent zone.
public final class ValidatingClient {
  private final String zone;
  private final Set<Integer> usedZsks = new HashSet<>();

  /// The tags of the keys that have a DS record; empty to accept any key.
  private Set<Integer> anchors = Set.of();

  private String failure = "";

  public ValidatingClient(String zone) {
    this.zone = zone;
  }

  String failure() {
    return failure;
  }

  /// The number of keys that have signed a validated answer.
  public int usedZsks() {
    return usedZsks.size();
  }

  public void removeDs() {
    anchors = Set.of();
  }

  public void trustCurrentKeys(TestNode node) throws IOException {
    anchors =
        query(node, zone, Type.DNSKEY).sigs().stream()
            .map(RRSIGRecord::getFootprint)
            .collect(Collectors.toSet());
  }

  /// Returns the tags in the zone's CDS records.
  public Set<Integer> wantedDs(TestNode node) throws IOException {
    return query(node, zone, Type.CDS).rrs().stream()
        .map(record -> ((DSRecord) record).getFootprint())
        .collect(Collectors.toSet());
  }

  /// Publishes the DS records that the zone requests, and returns whether they have changed.
  public boolean followCds(TestNode node) throws IOException {
    var wanted = wantedDs(node);
    if (wanted.isEmpty() || wanted.equals(anchors)) {
      return false;
    }
    anchors = wanted;
    return true;
  }

  /// Returns whether the SOA record and the addresses of these names are secure.
  public boolean validates(TestNode node, List<String> names, Instant now) {
    try {
      var dnskeys = query(node, zone, Type.DNSKEY);
      var keys = dnskeys.rrs().stream().map(DNSKEYRecord.class::cast).toList();
      verify(
          dnskeys,
          keys.stream()
              .filter(key -> anchors.isEmpty() || anchors.contains(key.getFootprint()))
              .toList(),
          now);
      usedZsks.add(verify(query(node, zone, Type.SOA), keys, now));
      for (var name : names) {
        verify(query(node, name, Type.A), keys, now);
      }
      return true;
    } catch (IOException | DNSSEC.DNSSECException e) {
      failure += ": " + e;
      return false;
    }
  }

  private static int verify(RRset rrset, List<DNSKEYRecord> keys, Instant now)
      throws IOException, DNSSEC.DNSSECException {
    for (var signature : rrset.sigs()) {
      for (var key : keys) {
        if (key.getFootprint() == signature.getFootprint()) {
          DNSSEC.verify(rrset, signature, key, now);
          return key.getFootprint();
        }
      }
    }
    throw new IOException("no trusted key has signed " + rrset);
  }

  private RRset query(TestNode node, String name, int type) throws IOException {
    failure = name + " " + Type.string(type);
    var query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
    query.addRecord(new OPTRecord(1232, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    try (var client = new UdpClient(node.dns(), Duration.ofSeconds(2), 5)) {
      var answer =
          new Message(
              client.query(query.toWire()).orElseThrow(() -> new IOException("no response")));
      return answer.getSectionRRsets(Section.ANSWER).stream().findFirst().orElseGet(RRset::new);
    }
  }
}
