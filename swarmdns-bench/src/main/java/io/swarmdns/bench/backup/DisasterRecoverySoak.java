package io.swarmdns.bench.backup;

import io.grpc.StatusException;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchBackupRecipient;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.EditChainCheck;
import io.swarmdns.bench.cluster.EditChainWriter;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.cluster.RecordEdits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import picocli.CommandLine.Command;

/// Restores a cluster after many kinds of disaster. Checks that `swarmdnsd restore` reports all
/// missing zones and edits before it creates the new cluster.
@Command(
    name = "disasters",
    hidden = true,
    description =
        "Restores a cluster after various disasters and"
            + " checks that all data loss is reported first.")
public final class DisasterRecoverySoak extends ClusterBenchCommand {
  private static final int NODES = 5;
  private static final int GROUPS = 3;
  private static final int COPIES = 3;
  private static final int ZONES = 12;

  /// A zone in group 0, which every node holds.
  private static final String ROOT_GROUP_ZONE = "everywhere.test.";

  /// How long to wait until the cluster has recorded the progress of its backup journals.
  private static final long SETTLE_MILLIS = 12_000;

  /// The number of edits made to each zone.
  private static final int STEPS = 2;

  /// The backups that remain after the test has destroyed the cluster, and the zones that the
  /// cluster contained.
  ///
  /// @param vaults the nodes' own vaults
  /// @param shared the external vault that all nodes wrote to
  /// @param recipient the recipient to use for restores
  /// @param other a second recipient that can also decrypt the backups
  /// @param savedFirst a time at which every zone's first edit was backed up and no second edit had
  ///   been made
  /// @param groupOf the placement group of each zone, by origin
  private record LostCluster(
      List<Path> vaults,
      Path shared,
      BenchBackupRecipient recipient,
      BenchBackupRecipient other,
      Instant savedFirst,
      Map<String, Integer> groupOf) {
    /// Returns a copy that restores with the second recipient's key, as if the first key were lost.
    LostCluster withOtherKey() {
      return new LostCluster(
          vaults, shared, /* recipient= */ other, /* other= */ recipient, savedFirst, groupOf);
    }
  }

  private int wrong;

  @Override
  public Integer call() throws Exception {
    Path home = bench.freshDirectory("disasters");
    Path shared = Files.createDirectory(home.resolve("shared"));
    var homes = oversubscribedHomes(home, NODES);
    var saving =
        homes.stream()
            .map(each ->
                each.withExtraConfig("backup:\n  vaults:\n    - \"%s\"\n".formatted(shared)))
            .toList();
    var spare = homes(home, NODES + 1).getLast();
    try (var cluster = BenchCluster.create(lightweightProgram(), saving)) {
      var lost = populate(cluster, home, shared);
      restoreSingleZones(cluster, lost);
      cluster.kill();
      for (int i = 0; i < NODES; i++) {
        String disk = "disk_of_n" + (i + 1);
        restoreCluster(disk, lost, List.of(lost.vaults.get(i)), spare);
        for (int j = i + 1; j < NODES; j++) {
          restoreCluster(
              disk + "_and_n" + (j + 1),
              lost,
              List.of(lost.vaults.get(i), lost.vaults.get(j)),
              spare);
        }
      }
      restoreCluster("vault", lost, List.of(shared), spare);
      restoreCluster("vault_and_one_of_two_keys", lost.withOtherKey(), List.of(shared), spare);
      wrongPassphrase(lost, spare);
      restoreCluster(
          "vault_without_the_last_seconds",
          lost,
          List.of(staleCopy(lost, home.resolve("cut"))),
          spare);
      restoreCluster(
          "vault_without_the_newest_files",
          lost,
          List.of(copyWithoutNewestSegments(lost, home.resolve("torn"))),
          spare);
      oldNodeComesBack(lost, spare, cluster.node(1));
    }
    System.out.printf("RESULT disasters wrong=%d%n", wrong);
    return wrong == 0 ? 0 : 1;
  }

