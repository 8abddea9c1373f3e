package io.swarmdns.server.it.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.NetworkNamespace;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// A node and a client in their own network namespaces, joined by two veth pairs. The node uses XDP
/// on `xdp0` and sockets on `plain0`. Its configuration also names devices that cannot use XDP.
final class XdpNetwork implements AutoCloseable {
  record Flow(String from, String to) {}

  static final Flow V4 = new Flow("192.0.2.2", "192.0.2.1");
  static final Flow V6 = new Flow("2001:db8:1::2", "2001:db8:1::1");
  static final Flow PLAIN_V4 = new Flow("198.51.100.2", "198.51.100.1");
  static final Flow PLAIN_V6 = new Flow("2001:db8:2::2", "2001:db8:2::1");

  /// A client behind a gateway, and the only client that is subject to rate limiting.
  static final Flow ROUTED = new Flow("203.0.113.7", V4.to());

  static final int PORT = 5400;
  static final int PROXY_PORT = 5401;
  private static final Path DROP_IN = Path.of("../swarmdns-dist/src/systemd/xdp.conf");

  final NetworkNamespace server = new NetworkNamespace();
  final NetworkNamespace client = new NetworkNamespace();
  final TestNode node;
  private final List<Process> processes = new ArrayList<>();
  private final int queues;

  XdpNetwork(Path directory, int queues) throws Exception {
    this.queues = queues;
    server.ip(
        """
        link add xdp0 %1$s type veth peer xdp0 %1$s netns %2$d
        link add plain0 type veth peer plain0 netns %2$d
        link add bridge0 type bridge
        link add port0 master bridge0 type veth peer parent0
        link add macvlan0 link parent0 type macvlan
        """
            .formatted("numrxqueues " + queues + " numtxqueues " + queues, client.id()));
    configureLinks(server, 1);
    configureLinks(client, 2);
    client.ip("address add 203.0.113.7/32 dev lo");
    server.ip("route add default via 192.0.2.2");
    node =
        new TestNode(
            "n1",
            "default",
            "127.0.0.1",
            directory.resolve("n1"),
            List.of(TestCluster.SHARED_VAULT));
    node.configure(
        """
        answers: {udp-size-max: 4096}
        rate-limit:
          nxdomain-per-second: 1
          slip: 1
          exempt: [192.0.2.0/24, 198.51.100.0/24, "2001:db8::/32"]
        """);
  }

  static void configureLinks(NetworkNamespace namespace, int host) throws Exception {
    namespace.ip(
        """
        link set xdp0 up
        link set plain0 up
        address replace 192.0.2.%1$d/24 dev xdp0
        address replace 2001:db8:1::%1$d/64 dev xdp0 nodad
        address replace 198.51.100.%1$d/24 dev plain0
        address replace 2001:db8:2::%1$d/64 dev plain0 nodad
        """
            .formatted(host));
  }

  /// Returns the capabilities of the systemd drop-in, in the syntax of setpriv.
  static String dropInCapabilities() throws IOException {
    var settings = new Properties();
    try (var reader = Files.newBufferedReader(DROP_IN)) {
      settings.load(reader);
    }
    String names = settings.getProperty("AmbientCapabilities", "");
    assertEquals(names, settings.getProperty("CapabilityBoundingSet"));
    return "-all," + names.toLowerCase(Locale.ROOT).replace("cap_", "+").replace(' ', ',');
  }

