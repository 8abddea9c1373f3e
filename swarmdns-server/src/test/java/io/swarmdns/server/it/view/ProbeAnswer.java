package io.swarmdns.server.it.view;

import io.swarmdns.server.it.view.RandomViewConfig.Probe;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;

/// The parts of a response that must be equal on BIND and on a node. Twin labels are replaced by
/// the original labels; see [RandomViewConfig].
///
/// @param additional the glue of a referral. In other responses, servers are free to add addresses
///   from the zones that have answered, so only the records of other zones are included.
record ProbeAnswer(
    String rcode,
    boolean isAuthoritative,
    Set<String> answer,
    Set<String> authority,
    Set<String> additional) {
  /// The suffix of the RCODE if the response to a signed query has no valid TSIG record.
  static final String UNSIGNED = " without valid TSIG";

  /// Sends a query and returns the response.
  interface Exchange {
    byte[] send(byte[] query) throws Exception;
  }

  static ProbeAnswer of(Probe probe, Exchange exchange) throws Exception {
    var query = new Message(0); // RFC 9250 §4.2.1: the message ID is 0 over QUIC
    query.addRecord(
        Record.newRecord(Name.fromString(probe.name()), probe.type(), DClass.IN), Section.QUESTION);
    if (probe.key().isEmpty()) {
      return of(new Message(exchange.send(query.toWire())));
    }
    var key = new TSIG(TSIG.HMAC_SHA256, probe.key(), RandomViewConfig.SECRET);
    key.apply(query, null);
    byte[] bytes = exchange.send(query.toWire(Message.MAXLENGTH));
    var response = new Message(bytes);
    if (response.getRcode() != Rcode.SERVFAIL
        && key.verify(response, bytes, query.getTSIG()) != Rcode.NOERROR) {
      return empty(Rcode.string(response.getRcode()) + UNSIGNED);
    }
    return of(response);
  }

  private static ProbeAnswer of(Message response) {
    var answer = response.getSection(Section.ANSWER);
    var authority = response.getSection(Section.AUTHORITY);
    boolean isReferral = authority.stream().anyMatch(each -> each.getType() == Type.NS);
    var additional =
        response.getSection(Section.ADDITIONAL).stream()
            .filter(each -> each.getType() != Type.TSIG)
            .filter(each ->
                isReferral || answer.stream().noneMatch(other -> other.getTTL() == each.getTTL()));
    return new ProbeAnswer(
        Rcode.string(response.getRcode()),
        response.getHeader().getFlag(Flags.AA),
        text(answer.stream()),
        text(authority.stream()),
        text(additional));
  }

  static ProbeAnswer empty(String rcode) {
    return new ProbeAnswer(rcode, false, Set.of(), Set.of(), Set.of());
  }

  private static Set<String> text(Stream<Record> records) {
    return records
        .map(each -> each.toString().replace(RandomViewConfig.TWIN, "").replaceAll("\\s+", " "))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  boolean isRefused() {
    return rcode.equals("REFUSED");
  }

  /// Returns the target of a CNAME record that the server has not followed.
  Optional<String> unfollowedTarget() {
    return answer.stream()
        .filter(each -> answer.size() == 1 && authority.isEmpty() && each.contains(" CNAME "))
        .map(each -> each.substring(each.lastIndexOf(' ') + 1))
        .findFirst();
  }

  /// Returns whether both answers come from the same zone, which their TTL identifies.
  boolean hasSameZone(ProbeAnswer other) {
    return ttl().equals(other.ttl());
  }

  private Optional<String> ttl() {
    return Stream.concat(answer.stream(), authority.stream())
        .map(each -> each.split(" ", 3)[1])
        .findFirst();
  }

  /// Appends the answer for the [#unfollowedTarget].
  ProbeAnswer followedBy(ProbeAnswer target) {
    var chain = new TreeSet<>(answer);
    chain.addAll(target.answer);
    return new ProbeAnswer(
        target.rcode, isAuthoritative, chain, target.authority, target.additional);
  }
}
