package io.swarmdns.bench.sign;

import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Queries a server to find out whether its zones have valid signatures.
record SignatureProbe(InetSocketAddress server, InstantSource clock) {
  private static final int BATCH = 100;
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration WAIT_MAX = Duration.ofMinutes(30);

  /// Waits until the SOA record of every zone has a signature that is within its validity period.
  /// Pauses while most zones fail, to leave the processors to the server.
  void awaitValid(List<String> origins) throws IOException, InterruptedException {
    var pending = new ArrayDeque<byte[]>();
    for (var origin : origins) {
      pending.add(query(origin, Type.SOA));
    }
    long end = System.nanoTime() + WAIT_MAX.toNanos();
    try (var client = new UdpClient(server, PAUSE, 1)) {
      while (!pending.isEmpty()) {
        if (System.nanoTime() > end) {
          throw new IOException(pending.size() + " zones have no valid signature at " + server);
        }
        var batch =
            Stream.generate(pending::remove).limit(Math.min(BATCH, pending.size())).toList();
        var failed = failing(client, batch);
        pending.addAll(failed);
        if (2 * failed.size() > batch.size()) {
          Thread.sleep(PAUSE);
        }
      }
    }
  }

  private List<byte[]> failing(UdpClient client, List<byte[]> queries) throws IOException {
    try {
      var responses = client.query(queries);
      var failed = new ArrayList<byte[]>();
      for (int i = 0; i < queries.size(); i++) {
        if (responses.get(i).isEmpty() || !isValid(new Message(responses.get(i).get()))) {
          failed.add(queries.get(i));
        }
      }
      return failed;
    } catch (PortUnreachableException e) {
      return queries;
    }
  }

  private boolean isValid(Message response) {
    return response.getSection(Section.ANSWER).stream()
        .anyMatch(record ->
            record instanceof RRSIGRecord signature
                && signature.getExpire().isAfter(clock.instant()));
  }

  /// Verifies the signatures of a zone's DNSKEY RRset, of an address and of a negative answer.
  ///
  /// @throws IOException if a signature is missing or invalid
  void verify(String origin) throws IOException {
    try (var client = new UdpClient(server, Duration.ofSeconds(2), 3)) {
      var rrsets = new ArrayList<>(rrsets(client, origin, Type.DNSKEY, Section.ANSWER));
      var key = (DNSKEYRecord) rrsets.getFirst().first();
      rrsets.addAll(rrsets(client, "ns1." + origin, Type.A, Section.ANSWER));
      rrsets.addAll(rrsets(client, "missing." + origin, Type.A, Section.AUTHORITY));
      for (var rrset : rrsets) {
        DNSSEC.verify(rrset, rrset.sigs().getFirst(), key, clock.instant());
      }
    } catch (DNSSEC.DNSSECException e) {
      throw new IOException("zone " + origin + " does not validate at " + server, e);
    }
  }

  private static List<RRset> rrsets(UdpClient client, String name, int type, int section)
      throws IOException {
    var response = client.query(query(name, type));
    var rrsets =
        response.isEmpty()
            ? List.<RRset>of()
            : new Message(response.get()).getSectionRRsets(section);
    if (rrsets.isEmpty() || rrsets.stream().anyMatch(rrset -> rrset.sigs().isEmpty())) {
      throw new IOException("no signed response for " + name + " " + Type.string(type));
    }
    return rrsets;
  }

  private static byte[] query(String name, int type) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
    query.addRecord(new OPTRecord(1_232, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    return query.toWire();
  }
}
