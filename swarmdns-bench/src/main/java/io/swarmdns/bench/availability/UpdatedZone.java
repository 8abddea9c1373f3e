package io.swarmdns.bench.availability;

import io.grpc.StatusException;
import io.swarmdns.bench.cluster.BenchNode;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

/// A zone that receives the updates of an [UpdateChain]. Thread-safe.
///
/// @param firstSerial the zone's serial before the first update
record UpdatedZone(String origin, int group, int firstSerial, UpdateChain chain) {
  static final String KEY_NAME = "node-loss.";
  static final String KEY_SECRET = "bm9kZS1sb3NzLW5vZGUtbG9zcy1ub2RlLWxvc3MtMDA=";
  static final TSIG KEY = new TSIG(TSIG.HMAC_SHA256, KEY_NAME, KEY_SECRET);

  private static final int TTL_SECONDS = 60;
  private static final int RESPONSE_BYTES_MAX = 512;

  /// Sends the next update in one signed datagram, and waits for the response.
  ///
  /// @throws IOException unless the server acknowledges the update in time
  void update(InetSocketAddress server) throws IOException {
    var step = chain.next();
    var request = message(step);
    KEY.apply(request, null);
    byte[] wire = request.toWire();
    var packet = new DatagramPacket(new byte[RESPONSE_BYTES_MAX], RESPONSE_BYTES_MAX);
    try (var socket = new DatagramSocket()) {
      socket.connect(server);
      socket.setSoTimeout((int) FaultTimer.REQUEST_TIMEOUT.toMillis());
      socket.send(new DatagramPacket(wire, wire.length));
      socket.receive(packet);
    }
    byte[] responseWire = Arrays.copyOf(packet.getData(), packet.getLength());
    var response = new Message(responseWire);
    if (response.getRcode() != Rcode.NOERROR) {
      throw new IOException(Rcode.string(response.getRcode()));
    }
    if (KEY.verify(response, responseWire, request.getTSIG()) != Rcode.NOERROR) {
      throw new IOException("the response has no valid TSIG record");
    }
    chain.acknowledge(step);
  }

  private Message message(UpdateChain.Step step) throws IOException {
    var update = new Update(Name.fromString(origin));
    update.add(text(UpdateChain.permanentName(step.number()), step));
    update.add(text(UpdateChain.temporaryName(step.number()), step));
    update.replace(text(UpdateChain.LATEST, step));
    for (int number : step.obsolete()) {
      update.delete(name(UpdateChain.temporaryName(number)));
    }
    return update;
  }

  private TXTRecord text(String label, UpdateChain.Step step) throws IOException {
    return new TXTRecord(name(label), DClass.IN, TTL_SECONDS, Integer.toString(step.number()));
  }

  private Name name(String label) throws IOException {
    return Name.fromString(label + "." + origin);
  }

  /// Compares a holder's copy of the zone with the acknowledged updates.
  UpdateChain.Findings check(BenchNode holder) throws StatusException, InterruptedException {
    var firstLabels =
        holder
            .admin()
            .text(origin)
            .lines()
            .map(line -> line.split("[.\\s]", 2)[0])
            .collect(Collectors.toSet());
    int serial = holder.admin().zone(origin).getSerial();
    return chain.check(firstLabels, Integer.toUnsignedLong(serial - firstSerial));
  }
}
