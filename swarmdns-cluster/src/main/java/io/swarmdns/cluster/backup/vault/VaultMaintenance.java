package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.care.Completion;
import io.swarmdns.backup.care.Pace;
import io.swarmdns.backup.care.Scrub;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maintains this node's vault, including the copies of other nodes' backups. Deletes expired
/// backups, periodically verifies all objects, and fetches damaged or missing objects from other
/// nodes.
public final class VaultMaintenance {
  private static final Logger LOG = LoggerFactory.getLogger(VaultMaintenance.class);

  /// Limits maintenance I/O, to leave disk and network capacity for queries and edits.
  private static final Pace RATE_LIMIT = new Pace(20 << 20);

  private static final Duration INITIAL_DELAY = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  /// Verifying a large vault takes hours at the rate limit.
  private static final Duration RUN_MAX = Duration.ofDays(1);

  /// External vaults are pruned rarely, because object stores charge per request.
  private static final Duration EXTERNAL_PRUNE_INTERVAL = Duration.ofDays(1);

  private final LocalNode node;
  private final DirectoryVault vault;
  private final OtherVaults others;
  private final Options options;
  private final TaskMonitor monitor = new TaskMonitor("vault maintenance").allow(RUN_MAX);

  // Accessed by one thread at a time. The seconds are on the scale of BackupAges.
  private long nextRunMillis;
  private long prunedSeconds;
  private long externalPrunedSeconds;

  private volatile VaultMaintenanceResult health = VaultMaintenanceResult.UNKNOWN;

  /// @param retention how long this node keeps backups
  /// @param scrubEvery the interval at which all objects are read and verified
  public record Options(Keeping retention, Duration scrubEvery) {}

  /// @param isLeader whether this node leads group 0
  /// @param signer supplies the keys that verify backups, or empty while they are unknown
  record LocalNode(
      String name,
      NodeClock clock,
      Supplier<Settings> settings,
      BooleanSupplier isLeader,
      Supplier<Optional<SignerKeys>> signer) {}

  /// @param external supplies the available external vaults, by name
  /// @param working supplies the vaults from which missing objects can be fetched
  /// @param locks supplies the periods for which the buckets lock new objects
  record OtherVaults(
      Supplier<Map<String, OwnVault>> external,
      Supplier<List<Vault>> working,
      Supplier<List<Duration>> locks) {}

  VaultMaintenance(LocalNode node, DirectoryVault vault, OtherVaults others, Options options) {
    this.node = node;
    this.vault = vault;
    this.others = others;
    this.options = options;
  }

  /// @param vault this node's vault
  /// @param holders the vaults from which missing objects can be fetched
  public static VaultMaintenance of(
      ClusterContext context, DirectoryVault vault, VaultRegistry holders, Options options) {
    var node =
        new LocalNode(
            context.name(),
            context.clock(),
            context::settings,
            () -> context.log().status().isLeader(),
            () -> BackupSigners.verificationKeys(context));
    var others = new OtherVaults(holders::externalVaults, holders::workingOthers, holders::locks);
    return new VaultMaintenance(node, vault, others, options);
  }

  /// Starts periodic maintenance, until the timer shuts down.
  public void start(SharedTimer timer, Executor workers) {
    nextRunMillis =
        node.clock().monotonic().millis()
            + Math.min(INITIAL_DELAY.toMillis(), interval().toMillis());
    prunedSeconds =
        RetentionTime.of(node.settings().get())
                .map(time -> time.state().getRetentionMillis())
                .orElseGet(node.clock()::millis)
            / 1000;
    timer
        .repeatOn("vault schedule", workers, POLL_INTERVAL, POLL_INTERVAL, this::poll)
        .allow(RUN_MAX);
    timer.watch(monitor);
  }

  private Duration interval() {
    return Duration.ofMinutes(Math.clamp(options.scrubEvery().toMinutes(), 1, 60));
  }

  /// Also runs early after a confirmed jump of the time.
  void poll() {
    long now = node.clock().monotonic().millis();
    var expiry = expiry();
    if (now >= nextRunMillis
        || expiry
            .filter(it -> it.nowSeconds() - prunedSeconds > EXTERNAL_PRUNE_INTERVAL.toSeconds())
            .isPresent()) {
      boolean wasFailing = monitor.isFailing();
      monitor.run(() -> maintain(expiry));
      // The first retry is immediate, because a peer may have pruned an object during the run.
      var retry = wasFailing ? RETRY_INTERVAL : Duration.ZERO;
      nextRunMillis = now + (monitor.isFailing() ? retry : interval()).toMillis();
    }
  }

