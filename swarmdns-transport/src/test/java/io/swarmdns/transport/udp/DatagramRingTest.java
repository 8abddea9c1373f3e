package io.swarmdns.transport.udp;

import io.swarmdns.transport.core.LinuxAddress;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.foreign.ValueLayout;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class DatagramRingTest {
  private static final byte[] CLIENT = wayTo("192.0.2.1", 1000);
  private static final byte[] OTHER_PORT = wayTo("192.0.2.1", 1001);
  private static final byte[] V6_CLIENT = wayTo("2001:db8::1", 1000);
  private static final byte[] V6_NEIGHBOUR = wayTo("2001:db8::2", 1000);

  private final DatagramRing ring = new DatagramRing(true);

  /// As [DatagramRing#wayBack] has it, without control messages.
  private static byte[] wayTo(String host, int port) {
    byte[] address =
        LinuxAddress.encode(new InetSocketAddress(InetAddress.ofLiteral(host), port))
            .toArray(ValueLayout.JAVA_BYTE);
    byte[] way = new byte[1 + address.length];
    way[0] = (byte) address.length;
    System.arraycopy(address, 0, way, 1, address.length);
    return way;
  }

  private void add(byte[] way, int length) {
    ring.add(way, new byte[length]);
  }

  @Test
  void answersOfOneLengthToOneClientLeaveTogether() {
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
  void longAnswersLeaveOneByOne() {
    add(CLIENT, 1300);
    add(CLIENT, 1300);
    assertEquals(2, ring.stage());
  }

  @Test
  void whatIsNotCutLeavesOneByOneFromThenOn() {
    add(OTHER_PORT, 50);
    add(CLIENT, 50);
    add(CLIENT, 50);
    assertEquals(2, ring.stage());
    assertEquals(2, ring.stageOneByOne(1)); // the first message has left
    ring.recycle(3);
    add(CLIENT, 50);
    add(CLIENT, 50);
    assertEquals(2, ring.stage());
  }
}
