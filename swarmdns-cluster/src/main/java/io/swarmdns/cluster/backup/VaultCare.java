package io.swarmdns.cluster.backup;

import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.care.Completion;
import io.swarmdns.backup.care.Pace;
import io.swarmdns.backup.care.Scrub;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.Retention;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.cluster.node.SwarmParts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks after what this node keeps of backups, its own and those of others: deletes what is old,
/// reads all of it again now and then, and gets what is damaged or missing from other nodes.
public final class VaultCare {
  private static final Logger LOG = LoggerFactory.getLogger(VaultCare.class);

  /// For the disk and the network to be there for queries and edits.
  private static final Pace PACE = new Pace(20 << 20);

  private static final long FIRST_MINUTES = 2;

  /// Stores charge for being asked.
  private static final Duration ELSEWHERE_EVERY = Duration.ofDays(1);

  private final SwarmParts parts;
  private final DirectoryVault vault;
  private final BackupHolders holders;
  private final Options options;
  private final AtomicBoolean caring = new AtomicBoolean();
  private Instant deletedElsewhere = Instant.EPOCH; // for one thread at a time
  private volatile VaultHealth health = VaultHealth.UNKNOWN;

  /// @param keeping for how long this node keeps what
  /// @param scrubEvery how often it reads all of it again
  public record Options(Keeping keeping, Duration scrubEvery) {}

  /// @param vault this node's own
  /// @param holders that may have what it lacks
  public VaultCare(SwarmParts parts, DirectoryVault vault, BackupHolders holders, Options options) {
    this.parts = parts;
    this.vault = vault;
    this.holders = holders;
    this.options = options;
  }

  /// Begins to look after it, until the node ends.
  public void start() {
    long minutes = Math.clamp(options.scrubEvery().toMinutes(), 1, 60);
    var _ =
        parts
            .timer()
            .scheduleWithFixedDelay(
                () -> parts.workers().execute(this::care),
                Math.min(FIRST_MINUTES, minutes),
                minutes,
                TimeUnit.MINUTES);
  }

  /// What was found last.
  public VaultHealth health() {
    return health;
  }

  private void care() {
    if (!caring.compareAndSet(false, true)) {
      return; // a large vault takes its time
    }
    try {
      deleteOld();
      deleteOldElsewhere();
      var signer = BackupSigners.known(parts);
      if (signer.isPresent()) {
        scrub(signer.get());
        complete(signer.get());
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("the backups of this node cannot be looked after: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      caring.set(false);
    }
  }

  private long nowSeconds() {
    return parts.clock().instant().getEpochSecond();
  }

  private void deleteOld() throws IOException {
    var contents = new StoredContents();
    int deleted = Retention.look(vault, options.keeping(), contents, nowSeconds()).apply();
    LOG.debug("{} objects of old backups are deleted", deleted);
  }

  /// Vaults that are no nodes' have nobody else who looks after them. Where this swarm may not
  /// delete anything, somebody else does, or keeps it all.
  private void deleteOldElsewhere() {
    var now = parts.clock().instant();
    boolean leads =
        parts.groups().apply(0).filter(group -> group.log().status().leads()).isPresent();
    if (!leads || Duration.between(deletedElsewhere, now).compareTo(ELSEWHERE_EVERY) < 0) {
      return;
    }
    deletedElsewhere = now;
    for (var further : holders.furtherVaults()) {
      try {
        var contents = new StoredContents();
        Retention.look(further, options.keeping(), contents, nowSeconds()).apply();
      } catch (IOException e) {
        LOG.info("old backups stay: {}", e.getMessage());
      }
    }
  }

  private void scrub(SignerKeys signer) throws IOException, InterruptedException {
    var since = Duration.between(Scrub.last(vault), parts.clock().instant());
    if (since.compareTo(options.scrubEvery()) < 0) {
      return;
    }
    var outcome = Scrub.run(vault, signer, PACE);
    if (outcome.damaged().isEmpty()) {
      LOG.info("all {} objects of backups are as they were", outcome.objects());
    } else {
      LOG.error(
          "{} of {} objects of backups are damaged: {}",
          outcome.damaged().size(),
          outcome.objects(),
          outcome.damaged());
    }
  }

  /// Of the groups whose newest backup is here, this node keeps the older ones, too.
  private void complete(SignerKeys signer) throws IOException, InterruptedException {
    var completion = new Completion(vault, holders.others(), signer, PACE);
    var missing = completion.mend();
    int inherited = 0;
    for (var saved : parts.state().settings().savedGroups().entrySet()) {
      if (saved.getValue().getNodesList().contains(parts.name())) {
        inherited += completion.inherit(saved.getKey(), options.keeping(), nowSeconds());
      }
    }
    if (inherited > 0) {
      LOG.info("{} older backups were had from other nodes", inherited);
    }
    if (!missing.isEmpty()) {
      LOG.error("no node has these objects of backups: {}", missing);
    }
    health = new VaultHealth(Scrub.last(vault), missing.size());
  }
}
