package io.swarmdns.server.it.migration;

import io.swarmdns.server.it.migration.AccessConfigGenerator.Operation;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// A request that tests whether a server allows an operation. It changes no data.
///
/// @param key the TSIG key; empty for an unsigned request
record AccessRequest(
    Operation operation, String zone, String owner, String type, String source, String key) {
  /// The first label of the SOA RNAME in the zones to import. Other BIND views use another label.
  static final String MAILBOX = "imported";

  private static final int TIMEOUT_MILLIS = 60_000;

  /// Returns all requests for one zone of a scenario.
  static List<AccessRequest> all(AccessScenario scenario, String zone) {
    var owners =
        Stream.concat(
                AccessScenario.OWNERS.stream().map(owner -> owner + "." + zone),
                scenario.keys().stream().filter(key -> key.endsWith("." + zone)))
            .toList();
    var requests = new ArrayList<AccessRequest>();
    for (var source : AccessScenario.SOURCES) {
      for (var key : Stream.concat(Stream.of(""), scenario.keys().stream()).toList()) {
        requests.add(new AccessRequest(Operation.QUERY, zone, zone, "SOA", source, key));
        requests.add(new AccessRequest(Operation.TRANSFER, zone, zone, "AXFR", source, key));
        for (var owner : owners) {
          var type = scenario.pick(AccessScenario.TYPES);
          requests.add(new AccessRequest(Operation.UPDATE, zone, owner, type, source, key));
        }
      }
    }
    return requests;
  }

  AccessRequest unsigned() {
    return new AccessRequest(operation, zone, owner, type, source, "");
  }

  boolean isAllowedBy(InetSocketAddress server) throws IOException {
    var response = send(server).filter(message -> message.getRcode() == Rcode.NOERROR);
    return switch (operation) {
      case QUERY -> response.filter(r -> !r.getSection(Section.ANSWER).isEmpty()).isPresent();
      case TRANSFER -> response.filter(AccessRequest::hasImportedSoa).isPresent();
      case UPDATE -> response.isPresent();
    };
  }

  /// Returns whether the server answers this query with data that must not have been imported.
  boolean getsOtherView(InetSocketAddress server) throws IOException {
    return send(server)
        .filter(r -> !r.getSection(Section.ANSWER).isEmpty() && !hasImportedSoa(r))
        .isPresent();
  }

  private static boolean hasImportedSoa(Message response) {
    return response.getSection(Section.ANSWER).stream()
        .anyMatch(each ->
            each instanceof SOARecord soa && soa.getAdmin().getLabelString(0).equals(MAILBOX));
  }

  /// Returns the first response, or empty if the server closes the connection instead.
  private Optional<Message> send(InetSocketAddress server) throws IOException {
    byte[] wire = message().toWire(Message.MAXLENGTH);
    try (var socket = new Socket()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setSoLinger(true, 0); // long runs would otherwise exhaust the ports with TIME_WAIT
      socket.bind(new InetSocketAddress(source, 0));
      return exchange(socket, server, wire);
    }
  }

  private static Optional<Message> exchange(Socket socket, InetSocketAddress server, byte[] wire)
      throws IOException {
    try {
      socket.connect(server, TIMEOUT_MILLIS);
      var framed = ByteBuffer.allocate(2 + wire.length).putShort((short) wire.length).put(wire);
      socket.getOutputStream().write(framed.array());
      var in = new DataInputStream(socket.getInputStream());
      byte[] response = new byte[in.readUnsignedShort()];
      in.readFully(response);
      return Optional.of(new Message(response));
    } catch (ConnectException e) {
      throw new IOException("no server listens on " + server, e);
    } catch (EOFException | SocketException _) {
      return Optional.empty();
    }
  }

  private Message message() throws IOException {
    var message =
        operation == Operation.UPDATE
            ? deletionOfAbsentRecord()
            : Message.newQuery(
                Record.newRecord(Name.fromString(zone), Type.value(type), DClass.IN));
    if (!key.isEmpty()) {
      message.setTSIG(new TSIG(TSIG.HMAC_SHA256, key, AccessScenario.SECRET));
    }
    return message;
  }

  private Message deletionOfAbsentRecord() throws IOException {
    var update = new Update(Name.fromString(zone));
    // The text is valid RDATA for both A and TXT.
    update.delete(
        Record.fromString(
            Name.fromString(owner), Type.value(type), DClass.IN, 0, "192.0.2.99", Name.root));
    return update;
  }
}
