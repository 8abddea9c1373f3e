package io.swarmdns.cluster.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.care.Pace;
import io.swarmdns.backup.care.VaultVerifier;
import io.swarmdns.backup.vault.BackupAges;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.RetentionPolicy;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.cluster.backup.restore.RestoreProbe;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A placement group on three nodes, with a vault on each node and a shared vault. Consensus and
/// scheduling are simulated. The state, the stored objects, the detection of forks, the retention,
/// the restore and the drill are those of the product.
final class BackupSimulation implements AutoCloseable {
  private static final int NODES = 3;
  private static final int SHARED = NODES;
  private static final Keeping KEEPING =
      new Keeping(Duration.ofDays(1), Duration.ofDays(3), Duration.ofDays(10), Duration.ofDays(40));
  private static final SignerKeys SIGNER = TestBackups.ALICE.signer();

  private final Random random;
  private final DirectoryVault outbox;
  private final Epoch epoch;
  private final List<DirectoryVault> vaults = new ArrayList<>();
  private final Set<Integer> down = new HashSet<>();
  private final List<Image> images = new ArrayList<>();
  private final Map<ObjectName, Saved> saved = new HashMap<>();
  private final List<String> steps = new ArrayList<>();

  /// The zones of the surviving history, by the time of each change.
  private final NavigableMap<Long, Map<String, Integer>> served = new TreeMap<>();

  private JournalledGroup group = new JournalledGroup(0);
  private @Nullable JournalledGroup fenced;
  private int leader;
  private long journalled;

  /// Whether the reachable vaults may lack an object that was written since the last full backup.
  private boolean mayHaveGap;

  /// A snapshot of all disks.
  private record Image(long index, long journalled, long millis, List<List<ObjectName>> files) {}

  /// The last entry and the zones of a restore point or journal segment.
  private record Saved(CommittedEntries.Entry last, Map<String, Integer> zones) {}

  BackupSimulation(long seed, Path directory) throws Exception {
    steps.add("seed " + seed);
    random = new Random(new SplittableRandom(seed).nextLong());
    outbox = new DirectoryVault(directory.resolve("outbox"));
    epoch =
        Epoch.begin(
            outbox,
            TestBackups.SIGNER,
            List.of(TestBackups.ALICE.recipient()),
            List.of(),
            new SecureRandom());
    for (int i = 0; i <= SHARED; i++) {
      vaults.add(new DirectoryVault(directory.resolve("vault" + i)));
    }
    group.format = FeatureLevel.CURRENT;

    group.nowMillis = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();
    change();
    backUp(SavedGroup.Fork.getDefaultInstance());
    takeImage();
  }

