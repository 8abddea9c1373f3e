package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.SignerKeys;
import io.swarmdns.testkit.fault.Faults.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Draws and performs the steps of one seed of [VaultModelTest].
final class VaultSimulation {
  private static final int STEPS = 16;

  /// Suffices for an I/O error to count as lasting.
  private static final int RUNS_WITH_ERROR = 3;

  private final ModelWorld world;
  private final Random random;
  private final Consumer<String> trace;
  private final RestoreInvariants restores;
  private final MaintenanceInvariants maintenance;

  /// Each change sets a new address, so that all states differ.
  private int address = ModelWorld.CLUSTERS_MAX;

  /// @param trace receives a description of each step
  VaultSimulation(ModelWorld world, Random random, Consumer<String> trace) {
    this.world = world;
    this.random = random;
    this.trace = trace;
    restores = new RestoreInvariants(world.clusters, new Random(random.nextLong()));
    maintenance = new MaintenanceInvariants(world.clusters, world.clock);
  }

  void run() throws IOException {
    start();
    for (int i = 0; i < STEPS; i++) {
      step(pick(world.running));
      world.faults.clear();
    }
    settle();
    var vault = pick(pick(world.running).cluster.vaults);
    surviveReadOutage(vault.cluster);
    if (vault.store instanceof ModelStore.Directory directory) {
      repairBadSector(vault, directory);
    }
  }

