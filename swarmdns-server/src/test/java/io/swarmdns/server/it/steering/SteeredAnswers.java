package io.swarmdns.server.it.steering;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Queries the steered names of a zone, and requires each answer to have a valid signature for
/// every algorithm in the DNSKEY RRset (RFC 4035 §2.2). Not thread-safe.
final class SteeredAnswers {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int PAYLOAD_BYTES = 1232;

  /// A weighted pool returns one target per answer.
  private static final int QUERIES = 10;

  private final Name origin;
  private final Set<List<Object>> verified = new HashSet<>();

  /// @param owner a name relative to the zone
  /// @param client the IPv4 address of the client's /24 network, which is sent as an ECS option
  record Question(String owner, int type, String client) {
    Question(String owner, int type) {
      this(owner, type, "192.0.2.0");
    }
  }

  SteeredAnswers(String zone) throws IOException {
    origin = Name.fromString(zone);
  }

  /// Returns the RDATA of several answers. The result is empty if the server does not respond, if
  /// the zone has changed meanwhile, or if other keys have signed an answer than the SOA record.
  Set<String> served(InetSocketAddress server, Question question) throws Exception {
    try (var client = new UdpClient(server, TIMEOUT, 1)) {
      var soa = query(client, new Question("@", Type.SOA));
      var keys = query(client, new Question("@", Type.DNSKEY));
      var answers = new ArrayList<RRset>();
      for (int i = 0; i < QUERIES; i++) {
        query(client, question).ifPresent(answers::add);
      }
      if (soa.isEmpty() || !soa.equals(query(client, new Question("@", Type.SOA)))) {
        return Set.of();
      }
      if (keys.isPresent()) {
        for (var answer : answers) {
          verify(answer, keys.get());
        }
      }
      if (!answers.stream().allMatch(answer -> keyTags(answer).equals(keyTags(soa.get())))) {
        return Set.of();
      }
      return answers.stream()
          .flatMap(answer -> answer.rrs().stream())
          .map(Record::rdataToString)
          .collect(Collectors.toSet());
    } catch (PortUnreachableException _) {
      return Set.of(); // not listening yet
    }
  }

  private Optional<RRset> query(UdpClient client, Question question) throws IOException {
    var name = Name.fromString(question.owner(), origin);
    var query = Message.newQuery(Record.newRecord(name, question.type(), DClass.IN));
    List<EDNSOption> subnet =
        List.of(new ClientSubnetOption(24, InetAddress.ofLiteral(question.client())));
    query.addRecord(
        new OPTRecord(PAYLOAD_BYTES, 0, 0, ExtendedFlags.DO, subnet), Section.ADDITIONAL);
    var response = client.query(query.toWire());
    return response.isEmpty()
        ? Optional.empty()
        : new Message(response.get()).getSectionRRsets(Section.ANSWER).stream().findFirst();
  }

  private static Set<Integer> keyTags(RRset rrset) {
    return rrset.sigs().stream().map(RRSIGRecord::getFootprint).collect(Collectors.toSet());
  }

  /// During an algorithm rollover, a key signs before it is published (RFC 6781 §4.1.4).
  private void verify(RRset answer, RRset keys) throws DNSSEC.DNSSECException {
    var published = new HashSet<Integer>();
    var valid = new HashSet<Integer>();
    for (var record : keys.rrs()) {
      var key = (DNSKEYRecord) record;
      published.add(key.getAlgorithm());
      for (var signature : answer.sigs()) {
        if (signature.getFootprint() == key.getFootprint()) {
          if (verified.add(List.of(Set.copyOf(answer.rrs()), signature, key))) {
            DNSSEC.verify(answer, signature, key);
          }
          valid.add(key.getAlgorithm());
        }
      }
    }
    assertEquals(published, valid, () -> "the algorithms that have signed " + answer);
  }
}