  /// Performs a random operation, followed by the leader's reaction.
  void step() throws Exception {
    group.nowMillis += 10_000;
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> change();
      case 3 -> backUp(lastBackup().getFork());
      case 4 -> elect();
      case 5, 6, 7 -> revert();
      case 8 -> recover();
      case 9 -> toggleVault();
      case 10 -> expire();
      default -> repair();
    }
    if (random.nextBoolean()) {
      change();
    }
    if (random.nextInt(3) == 0) {
      takeImage();
    }
    saveJournal();
    var detector =
        new ForkDetector(
            group.state()::lineage, group::startSpan, () -> Instant.ofEpochMilli(group.nowMillis));
    var fork =
        detector.check(GroupHistory.branches(reachable(), 0, SIGNER), lastBackup().getFork());
    if (!fork.equals(lastBackup().getFork())) {
      backUp(fork);
    }
    continueFencedCluster();
  }

  private SavedGroup lastBackup() {
    return group.state().settings().backups().savedGroup(0).orElseThrow();
  }

  private void change() throws IOException {
    steps.add("change");
    for (int i = random.nextInt(3); i >= 0; i--) {
      changeZone(group);
      served.put(group.nowMillis, group.zones());
    }
  }

  private void changeZone(JournalledGroup cluster) throws IOException {
    cluster.nowMillis += 1_000;
    String zone = "z" + random.nextInt(4) + ".";
    if (!cluster.zones().containsKey(zone)) {
      cluster.create(zone, 1);
    } else if (random.nextInt(3) == 0) {
      cluster.remove(zone);
    } else {
      cluster.edit(random.nextInt(100), zone);
    }
  }

  private void saveJournal() throws IOException {
    if (journalled < group.last()) {
      group.saveJournal(outbox, epoch, TestBackups.SIGNER, journalled, group.last());
      journalled = group.last();
      deliver(group, reachable().vaults());
    }
  }

  private void backUp(SavedGroup.Fork fork) throws IOException {
    steps.add("backup");
    saveJournal();
    savePoint(group);
    deliver(group, reachable().vaults());
    group.recordBackup(
        0,
        SavedGroup.newBuilder()
            .setIndex(group.last())
            .setPosition(group.positionAt(group.last()))
            .setFork(fork));
    mayHaveGap = false;
  }

  private void savePoint(JournalledGroup cluster) throws IOException {
    cluster.sequence = cluster.nowMillis / 1000;
    cluster.nowMillis += 2_000;
    cluster.savePoint(outbox, epoch, TestBackups.SIGNER);
  }

  private void deliver(JournalledGroup cluster, List<Vault> targets) throws IOException {
    for (var name : outbox.list("")) {
      for (var vault : targets) {
        if (!vault.has(name)) {
          link(name, (DirectoryVault) vault);
        }
      }
      if (name.isPoint() || name.span().isPresent()) {
        saved.put(name, new Saved(cluster.entries().getLast(), cluster.zones()));
      }
      if (!name.equals(ObjectName.ofKey(epoch.id()))) {
        outbox.delete(name);
      }
    }
  }

  /// Stores an object without waiting for the disk.
  private void link(ObjectName name, DirectoryVault vault) throws IOException {
    var file = vault.directory().resolve(name.text());
    Files.createDirectories(file.getParent());
    Files.createLink(file, outbox.directory().resolve(name.text()));
  }

  /// A new leader repeats the entries that were not yet recorded as saved.
  private void elect() {
    steps.add("election");
    group.elect(random.nextLong());
    leader = random.nextInt(NODES);
    mayHaveGap |= down.remove(leader);
    journalled =
        Math.max(lastBackup().getIndex(), Math.min(journalled, group.last()) - random.nextInt(3));
  }

  private void takeImage() throws IOException {
    var files = new ArrayList<List<ObjectName>>();
    for (var vault : vaults) {
      files.add(vault.list(""));
    }
    images.add(new Image(group.last(), journalled, group.nowMillis, files));
  }

  private void revert() throws IOException {
    var image = images.get(random.nextInt(images.size()));
    int disks = 1 + random.nextInt(NODES);
    steps.add("revert " + disks + " to " + image.index);
    int first = random.nextInt(NODES);
    for (int i = first; i < first + disks; i++) {
      var vault = vaults.get(i % NODES);
      for (var name : vault.list("")) {
        if (!image.files.get(i % NODES).contains(name)) {
          vault.delete(name);
        }
      }
    }
    mayHaveGap = true;
    if (disks > 1) { // a single node catches up with the majority
      truncate(image).close();
      if (disks < NODES || random.nextBoolean()) { // otherwise the memory is reverted too
        elect();
      }
    }
  }

  private JournalledGroup truncate(Image image) {
    var former = group;
    group = former.revertedTo(image.index);
    journalled = image.journalled;
    images.removeIf(later -> later.millis > image.millis);
    served.tailMap(image.millis, false).clear();
    return former;
  }

  private void recover() throws IOException {
    var image = images.get(random.nextInt(images.size()));
    steps.add("recover at " + image.index);
    if (fenced != null) {
      fenced.close();
    }
    fenced = truncate(image);
    elect();
    group.markRecovery();
    backUp(lastBackup().getFork());
    images.clear(); // ForkedBackupTest covers a revert to before a recovery
    takeImage();
  }

  private void continueFencedCluster() throws IOException {
    var old = fenced;
    if (old != null && random.nextBoolean()) {
      steps.add("fenced change");
      old.nowMillis = group.nowMillis;
      changeZone(old);
      old.saveJournal(outbox, epoch, TestBackups.SIGNER, old.last() - 1, old.last());
      if (random.nextBoolean()) {
        savePoint(old);
      }
      deliver(old, List.of(vaults.get(SHARED)));
    }
  }

  private void toggleVault() {
    int vault = (leader + 1 + random.nextInt(NODES)) % vaults.size();
    steps.add("toggle " + vault);
    if (!down.remove(vault)) {
      down.add(vault);
    }
    mayHaveGap = true;
  }

  private void expire() throws IOException, InterruptedException {
    steps.add("expiry");
    group.nowMillis += Duration.ofDays(1L << random.nextInt(7)).toMillis();
    for (var vault : vaults) {
      // Retention keeps an unreferenced object for a day, by the real time of its file.
      for (var name : vault.list("")) {
        Files.setLastModifiedTime(vault.directory().resolve(name.text()), FileTime.fromMillis(0));
      }
      verify(vault, List.of(), Set.of(VaultVerifier.Step.PRUNE));
    }
  }

  private void repair() throws IOException, InterruptedException {
    steps.add("repair");
    verify(vaults.get(leader), reachable().vaults(), Set.of());
  }

  private void verify(
      DirectoryVault vault, List<Vault> others, Set<VaultVerifier.Step> optionalSteps)
      throws IOException, InterruptedException {
    var now = AlwaysTrustedClock.trustedAt(group.nowMillis);
    var policy = new RetentionPolicy(KEEPING, new BackupAges(now.millis(), now, (_, date) -> date));
    var sources = new TreeMap<String, Vault>();
    for (var other : others) {
      sources.put("vault" + sources.size(), other);
    }
    var task =
        new VaultVerifier.Task(Map.of(), _ -> true, Optional.of(policy), sources, optionalSteps);
    var report = new VaultVerifier(vault, SIGNER, new Pace(Integer.MAX_VALUE)).run(task);
    assertEquals(Optional.empty(), report.pruning().failure(), steps::toString);
  }

  private JoinedVault reachable() {
    var up =
        IntStream.rangeClosed(0, SHARED)
            .filter(i -> !down.contains(i))
            .<Vault>mapToObj(vaults::get)
            .toList();
    return new JoinedVault(up, (_, _) -> true); // no copy is damaged
  }

  /// Checks a restore of the newest state, and the drill's verdict.
  void checkRestore() throws Exception {
    var restored = restore(Long.MAX_VALUE);
    if (restored.isPresent()) {
      assertEquals(lastBackedUp(), restored.get(), steps::toString);
    } else {
      assertTrue(mayHaveGap, steps::toString);
    }
    assertEquals(
        restored.equals(Optional.of(group.zones())),
        RestoreProbe.drill(reachable(), epoch, group),
        steps::toString);
  }

  /// Checks a restore of a random earlier state, which may have expired.
  void checkPointInTime() throws IOException {
    backUp(lastBackup().getFork());
    var then = List.copyOf(served.entrySet()).get(random.nextInt(served.size()));
    restore(then.getKey())
        .ifPresent(zones -> assertEquals(then.getValue(), zones, steps::toString));
  }

  private Optional<Map<String, Integer>> restore(long untilMillis) {
    try {
      return Optional.of(RestoreProbe.restore(reachable(), epoch, untilMillis));
    } catch (IOException e) {
      steps.add(e.toString());
      assertTrue(
          e.toString().matches(".*(missing: |no suitable full backup|no backup).*"),
          steps::toString);
      return Optional.empty();
    }
  }

  private Map<String, Integer> lastBackedUp() throws IOException {
    var names = Set.copyOf(reachable().list(""));
    return saved.entrySet().stream()
        .filter(object -> names.contains(object.getKey()))
        .map(Map.Entry::getValue)
        .filter(object -> group.entries().contains(object.last))
        .max(Comparator.comparingLong(object -> object.last.index()))
        .orElseThrow()
        .zones;
  }

  @Override
  public void close() {
    group.close();
    if (fenced != null) {
      fenced.close();
    }
  }
}
