package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.server.config.Configuration;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.usage.TrafficSink;
import io.swarmdns.zone.usage.UsageKeys;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Fills the limits on concurrent requests. The requests stay pending, because the handlers of the
/// server never start.
class RequestOverloadTest {
  private static final int CONCURRENT_MAX = 400;
  private static final Name ZONE = Name.fromConstantString("busy.test.");
  private static final TSIG KEY = new TSIG(TSIG.HMAC_SHA256, "key.", "c2VjcmV0c2VjcmV0c2VjcmV0");

  @Test
  void excessRequestsGetServfailAndUpdatesLeaveRoomForSignedQueries(@TempDir Path home)
      throws Exception {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.choose());
    var file =
        Files.writeString(
            home.resolve("swarmdns.yaml"),
            "listen: {addresses: ['127.0.0.1:%d'], event-loops: 1}".formatted(address.getPort()));
    var served = new ServedZones(new ZoneStore(new NameHash(1), ZoneValidator.NONE));
    var server =
        new QueryServer(
            Configuration.read(file, Map.of()),
            served,
            new TrafficSink(new UsageKeys(1)),
            new Monitoring());
    try (server;
        var socket = new DatagramSocket()) {
      server.expectHandlers();
      server.start(Relay.NONE);
      socket.connect(address);
      socket.setSoTimeout((int) Poll.TIMEOUT.toMillis());

      assertOnlyTheExcessRequestFails(socket, () -> new Update(ZONE));
      assertOnlyTheExcessRequestFails(socket, RequestOverloadTest::query);
    } finally {
      server.drain();
    }
  }

  private static Message query() {
    return Message.newQuery(Record.newRecord(ZONE, Type.SOA, DClass.IN));
  }

  private static void assertOnlyTheExcessRequestFails(
      DatagramSocket socket, Supplier<Message> requests) throws IOException {
    for (int id = 0; id < CONCURRENT_MAX; id++) {
      sendSigned(socket, requests.get(), id);
      // The response to a plain query shows that the socket's buffer has been read.
      send(socket, query());
      assertEquals(Rcode.REFUSED, receive(socket).getRcode(), "after request " + id);
    }
    sendSigned(socket, requests.get(), CONCURRENT_MAX);
    var response = receive(socket);
    assertEquals(CONCURRENT_MAX, response.getHeader().getID());
    assertEquals("SERVFAIL", Rcode.string(response.getRcode()));
  }

  private static void sendSigned(DatagramSocket socket, Message request, int id)
      throws IOException {
    request.getHeader().setID(id);
    KEY.apply(request, null);
    send(socket, request);
  }

  private static void send(DatagramSocket socket, Message message) throws IOException {
    byte[] bytes = message.toWire();
    socket.send(new DatagramPacket(bytes, bytes.length));
  }

  private static Message receive(DatagramSocket socket) throws IOException {
    var packet = new DatagramPacket(new byte[512], 512);
    socket.receive(packet);
    return new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
  }
}