  /// Creates zones in all placement groups and backs them up. The last edit of each zone is only in
  /// the backup journal, not in the full backup.
  private LostCluster populate(BenchCluster cluster, Path home, Path shared)
      throws IOException, StatusException, InterruptedException {
    var placed = PlacedZones.create(cluster, GROUPS, COPIES, ZONES, home);
    cluster.edit(RecordEdits.create(ROOT_GROUP_ZONE));
    var groupOf = new TreeMap<>(placed.groupOf());
    groupOf.put(ROOT_GROUP_ZONE, cluster.node(0).admin().zone(ROOT_GROUP_ZONE).getGroup());
    step(cluster, groupOf.keySet(), 1);
    var recipient = BenchBackupRecipient.create(bench.home().install(), cluster.node(0), home);
    var other = BenchBackupRecipient.create(bench.home().install(), cluster.node(0), home, "bob");
    var _ = BenchBackupRecipient.saveNow(cluster.node(0));
    Thread.sleep(SETTLE_MILLIS);
    var savedFirst = Instant.now();
    step(cluster, groupOf.keySet(), STEPS);
    Thread.sleep(SETTLE_MILLIS);
    var vaults = cluster.nodes().stream().map(node -> node.home().vault()).toList();
    return new LostCluster(vaults, shared, recipient, other, savedFirst, groupOf);
  }

  private static void step(BenchCluster cluster, Set<String> origins, int step)
      throws IOException, InterruptedException {
    for (String origin : origins) {
      cluster.edit(EditChainWriter.step(origin, step));
    }
  }

  /// Deletes one zone and adds an unwanted record to another, then restores both in the running
  /// cluster.
  private void restoreSingleZones(BenchCluster cluster, LostCluster lost)
      throws IOException, StatusException, InterruptedException {
    var before = Instant.now();
    var origins = List.copyOf(lost.groupOf.keySet());
    cluster.edit(RecordEdits.remove(origins.get(0)));
    cluster.edit(RecordEdits.texts(origins.get(1), List.of("spoilt")));
    Thread.sleep(SETTLE_MILLIS);
    for (String origin : origins.subList(0, 2)) {
      lost.recipient.restore(bench.home().install(), cluster.node(0), origin, before);
      int steps = EditChainCheck.stepsAt(cluster.node(0), origin);
      boolean spoilt = cluster.node(0).admin().text(origin).contains("spoilt");
      report(
          origin.equals(origins.get(0)) ? "zone_deleted" : "zone_spoilt",
          0,
          STEPS - steps,
          "-",
          spoilt ? 1 : 0);
    }
    Thread.sleep(SETTLE_MILLIS);
  }

  private void report(String disaster, int zones, int edits, String output, int unreported) {
    wrong += unreported;
    System.out.printf(
        "RESULT disasters what=%s zones_missing=%d edits_missing=%d said=%s without_word=%d%n",
        disaster, zones, edits, output, unreported);
  }

  /// Restores a single-node cluster from the vaults, and checks that the restore command reported
  /// every zone and edit that is missing.
  private void restoreCluster(
      String disaster, LostCluster lost, List<Path> vaults, BenchNodeConfig spare)
      throws IOException, InterruptedException {
    BenchCluster.clearDirectory(spare.directory());
    var program = BenchBackupRecipient.withPassphrase(program());
    try (var node = BenchNode.standalone(program, spare)) {
      String output;
      boolean refused = false;
      try {
        output = node.restore(vaults, lost.recipient.key());
      } catch (IOException e) {
        output = String.valueOf(e.getMessage());
        refused = true;
        var _ = node.restore(vaults, lost.recipient.key(), "--incomplete");
      }
      node.start();
      Await.until("the restored node is ready", BenchCluster.TIMEOUT, node::isReady);
      int zones = 0;
      int edits = 0;
      int unreported = 0;
      for (var zone : lost.groupOf.entrySet()) {
        if (!node.answers(zone.getKey())) {
          zones++;
          boolean isReported =
              output.contains(zone.getKey()) || reportsMissingEdits(output, zone.getValue());
          unreported += isReported ? 0 : 1;
        } else {
          int missing = STEPS - EditChainCheck.stepsAt(node, zone.getKey());
          edits += missing;
          unreported += missing == 0 || reportsMissingEdits(output, zone.getValue()) ? 0 : 1;
        }
      }
      if (unreported > 0) {
        System.out.println(
            "  WRONG: restore did not report all missing data; its output:\n" + output);
      }
      report(disaster, zones, edits, refused ? "refused" : "shown", unreported);
    }
  }

