package io.swarmdns.bench.query;

import io.swarmdns.bench.BenchCommand;
import io.swarmdns.bench.GracefulShutdown;
import io.swarmdns.bench.IoAction;
import io.swarmdns.bench.KeyValues;
import io.swarmdns.bench.cluster.BenchQuery;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.LoadGenerator.Outcome;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.load.VethNetwork;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Sends damaged frames to a node that uses XDP, and then compares its losses with those of a node
/// that uses sockets. The queries come from ordinary sockets, so the kernel verifies the headers
/// and checksums of the XDP responses.
@Command(
    name = "xdp-soak",
    description = "Tests XDP with damaged frames, changes, reloads and link failures.",
    footer = "%nRequires root. Example:%n  scripts/soak xdp --minutes 2")
public final class XdpSoak extends BenchCommand {
  private static final BenchZone ZONE = BenchZone.HOSTER;
  private static final int QUERIES_PER_SECOND = 1000;
  private static final int WARM_UP_FRAMES = 250_000;
  private static final int FRAMES = 1_000_000;

  /// Bursts are smaller than any ring on the path, so that the node sees the frames.
  private static final int BURST_FRAMES = 100;

  private static final Duration BURST_PAUSE = Duration.ofMillis(5);

  /// The allowance for JIT compilation. Leaking the smallest Java object per frame takes 15 MiB.
  private static final long GROWTH_MAX_MEBIBYTES = 12;

  private static final int EDITS_PER_ROUND = 50;
  private static final Duration EDIT_PAUSE = Duration.ofSeconds(1);
  private static final Duration OUTAGE = Duration.ofSeconds(2);

  /// The kernel changes the two links one after the other, so their outages differ slightly. This
  /// tolerance is the number of queries in 50 ms, and applies to the average outage.
  private static final int OUTAGE_TOLERANCE = QUERIES_PER_SECOND / 20;

  @Option(
      names = "--minutes",
      description = "duration of the query load; default: ${DEFAULT-VALUE}")
  int minutes = 30;

  @Option(names = "--seed", description = "seed of the damaged frames; default: ${DEFAULT-VALUE}")
  long seed = 1;

  private final List<String> failures = new ArrayList<>();

  @Override
  public Integer call() throws Exception {
    Path original = ZONE.file(bench.home().data(), SigningMode.UNSIGNED);
    Path file =
        Files.copy(original, bench.freshDirectory("xdp-zones").resolve(original.getFileName()));
    Path queries = QueryMix.MIXED.file(ZONE, bench.home().data());
    try (var _ = GracefulShutdown.install();
        var network = VethNetwork.create();
        var xdp = XdpSoakNode.withXdp(bench, ZONE, file, network.addLink());
        var sockets = XdpSoakNode.withSockets(bench, ZONE, file, network.addLink())) {
      xdp.createEditedZone();
      sockets.createEditedZone();
      var generator = bench.home().loadGenerator().in(network, List.of("-p"));
      var setup = new Setup(network, xdp, sockets, generator, queries);
      setup.requireXdp();
      testDamagedFrames(setup);
      compareLosses(setup, file);
      xdp.loggedErrors().stream()
          .findFirst()
          .ifPresent(line -> failures.add("the node logged: " + line));
    }
    failures.forEach(failure -> System.out.println("FAILED: " + failure));
    return failures.isEmpty() ? 0 : 1;
  }

  private record Setup(
      VethNetwork network,
      XdpSoakNode xdp,
      XdpSoakNode sockets,
      LoadGenerator generator,
      Path queries) {
    void requireXdp() throws IOException, InterruptedException {
      var outcome =
          network.requireXdp(
              "ours",
              xdp.link(),
              () -> generator.run(xdp.address(), queries, 2, QUERIES_PER_SECOND));
      if (outcome.lost() > 0 || outcome.wrong() > 0) {
        throw new IOException("queries through XDP failed on an undisturbed node: " + outcome);
      }
    }

    /// Queries both nodes while the action runs.
    void during(Losses losses, IoAction action) throws IOException, InterruptedException {
      IoAction withSockets =
          () ->
              losses.sockets.add(
                  generator.during(sockets.address(), queries, QUERIES_PER_SECOND, action));
      losses.xdp.add(generator.during(xdp.address(), queries, QUERIES_PER_SECOND, withSockets));
    }
  }

  private static final class Totals {
    long sent;
    long lost;
    long wrong;

