package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.config.Configuration;
import io.swarmdns.testkit.hostile.MalformedPackets;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.memory.Region;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Message;

/// Sends malformed and random packets to a running node, half over UDP and half over TCP. Also
/// opens connections that send nothing, send a partial message, or never read. The node must keep
/// answering valid queries and must not leak memory.
///
/// Set `-Dhostile.packets=1000000` for a longer run, as `scripts/soak hostile` does.
@Tag("slow")
final class HostileTrafficTest {
  private static final int PACKETS = Integer.getInteger("hostile.packets", 20_000);
  private static final int WARM_UP_PART = 4;
  private static final int PACKETS_PER_BAD = 250;
  private static final int BAD_CONNECTIONS_AT_ONCE = 400;
  private static final int PACKETS_PER_CONNECTION = 200;
  private static final int LAST_ID = 0xffff;

  /// Long enough to distinguish a lost query from a late response. `scripts/bench hostile` measures
  /// the latency.
  private static final int ANSWER_TIMEOUT_MILLIS = 30_000;

  private static final int PORT = 25_431;
  private static final int BURST = 32;
  private static final long PROBE_PAUSE_NANOS = 2_000_000;
  private static final int UDP_MAX = 1232;
  private static final int PLAIN_UDP_MAX = 512;
  private static final long GROWTH_MAX_BYTES = 32 << 20;

  /// The limit is high because most of the growth is free heap that the garbage collector does not
  /// return to the operating system.
  private static final long RESIDENT_GROWTH_MAX_BYTES = 384 << 20;

