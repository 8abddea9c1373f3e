package io.swarmdns.transport.xdp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.transport.core.LinuxSyscalls;
import io.swarmdns.transport.core.UdpOptions;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Tests the program and the sockets against the kernel. Each test runs on a disposable thread,
/// because the thread enters a new network namespace.
@EnabledOnOs(OS.LINUX)
@Tag("slow")
final class XdpKernelTest {
  private static final Program IP = new Program("ip", "iproute2");
  private static final int CLONE_NEWNET = 0x4000_0000;
  private static final int SYS_BPF = System.getProperty("os.arch").equals("amd64") ? 321 : 280;
  private static final int PROG_TEST_RUN = 10;
  private static final int XDP_PASS = 2;
  private static final int XDP_REDIRECT = 4;
  private static final int SOL_XDP = 283;
  private static final int XDP_STATISTICS = 7;
  private static final int LOOPBACK_INDEX = 1;

  private static final int RECEIVE_FRAMES = 2048;
  private static final UdpOptions COPY_MODE = new UdpOptions(4 << 20, 4096, true, List.of(), false);
  private static final InetSocketAddress LISTENER =
      new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 53);
  private static final IpPrefix ANY = IpPrefix.parse("0.0.0.0/0");
  private static final ReturnRoutes.NextHop GATEWAY = new ReturnRoutes.NextHop(0xa, 1500, true);

  private interface LinkTask {
    void run(NetworkLink link) throws Exception;
  }

  @Test
  void framesOfOtherInterfacesGoToTheKernel() throws Exception {
    withLink(link -> {
      try (var socket = new XdpSocket(link.index(), 0, COPY_MODE)) {
        assertEquals(XDP_REDIRECT, verdictOnLoopback(LOOPBACK_INDEX, socket));
        assertEquals(XDP_PASS, verdictOnLoopback(link.index(), socket));
      }
    });
  }

  @Test
  void aReceiveQueueWithoutATransmitQueueIsNotUsed() throws Exception {
    withLink(_ -> {
      ip("link add uneven numrxqueues 3 numtxqueues 2 type veth");
      assertEquals(2, NetworkLink.read("uneven").queueCount());
    });
  }

  @Test
  void theDriverHasFramesWhileTheReceiveRingIsFull() throws Exception {
    withLink(link -> {
      try (var filter = new XdpFilter(link.index(), 1);
          var socket = new XdpSocket(link.index(), 0, COPY_MODE);
          var client = new DatagramSocket()) {
        assertFalse(socket.isZeroCopy());
        filter.setSocket(0, socket.fd().intValue());
        filter.setRoutes(Map.of(ANY, GATEWAY));
        filter.setListeners(Map.of(LISTENER, link.mac()));
        Poll.until(() -> {
          for (int i = 0; i <= RECEIVE_FRAMES; i++) {
            client.send(new DatagramPacket(new byte[12], 12, LISTENER));
          }
          return socket.drops() > 0;
        });
        assertEquals(0, dropsForLackOfFrames(socket));
        assertEquals(
            RECEIVE_FRAMES,
            socket.receive(new long[2 * RECEIVE_FRAMES], new int[2 * RECEIVE_FRAMES]));
      }
    });
  }

  /// Runs a task with a veth device that receives the datagrams for [#LISTENER].
  private static void withLink(LinkTask task) throws Exception {
    IP.assumeInstalled();
    Epoll.ensureAvailability(); // loads the native code that closes an XdpSocket
    try (var thread = Executors.newSingleThreadExecutor()) {
      int result = thread.submit(() -> LinuxSyscalls.attempt("unshare", CLONE_NEWNET)).get();
      assumeTrue(result == 0, "creating a network namespace requires root");
      thread
          .submit(() -> {
            ip("link add server address 02:00:00:00:00:01 up type veth peer client");
            ip("link set client up");
            ip("address add 192.0.2.2/24 dev client");
            ip("neighbor add 192.0.2.1 lladdr 02:00:00:00:00:01 dev client");
            task.run(NetworkLink.read("server"));
            return true;
          })
          .get();
    }
  }

  private static void ip(String arguments) throws Exception {
    var process =
        new ProcessBuilder((IP.path() + " " + arguments).split(" "))
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  /// Returns the result of an interface's program for a query. In a test run, the kernel presents
  /// the query as a frame of the loopback interface.
  private static int verdictOnLoopback(int interfaceIndex, XdpSocket socket) throws IOException {
    int listeners =
        map(Bpf.MapType.HASH, XdpProgram.listenerKey(LISTENER), XdpProgram.listenerValue(0));
    int routes =
        map(Bpf.MapType.LPM_TRIE, XdpProgram.routeKey(ANY), XdpProgram.routeValue(GATEWAY));
    byte[] descriptor = Struct.buffer(Integer.BYTES).putInt(socket.fd().intValue()).array();
    int sockets = map(Bpf.MapType.XSKMAP, new byte[Integer.BYTES], descriptor);
    int program = Bpf.loadProgram(XdpProgram.assemble(interfaceIndex, listeners, routes, sockets));
    try (var request = new Struct(64)) {
      byte[] frame = queryFrame();
      request.fields.putInt(program).putInt(0).putInt(frame.length).putInt(0);
      request.putPointer(frame);
      LinuxSyscalls.require(
          "running the program", "syscall", SYS_BPF, PROG_TEST_RUN, request.address, request.size);
      return request.fields.getInt(Integer.BYTES);
    } finally {
      List.of(program, listeners, routes, sockets)
          .forEach(fd -> LinuxSyscalls.attempt("close", fd));
    }
  }

  private static int map(Bpf.MapType type, byte[] key, byte[] value) throws IOException {
    int map = Bpf.createMap(type, key.length, value.length, 1);
    Bpf.put(map, key, value);
    return map;
  }

  private static byte[] queryFrame() {
    return ByteBuffer.allocate(64)
        .putShort(UdpFrame.ETHER_TYPE_AT, (short) UdpFrame.ETHER_TYPE_V4)
        .put(UdpFrame.IP_AT, (byte) UdpFrame.V4_WITHOUT_OPTIONS)
        .put(UdpFrame.V4_PROTOCOL_AT, (byte) UdpFrame.PROTOCOL_UDP)
        .put(UdpFrame.V4_SOURCE_AT + 4, LISTENER.getAddress().getAddress())
        .putShort(UdpFrame.V4_SOURCE_AT + 10, (short) LISTENER.getPort())
        .array();
  }

  /// Returns `rx_dropped` of `struct xdp_statistics`, which excludes drops at a full receive ring.
  private static long dropsForLackOfFrames(XdpSocket socket) throws IOException {
    try (var value = new Struct(48);
        var size = new Struct(Integer.BYTES)) {
      size.fields.putInt(value.size);
      int fd = socket.fd().intValue();
      LinuxSyscalls.require(
          "statistics", "getsockopt", fd, SOL_XDP, XDP_STATISTICS, value.address, size.address);
      return value.fields.getLong(0);
    }
  }
}
