package io.swarmdns.authority.xfrout;

import io.swarmdns.authority.xfrout.XfrResult.Kind;
import io.swarmdns.testkit.peer.FreePort;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import org.xbill.DNS.Message;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Serves transfers of one zone to any client on a loopback port, over UDP and TCP.
final class XfrTestServer implements AutoCloseable {
  private final EditedZone zone;
  private final ServerSocket streams =
      new ServerSocket(FreePort.choose(), 50, InetAddress.getLoopbackAddress());
  private final DatagramSocket datagrams;

  /// The kinds of the transfers that were sent over TCP.
  final List<Kind> sent = new CopyOnWriteArrayList<>();

  XfrTestServer(EditedZone zone) throws IOException {
    this.zone = zone;
    datagrams = new DatagramSocket(port(), InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::serveStreams);
    Thread.ofPlatform().daemon().start(this::serveDatagrams);
  }

  int port() {
    return streams.getLocalPort();
  }

  private void serveStreams() {
    while (!streams.isClosed()) {
      try {
        var client = streams.accept();
        Thread.ofVirtual().start(() -> serve(client));
      } catch (IOException _) {
        return; // The socket was closed.
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
      var in = new DataInputStream(client.getInputStream());
      var out = new DataOutputStream(client.getOutputStream());
      while (true) {
        byte[] query = in.readNBytes(in.readUnsignedShort());
        var answer =
            answer(
                query,
                false,
                65_535,
                message -> {
                  try {
                    out.writeShort(message.length);
                    out.write(message);
                    return true;
                  } catch (IOException _) {
                    return false;
                  }
                });
        if (new Message(query).getQuestion().getType() != Type.SOA) {
          sent.add(answer.kind());
        }
      }
    } catch (IOException | InterruptedException _) {
      // The client has disconnected.
    }
  }

  private void serveDatagrams() {
    var packet = new DatagramPacket(new byte[4_096], 4_096);
    while (!datagrams.isClosed()) {
      try {
        datagrams.receive(packet);
        byte[] query = Arrays.copyOf(packet.getData(), packet.getLength());
        var to = packet.getSocketAddress();
        var unused =
            answer(
                query,
                true,
                512,
                message -> {
                  try {
                    datagrams.send(new DatagramPacket(message, message.length, to));
                    return true;
                  } catch (IOException e) {
                    throw new UncheckedIOException(e);
                  }
                });
      } catch (IOException | InterruptedException _) {
        return; // The socket was closed.
      }
    }
  }

  /// An SOA query is answered like an IXFR request from a client that is up to date.
  private XfrResult answer(byte[] message, boolean single, int bytesMax, XfrSink sink)
      throws IOException, InterruptedException {
    var query = new Message(message);
    try (var version = zone.lease()) {
      var serial =
          switch (query.getQuestion().getType()) {
            case Type.AXFR -> OptionalInt.empty();
            case Type.IXFR ->
                OptionalInt.of(
                    (int) ((SOARecord) query.getSection(Section.AUTHORITY).get(0)).getSerial());
            default -> OptionalInt.of(version.get().serial());
          };
      return zone.responder()
          .send(
              new XfrRequest(message, zone.origin, serial, single, bytesMax), version.get(), sink);
    }
  }

  @Override
  public void close() throws IOException {
    streams.close();
    datagrams.close();
  }
}
