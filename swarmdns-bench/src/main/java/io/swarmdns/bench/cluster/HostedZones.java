package io.swarmdns.bench.cluster;

import io.swarmdns.proto.Wait;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Generated zones modelled on a hosting provider's data, identical on every run. Each host has an
/// A, AAAA, MX and TXT record.
///
/// @param count the number of zones
/// @param records the approximate number of records per zone
public record HostedZones(int count, int records) {
  private static final int ZONES_PER_EDIT = 50;
  private static final int CONCURRENT_EDITS = 50;
  private static final int RECORDS_PER_HOST = 4;
  private static final int APEX_RECORDS = 4;
  private static final int QUERY_BATCH_SIZE = 2_000;
  private static final int ADDRESS_BYTES = 4;
  private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(300);

  public String origin(int zone) {
    return "z" + zone + ".hosted.test.";
  }

  public List<String> origins() {
    return IntStream.range(0, count).mapToObj(this::origin).toList();
  }

  /// Returns a zone's contents in zone-file format, without an `$ORIGIN` line.
  ///
  /// @param edited the number of times that the first host's address has been changed
  public String text(int zone, int edited) {
    var random = new SplittableRandom(zone);
    var text = new StringBuilder(records * 40);
    text.append("@ 3600 SOA ns1 hostmaster ").append(1 + edited);
    text.append(" 14400 3600 1209600 300\n@ 3600 NS ns1\n@ 3600 NS ns2.hosted.example.\n");
    text.append("ns1 3600 A 192.0.2.1\n");
    for (int host = 0; host < (records - APEX_RECORDS) / RECORDS_PER_HOST; host++) {
      int number = random.nextInt(1 << 24);
      String owner = "h" + host + " 3600 ";
      text.append(owner).append("A ").append(dotted(host == 0 ? address(zone, edited) : number));
      text.append('\n').append(owner).append("AAAA 2001:db8::");
      text.append(Integer.toHexString(number >>> 16)).append(':');
      text.append(Integer.toHexString(number & 0xffff)).append('\n');
      text.append(owner).append("MX 10 h").append(host / 2).append('\n');
      text.append(owner).append("TXT \"v=spf1 a mx -all\"\n");
    }
    return text.toString();
  }

  /// Returns the low 24 bits of the IPv4 address of the first host, `h0`.
  private static int address(int zone, int edited) {
    return zone * 16 + edited & 0xffffff;
  }

  private static String dotted(int number) {
    return "10." + (number >>> 16 & 255) + "." + (number >>> 8 & 255) + "." + (number & 255);
  }

  /// Creates all zones in the cluster.
  public void create(BenchCluster cluster) throws IOException, InterruptedException {
    for (int from = 0; from < count; from += ZONES_PER_EDIT) {
      var texts = new LinkedHashMap<String, String>();
      for (int zone = from; zone < Math.min(from + ZONES_PER_EDIT, count); zone++) {
        texts.put(origin(zone), text(zone, 0));
      }
      cluster.edit(RecordEdits.create(texts));
    }
  }

  /// Changes the first host's address in each of the given zones, with many concurrent edits.
  ///
  /// @return the log index of the last edit
  public long edit(BenchNode node, List<Integer> zones) throws IOException, InterruptedException {
    long lastIndex = 0;
    for (int from = 0; from < zones.size(); from += CONCURRENT_EDITS) {
      var edits = new ArrayList<Future<AttemptResult.Done>>();
      try (var writers = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int zone : zones.subList(from, Math.min(from + CONCURRENT_EDITS, zones.size()))) {
          var client = new RetryingClient(List.of(node.admin()), BenchCluster.TIMEOUT);
          var edit = RecordEdits.address(origin(zone), "h0", address(zone, 1), Wait.COMMITTED);
          edits.add(writers.submit(() -> client.submit(edit)));
        }
      }
      for (var edit : edits) {
        if (edit.state() != Future.State.SUCCESS) {
          throw new IOException("changing a host's address failed", edit.exceptionNow());
        }
        lastIndex = Math.max(lastIndex, edit.resultNow().index());
      }
    }
    return lastIndex;
  }

  /// Writes all zone files into the directory.
  public void write(Path directory) throws IOException {
    for (int zone = 0; zone < count; zone++) {
      write(directory, zone, 0);
    }
  }

  /// Writes one zone's file into the directory.
  public void write(Path directory, int zone, int edited) throws IOException {
    Files.writeString(directory.resolve(origin(zone) + "zone"), text(zone, edited));
  }

  /// Queries the first host of each given zone, and returns the number of answers that contain the
  /// original, unedited address.
  public int answered(InetSocketAddress server, List<Integer> zones) throws IOException {
    int right = 0;
    try (var client = new UdpClient(server, ANSWER_TIMEOUT, 1)) {
      for (int from = 0; from < zones.size(); from += QUERY_BATCH_SIZE) {
        var queried = zones.subList(from, Math.min(from + QUERY_BATCH_SIZE, zones.size()));
        var answers = client.query(queried.stream().map(this::question).toList());
        for (int i = 0; i < queried.size(); i++) {
          byte[] answer = answers.get(i).orElse(new byte[ADDRESS_BYTES]);
          byte[] address = Arrays.copyOfRange(answer, answer.length - 4, answer.length);
          right +=
              ByteBuffer.wrap(address).getInt() == (10 << 24 | address(queried.get(i), 0)) ? 1 : 0;
        }
      }
    } catch (PortUnreachableException e) {
      return 0; // the server is not listening yet
    }
    return right;
  }

  /// Returns a query without EDNS, so that the response ends with the address.
  private byte[] question(int zone) {
    return new BenchQuery("h0." + origin(zone), BenchQuery.A).message();
  }

  /// Returns the indexes of `wanted` evenly spaced zones.
  public List<Integer> sample(int wanted) {
    var some = new ArrayList<Integer>();
    for (int i = 0; i < wanted; i++) {
      some.add((int) ((long) i * count / wanted));
    }
    return some;
  }
}
