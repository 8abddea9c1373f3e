package io.swarmdns.server.daemon;

import io.swarmdns.backup.archive.SwarmPart;
import io.swarmdns.backup.files.Included;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.cluster.backup.BackupScheduler;
import io.swarmdns.cluster.backup.BackupSummaryCollector;
import io.swarmdns.cluster.backup.FileBackupScheduler;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.keys.DnssecKeyEscrow;
import io.swarmdns.cluster.backup.keys.IssuerKeyReconciler;
import io.swarmdns.cluster.backup.vault.BackupCopyReconciler;
import io.swarmdns.cluster.backup.vault.ClusterVaults;
import io.swarmdns.cluster.backup.vault.VaultJobs;
import io.swarmdns.cluster.backup.vault.VaultRegistry;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.node.RetentionJob;
import io.swarmdns.cluster.status.BackupSummary;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.server.metrics.BackupMetrics;
import io.swarmdns.server.warning.NodeWarnings;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts the jobs that create, copy and expire a node's backups.

final class BackupServices {
  private static final Logger LOG = LoggerFactory.getLogger(BackupServices.class);

  /// The subdirectory of the data directory that stores this node's backups and copies of other
  /// nodes' backups.
  private static final String VAULT_DIRECTORY = "backup";

  private final DirectoryVault vault;
  private final FileBackupScheduler.Options fileBackups;
  private final NodeOptions options;

  /// Opens this node's vault, which the peer port needs before the jobs can start.
  ///
  /// @throws IOException if the configured files cannot be backed up
  BackupServices(NodeContext local, ClusterTrust trust) throws IOException {
    options = local.options();
    vault = openVault(local, trust);
    fileBackups = fileBackups(local);
  }

  DirectoryVault vault() {
    return vault;
  }

  /// @return all vaults that this node can use
  ClusterVaults start(ClusterContext cluster, Monitoring monitoring) {
    var section = options.configuration().backup();
    var holders = new VaultRegistry(cluster, vault, section.vaults());
    monitoring.addFailures(holders::warnings);

    var schedule =
        new BackupScheduler.Schedule(section.every(), section.journalDelay(), section.copies());
    var scheduler = new BackupScheduler(cluster, vault, holders, schedule);
    monitoring.addProblem(() -> NodeWarnings.ofJournal(scheduler.journals()));

    var maintenance = new VaultJobs(cluster, vault, holders, options.vaultMaintenance());
    monitoring.addFailures(maintenance::problems);
    Supplier<BackupSummary> summary =
        () -> BackupSummaryCollector.of(cluster.settings(), maintenance, Instant.now());

    monitoring.addMetrics(new BackupMetrics(summary, scheduler::journals));

    var issuerKeys = new IssuerKeyReconciler(cluster);
    monitoring.addProblems(issuerKeys::warnings);

    var retention =
        new RetentionJob(
            cluster.name(),
            cluster.rootGroup(),
            cluster.groups(),
            cluster.clock(),
            cluster.random());
    atFloor(
        cluster,
        () -> {
          holders.startChecks();
          scheduler.start();
          new BackupCopyReconciler(cluster, vault, holders, section.copies()).start();
          new FileBackupScheduler(cluster, vault, holders, fileBackups).start();
          maintenance.start();
          new DnssecKeyEscrow(cluster).start();
          issuerKeys.start();
          retention.start(cluster.timer(), cluster.workers());
        });
    return new ClusterVaults(cluster, vault, holders);
  }

  /// The nodes of older releases place and expire backups by other rules, so the vaults stay
  /// untouched until none of these nodes runs.
  private static void atFloor(ClusterContext cluster, Runnable start) {
    if (!cluster.settings().isBelowFloor()) {
      start.run();
      return;
    }
    var isStarted = new AtomicBoolean();
    cluster
        .state()
        .subscribeSettings((now, _) -> {
          if (!now.isBelowFloor() && !isStarted.getAndSet(true)) {
            cluster.workers().execute(start);
          }
        });
  }

  /// An unreadable vault is logged but does not fail the start, because the node must still answer
  /// queries.
  private static DirectoryVault openVault(NodeContext local, ClusterTrust trust) {
    var directory = local.files().dataDirectory().resolve(VAULT_DIRECTORY);
    var all = new DirectoryVault(directory, local.options().backupCapacity());
    try {
      return SwarmPart.of(all, BackupSigners.identity(trust.identity().subject().cluster()));
    } catch (IOException e) {
      LOG.error(
          ProblemMarkers.UNTIL_RESTART,
          "cannot read the backups in {}: {}",
          all.directory(),
          ExceptionText.of(e));
      return all;
    }
  }

  /// Returns the options for backing up local files. On a standalone node, the backup includes the
  /// zone directory, because zones loaded from files are not in the replicated log.
  private static FileBackupScheduler.Options fileBackups(NodeContext local) throws IOException {
    var configured = local.options().fileBackups(local.file());
    if (local.files().isMember()) {
      return configured;
    }
    var zones = local.configuration().zones().directory().toAbsolutePath().normalize();
    if (local.files().dataDirectory().toAbsolutePath().normalize().startsWith(zones)) {
      LOG.warn(
          ProblemMarkers.UNTIL_RESTART,
          "the zone files in {} are not backed up, because that"
              + " directory contains the data directory",
          zones);
      return configured;
    }
    var included =
        Stream.concat(configured.included().stream(), Stream.of(new Included.Files(zones)));
    return new FileBackupScheduler.Options(
        included.distinct().toList(), configured.every(), configured.copies());
  }
}
