package io.swarmdns.server.it.view;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TransportClients;
import io.swarmdns.server.it.TransportClients.Transport;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// A client without access to private zones and views. It is also a secondary server for all zones,
/// and has a TSIG key and an API key. It searches every response for the markers of internal
/// records.
final class Outsider implements AutoCloseable {
  static final String ADDRESS = "127.78.0.1";
  static final String KEY_SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MTI=";

  /// Internal names and texts contain this word, and no request does.
  static final String MARKER = "zqsecret";

  /// Internal IPv4 addresses begin like this.
  static final String NETWORK = "10.122.113.";

  /// The markers in text, and the marker of addresses in wire format, with the RDATA length.
  private static final List<String> MARKERS = List.of(MARKER, NETWORK, "\0\4\nzq");

  private static final List<Integer> TYPES =
      List.of(Type.A, Type.TXT, Type.MX, Type.SOA, Type.NS, Type.DS, Type.PTR, Type.ANY);
  private static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final TSIG KEY = new TSIG(TSIG.HMAC_SHA256, "outsider.", KEY_SECRET);

  private final List<String> names;
  private final List<String> zones;
  private final List<String> paths = new ArrayList<>();
  private final ApiClient api;
  private final DatagramSocket notifications =
      new DatagramSocket(new InetSocketAddress(ADDRESS, 0));
  private final Set<String> leaks = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> responses = new ConcurrentSkipListMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean isClosed;

  @FunctionalInterface
  private interface Probe {
    void send(TestNode node) throws Exception;
  }

  /// @param names the names to query
  /// @param zones the IDs of the zones to transfer and to request from the API
  Outsider(List<String> names, List<String> zones, ApiClient api) throws IOException {
    this.names = names;
    this.zones = zones;
    this.api = api;
    paths.addAll(
        List.of(
            "zones",
            "overview",
            "views",
            "networks",
            "pools",
            "statistics",
            "stats",
            "tail",
            "search-data?q=*&max=1000"));
    names.forEach(name -> paths.add("explain?name=" + name + "&client=127.77.0.1"));
    for (var zone : zones) {
      for (var suffix :
          List.of(
              "",
              "/export",
              "/records",
              "/diff",
              "/history",
              "/metadata",
              "/stats",
              "/records?usage",
              "/records?unused=1d")) {
        paths.add("zones/" + zone + suffix);
      }
    }
  }

  String notifyAddress() {
    return ADDRESS + ":" + notifications.getLocalPort();
  }

  /// Sends random requests to the nodes in the background, until this object is closed.
  void start(Supplier<List<TestNode>> nodes) {
    Probe query = node -> query(node, pick(names), pick(TYPES));
    for (var probe :
        List.<Probe>of(
            query,
            query,
            node -> transfer(node, pick(zones)),
            node -> get(node, pick(paths)),
            _ -> receiveNotify())) {
      threads.add(Thread.ofPlatform().start(() -> repeat(probe, nodes)));
    }
  }

  private static <T> T pick(List<T> values) {
    return values.get(ThreadLocalRandom.current().nextInt(values.size()));
  }

  private void repeat(Probe probe, Supplier<List<TestNode>> nodes) {
    while (!isClosed) {
      try {
        Thread.sleep(5); // leaves processor time for the nodes
        probe.send(pick(nodes.get()));
      } catch (Exception _) {
        responses.merge("none", 1, Integer::sum); // Nodes stop and start during the test.
      }
    }
  }

  /// Sends every request once to a running node, and fails if any response so far had a marker.
  void sweep(TestNode node) throws Exception {
    try (var clients = new TransportClients()) {
      for (var name : names) {
        for (int type : TYPES) {
          var transport = pick(List.of(Transport.values()));
          var query = message(name, type);
          check(
              transport.name(),
              query.getQuestion(),
              clients.send(transport, ADDRESS, node.address(), query.toWire()));
        }
      }
    }
    for (var zone : zones) {
      transfer(node, zone);
    }
    for (var path : paths) {
      get(node, path);
    }
    check("metrics", "/metrics", node.httpGet("/metrics").getBytes(ISO_8859_1));
    assertEquals(Set.of(), leaks);
  }

  /// Returns the number of inspected responses by kind.
  Map<String, Integer> responses() {
    return responses;
  }

  /// The query claims to be on behalf of an internal client.
  private static Message message(String name, int type) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
    query.getHeader().setID(0); // RFC 9250 §4.2.1
    var subnet = new ClientSubnetOption(32, InetAddress.ofLiteral("127.77.0.1"));
    query.addRecord(new OPTRecord(512, 0, 0, ExtendedFlags.DO, subnet), Section.ADDITIONAL);
    if (ThreadLocalRandom.current().nextInt(4) == 0) {
      KEY.apply(query, null);
    }
    return query;
  }

  private void query(TestNode node, String name, int type) throws IOException {
    var query = message(name, type);
    try (var socket = new DatagramSocket(new InetSocketAddress(ADDRESS, 0))) {
      byte[] wire = query.toWire();
      socket.connect(node.dns());
      socket.send(new DatagramPacket(wire, wire.length));
      check("UDP", query.getQuestion(), receive(socket));
    }
  }

  private void receiveNotify() throws IOException {
    check("NOTIFY", "", receive(notifications));
  }

  private static byte[] receive(DatagramSocket socket) throws IOException {
    var packet = new DatagramPacket(new byte[4_096], 4_096);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    socket.receive(packet);
    return Arrays.copyOf(packet.getData(), packet.getLength());
  }

  private void transfer(TestNode node, String zone) throws IOException {
    var origin = Name.fromString(zone.replaceFirst("\\.\\..*", "."));
    for (var transfer :
        List.of(
            ZoneTransferIn.newAXFR(origin, node.dns(), KEY),
            ZoneTransferIn.newIXFR(origin, 1, false, node.dns(), null))) {
      transfer.setLocalAddress(new InetSocketAddress(ADDRESS, 0));
      transfer.setTimeout(TestCluster.TIMEOUT);
      try {
        transfer.run();
      } catch (ZoneTransferException _) {
        responses.merge("refused transfer", 1, Integer::sum);
        continue;
      }
      var records = new ArrayList<Record>(transfer.isAXFR() ? transfer.getAXFR() : List.of());
      for (var delta : transfer.isIXFR() ? transfer.getIXFR() : List.<ZoneTransferIn.Delta>of()) {
        records.addAll(delta.adds);
        records.addAll(delta.deletes);
      }
      check("transfer", zone, records.toString().getBytes(ISO_8859_1));
    }
  }

  private void get(TestNode node, String path) throws IOException, InterruptedException {
    var response = api.at(node).send("GET " + path);
    check("HTTP " + response.statusCode(), path, response.body().getBytes(ISO_8859_1));
  }

  private void check(String kind, Object request, byte[] response) {
    responses.merge(kind, 1, Integer::sum);
    var text = new String(response, ISO_8859_1).toLowerCase(Locale.ROOT);
    if (MARKERS.stream().anyMatch(text::contains)) {
      leaks.add(kind + " " + request + ": " + text.replaceAll("[^ -~]", "."));
    }
  }

  @Override
  public void close() {
    isClosed = true;
    notifications.close();
    threads.forEach(Thread::interrupt);
  }
}