  /// Checks that a restore with a wrong passphrase fails and reports the reason.
  private void wrongPassphrase(LostCluster lost, BenchNodeConfig spare)
      throws IOException, InterruptedException {
    BenchCluster.clearDirectory(spare.directory());
    var program = program().wrappedIn(List.of("env", "SWARMDNS_PASSPHRASE=another"));
    try (var node = BenchNode.standalone(program, spare)) {
      var output = node.restore(lost.shared, lost.recipient.key());
      System.out.println("  WRONG: restore accepted a wrong passphrase; its output:\n" + output);
      report("wrong_passphrase", 0, 0, "-", 1);
    } catch (IOException e) {
      boolean isNamed = String.valueOf(e.getMessage()).contains("wrong passphrase");
      report("wrong_passphrase", 0, 0, "refused", isNamed ? 0 : 1);
    }
  }

  /// Returns whether the output of the restore command has a line for the placement group that
  /// either states up to which time edits are included, or warns that later edits are missing. The
  /// output has no such line for a group that is missing entirely.
  private static boolean reportsMissingEdits(String output, int group) {
    return output
        .lines()
        .anyMatch(line ->
            line.strip().startsWith("group " + group + ":")
                && (line.contains("changed after") || line.contains("every edit up to")));
  }

  private static Path copy(LostCluster lost, Path to, Predicate<Path> wanted) throws IOException {
    try (var files = Files.walk(lost.shared)) {
      for (Path file : files.filter(Files::isRegularFile).filter(wanted).toList()) {
        Path target = to.resolve(lost.shared.relativize(file).toString());
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Files.copy(file, target);
      }
    }
    return to;
  }

  /// Copies the shared vault as it was before the second round of edits.
  private static Path staleCopy(LostCluster lost, Path to) throws IOException {
    return copy(lost, to, file -> file.toFile().lastModified() < lost.savedFirst.toEpochMilli());
  }

  /// Copies the shared vault without the newest journal segment of each placement group.
  private static Path copyWithoutNewestSegments(LostCluster lost, Path to) throws IOException {
    copy(lost, to, _ -> true);
    var vault = new DirectoryVault(to);
    var part = vault.part(vault.parts().getFirst());
    try (var groups = Files.list(part.directory().resolve("journal"))) {
      for (Path group : groups.toList()) {
        try (var files = Files.walk(group)) {
          var newest =
              files
                  .filter(Files::isRegularFile)
                  .max(
                      Comparator.comparing(
                          file -> file.getFileName().toString().replaceFirst(".*-", "")));
          Files.delete(newest.orElseThrow());
        }
      }
    }
    return to;
  }

  /// Restarts a node of the lost cluster with its old data, and checks that the old node does not
  /// affect the restored cluster.
  private void oldNodeComesBack(LostCluster lost, BenchNodeConfig spare, BenchNode old)
      throws IOException, InterruptedException {
    BenchCluster.clearDirectory(spare.directory());
    var program = BenchBackupRecipient.withPassphrase(program());
    try (var node = BenchNode.standalone(program, spare)) {
      var _ = node.restore(lost.shared, lost.recipient.key());
      node.start();
      Await.until("the restored node is ready", BenchCluster.TIMEOUT, node::isReady);
      old.start();
      Thread.sleep(2 * SETTLE_MILLIS);
      var members = BenchCluster.status(node).orElseThrow().getNodesList();
      boolean alone = members.size() == 1;
      int missing = 0;
      for (String origin : lost.groupOf.keySet()) {
        missing += node.answers(origin) ? 0 : 1;
      }
      old.kill();
      report("old_node_comes_back", missing, 0, "-", alone ? missing : missing + 1);
    }
  }
}
