package io.swarmdns.server.it;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Sends requests over TCP from a given address. Each method returns the RCODE of the first
/// response message, followed by the data of its A and PTR records.
///
/// @param key the name of the TSIG key; empty for unsigned requests
public record TsigRequester(InetSocketAddress server, String source, String key) {
  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";

  /// Writes the keys in the format of `named.conf`.
  public static Path writeKeys(Path file, String... names) throws IOException {
    return Files.write(
        file,
        List.of(names).stream()
            .map(name ->
                "key \"%s\" { algorithm hmac-sha256; secret \"%s\"; };".formatted(name, SECRET))
            .toList());
  }

  public String query(String name, int type) throws IOException {
    return send(question(name, type));
  }

  public String transfer(String zone) throws IOException {
    return query(zone, Type.AXFR);
  }

  public String sendNotify(String zone) throws IOException {
    var message = question(zone, Type.SOA);
    message.getHeader().setOpcode(Opcode.NOTIFY);
    message.getHeader().unsetFlag(Flags.RD);
    return send(message);
  }

  /// Replaces the address of `www`, provided that the required names exist.
  public String update(String zone, String address, String... required) throws IOException {
    var origin = Name.fromString(zone);
    var update = new Update(origin);
    for (var name : required) {
      update.present(Name.fromString(name, origin));
    }
    update.replace(Name.fromString("www", origin), Type.A, 60, address);
    return send(update);
  }

  public String add(String zone, String owner, int type, String data) throws IOException {
    var origin = Name.fromString(zone);
    var update = new Update(origin);
    update.add(Name.fromString(owner, origin), type, 60, data);
    return send(update);
  }

  private static Message question(String name, int type) throws IOException {
    return Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
  }

  private String send(Message request) throws IOException {
    if (!key.isEmpty()) {
      request.setTSIG(new TSIG(TSIG.HMAC_SHA256, key, SECRET));
    }
    try (var socket =
        new Socket(server.getAddress(), server.getPort(), InetAddress.ofLiteral(source), 0)) {
      socket.setSoTimeout(Math.toIntExact(TestCluster.TIMEOUT.toMillis()));
      byte[] bytes = request.toWire(Message.MAXLENGTH);
      var out = new DataOutputStream(socket.getOutputStream());
      out.writeShort(bytes.length);
      out.write(bytes);
      var in = new DataInputStream(socket.getInputStream());
      var response = new Message(in.readNBytes(in.readUnsignedShort()));
      return Rcode.string(response.getRcode())
          + response.getSection(Section.ANSWER).stream()
              .filter(record -> record.getType() == Type.A || record.getType() == Type.PTR)
              .map(record -> " " + record.rdataToString())
              .sorted()
              .collect(Collectors.joining());
    }
  }
}