  /// Starts the node with an empty log and only these capabilities, and waits until it is ready.
  void start(String capabilities) throws Exception {
    // The node may have to read a checkout that belongs to another user.
    var command =
        new ArrayList<>(
            List.of(
                "setpriv", "--inh-caps=-all", "--bounding-set=" + capabilities + ",+dac_override"));
    command.addAll(
        JavaProgram.SWARMDNSD.command(List.of("run", "--config", node.configuration().toString())));
    var builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(node.log().toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "SWARMDNS_LISTEN_ADDRESSES",
                "0.0.0.0:%1$d,[::]:%1$d,0.0.0.0:%2$d".formatted(PORT, PROXY_PORT),
                "SWARMDNS_LISTEN_PROXY_PROTOCOL_ADDRESSES",
                "0.0.0.0:" + PROXY_PORT,
                "SWARMDNS_LISTEN_PROXY_PROTOCOL_PROXIES",
                "192.0.2.99/32",
                "SWARMDNS_LISTEN_EVENT_LOOPS",
                Integer.toString(queues),
                "SWARMDNS_LISTEN_RECEIVE_BUFFER",
                "4MiB",
                "SWARMDNS_LISTEN_XDP_INTERFACES",
                "bridge0,port0,macvlan0,xdp0"));
    processes.add(server.call(builder::start));
    awaitReady(node);
  }

  void awaitReady(TestNode starting) throws Exception {
    Poll.until(
        starting::logTail, Poll.TIMEOUT, () -> httpGet(starting, "/ready").contains(" 200 "));
  }

  void signal(String name) throws Exception {
    String command = "kill -" + name + " " + processes.getLast().pid();
    assertEquals(0, new ProcessBuilder("sh", "-c", command).start().waitFor());
  }

  void kill() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  void ctl(String commands) {
    commands.lines().forEach(command -> node.ctl(command.split(" ")).mustSucceed());
  }

  long logLines(String text) throws IOException {
    return Files.readString(node.log()).lines().filter(line -> line.contains(text)).count();
  }

  long counter(String event) throws Exception {
    String name = "swarmdns_frontend_events_total{event=\"" + event + "\"} ";
    var lines = new ArrayList<String>();
    // On a busy machine, the first request can exceed the time limit of the metrics endpoint.
    Poll.until(
        node::logTail,
        Poll.TIMEOUT,
        () ->
            lines.addAll(
                httpGet(node, "/metrics").lines().filter(line -> line.startsWith(name)).toList()));
    return (long) Double.parseDouble(lines.getFirst().substring(name.length()));
  }

  private String httpGet(TestNode from, String path) throws Exception {
    return server.call(() -> {
      try (var socket = new Socket(InetAddress.ofLiteral(from.address()), TestNode.STATUS_PORT)) {
        socket
            .getOutputStream()
            .write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      } catch (SocketException _) {
        return ""; // not listening yet
      }
    });
  }

  /// Returns a connected socket, which rejects responses from a wrong address or port.
  DatagramSocket connect(Flow flow, int port) throws Exception {
    var socket = client.call(() -> new DatagramSocket(0, InetAddress.ofLiteral(flow.from())));
    socket.connect(InetAddress.ofLiteral(flow.to()), port);
    socket.setSoTimeout((int) Poll.TIMEOUT.toMillis());
    return socket;
  }

  static byte[] exchange(DatagramSocket socket, byte[] query) throws IOException {
    socket.send(new DatagramPacket(query, query.length));
    var response = new DatagramPacket(new byte[4096], 4096);
    socket.receive(response);
    return Arrays.copyOf(response.getData(), response.getLength());
  }

  Message exchange(Flow flow, Message query) throws Exception {
    try (var socket = connect(flow, PORT)) {
      return new Message(exchange(socket, query.toWire(Message.MAXLENGTH)));
    }
  }

  /// Returns the result of a task, and asserts how much the task increases a counter.
  <T> T counting(String event, long expected, Callable<T> task) throws Exception {
    long before = counter(event);
    T result = task.call();
    assertEquals(expected, counter(event) - before, event);
    return result;
  }

  /// Sends one query, and returns how it was handled.
  Outcome probe(Flow flow) throws Exception {
    long before = counter("xdp_received");
    try (var socket = connect(flow, PORT)) {
      socket.setSoTimeout(500);
      exchange(socket, query("www", Type.A).toWire());
      return counter("xdp_received") > before ? Outcome.XDP : Outcome.SOCKET;
    } catch (SocketTimeoutException | SocketException _) {
      return counter("xdp_received") > before ? Outcome.LOST : Outcome.IGNORED;
    }
  }

  enum Outcome {
    XDP,
    SOCKET,
    LOST,
    IGNORED
  }

  void await(Flow flow, Outcome expected) throws Exception {
    Poll.until(
        () -> flow + " is " + expected + "\n" + node.logTail(),
        Poll.TIMEOUT,
        () -> probe(flow) == expected);
  }

  static Message query(String label, int type, EDNSOption... options) throws IOException {
    var query =
        Message.newQuery(
            Record.newRecord(Name.fromString(label + ".example.test."), type, DClass.IN));
    query.addRecord(new OPTRecord(4096, 0, 0, 0, options), Section.ADDITIONAL);
    return query;
  }

  static String rdata(Message response) {
    return response.getSection(Section.ANSWER).stream()
        .map(Record::rdataToString)
        .collect(Collectors.joining(" "));
  }

  @Override
  public void close() {
    kill();
    server.close();
    client.close();
  }
}