  private void log(String step) {
    trace.accept(world.clock.instant().getEpochSecond() + " " + step);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private void start() throws IOException {
    if (oneIn(4)) {
      boolean refusesOverwrites = oneIn(3);
      world.addBucket().refusesOverwrites = refusesOverwrites;
      log("add a bucket that %s overwrites".formatted(refusesOverwrites ? "refuses" : "accepts"));
    } else {
      world.addDirectory("shared");
    }
    if (oneIn(8)) {
      world.addDirectory("spare");
    }
    int groups = oneIn(3) ? 2 : 1;
    if (oneIn(3)) {
      log("start %d groups at the top level".formatted(groups));
      world.startFirstAtTopLevel(groups);
      if (oneIn(2)) {
        log("start a second cluster at the top level");
        world.startStrangerAtTopLevel();
      }
    } else {
      log("start %d groups".formatted(groups));
      world.startFirst(groups);
    }
  }

  private void step(ModelWriter writer) throws IOException {
    var cluster = writer.cluster;
    switch (random.nextInt(24)) {
      case 0, 1, 2 -> change(writer);
      case 3, 4, 5 -> {
        int group = change(writer);
        log("back up group " + group);
        writer.backUp(group);
      }
      case 6 -> {
        drawFaults();
        log("back up the files of " + cluster);
        writer.backUpFiles();
      }
      case 7, 8, 9, 10, 11 -> damage(pick(cluster.vaults));
      case 12, 13, 14, 15, 16 -> {
        drawFaults();
        maintainAfter(drawDelay());
      }
      case 17 -> world.clock.advance(drawDelay());
      case 18 -> changeRecipients(writer);
      case 19 -> {
        log("restart " + cluster);
        cluster.vaults.forEach(ModelVault::restart);
      }
      case 20 -> requestBackup(writer);
      case 21 -> restoreAnyMoment(pick(pick(world.clusters).vaults));
      default -> addCluster(writer);
    }
  }

  private void drawFaults() {
    if (oneIn(2)) {
      log("  " + world.faults.draw(random));
    }
  }

  private Duration drawDelay() {
    return switch (random.nextInt(6)) {
      case 0 -> Duration.ofMinutes(random.nextInt(2, 120));
      case 1, 2, 3 -> Duration.ofHours(random.nextInt(12, 60));
      case 4 -> Duration.ofDays(random.nextInt(3, 15));
      default -> Duration.ofDays(random.nextInt(30, 90));
    };
  }

  /// Returns the number of the changed group.
  private int change(ModelWriter writer) throws IOException {
    var cluster = writer.cluster;
    int group = random.nextInt(cluster.groups.size());
    String zone = group == 0 ? "zone" + random.nextInt(2) + "." : ModelWorld.REMOTE_ZONE;
    log("change %s of %s".formatted(zone, cluster));
    if (group == 0 && cluster.groups.getFirst().zones().containsKey(zone) && oneIn(5)) {
      cluster.remove(group, zone);
    } else {
      cluster.edit(group, zone, ++address);
    }
    drawFaults();
    writer.saveJournal(group);
    return group;
  }

  private void changeRecipients(ModelWriter writer) throws IOException {
    var cluster = writer.cluster;
    log("change the recipients of " + cluster);
    int first = cluster.recipients.firstKey();
    if (cluster.recipients.size() > 1) {
      writer.removeRecipient(first);
    } else {
      int next = (first + 1) % ModelWorld.IDENTITIES.size();
      writer.addRecipient(next, ModelWorld.IDENTITIES.get(next).believing(cluster.keys));
    }
    writer.backUpAll();
  }

  private void requestBackup(ModelWriter writer) throws IOException {
    log("backup now in " + writer.cluster);
    writer.cluster.settings.requestBackup();
    writer.backUpAll();
  }

  private void damage(ModelVault vault) throws IOException {
    if (oneIn(10)) {
      log("empty " + vault.name());
      vault.store.empty();
    } else {
      log("damage " + new ModelDamage(random, world.clock).apply(vault));
    }
    restoreAnyMoment(vault);
  }

  private void addCluster(ModelWriter writer) throws IOException {
    if (world.clusters.size() == ModelWorld.CLUSTERS_MAX) {
      return;
    }
    if (oneIn(4)) {
      log("start a new cluster");
      world.startStranger();
      return;
    }
    var former = writer.cluster;
    var vault = pick(former.externalVaults());
    var recipient = former.recipients.firstEntry();
    log("restore from %s to carry on".formatted(vault));
    var request =
        new ModelRestore.Request(vault.store, recipient.getValue(), former.id(), Long.MAX_VALUE);
    var restore = tryRestore(request, Optional.of(world.nextSigner()));
    if (restore.isPresent()) {
      // After a rehearsal, the former cluster continues too.
      if (!oneIn(4)) {
        world.running.remove(writer);
      }
      world.startHeir(former, restore.get(), recipient);
      if (oneIn(2)) {
        damage(pick(world.clusters.getLast().externalVaults()));
      }
    }
  }

  private void restoreAnyMoment(ModelVault vault) throws IOException {
    var cluster = vault.cluster;
    var backup = pick(cluster.allBackups());
    boolean isNewest = !oneIn(3);
    long untilMillis = isNewest ? Long.MAX_VALUE : backup.stateMillis() + random.nextInt(10_000);
    var identity =
        isNewest ? cluster.recipients.firstEntry().getValue() : cluster.identityFor(backup);
    var request =
        new ModelRestore.Request(vault.store, identity, oneIn(3) ? cluster.id() : "", untilMillis);
    drawFaults();
    log("restore '%s' until %d from %s".formatted(request.cluster(), untilMillis, vault));
    var _ = tryRestore(request, Optional.empty());
    if (backup.point().isOfFiles()) {
      tryRestoreFiles(request, cluster.disk.name());
    }
  }

  private void tryRestoreFiles(ModelRestore.Request request, String node) {
    try {
      long savedMillis = world.faults.during(() -> ModelRestore.runForFiles(request, node));
      assertTrue(savedMillis <= request.untilMillis());
    } catch (IOException | UncheckedIOException e) {
      log("  the restore of the files has failed: " + e);
    }
  }

  /// A restore from an arbitrary vault may fail, but must not return wrong data.
  private Optional<ModelRestore> tryRestore(ModelRestore.Request request, Optional<SignerKeys> heir)
      throws IOException {
    ModelRestore restore;
    try {
      restore = world.faults.during(() -> ModelRestore.run(request, heir));
    } catch (IOException | UncheckedIOException e) {
      log("  the restore has failed: " + e);
      return Optional.empty();
    }
    restores.checkTruth(request, restore);
    return Optional.of(restore);
  }

  private void maintainAfter(Duration delay) throws IOException {
    world.clock.advance(delay);
    log("maintain after " + delay);
    for (var writer : world.running) {
      maintain(writer.cluster);
    }
  }

  private void maintain(ModelCluster cluster) throws IOException {
    var _ = cluster.settings.advanceRetentionTime();
    var intact = cluster.intactObjects();
    var read = new ArrayList<ModelVault>();
    for (var vault : cluster.vaults) {
      var before = vault.store.objects();
      if (world.faults.during(vault::poll)) {
        read.add(vault);
      }
      log(
          "  %s%s: %s"
              .formatted(
                  vault,
                  read.contains(vault) ? " was read" : "",
                  vault.problem().orElse("no problem")));
      maintenance.checkChanges(vault, before);
    }
    var advertised = Advertisement.of(cluster);
    for (var vault : read) {
      if (vault.problem().isEmpty()) {
        restores.checkAdvertised(vault, advertised);
      }
      if (world.faults.isClear()
          && read.equals(cluster.vaults)
          && !vault.store.refusesOverwrites()) {
        maintenance.checkKeepAll(vault, advertised, intact);
      }
    }
  }

  /// Without further errors, each problem ends by a repair, or else by its remedy.
  private void settle() throws IOException {
    var repairable = new ArrayList<ModelVault>();
    for (var writer : world.running) {
      for (var vault : writer.cluster.vaults) {
        if (maintenance.isRepairable(vault)) {
          repairable.add(vault);
        }
      }
    }
    maintainAfter(ModelVault.READ_INTERVAL);
    for (var vault : repairable) {
      // The last intact copy may have expired in another vault during this run.
      if (maintenance.isRepairable(vault)) {
        assertEquals(Optional.empty(), vault.problem(), vault + " was not repaired");
      }
    }
    boolean hasRemedied = false;
    for (var writer : world.running) {
      for (var vault : writer.cluster.vaults) {
        maintenance.checkExpired(vault);
      }
      if (writer.cluster.vaults.stream().anyMatch(vault -> vault.problem().isPresent())) {
        requestBackup(writer);
        hasRemedied = true;
      }
    }
    if (hasRemedied) {
      maintainAfter(ModelVault.READ_INTERVAL);
      for (var writer : world.running) {
        for (var vault : writer.cluster.vaults) {
          assertEquals(Optional.empty(), vault.problem(), "the remedy has not helped " + vault);
        }
      }
    }
  }

  /// While no object can be read, no object is overwritten, however long the outage lasts.
  private void surviveReadOutage(ModelCluster cluster) throws IOException {
    log("fail all reads of " + cluster);
    var overwritten = new CopyOnWriteArrayList<String>();
    world.faults.set((operation, path) -> {
      if (operation == Operation.MOVE) {
        overwritten.add(path);
      }
      return operation == Operation.READ && path.contains(cluster.disk.real().toString());
    });
    cluster.vaults.forEach(ModelVault::restart);
    maintainRepeatedly(cluster);
    overwritten.removeIf(path -> !path.contains(cluster.disk.real().toString()));
    assertEquals(List.of(), overwritten);
    world.faults.clear();
  }

  /// An object of the newest backup cannot be read until a copy replaces its file.
  private void repairBadSector(ModelVault vault, ModelStore.Directory directory)
      throws IOException {
    var cluster = vault.cluster;
    var backup = Objects.requireNonNull(cluster.backups.get("0")).getLast();
    var name = pick(backup.objects().stream().sorted().toList());
    boolean isShared = !cluster.originals.keySet().containsAll(vault.objects().keySet());
    if (isShared && name.hash().isEmpty()) {
      return;
    }
    log("add a bad sector to %s in %s".formatted(name, vault));
    String file = directory.real().resolve(vault.prefix() + name).toString();
    var isBad = new AtomicBoolean(true);
    world.faults.set((operation, path) -> {
      if (operation == Operation.MOVE && path.equals(file)) {
        isBad.set(false);
      }
      return operation == Operation.READ && path.equals(file) && isBad.get();
    });
    maintainRepeatedly(cluster);
    assertFalse(isBad.get(), vault + " has not replaced " + name);
    // The error has reopened the problem of any older backup whose loss was acknowledged.
    String problem = vault.problem().orElse("");
    assertFalse(problem.contains(name.text()) || problem.contains("newest"), problem);
  }

  /// Starts with a complete read.
  private void maintainRepeatedly(ModelCluster cluster) throws IOException {
    for (int run = 0; run <= RUNS_WITH_ERROR; run++) {
      world.clock.advance(run == 0 ? ModelVault.READ_INTERVAL : Duration.ofHours(1));
      var _ = cluster.settings.advanceRetentionTime();
      for (var vault : cluster.vaults) {
        var before = vault.store.objects();
        var _ = world.faults.during(vault::poll);
        maintenance.checkChanges(vault, before);
      }
    }
  }
}
