package io.swarmdns.cluster.backup;

import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.care.Completion;
import io.swarmdns.backup.care.Pace;
import io.swarmdns.backup.care.Scrub;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.Retention;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maintains this node's vault, including the copies of other nodes' backups. Deletes expired
/// backups, periodically verifies all objects, and fetches damaged or missing objects from other
/// nodes.
public final class VaultMaintenance {
  private static final Logger LOG = LoggerFactory.getLogger(VaultMaintenance.class);

  /// Limits maintenance I/O, to leave disk and network capacity for queries and edits.
  private static final Pace RATE_LIMIT = new Pace(20 << 20);

  private static final long INITIAL_DELAY_MINUTES = 2;

  /// External vaults are pruned rarely, because object stores charge per request.
  private static final Duration EXTERNAL_PRUNE_INTERVAL = Duration.ofDays(1);

  private final ClusterContext context;
  private final DirectoryVault vault;
  private final VaultRegistry holders;
  private final Options options;

  private Instant externalPruned = Instant.EPOCH; // accessed by one thread at a time
  private volatile VaultHealth health = VaultHealth.UNKNOWN;

  /// @param retention how long this node keeps backups
  /// @param scrubEvery the interval at which all objects are read and verified
  public record Options(Keeping retention, Duration scrubEvery) {}

  /// @param vault this node's vault
  /// @param holders the vaults from which missing objects can be fetched
  public VaultMaintenance(
      ClusterContext context, DirectoryVault vault, VaultRegistry holders, Options options) {
    this.context = context;
    this.vault = vault;
    this.holders = holders;
    this.options = options;
  }

  /// Starts periodic maintenance, until the node shuts down.
  public void start() {
    long minutes = Math.clamp(options.scrubEvery().toMinutes(), 1, 60);
    var delay = Duration.ofMinutes(Math.min(INITIAL_DELAY_MINUTES, minutes));
    context.timer().repeatOn(context.workers(), delay, Duration.ofMinutes(minutes), this::maintain);
  }

  /// Returns the result of the last maintenance run.
  public VaultHealth health() {
    return health;
  }

  private void maintain() {

    try {
      prune();
      pruneExternal();
      var signer = BackupSigners.verificationKeys(context);
      if (signer.isPresent()) {
        scrub(signer.get());
        repair(signer.get());
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("maintenance of this node's backup vault failed: {}", ExceptionText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private long nowSeconds() {
    return context.clock().instant().getEpochSecond();
  }

  private void prune() throws IOException {
    var contents = new StoredContents();
    int deleted = Retention.look(vault, options.retention(), contents, nowSeconds()).apply();
    LOG.debug("deleted {} objects of expired backups", deleted);
  }

  /// Deletes expired backups from the external vaults. No node owns these vaults, so the leader of
  /// group 0 prunes them. If the cluster has no permission to delete, retention is left to the
  /// vault's operator.
  private void pruneExternal() {
    var now = context.clock().instant();
    boolean isLeader =
        context.groups().apply(0).filter(group -> group.log().status().isLeader()).isPresent();
    if (!isLeader || Duration.between(externalPruned, now).compareTo(EXTERNAL_PRUNE_INTERVAL) < 0) {
      return;
    }
    externalPruned = now;
    for (var external : holders.externalVaults()) {
      try {
        var contents = new StoredContents();
        Retention.look(external, options.retention(), contents, nowSeconds()).apply();
      } catch (IOException e) {
        LOG.info("cannot delete expired backups from an external vault: {}", ExceptionText.of(e));
      }
    }
  }

  private void scrub(SignerKeys signer) throws IOException, InterruptedException {
    var since = Duration.between(Scrub.last(vault), context.clock().instant());
    if (since.compareTo(options.scrubEvery()) < 0) {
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
  private void repair(SignerKeys signer) throws IOException, InterruptedException {
    var completion = new Completion(vault, holders.others(), signer, RATE_LIMIT);
    var missing = completion.mend();
    int inherited = 0;
    for (var saved : context.state().settings().backups().savedGroups().entrySet()) {
      if (saved.getValue().getNodesList().contains(context.name())) {
        inherited += completion.inherit(saved.getKey(), options.retention(), nowSeconds());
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
    health = new VaultHealth(Scrub.last(vault), missing.size());
  }
}
