package io.swarmdns.cluster.backup;

import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.vault.ListedVault;
import io.swarmdns.cluster.backup.vault.VaultRegistry;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [ForkDetector] for the groups that this node leads: in each new term, before each
/// backup, and periodically. One thread at a time calls [#check].
final class ForkMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(ForkMonitor.class);
  private static final Duration INTERVAL = Duration.ofMinutes(10);

  /// The first delay after a vault could not be read. The delay doubles up to [#INTERVAL].
  private static final Duration RETRY_DELAY_MIN = Duration.ofSeconds(2);

  /// Limits the backups of two clusters that keep finding each other's branches.
  private static final Duration INTERVAL_AFTER_FORK = Duration.ofHours(1);

  private final ClusterContext context;
  private final VaultRegistry holders;
  private final Map<Integer, Check> checks = new ConcurrentHashMap<>();

  /// The result of a check.
  ///
  /// @param fork the fork that the group's backups must record
  /// @param sequenceMin the lowest sequence number for the next backup
  /// @param delay the time until the next check
  record Check(long term, SavedGroup.Fork fork, long sequenceMin, Instant time, Duration delay) {}

  ForkMonitor(ClusterContext context, VaultRegistry holders) {
    this.context = context;
    this.holders = holders;
  }

  private Optional<Check> last(GroupContext group) {
    return Optional.ofNullable(checks.get(group.number()))
        .filter(check -> check.term == group.log().status().term());
  }

  private SavedGroup saved(GroupContext group) {
    return context
        .state()
        .settings()
        .backups()
        .savedGroup(group.number())
        .orElse(SavedGroup.getDefaultInstance());
  }

  boolean isCheckDue(GroupContext group) {
    return last(group)
        .filter(check ->
            Duration.between(check.time, context.clock().instant()).abs().compareTo(check.delay)
                < 0)
        .isEmpty();
  }

  /// Returns whether the newest backup is unlinked, or precedes a recovery or the discovery of a
  /// fork.
  boolean needsBackup(GroupContext group) {
    var saved = saved(group);
    return !saved.hasPosition()
        || saved.getPosition().getIndex() < group.state().lineage().getRecovery().getIndex()
        || precedesAnotherGroupsFork(group.number(), saved)
        || last(group).filter(check -> !check.fork.equals(saved.getFork())).isPresent();
  }

  /// Only a later backup proves to a restore that the revert of another group has spared this one.
  private boolean precedesAnotherGroupsFork(int group, SavedGroup saved) {
    long nowSeconds = context.clock().instant().getEpochSecond();
    return context.state().settings().backups().savedGroups().entrySet().stream()
        .filter(other -> other.getKey() != group)
        .mapToLong(other -> other.getValue().getFork().getFoundMillis() / 1000)
        .anyMatch(foundSeconds ->
            saved.getTimeMillis() / 1000 <= foundSeconds && foundSeconds < nowSeconds);
  }

  /// Compares a group's history with all reachable vaults. Blocks.
  Check check(GroupContext group, SignerKeys signer) throws IOException, InterruptedException {
    long term = group.log().status().term();
    var last = last(group);
    var known = last.map(Check::fork).orElse(saved(group).getFork());
    var all = holders.names();
    var vaults =
        all.stream()
            .filter(holders::isAvailable)
            .flatMap(holder -> list(holder, group.number()).stream())
            .toList();
    var branches =
        GroupHistory.branches(
            new JoinedVault(vaults, new ObjectChecks(signer)), group.number(), signer);
    var detector =
        new ForkDetector(group.state()::lineage, () -> startSpan(group), context.clock());
    if (vaults.size() == all.size()) {
      known = detector.withoutDeletedRecovery(branches, known);
    }
    var fork = detector.check(branches, known);
    var delay = vaults.size() == all.size() ? INTERVAL : retryDelay(last);
    if (!fork.equals(known)) {
      ForkWarning.of(group.number(), fork, context.clock().instant())
          .ifPresent(
              warning -> LOG.error("{}. The branches in the vaults: {}", warning.text(), branches));
      delay = INTERVAL_AFTER_FORK;
    }
    var check =
        new Check(term, fork, detector.sequenceMin(branches), context.clock().instant(), delay);
    checks.put(group.number(), check);
    return check;
  }

  private static Duration retryDelay(Optional<Check> last) {
    return Collections.min(
        List.of(INTERVAL, last.map(check -> check.delay.multipliedBy(2)).orElse(RETRY_DELAY_MIN)));
  }

  private Optional<Vault> list(String holder, int group) {
    try {
      var listed =
          new ListedVault(
              holders
                  .destination(holder)
                  .orElseThrow(() -> new IOException("the vault is unreachable")));
      listed.addGroup(group);
      return Optional.of(listed);
    } catch (IOException e) {
      LOG.debug("cannot list the backups at {}, retrying later: {}", holder, ExceptionText.of(e));
      return Optional.empty();
    }
  }

  private void startSpan(GroupContext group) throws IOException, InterruptedException {
    var outcome =
        new SettingsWriter(group.leader(), group.state(), group.log(), context.random())
            .tryChange(
                "node " + context.name(),
                _ -> Optional.of(SettingsChange.newBuilder().setStartsSpan(true)));
    if (outcome instanceof SettingsWriter.Outcome.Failed(var _, var reason)) {
      throw new IOException("no majority has confirmed this node's history: " + reason);
    }
    if (!group.log().status().isLeader()) {
      throw new IOException("this node is no longer the leader");
    }
  }
}