    void add(Outcome outcome) {
      sent += outcome.sent();
      lost += outcome.lost();
      wrong += outcome.wrong();
    }
  }

  private record Losses(Totals xdp, Totals sockets) {
    Losses() {
      this(new Totals(), new Totals());
    }
  }

  private void testDamagedFrames(Setup setup) throws IOException, InterruptedException {
    var node = setup.xdp;
    System.out.println("sending damaged frames with seed " + seed);
    var query = new BenchQuery("h1." + ZONE.origin(), BenchQuery.A);
    var frames = new DamagedFrames(seed, node.link(), node.address().getPort(), query);
    send(setup, frames, WARM_UP_FRAMES);
    long before = node.retainedMebibytes();
    send(setup, frames, FRAMES);
    long after = node.retainedMebibytes();
    setup.requireXdp();
    System.out.printf(
        "RESULT xdp-soak case=damaged frames=%d before_mb=%d after_mb=%d%n", FRAMES, before, after);
    if (after - before > GROWTH_MAX_MEBIBYTES) {
      failures.add("damaged frames increased the node's memory by " + (after - before) + " MiB");
    }
  }

  /// Sends frames until the link has accepted `count` of them.
  private void send(Setup setup, DamagedFrames frames, long count)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(setup.network.clientPrefix());
    command.addAll(List.of(bench.home().frames().toString(), setup.xdp.link().client().device()));
    var sender = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (var out = new DataOutputStream(sender.getOutputStream())) {
      for (long i = 1; i <= count; i++) {
        byte[] frame = frames.next();
        out.writeShort(frame.length);
        out.write(frame);
        if (i % BURST_FRAMES == 0) {
          out.flush();
          Thread.sleep(BURST_PAUSE);
        }
      }
    }
    var output = new String(sender.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    long sent = KeyValues.parse(output).number("sent");
    if (sent == 0) {
      throw new IOException("the link accepted none of " + count + " frames");
    }
    if (sent < count) {
      send(setup, frames, count - sent);
    }
  }

  /// Runs rounds of about a minute. Outages are counted separately, so that they hide no other
  /// loss.
  private void compareLosses(Setup setup, Path zoneFile) throws IOException, InterruptedException {
    var changes = new Losses();
    var outages = new Losses();
    for (int minute = 1; minute <= minutes; minute++) {
      String owner = "reload" + minute;
      Files.writeString(zoneFile, owner + " A 192.0.2.3\n", StandardOpenOption.APPEND);
      setup.during(changes, () -> editAndReload(setup, owner + "." + ZONE.origin()));
      setup.during(outages, () -> interruptLinks(setup.network));
      System.out.printf(
          "minute %d: queries lost so far by XDP and by sockets: %d and %d during changes, %d and %d during outages%n",
          minute, changes.xdp.lost, changes.sockets.lost, outages.xdp.lost, outages.sockets.lost);
      setup.requireXdp();
    }
    report("changes", changes, 0);
    report("outages", outages, (long) minutes * OUTAGE_TOLERANCE);
  }

  private static void editAndReload(Setup setup, String addedName)
      throws IOException, InterruptedException {
    for (int i = 0; i < EDITS_PER_ROUND; i++) {
      for (var node : List.of(setup.xdp, setup.sockets)) {
        node.edit(i);
        if (i == EDITS_PER_ROUND / 2) {
          node.reload(addedName);
        }
      }
      Thread.sleep(EDIT_PAUSE);
    }
  }

  private static void interruptLinks(VethNetwork network) throws IOException, InterruptedException {
    Thread.sleep(OUTAGE); // lets both generators start
    network.setLinks("down");
    Thread.sleep(OUTAGE);
    network.setLinks("up");
    Thread.sleep(OUTAGE.multipliedBy(2));
  }

  private void report(String phase, Losses losses, long tolerance) {
    long wrong = losses.xdp.wrong + losses.sockets.wrong;
    System.out.printf(
        "RESULT xdp-soak case=%s minutes=%d xdp_sent=%d xdp_lost=%d sockets_sent=%d sockets_lost=%d wrong=%d%n",
        phase,
        minutes,
        losses.xdp.sent,
        losses.xdp.lost,
        losses.sockets.sent,
        losses.sockets.lost,
        wrong);
    if (losses.xdp.lost > losses.sockets.lost + tolerance) {
      failures.add("XDP lost more queries than sockets during " + phase);
    }
    if (wrong > 0) {
      failures.add(wrong + " responses were incorrect during " + phase);
    }
  }
}
