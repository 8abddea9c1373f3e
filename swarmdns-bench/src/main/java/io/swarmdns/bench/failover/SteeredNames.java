package io.swarmdns.bench.failover;

import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// A zone in which all names use one pool. The zone is named after the pool.
public record SteeredNames(String pool, int count) {
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration POLL = Duration.ofMillis(2);

  public String origin() {
    return pool + ".test.";
  }

  private List<String> owners() {
    return IntStream.range(0, count).mapToObj(i -> "n" + i + "." + origin()).toList();
  }

  public String zoneText() {
    var text = new StringBuilder("@ 60 SOA ns1 hostmaster 1 14400 5 1209600 300\n");
    text.append("@ 60 NS ns1\nns1 60 A 192.0.2.1\n");
    owners().forEach(owner -> text.append(owner + " 30 POOL " + pool + "\n"));
    return text.toString();
  }

  /// Queries each name until the server returns exactly these addresses with a signature. The order
  /// is random, so that a group of outdated names is found early.
  ///
  /// @return the time at which the first name, or the last outdated one, was correct
  public Instant awaitServed(InetSocketAddress server, Set<String> addresses)
      throws IOException, InterruptedException {
    var owners = new ArrayList<>(owners());
    Collections.shuffle(owners);
    var correct = Instant.now();
    var deadline = correct.plus(BenchCluster.TIMEOUT);
    try (var client = new UdpClient(server, QUERY_TIMEOUT, 1)) {
      for (var owner : owners) {
        boolean isTimed = owner.equals(owners.getFirst());
        while (!serves(client, owner, addresses)) {
          if (Instant.now().isAfter(deadline)) {
            throw new IOException(
                "timed out waiting until " + server + " serves " + addresses + " at " + owner);
          }
          isTimed = true;
          Thread.sleep(POLL);
        }
        correct = isTimed ? Instant.now() : correct;
      }
    }
    return correct;
  }

  private static boolean serves(UdpClient client, String owner, Set<String> addresses)
      throws IOException {
    return AddressAnswer.query(client, owner)
        .filter(answer -> answer.isSigned() && answer.addresses().equals(addresses))
        .isPresent();
  }
}
