package io.swarmdns.cluster.backup.keys;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.backup.keys.SealEscrow;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.WrappedKey;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.system.TaskMonitor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the private DNSSEC keys of zones recoverable by the recipients of backups, so that a
/// restored cluster can continue signing. After the issuing key has been replaced and all live
/// primary nodes have the new issuing key, this class also rotates the secret that encrypts the
/// DNSSEC keys. Only the leader of group 0 makes these changes.
public final class DnssecKeyEscrow {
  private static final Logger LOG = LoggerFactory.getLogger(DnssecKeyEscrow.class);

  private static final Set<Kind> RELEVANT_SETTINGS =
      Set.of(Kind.KEY_SEAL, Kind.BACKUP_RECIPIENT, Kind.ISSUER);

  /// The retry interval while waiting for nodes to obtain the new issuing key, which takes up to a
  /// minute.
  private static final Duration RETRY = Duration.ofSeconds(5);

  private final ClusterContext context;
  private final SettingsWriter settings;
  private final AtomicBoolean isRetryDue = new AtomicBoolean();
  private final TaskMonitor monitor = new TaskMonitor("key escrow");

  public DnssecKeyEscrow(ClusterContext context) {
    this.context = context;
    settings = context.settingsWriter();
  }

  /// Starts watching for changes of the relevant settings and of leadership.
  public void start() {
    context.timer().watch(monitor);
    context.timer().repeat("key escrow schedule", RETRY, RETRY, this::retry);
    context
        .state()
        .subscribeSettings((_, keys) -> {
          if (keys.stream().anyMatch(key -> RELEVANT_SETTINGS.contains(key.getKind()))) {
            trigger();
          }
        });
    context
        .log()
        .subscribe(
            new LogListener() {
              @Override
              public void leadershipGained(long term) {
                trigger();
              }
            });
  }

  private void trigger() {
    try {
      context.workers().execute(this::run);
    } catch (RejectedExecutionException e) {
      LOG.debug("skipping the escrow of DNSSEC keys: the node is shutting down");
    }
  }

  private void retry() {
    if (isRetryDue.getAndSet(false) || monitor.isFailing()) {
      trigger();
    }
  }

  private synchronized void run() {
    monitor.run(this::reconcile);
  }

  private void reconcile() {
    if (!context.log().status().isLeader()) {
      return;
    }
    try {
      var outcome = settings.tryChange("node " + context.name(), this::change);
      if (outcome instanceof SettingsWriter.Outcome.Failed(var _, var reason)) {
        monitor.failed(reason);
      } else if (!context.zoneKeys().isSealReadable()) {
        isRetryDue.set(true);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the node is shutting down
    }
  }

  private Optional<SettingsChange.Builder> change(Settings now) {
    var seal = now.get(Kind.KEY_SEAL, Settings.SINGLETON);
    var wanted = EpochKeyRotation.recipients(now);
    if (seal.isEmpty()) {
      return Optional.empty();
    }
    var newest = currentSeal(now, seal.get());
    if (newest.equals(seal)
        && ids(seal.get().getKeySeal().getRecipientsList()).equals(recipientIds(wanted))) {
      return Optional.empty();
    }
    return newest
        .flatMap(next -> escrowed(next, now, context.zoneKeys().sealer()))
        .map(next -> SettingsChange.newBuilder().addExpected(seal.get()).addSet(next));
  }

  /// Wraps the secret of a seal for the current backup recipients. Empty if it cannot be decrypted.
  public static Optional<Setting> escrowed(Setting seal, Settings now, ZoneKeySealer sealer) {
    return sealer
        .newestSecret(Optional.of(seal))
        .map(secret -> {
          var next = seal.toBuilder();
          next.getKeySealBuilder()
              .clearRecipients()
              .addAllRecipients(SealEscrow.wrap(secret, EpochKeyRotation.recipients(now)));
          return next.build();
        });
  }

  /// Returns the key seal, which is the setting that holds the encrypted secret protecting the
  /// private DNSSEC keys. If the issuing key has been replaced, returns a seal with a new secret,
  /// which the former issuing key cannot decrypt.
  private Optional<Setting> currentSeal(Settings now, Setting seal) {
    var vault = context.zoneKeys().sealer();
    if (now.issuer().isEmpty()) {
      return Optional.of(seal);
    }
    if (context.authority().get().isEmpty() || !allHaveIssuer(now, now.issuer().get().getName())) {
      isRetryDue.set(true);
      return Optional.of(seal);
    }
    if (!vault.isOutdated(seal) || !context.zoneKeys().isSealReadable()) {
      return Optional.of(seal);
    }
    LOG.info(
        "rotating the secret that encrypts the private DNSSEC"
            + " keys, because the issuing key was replaced");
    return vault.rotate(seal);
  }

  /// Returns whether all live primary nodes have the current issuing key.
  private boolean allHaveIssuer(Settings now, String issuer) {
    return now.nodes().entrySet().stream()
        .filter(node -> node.getValue().getRole() == Role.PRIMARY)
        .flatMap(node -> context.peers().status(node.getKey()).stream())
        .filter(Peers.PeerStatus::alive)
        .allMatch(heard -> heard.metadata().getIssuer().equals(issuer));
  }

  private static Set<ByteString> ids(List<WrappedKey> wrapped) {
    return wrapped.stream().map(WrappedKey::getRecipient).collect(Collectors.toSet());
  }

  private static Set<ByteString> recipientIds(List<Recipient> recipients) {
    return recipients.stream().map(Recipient::id).collect(Collectors.toSet());
  }

  /// Re-encrypts the secret that protects a former cluster's private DNSSEC keys (the key seal), so
  /// that the restored cluster can use the keys. Other settings are returned unchanged.
  ///
  /// @param identity the backup key of the administrator who restores the cluster
  /// @param vault the key sealer of the new cluster
  public static Setting reseal(Setting setting, BackupIdentity identity, ZoneKeySealer vault) {
    if (!setting.hasKeySeal()) {
      return setting;
    }
    return SealEscrow.unwrap(setting.getKeySeal().getRecipientsList(), identity)
        .flatMap(secret -> vault.reseal(setting, secret))
        .orElse(setting);
  }
}
