package io.swarmdns.testkit.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A recursive resolver on UDP that sends prepared responses, and NODATA to all other queries.
/// Thread-safe.
public final class ScriptedResolver implements AutoCloseable {
  private final DatagramSocket socket;
  private final Map<String, Message> responses = new ConcurrentHashMap<>();

  public ScriptedResolver(InetSocketAddress address) throws IOException {
    socket = new DatagramSocket(address);
    Thread.ofVirtual().start(this::serve);
  }

  public int port() {
    return socket.getLocalPort();
  }

  /// Prepares a response.
  ///
  /// @param question a name and a type, such as `lb.test. A`
  /// @param records each with owner, TTL, type and RDATA; SOA and NS go into the authority section
  public void respond(String question, int rcode, String... records) throws IOException {
    var response = new Message();
    response.getHeader().setRcode(rcode);
    for (var text : records) {
      var fields = text.split(" ", 4);
      int type = Type.value(fields[2]);
      var owner = Name.fromString(fields[0]);
      response.addRecord(
          Record.fromString(
              owner, type, DClass.IN, Long.parseLong(fields[1]), fields[3], Name.root),
          type == Type.SOA || type == Type.NS ? Section.AUTHORITY : Section.ANSWER);
    }
    responses.put(question, response);
  }

  private void serve() {
    try {
      while (true) {
        var packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        packet.setData(response(new Message(packet.getData())).toWire());
        socket.send(packet);
      }
    } catch (IOException e) {
      if (!socket.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private Message response(Message query) {
    var question = query.getQuestion();
    var key = question.getName() + " " + Type.string(question.getType());
    var response = responses.getOrDefault(key, new Message()).clone();
    response.addRecord(question, Section.QUESTION);
    var header = response.getHeader();
    header.setID(query.getHeader().getID());
    header.setFlag(Flags.QR);
    header.setFlag(Flags.RA);
    if (!query.getHeader().getFlag(Flags.RD)) {
      header.setRcode(Rcode.REFUSED);
    }
    return response;
  }

  @Override
  public void close() {
    socket.close();
  }
}
