package io.swarmdns.bench.membership;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.change.CommitBench;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.cluster.NodeEditWriters;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.Wait;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the restart of a single node that has a large zone and many edits after its last
/// snapshot. The node is restarted twice: after `kill -9` and after a clean shutdown. Reports the
/// time until the first correct answer, the number of incorrect answers before that, and the time
/// until the node is READY. Then measures the same for a member of a three-node cluster.
@Command(
    name = "start",
    description =
        "Measures the time from a node's start to its first"
            + " correct answer and to the READY state.",
    footer = "%nExample:%n  scripts/bench start --quick")
public final class StartBench extends ClusterBenchCommand {
  private static final String LARGE = "large.test.";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration ANSWER_MAX = Duration.ofMillis(50);
  private static final int WRITERS = 64;
  private static final int MEMBER_RESTARTS = 5;
  private static final double EDITING_SECONDS = 0.5;
  private static final long NO_RESPONSE = -1;
  private static final long NO_SERIAL = -2;

  @Option(names = "--quick", description = "use 100,000 records and 1,500 changes")
  boolean quick;

  @Option(names = "--records", description = "number of records in the zone; default: 1000000")
  int records = -1;

  @Option(
      names = "--edits",
      description = "number of changes after the last snapshot; default: 15000")
  int edits = -1;

  /// @param firstSeconds the time from the start to the first correct answer
  /// @param wrong the number of incorrect answers before the first correct one
  private record Started(double firstSeconds, double readySeconds, int wrong) {}

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    int size = records >= 0 ? records : quick ? 100_000 : 1_000_000;
    int behind = edits >= 0 ? edits : quick ? 1_500 : 15_000;
    Path home = bench.freshDirectory("start");
    try (var cluster = createCluster(home, 1)) {
      var node = cluster.node(0);
      Path file = home.resolve("large.zone");
      CommitBench.writeLarge(file, size);
      node.admin().importZone(LARGE, file);
      Files.delete(file);
      long made = editPastSnapshot(node, behind);
      int serial = serial(node);
      node.kill();
      print("killed", size, made, start(node, serial));
      serial = serial(node);
      node.stop();
      print("stopped", size, 0, start(node, serial));
    }
    measureMember();
    return 0;
  }

  /// Restarts a follower of three nodes that hold one small zone, and prints the median.
  private void measureMember() throws IOException, InterruptedException, StatusException {
    try (var cluster = createCluster(bench.freshDirectory("start-member"), 3)) {
      cluster.edit(RecordEdits.create(LARGE));
      var first = new Measurements();
      var ready = new Measurements();
      int wrong = 0;
      for (int i = 0; i < MEMBER_RESTARTS; i++) {
        cluster.awaitHealthy();
        cluster.awaitEqual(LARGE);
        var node = cluster.nodesExcept(cluster.leader().orElseThrow()).getFirst();
        int serial = serial(node);
        node.stop();
        var started = start(node, serial);
        first.add(started.firstSeconds);
        ready.add(started.readySeconds);
        wrong += started.wrong;
      }
      printResult("member", new Started(first.median(), ready.median(), wrong));
    }
  }

  /// Edits the zone until the node writes a new snapshot, and then makes at least `behind` more
  /// edits.
  ///
  /// @return the approximate number of edits after the snapshot
  private static long editPastSnapshot(BenchNode node, int behind)
      throws IOException, InterruptedException {
    try (var writers = new NodeEditWriters(node, LARGE, WRITERS, Wait.COMMITTED)) {
      var covered = newestSnapshot(node);
      while (newestSnapshot(node).equals(covered)) {
        var unused = ClosedLoop.run(writers.writers(), EDITING_SECONDS);
      }
      long made = 0;
      while (made < behind) {
        made += ClosedLoop.run(writers.writers(), EDITING_SECONDS).edits();
      }
      return made;
    }
  }

  /// Returns the path of the node's newest snapshot, or an empty string if there is none.
  private static String newestSnapshot(BenchNode node) throws IOException {
    try (var files = Files.walk(node.home().data())) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("snapshot."))
          .max((one, other) ->
              Long.compare(one.toFile().lastModified(), other.toFile().lastModified()))
          .map(Path::toString)
          .orElse("");
    }
  }

  private static int serial(BenchNode node) throws StatusException {
    return node.admin().zone(LARGE).getSerial();
  }

  private static Started start(BenchNode node, int serial)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    node.start();
    int wrong = 0;
    while (true) {
      var answer = querySerial(node);
      if (answer == serial) {
        break;
      }
      wrong += answer == NO_RESPONSE ? 0 : 1;
      if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
        throw new IOException(
            "timed out waiting for a correct answer after the restart; end of the node's log:\n"
                + node.logTail());
      }
      Thread.sleep(2);
    }
    double first = (System.nanoTime() - startNanos) / 1e9;
    Await.until("the restarted node is ready", TIMEOUT, node::isReady);
    return new Started(first, (System.nanoTime() - startNanos) / 1e9, wrong);
  }

  /// Queries the zone's serial. Returns [#NO_RESPONSE] if the node does not respond, and
  /// [#NO_SERIAL] if the response has no SOA record in its answer section.
  private static long querySerial(BenchNode node) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(LARGE), Type.SOA, DClass.IN));
    try (var client = new UdpClient(node.home().dns(), ANSWER_MAX, 1)) {
      var bytes = client.query(query.toWire());
      return bytes.isEmpty()
          ? NO_RESPONSE
          : new Message(bytes.get())
              .getSection(Section.ANSWER).stream()
                  .mapToLong(record -> (int) ((SOARecord) record).getSerial())
                  .findFirst()
                  .orElse(NO_SERIAL);
    } catch (PortUnreachableException e) {
      return NO_RESPONSE;
    }
  }

  private static void print(String how, int records, long edits, Started started) {
    System.out.printf(
        "restart after the node was %s, with %d records and %d changes since the"
            + " last snapshot: first correct answer after %.2f s, READY after %.2f"
            + " s; %d incorrect answers before the first correct one%n",
        how, records, edits, started.firstSeconds, started.readySeconds, started.wrong);
    printResult(how, started);
  }

  private static void printResult(String how, Started started) {
    System.out.printf(
        "RESULT start case=%s first_answer_s=%.2f ready_s=%.2f wrong=%d%n",
        how, started.firstSeconds, started.readySeconds, started.wrong);
  }
}
