package io.swarmdns.transport.xdp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Compares [UdpFrame] with a plain encoder that computes checksums byte by byte.
final class UdpFrameTest {
  private static final long SEED = 20_260_101;
  private static final Host CLIENT_V4 = new Host(1, "192.0.2.200", 65_000);
  private static final Host SERVER_V4 = new Host(2, "198.51.100.1", 53);
  private static final Host CLIENT_V6 = new Host(1, "2001:db8:ffff::fffe:2", 65_000);
  private static final Host SERVER_V6 = new Host(2, "2001:db8::1", 53);

  private record Host(int mac, String address, int port) {
    InetAddress ip() {
      return InetAddress.ofLiteral(address);
    }
  }

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final MemorySegment memory = Arena.ofAuto().allocate(8192);
  private final long query = memory.address();
  private final long response = query + 2048;
  private final Batch batch = new Batch(Batch.Transport.UDP, 1);

  @Test
  void everyPayloadLengthIsParsedAndAnswered() {
    for (int length = 0; length <= 1452; length++) {
      roundTrip(CLIENT_V4, SERVER_V4, randomBytes(length));
      roundTrip(CLIENT_V6, SERVER_V6, randomBytes(length));
    }
  }

  @Test
  void aChecksumOfZeroIsSentAsAllOnes() {
    byte[] frame = encode(SERVER_V6, CLIENT_V6, 0, new byte[2]);
    roundTrip(CLIENT_V6, SERVER_V6, Arrays.copyOfRange(frame, 60, 62));
    assertEquals(0xffff, Memory.getShort(response + 60));
  }

  @Test
  void onlyIpv4MayOmitTheChecksum() {
    assertEquals(30, parseWithChecksum(CLIENT_V4, SERVER_V4, 0));
    assertEquals(UdpFrame.MALFORMED, parseWithChecksum(CLIENT_V6, SERVER_V6, 0));
  }

  @Test
  void offloadedChecksumsAreAccepted() {
    assertEquals(
        30, parseWithChecksum(CLIENT_V4, SERVER_V4, pseudoHeader(CLIENT_V4, SERVER_V4, 38)));
    assertEquals(
        30, parseWithChecksum(CLIENT_V6, SERVER_V6, pseudoHeader(CLIENT_V6, SERVER_V6, 38)));
  }

  @Test
  void paddingIsIgnoredButTruncationAndBitErrorsAreDetected() {
    for (byte[] frame : samples()) {
      assertEquals(30, parse(Arrays.copyOf(frame, frame.length + 9)));
      for (int length = 0; length < frame.length; length++) {
        assertEquals(UdpFrame.MALFORMED, UdpFrame.payloadLength(query, length));
      }
      for (int bit = UdpFrame.V6_SOURCE_AT * 8; bit < frame.length * 8; bit++) {
        byte[] damaged = frame.clone();
        damaged[bit / 8] ^= (byte) (1 << (bit % 8));
        assertEquals(UdpFrame.MALFORMED, parse(damaged), "bit " + bit);
      }
    }
  }

  @Test
  void theMtuIncludesTheIpAndUdpHeaders() {
    parse(samples().getLast());
    Memory.putShort(query + UdpFrame.ETHER_TYPE_AT, 1280);
    assertTrue(UdpFrame.fitsMtu(query, 1232));
    assertFalse(UdpFrame.fitsMtu(query, 1233));
  }

