package io.swarmdns.server.it.relay;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.relay.Probe.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.xbill.DNS.CookieOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Sends probes to one node. It retries over TCP after truncation, but never after a loss, which
/// would hide the difference between two nodes. Not thread-safe.
final class ProbeClient {
  /// Longer than the time after which a relaying node responds with SERVFAIL.
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final int UDP_BYTES_MAX = 1232;
  private static final int CLIENT_COOKIE_BYTES = 8;

  private final TestNode node;
  private final Map<String, List<EDNSOption>> cookies = new HashMap<>();

  /// Sequential, because concurrent queries on one TCP connection must have different IDs.
  private int nextId;

  ProbeClient(TestNode node) {
    this.node = node;
  }

  /// Obtains a server cookie for a source address. The cookie is valid for an hour.
  void fetchCookie(String source) throws IOException {
    var resolver = resolver(source);
    resolver.setTCP(true);
    resolver.setTimeout(TestCluster.TIMEOUT);
    resolver.setEDNS(0, UDP_BYTES_MAX, 0, new CookieOption(new byte[CLIENT_COOKIE_BYTES]));
    var response = resolver.send(query(".", Type.SOA));
    cookies.put(source, List.of(response.getOPT().getOptions(EDNSOption.Code.COOKIE).getFirst()));
  }

  /// Returns the response as text, or empty after a timeout or SERVFAIL.
  CompletableFuture<Optional<String>> send(Probe probe) throws IOException {
    var resolver = resolver(probe.source());
    resolver.setTCP(probe.transport() == Transport.TCP);
    resolver.setTimeout(TIMEOUT);
    List<EDNSOption> options =
        probe.transport() == Transport.UDP_WITH_COOKIE ? cookies.get(probe.source()) : List.of();
    resolver.setEDNS(0, UDP_BYTES_MAX, probe.isDnssecOk() ? ExtendedFlags.DO : 0, options);
    return resolver
        .sendAsync(query(probe.name(), probe.type()))
        .toCompletableFuture()
        .handle((response, failure) ->
            failure != null || response.getRcode() == Rcode.SERVFAIL
                ? Optional.empty()
                : Optional.of(text(response)));
  }

  private SimpleResolver resolver(String source) {
    var resolver = new SimpleResolver(node.dns());
    resolver.setLocalAddress(InetAddress.ofLiteral(source));
    return resolver;
  }

  private Message query(String name, int type) throws IOException {
    var query = new Message(nextId++ & 0xffff);
    query.addRecord(Record.newRecord(Name.fromString(name), type, DClass.IN), Section.QUESTION);
    return query;
  }

  /// Omits only the message ID, the cookie, and the order of the records in each section.
  private static String text(Message response) {
    var lines = new ArrayList<String>();
    lines.add(Rcode.string(response.getRcode()) + " " + response.getHeader().printFlags());
    for (int section : List.of(Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL)) {
      response.getSection(section).stream()
          .filter(record -> record.getType() != Type.OPT)
          .map(record -> Section.string(section) + " " + record)
          .sorted()
          .forEach(lines::add);
    }
    var opt = response.getOPT();
    if (opt != null) {
      var options =
          opt.getOptions().stream().filter(option -> option.getCode() != EDNSOption.Code.COOKIE);
      lines.add("EDNS " + opt.getPayloadSize() + " " + opt.getFlags() + " " + options.toList());
    }
    return String.join("\n", lines);
  }
}
