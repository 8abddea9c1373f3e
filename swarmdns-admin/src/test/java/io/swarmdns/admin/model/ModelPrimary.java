package io.swarmdns.admin.model;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.ServerAddress;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Master;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A primary server on a loopback port. It answers every transfer request with the whole zone.
final class ModelPrimary implements AutoCloseable {
  private static final int QUERY_BYTES_MAX = 512;

  private final ServerSocket tcp = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final DatagramSocket udp = new DatagramSocket(0, InetAddress.getLoopbackAddress());
  private final Map<Name, List<Record>> zones = new ConcurrentHashMap<>();

  ModelPrimary() throws IOException {
    Thread.ofVirtual().start(this::serveTcp);
    Thread.ofVirtual().start(this::serveUdp);
  }

  /// Returns sockets that reach only this server, whichever address a job contacts.
  ClientSockets sockets() {
    return new ClientSockets() {
      @Override
      public DatagramSocket openUdp(ServerAddress to) throws IOException {
        var socket = new DatagramSocket();
        socket.connect(udp.getLocalSocketAddress());
        return socket;
      }

      @Override
      public Socket connect(ServerAddress to, Duration max) throws IOException {
        return new Socket(tcp.getInetAddress(), tcp.getLocalPort());
      }
    };
  }

  String address() {
    return "127.0.0.1:" + udp.getLocalPort();
  }

  void serve(String origin, String text) throws IOException {
    var records = new ArrayList<Record>();
    try (var file = new Master(ByteString.copyFromUtf8(text).newInput(), Name.fromString(origin))) {
      for (var next = file.nextRecord(); next != null; next = file.nextRecord()) {
        records.add(next);
      }
    }
    zones.put(Name.fromString(origin), records);
  }

  private byte[] answer(byte[] bytes) throws IOException {
    var query = new Message(bytes);
    var response = new Message(query.getHeader().getID());
    response.getHeader().setFlag(Flags.QR);
    response.getHeader().setFlag(Flags.AA);
    response.addRecord(query.getQuestion(), Section.QUESTION);
    var zone = zones.get(query.getQuestion().getName());
    if (zone == null) {
      response.getHeader().setRcode(Rcode.REFUSED);
      return response.toWire();
    }
    if (query.getQuestion().getType() != Type.SOA) {
      zone.forEach(each -> response.addRecord(each, Section.ANSWER));
    }
    response.addRecord(zone.getFirst(), Section.ANSWER);
    return response.toWire();
  }

  private void serveTcp() {
    while (!tcp.isClosed()) {
      try (var client = tcp.accept()) {
        var in = new DataInputStream(client.getInputStream());
        int length = in.readUnsignedShort();
        if (length > QUERY_BYTES_MAX) {
          continue; // A TLS handshake must fail at once instead of after a timeout.
        }
        byte[] response = answer(in.readNBytes(length));
        client
            .getOutputStream()
            .write(
                ByteBuffer.allocate(2 + response.length)
                    .putShort((short) response.length)
                    .put(response)
                    .array());
      } catch (IOException _) {
        // The client has left, or the server is closed.
      }
    }
  }

  private void serveUdp() {
    while (!udp.isClosed()) {
      try {
        var packet = new DatagramPacket(new byte[QUERY_BYTES_MAX], QUERY_BYTES_MAX);
        udp.receive(packet);
        packet.setData(answer(Arrays.copyOf(packet.getData(), packet.getLength())));
        udp.send(packet);
      } catch (IOException _) {
        // The server is closed.
      }
    }
  }

  @Override
  public void close() throws IOException {
    tcp.close();
    udp.close();
  }
}