  @Test
  void aMillionDamagedFramesStayInBoundsAndAllocateNothing() {
    byte[] unchecked = samples().getFirst();
    ByteBuffer.wrap(unchecked).putShort(40, (short) 0);
    byte[][] frames = {samples().getFirst(), samples().getLast(), unchecked};
    roundTrip(CLIENT_V4, SERVER_V4, new byte[1]);
    int accepted = 0;
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 1_000_000; i++) {
      byte[] frame = frames[i % frames.length];
      Memory.copyFromArray(frame, 0, query, frame.length);
      for (int errors = random.nextInt(1, 5); errors > 0; errors--) {
        Memory.putByte(query + random.nextInt(frame.length), random.nextInt());
      }
      int length = random.nextBoolean() ? frame.length : random.nextInt(2 * frame.length);
      int payload = UdpFrame.payloadLength(query, length);
      if (payload != UdpFrame.MALFORMED) {
        accepted++;
        batch.clear();
        UdpFrame.addTo(batch, query, payload, response);
        assertTrue(
            payload >= 0 && batch.queryAddress(0) + payload <= query + length, "seed " + SEED);
        int written = UdpFrame.writeHeaders(query, response, payload);
        assertEquals(payload, UdpFrame.payloadLength(response, written), "seed " + SEED);
      }
    }
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(allocated < 200_000, allocated + " bytes allocated");
    assertTrue(accepted > 50_000 && accepted < 500_000, accepted + " frames accepted");
  }

  private void roundTrip(Host client, Host server, byte[] payload) {
    assertEquals(payload.length, parse(encode(client, server, 7, payload)));
    batch.clear();
    UdpFrame.addTo(batch, query, payload.length, response);
    assertEquals(
        ClientPrefix.of(client.ip()), new ClientPrefix(batch.clientHigh(0), batch.clientLow(0)));
    assertEquals(
        ClientPrefix.of(server.ip()), new ClientPrefix(batch.localHigh(0), batch.localLow(0)));
    assertEquals(client.port, batch.clientPort(0));
    assertEquals(server.port, UdpFrame.destinationPort(query));
    Memory.copy(batch.queryAddress(0), batch.answerAddress(0), payload.length);
    Memory.putLong(batch.answerAddress(0) + payload.length, random.nextLong());
    byte[] written = new byte[UdpFrame.writeHeaders(query, response, payload.length)];
    Memory.copyToArray(response, written, 0, written.length);
    assertArrayEquals(encode(server, client, Memory.getShort(response + 18), payload), written);
  }

  private List<byte[]> samples() {
    return List.of(
        encode(CLIENT_V4, SERVER_V4, 7, randomBytes(30)),
        encode(CLIENT_V6, SERVER_V6, 7, randomBytes(30)));
  }

  private int parseWithChecksum(Host from, Host to, int checksum) {
    byte[] frame = encode(from, to, 7, randomBytes(30));
    ByteBuffer.wrap(frame).putShort(frame.length - 32, (short) checksum);
    return parse(frame);
  }

  private int parse(byte[] frame) {
    Memory.copyFromArray(frame, 0, query, frame.length);
    return UdpFrame.payloadLength(query, frame.length);
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static byte[] encode(Host from, Host to, int id, byte[] payload) {
    int length = 8 + payload.length;
    var udp =
        ByteBuffer.allocate(length)
            .putChar((char) from.port)
            .putChar((char) to.port)
            .putInt(length << 16)
            .put(payload);
    int checksum = 0xffff - sum(pseudoHeader(from, to, length), udp.array());
    udp.putChar(6, (char) (checksum == 0 ? 0xffff : checksum));
    boolean isV4 = from.ip() instanceof Inet4Address;
    var ip =
        isV4
            ? ByteBuffer.allocate(20)
                .putInt(0x4500_0014 + length)
                .putInt(id << 16)
                .putInt(0x4011_0000)
            : ByteBuffer.allocate(40).putInt(0x6000_0000).putInt(length << 16 | 0x1140);
    ip.put(from.ip().getAddress()).put(to.ip().getAddress());
    if (isV4) {
      ip.putChar(10, (char) ~sum(0, ip.array()));
    }
    var frame = ByteBuffer.allocate(14 + ip.capacity() + length);
    frame.putChar((char) to.mac).putInt(to.mac).putChar((char) from.mac).putInt(from.mac);
    return frame.putChar((char) (isV4 ? 0x0800 : 0x86dd)).put(ip.array()).put(udp.array()).array();
  }

  private static int pseudoHeader(Host from, Host to, int length) {
    return sum(sum(17 + length, from.ip().getAddress()), to.ip().getAddress());
  }

  private static int sum(int initial, byte[] bytes) {
    int sum = initial;
    for (int i = 0; i < bytes.length; i++) {
      sum += (bytes[i] & 0xff) << (i % 2 == 0 ? 8 : 0);
      sum = (sum & 0xffff) + (sum >> 16);
    }
    return sum;
  }
}
