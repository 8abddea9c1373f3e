package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.care.VaultVerifier;
import io.swarmdns.proto.VaultState;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the results of a vault's verification, under the logger of [VaultMaintenance].
record VerificationLog(MaintainedVault vault) {
  private static final Logger LOG = LoggerFactory.getLogger(VaultMaintenance.class);
  private static final int NAMES_MAX = 20;

  void completeRead(VaultVerifier.Report report) {
    LOG.info(
        "verified the {} backup objects in vault {}: {} damaged, {} unreadable",
        report.objects(),
        vault.name(),
        report.damaged().size(),
        report.unreadable());
  }

  /// Logs the repairs, the deletions, and the losses that the previous state does not list.
  void changes(VaultVerifier.Report report, VaultState previous) {
    var repaired = report.damaged().stream().filter(Set.copyOf(report.stored())::contains).toList();
    if (!repaired.isEmpty()) {
      LOG.warn(
          "replaced {} damaged backup objects in vault {}: {}",
          repaired.size(),
          vault.name(),
          repaired.stream().limit(NAMES_MAX).toList());
    }
    int copied = report.stored().size() - repaired.size();
    if (copied > 0) {
      LOG.info("copied {} missing backup objects to vault {}", copied, vault.name());
    }
    for (var loss : report.losses()) {
      if (!previous.getLostList().contains(loss.point().text())) {
        LOG.error(
            "backup {} in vault {} cannot be restored: {}",
            loss.point(),
            vault.name(),
            loss.causes().getFirst());
      }
    }
    pruning(report.pruning());
  }

  private void pruning(VaultVerifier.Pruning pruning) {
    for (var point : pruning.expired()) {
      LOG.info("retention has ended for backup {} in vault {}", point, vault.name());
    }
    if (pruning.deleted() > 0) {
      LOG.info(
          "deleted {} expired or unused backup objects from vault {}",
          pruning.deleted(),
          vault.name());
    }
    if (pruning.failure().isEmpty()) {
      return;
    }
    String cause = ExceptionText.of(pruning.failure().get());
    if (vault instanceof MaintainedVault.Local) {
      TaskMonitor.failRun(LOG, "cannot delete expired backups from this node's vault: {}", cause);
    } else { // Without the permission to delete, retention is left to the vault's operator.
      LOG.info("cannot delete expired backups from vault {}: {}", vault.name(), cause);
    }
  }
}
