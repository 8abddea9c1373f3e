package io.swarmdns.transport.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.transport.core.LinuxAddress;
import java.lang.foreign.ValueLayout;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class DatagramRingTest {
  private static final byte[] CLIENT = pathTo("192.0.2.1", 1000);
  private static final byte[] OTHER_PORT = pathTo("192.0.2.1", 1001);
  private static final byte[] V6_CLIENT = pathTo("2001:db8::1", 1000);
  private static final byte[] V6_NEIGHBOUR = pathTo("2001:db8::2", 1000);

  private final DatagramRing ring = new DatagramRing(true);

  /// Encodes a client address in the format of [DatagramRing#returnPath], without control messages.
  private static byte[] pathTo(String host, int port) {
    byte[] address =
        LinuxAddress.encode(new InetSocketAddress(InetAddress.ofLiteral(host), port))
            .toArray(ValueLayout.JAVA_BYTE);
    byte[] path = new byte[1 + address.length];
    path[0] = (byte) address.length;
    System.arraycopy(address, 0, path, 1, address.length);
    return path;
  }

  private void add(byte[] path, int length) {
    ring.add(path, new byte[length]);
  }

  @Test
  void answersOfOneLengthToOneClientShareAGsoMessage() {
    add(CLIENT, 50);
    add(OTHER_PORT, 50);
    add(V6_CLIENT, 50);
    add(CLIENT, 51);
    add(CLIENT, 50);
    add(V6_NEIGHBOUR, 50);
    add(V6_CLIENT, 50);
    assertEquals(5, ring.stage());
    assertEquals(2, ring.answers(0, 1));
    assertEquals(1, ring.answers(1, 1));
    assertEquals(2, ring.answers(2, 1));
    assertEquals(7, ring.answers(0, 5));
  }

  @Test
  void aGsoMessageStaysWithinTheLargestDatagram() {
    for (int i = 0; i < DatagramRing.SLOTS; i++) {
      add(CLIENT, 1232);
    }
    assertEquals(2, ring.stage());
    assertEquals(65_507 / 1232, ring.answers(0, 1));
    assertEquals(DatagramRing.SLOTS, ring.answers(0, 2));
  }

  @Test
  void longAnswersAreSentWithoutGso() {
    add(CLIENT, 1300);
    add(CLIENT, 1300);
    assertEquals(2, ring.stage());
  }

  @Test
  void gsoStaysDisabledAfterAFailure() {
    add(OTHER_PORT, 50);
    add(CLIENT, 50);
    add(CLIENT, 50);
    assertEquals(2, ring.stage());
    assertEquals(2, ring.stageWithoutGso(1)); // the first message was already sent
    ring.recycle(3);
    add(CLIENT, 50);
    add(CLIENT, 50);
    assertEquals(2, ring.stage());
  }
}
