package io.swarmdns.bench.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// The client of `scripts/soak kubernetes`. Queries every ready pod and the Service, sends UPDATEs
/// to the Service, and prints one line per result. Queries are not retried.
///
/// Standard input has one line `EVENT POD READY ADDRESS` for each change of a pod. The client stops
/// at the end of the input.
public final class PodTraffic {
  private static final Duration QUERY_INTERVAL = Duration.ofMillis(40);
  private static final Duration UPDATE_INTERVAL = Duration.ofMillis(500);
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(3);
  private static final int POD_PORT = 5353;
  private static final int SERVICE_PORT = 53;
  private static final String ADDRESS = "192.0.2.1";

  private final Map<String, InetSocketAddress> readyPods = new ConcurrentHashMap<>();
  private final InetSocketAddress service;
  private final SimpleResolver updater;
  private final List<String> zones;

  private PodTraffic(String serviceAddress, String tsigSecret, List<String> zones) {
    this.zones = zones;
    service = new InetSocketAddress(serviceAddress, SERVICE_PORT);
    updater = new SimpleResolver(service);

    updater.setTSIGKey(new TSIG(TSIG.HMAC_SHA256, "soak", tsigSecret));
  }

  /// @param args the Service's address, the secret of the TSIG key `soak`, and the zones
  public static void main(String[] args) {
    var traffic = new PodTraffic(args[0], args[1], List.of(args).subList(2, args.length));
    repeat(QUERY_INTERVAL, traffic::queryAll);
    repeat(UPDATE_INTERVAL, traffic::update);
    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
        .lines()
        .forEach(traffic::onPodEvent);
  }

  private static void repeat(Duration interval, IntConsumer action) {
    Thread.startVirtualThread(() -> {
      for (int round = 0; round < Integer.MAX_VALUE; round++) {
        action.accept(round);
        LockSupport.parkNanos(interval.toNanos());
      }
    });
  }

  private void onPodEvent(String line) {
    var fields = line.split(" ", -1);
    if (!fields[0].equals("DELETED") && fields[2].equals("True")) {
      readyPods.put(fields[1], new InetSocketAddress(fields[3], POD_PORT));
    } else {
      readyPods.remove(fields[1]);
    }
  }

  private String zone(int round) {
    return zones.get(round % zones.size()) + ".";
  }

  private void queryAll(int round) {
    var name = Name.fromConstantString("www." + zone(round));
    Thread.startVirtualThread(() -> report("service", query(service, name), name));
    readyPods.forEach((pod, address) ->
        Thread.startVirtualThread(() -> report("pod", query(address, name), name + " at " + pod)));
  }

  /// Uses a new source port for each query, as a resolver does.
  private static String query(InetSocketAddress server, Name name) {
    try (var socket = new DatagramSocket()) {
      socket.connect(server);
      socket.setSoTimeout((int) QUERY_TIMEOUT.toMillis());
      byte[] query = Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)).toWire();
      socket.send(new DatagramPacket(query, query.length));
      var packet = new DatagramPacket(new byte[512], 512);
      socket.receive(packet);
      var response = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
      boolean isCorrect =
          response.getSection(Section.ANSWER).stream()
              .anyMatch(record -> record.rdataToString().equals(ADDRESS));
      if (isCorrect) {
        return "ok";
      }
      return response.getRcode() == Rcode.SERVFAIL
          ? "lost SERVFAIL"
          : "wrong " + Rcode.string(response.getRcode());
    } catch (IOException e) {
      return "lost " + e;
    }
  }

  private void update(int round) {
    var name = Name.fromConstantString("change-" + round + "." + zone(round));
    try {
      var update = new Update(Name.fromConstantString(zone(round)));
      update.add(name, Type.A, 60, ADDRESS);
      int rcode = updater.send(update).getRcode();
      report("update", rcode == Rcode.NOERROR ? "ok" : "failed " + Rcode.string(rcode), name);
    } catch (IOException e) {
      report("update", "failed " + e, name);
    }
  }

  private static void report(String kind, String result, Object subject) {
    System.out.println(kind + " " + result + " " + subject + " " + Instant.now());
  }
}