  /// Returns the longest time for which this node's vault or a bucket keeps a backup that is not
  /// the newest.
  public Duration longestRetention() {
    return others.locks().get().stream()
        .reduce(options.retention().longest(), BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /// Returns the result of the last maintenance run.
  public VaultMaintenanceResult lastResult() {
    return health;
  }

  private void maintain(Optional<BackupExpiry> expiry) {
    try {
      if (expiry.isPresent()) {
        prunedSeconds = expiry.get().nowSeconds();
        prune(node.name(), vault, expiry.get());
        pruneExternal(expiry.get());
      }
      var signer = node.signer().get();
      if (signer.isPresent()) {
        scrub(signer.get());
        repair(signer.get(), expiry);
      }
    } catch (IOException | RuntimeException e) {
      TaskMonitor.failRun(
          LOG, "maintenance of this node's backup vault failed: {}", ExceptionText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Returns an empty result while nothing may be deleted.
  private Optional<BackupExpiry> expiry() {
    var cluster = node.settings().get();
    return node.clock().trustedTime().flatMap(now -> BackupExpiry.at(now, cluster));
  }

  private void prune(String name, OwnVault from, BackupExpiry expiry) throws IOException {
    var retention = expiry.plan(from, options.retention());
    retention
        .expiredPoints()
        .forEach(point -> LOG.info("retention has ended for backup {} in vault {}", point, name));
    int deleted = retention.apply();
    if (deleted > 0) {
      LOG.info("deleted {} expired or unused backup objects from vault {}", deleted, name);
    }
  }

  /// Deletes expired backups from the external vaults. No node owns these vaults, so the leader of
  /// group 0 prunes them. If the cluster has no permission to delete, retention is left to the
  /// vault's operator.
  private void pruneExternal(BackupExpiry expiry) {
    if (!node.isLeader().getAsBoolean()
        || expiry.nowSeconds() - externalPrunedSeconds < EXTERNAL_PRUNE_INTERVAL.toSeconds()) {
      return;
    }
    externalPrunedSeconds = expiry.nowSeconds();
    others
        .external()
        .get()
        .forEach((name, external) -> {
          try {
            prune(name, external, expiry);
          } catch (IOException e) {
            LOG.info("cannot delete expired backups from vault {}: {}", name, ExceptionText.of(e));
          }
        });
  }

  private void scrub(SignerKeys signer) throws IOException, InterruptedException {
    var since = Duration.between(Scrub.last(vault), node.clock().instant());
    if (since.abs().compareTo(options.scrubEvery()) < 0) {
      return;
    }
    var outcome = Scrub.run(vault, signer, RATE_LIMIT);
    if (outcome.damaged().isEmpty()) {
      LOG.info("verified all {} backup objects on this node: none is damaged", outcome.objects());
    } else {
      LOG.error(
          "{} of {} backup objects on this node are damaged: {}",
          outcome.damaged().size(),
          outcome.objects(),
          outcome.damaged());
    }
  }

  /// Fetches missing objects from other vaults. If this node holds a group's newest backup, the
  /// group's older backups are fetched too.
  private void repair(SignerKeys signer, Optional<BackupExpiry> expiry)
      throws IOException, InterruptedException {
    // A node with a wrong signer has quarantined intact objects.
    var sources = new ArrayList<>(others.working().get());
    sources.add(vault.quarantine());
    var completion = new Completion(vault, sources, signer, RATE_LIMIT);
    var missing = completion.mend();
    int inherited = 0;
    for (var saved : node.settings().get().backups().savedGroups().entrySet()) {
      if (expiry.isPresent() && saved.getValue().getNodesList().contains(node.name())) {
        inherited += completion.inherit(saved.getKey(), options.retention(), expiry.get().ages());
      }
    }
    if (inherited > 0) {
      LOG.info("fetched {} older backups from other vaults", inherited);
    }
    if (!missing.isEmpty()) {
      LOG.error(
          "cannot repair backups: these objects are missing from all reachable vaults: {}",
          missing);
    }
    health = new VaultMaintenanceResult(Scrub.last(vault), missing.size());
  }
}
