package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.BackupDrill;
import io.swarmdns.proto.VaultInfo;
import io.swarmdns.system.Plural;
import org.jspecify.annotations.Nullable;

/// Formats the state of the vaults for `swarmctl backup list`.
final class VaultOutput {
  private VaultOutput() {}

  static Columns<VaultInfo> columns(BackupDrill lastDrill) {
    return Columns.<VaultInfo>none()
        .with("VAULT", "name", VaultInfo::getName)
        .withJson("external", VaultInfo::getExternal)
        .withText("LAST READ IN FULL", VaultOutput::lastRead)
        .withJson("lastRead", vault -> Cells.time(vault.getState().getReadMillis()))
        .with("LAST DRILL", "drill", vault -> drill(lastDrill, vault.getName()))
        .withJson("lostBackups", vault -> vault.getState().getLostCount())
        .with("STATE", "state", vault -> state(vault, lastDrill));
  }

  private static Object lastRead(VaultInfo vault) {
    var time = Cells.time(vault.getState().getReadMillis());
    return time == null ? "never" : time;
  }

  private static @Nullable String drill(BackupDrill drill, String vault) {
    for (var result : drill.getVaultsList()) {
      if (result.getVault().equals(vault)) {
        return result.getFailure().isEmpty() ? "good" : "failed";
      }
    }
    return null;
  }

  private static String state(VaultInfo vault, BackupDrill lastDrill) {
    var state = vault.getState();
    if (state.getLostCount() > 0) {
      return "cannot restore "
          + Plural.of(state.getLostCount(), "backup")
          + ": "
          + state.getCause();
    }
    if (!vault.getProblem().isEmpty()) {
      return vault.getProblem();
    }
    if ("failed".equals(drill(lastDrill, vault.getName()))) {
      return "failed the last drill";
    }
    if (!state.getFailure().isEmpty()) {
      return "cannot be verified: " + state.getFailure();
    }
    return state.getReadMillis() > 0 ? "good" : "not verified";
  }
}