  private static final InetSocketAddress NODE =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT);

  private static final String ZONE =
      """
      $TTL 300
      @ SOA ns h 1 3600 600 86400 300
      @ NS ns
      ns A 192.0.2.1
      www A 192.0.2.2
      *.w TXT x
      d DNAME www
      s NS ns.s
      ns.s A 192.0.2.3
      """
          + largeRRset();

  /// Returns an RRset that is too large for any UDP response.
  private static String largeRRset() {
    var text = new StringBuilder();
    for (int i = 0; i < 60; i++) {
      text.append("big TXT \"%03d%s\"\n".formatted(i, "x".repeat(200)));
    }
    return text.toString();
  }

  /// A valid query for `www.a.test A` with EDNS and message ID 0.
  private static final byte[] GOOD = {
    0,
    0,
    1,
    0,
    0,
    1,
    0,
    0,
    0,
    0,
    0,
    1,
    3,
    'w',
    'w',
    'w',
    1,
    'a',
    4,
    't',
    'e',
    's',
    't',
    0,
    0,
    1,
    0,
    1,
    0,
    0,
    41,
    4,
    (byte) 0xd0,
    0,
    0,
    (byte) 0x80,
    0,
    0,
    12,
    0,
    10,
    0,
    8,
    1,
    2,
    3,
    4,
    5,
    6,
    7,
    8
  };

  // Offsets in GOOD.
  private static final int TYPE_AT = 25;
  private static final int QUESTION_END = 28;
  private static final int OPT_SIZE_AT = 31;

  @TempDir private Path directory;
  private final long seed = Long.getLong("tests.seed", 1);
  private final SplittableRandom random = new SplittableRandom(seed);
  private final MalformedPackets packets = new MalformedPackets(random);
  private final AtomicInteger probes = new AtomicInteger();
  private final AtomicInteger failedProbes = new AtomicInteger();

  /// Prevents a full garbage collection during a probe, because the pause can exceed the idle
  /// timeout of the probe's connection.
  private final Object fullCollection = new Object();

  private Node start() throws Exception {
    Path zones = Files.createDirectory(directory.resolve("zones"));
    Files.writeString(zones.resolve("a.test.zone"), ZONE);
    Path file = directory.resolve("swarmdns.yaml");
    Files.writeString(
        file,
        """
        listen: {addresses: ['127.0.0.1:%d'], event-loops: 1}
        metrics: {enabled: false}
        tcp: {connections-per-client-max: 10000, idle-timeout: 1s}
        """
            .formatted(PORT));
    var node = new Node(Configuration.read(file, Map.of()));
    node.start();
    return node;
  }

  /// Returns a corrupted query or, one time in ten, random bytes.
  private byte[] packet(int id) {
    byte[] packet =
        random.nextInt(10) == 0 ? packets.noise() : packets.damaged(query(random.nextInt(4)));
    if (packet.length >= 2) {
      packet[0] = (byte) (id >> 8);
      packet[1] = (byte) id;
    }
    return packet;
  }

  /// Returns a valid query. Kind 0 is [#GOOD]. The other kinds query the large RRset: kind 1 with
  /// EDNS, kind 2 with a smaller UDP payload size, and kind 3 without EDNS.
  private static byte[] query(int kind) {
    byte[] query = GOOD.clone();
    if (kind > 0) {
      query[13] = 'b';
      query[14] = 'i';
      query[15] = 'g';
      query[TYPE_AT] = 16;
    }
    if (kind == 2) {
      query[OPT_SIZE_AT] = 3;
    }
    if (kind == 3) {
      query[11] = 0;
      return Arrays.copyOf(query, QUESTION_END);
    }
    return query;
  }

  /// Returns whether the node must not respond to the packet, because the packet is a response or
  /// has an incomplete header (RFC 1035 §4.1.1).
  private static boolean mustStayUnanswered(byte[] packet) {
    return packet.length < 12 || packet[2] < 0;
  }

  /// Returns the maximum size of a UDP response to the packet (RFC 6891 §6.2.3), or the node's own
  /// limit if the packet cannot be parsed.
  private static int longestAnswer(byte[] packet) {
    try {
      var message = new Message(packet);
      var opt = message.getOPT();
      return opt == null ? PLAIN_UDP_MAX : Math.clamp(opt.getPayloadSize(), PLAIN_UDP_MAX, UDP_MAX);
    } catch (IOException | RuntimeException _) {
      return UDP_MAX;
    }
  }

  @Test
  void malformedPacketsAreHandledCorrectlyAndDoNotAffectOtherClients() throws Exception {
    try (var _ = start()) {
      var over = new AtomicBoolean();
      var prober = Thread.ofPlatform().start(() -> probeUntil(over));
      // lets buffers and compiled code reach their final size
      sendHostileTraffic(PACKETS / WARM_UP_PART);
      long zones = Region.bytesInUse();
      long heapBefore = heapBytes();
      long directBefore = directBytes();
      long residentBefore = residentBytes();
      sendHostileTraffic(PACKETS);
      long heapGrowth = heapBytes() - heapBefore;
      long directGrowth = directBytes() - directBefore;
      long residentGrowth = residentBytes() - residentBefore;
      over.set(true);
      prober.join();
      assertTrue(probes.get() > 100, "only " + probes + " probes were sent");
      assertEquals(0, failedProbes.get(), "failed probes out of " + probes + ", seed " + seed);
      assertEquals(zones, Region.bytesInUse());
      assertTrue(
          heapGrowth < GROWTH_MAX_BYTES, "the heap grew by " + heapGrowth + " bytes, seed " + seed);
      assertTrue(
          directGrowth < GROWTH_MAX_BYTES,
          "direct buffers grew by " + directGrowth + " bytes, seed " + seed);
      assertTrue(
          residentGrowth < RESIDENT_GROWTH_MAX_BYTES,
          "resident memory grew by " + residentGrowth + " bytes, seed " + seed);
      assertTrue(probe(), "the node must still answer queries");
    }
  }

  private void sendHostileTraffic(int packets) throws IOException {
    floodByUdp(packets / 2);
    floodByTcp(packets / 2);
    for (int opened = 0; opened < packets / PACKETS_PER_BAD; opened += BAD_CONNECTIONS_AT_ONCE) {
      misbehave();
    }
  }

  private void probeUntil(AtomicBoolean over) {
    while (!over.get()) {
      probes.incrementAndGet();
      synchronized (fullCollection) {
        failedProbes.addAndGet(probe() && probeByTcp() ? 0 : 1);
      }
      LockSupport.parkNanos(PROBE_PAUSE_NANOS);
    }
  }

  /// Returns whether a valid UDP query receives the expected answer.
  private static boolean probe() {
    try (var socket = new java.net.DatagramSocket()) {
      socket.connect(NODE);
      socket.setSoTimeout(ANSWER_TIMEOUT_MILLIS);
      socket.send(new java.net.DatagramPacket(GOOD, GOOD.length));
      var answer = new java.net.DatagramPacket(new byte[1500], 1500);
      socket.receive(answer);
      byte[] bytes = answer.getData();

      return bytes[2] == (byte) 0x85 && bytes[3] == 0 && bytes[7] == 1;
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean probeByTcp() {
    try (var socket = new Socket(NODE.getAddress(), NODE.getPort())) {
      socket.setSoTimeout(ANSWER_TIMEOUT_MILLIS);
      socket.getOutputStream().write(framed(GOOD));
      byte[] answer = receive(new DataInputStream(socket.getInputStream()));
      return answer[3] == 0 && answer[7] == 1;
    } catch (IOException e) {
      return false;
    }
  }

  /// Sends the packets through two sockets. One socket sends only packets that must not be
  /// answered, so it must never receive a datagram.
  private void floodByUdp(int packets) throws IOException {
    int[] longest = new int[0x10000];
    try (var asking = open();
        var mute = open()) {
      for (int sent = 0; sent < packets; sent++) {
        int id = sent & 0xffff;
        byte[] packet = packet(id);
        if (mustStayUnanswered(packet)) {
          mute.write(ByteBuffer.wrap(packet));
        } else {
          longest[id] = longestAnswer(packet);
          asking.write(ByteBuffer.wrap(packet));
        }
        if (sent % BURST == 0) {
          // Waiting for an answer keeps the socket buffer from overflowing on a busy machine.
          assertTrue(probe(), "no answer during the flood, seed " + seed);
          checkAnswers(asking, longest);
        }
      }
      assertTrue(probe(), "no answer after the flood, seed " + seed);
      checkAnswers(asking, longest);
      var nothing = ByteBuffer.allocate(1500);
      mute.read(nothing);
      assertEquals(
          0,
          nothing.position(),
          "the node responded to a packet that it must ignore, seed " + seed);
    }
  }

  private static DatagramChannel open() throws IOException {
    var channel = DatagramChannel.open();
    channel.connect(NODE);
    channel.configureBlocking(false);
    return channel;
  }

  private void checkAnswers(DatagramChannel channel, int[] longest) throws IOException {
    var answer = ByteBuffer.allocate(65_536);
    for (; channel.read(answer) > 0; answer.clear()) {
      answer.flip();
      int length = answer.remaining();
      assertTrue(length >= 12, "the response has only " + length + " bytes, seed " + seed);
      assertTrue(answer.get(2) < 0, "the QR bit is not set, seed " + seed);
      int max = longest[answer.getShort(0) & 0xffff];
      assertTrue(
          length <= max,
          "the UDP response has " + length + " bytes, but the limit is " + max + ", seed " + seed);
    }
  }

  private void floodByTcp(int packets) throws IOException {
    for (int sent = 0; sent < packets; sent += PACKETS_PER_CONNECTION) {
      pipeline();
    }
  }

  /// Sends malformed packets and then a valid query on one TCP connection, and checks every
  /// response that arrives before the response to the valid query.
  private void pipeline() throws IOException {
    var answerable = new BitSet();
    var out = new ByteArrayOutputStream();
    for (int id = 0; id < PACKETS_PER_CONNECTION; id++) {
      byte[] packet = packet(id);
      if (packet.length >= 12) { // a shorter packet makes the node close the connection
        answerable.set(id, !mustStayUnanswered(packet));
        out.write(framed(packet));
      }
    }
    byte[] last = GOOD.clone();
    last[0] = (byte) (LAST_ID >> 8);
    last[1] = (byte) LAST_ID;
    out.write(framed(last));
    try (var socket = new Socket(NODE.getAddress(), NODE.getPort())) {
      socket.setSoTimeout(ANSWER_TIMEOUT_MILLIS);
      socket.getOutputStream().write(out.toByteArray());
      var in = new DataInputStream(socket.getInputStream());
      for (int id = receivedId(in); id != LAST_ID; id = receivedId(in)) {
        assertTrue(
            answerable.get(id),
            "the node responded to a response, or twice to one query, seed " + seed);
        answerable.clear(id);
      }
    }
  }

  private static int receivedId(DataInputStream in) throws IOException {
    byte[] answer = receive(in);
    assertTrue(
        answer.length >= 12 && answer[2] < 0, "the message is too short, or its QR bit is not set");
    return (answer[0] & 0xff) << 8 | answer[1] & 0xff;
  }

  private static byte[] receive(DataInputStream in) throws IOException {
    byte[] message = new byte[in.readUnsignedShort()];
    in.readFully(message);
    return message;
  }

  private static byte[] framed(byte[] message) {
    return ByteBuffer.allocate(2 + message.length)
        .putShort((short) message.length)
        .put(message)
        .array();
  }

  /// Opens connections that send nothing, send a partial message, send random bytes, or never read.
  /// The node must close all of them.
  private void misbehave() throws IOException {
    List<SocketChannel> open = new ArrayList<>();
    try {
      for (int i = 0; i < BAD_CONNECTIONS_AT_ONCE; i++) {
        var channel = SocketChannel.open(NODE);
        channel.configureBlocking(false);
        open.add(channel);
        misbehave(channel, i % 4);
      }
      for (var channel : open) {
        Poll.until("the node closes the connection, seed " + seed, () -> isClosed(channel));
      }
    } finally {
      for (var channel : open) {
        channel.close();
      }
    }
  }

  private void misbehave(SocketChannel channel, int kind) throws IOException {
    switch (kind) {
      case 0 -> {} // never sends
      case 1 -> channel.write(ByteBuffer.wrap(new byte[] {0, 100, 1, 2, 3}));
      case 2 -> channel.write(ByteBuffer.wrap(packets.noise()));
      default -> neverRead(channel);
    }
  }

  /// Sends queries without reading the responses, until the send buffer is full.
  private static void neverRead(SocketChannel channel) {
    byte[] query = framed(query(1));
    try {
      for (int n = 0; n < 2000 && channel.write(ByteBuffer.wrap(query)) == query.length; n++) {}
    } catch (IOException _) {
      // The node has already closed the connection.
    }
  }

  private static boolean isClosed(SocketChannel channel) {
    try {
      var ignored = ByteBuffer.allocate(65_536);
      int read = channel.read(ignored);
      while (read > 0) {
        ignored.clear();
        read = channel.read(ignored);
      }
      return read < 0;
    } catch (IOException _) {
      return true; // connection reset
    }
  }

  /// Returns the heap usage after a full garbage collection.
  private long heapBytes() {
    synchronized (fullCollection) {
      System.gc();
    }
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  /// Returns the size of all direct buffers, from which the buffers of connections are allocated.
  private static long directBytes() {
    return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
        .filter(pool -> pool.getName().equals("direct"))
        .mapToLong(BufferPoolMXBean::getMemoryUsed)
        .sum();
  }

  private static long residentBytes() throws IOException {
    return 1024
        * Files.readAllLines(Path.of("/proc/self/status")).stream()
            .filter(line -> line.startsWith("VmRSS:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
            .findFirst()
            .orElseThrow();
  }
}
