package io.swarmdns.cluster.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.gossip.log.LogListener;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.WrappedKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the private DNSSEC keys of zones recoverable by the recipients of backups, so that a
/// restored cluster can continue signing. After the issuing key has been replaced and all live
/// primary nodes have the new issuing key, this class also rotates the secret that encrypts the
/// DNSSEC keys. Only the leader of group 0 makes these changes.
public record DnssecKeyEscrow(ClusterContext context, SettingsWriter settings) {
  private static final Logger LOG = LoggerFactory.getLogger(DnssecKeyEscrow.class);
  private static final byte[] CONTEXT = "zone keys".getBytes(StandardCharsets.US_ASCII);
  private static final Set<Kind> RELEVANT_SETTINGS =
      Set.of(Kind.KEY_SEAL, Kind.BACKUP_RECIPIENT, Kind.ISSUER, Kind.FEATURE_LEVEL);

  /// The retry interval while waiting for nodes to obtain the new issuing key, which takes up to a
  /// minute.
  private static final int RETRY_SECONDS = 5;

  /// Starts watching for changes of the relevant settings and of leadership.
  public void start() {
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
      context.workers().execute(this::reconcile);
    } catch (RejectedExecutionException e) {
      LOG.debug("skipping the escrow of DNSSEC keys: the node is shutting down");
    }
  }

  private void scheduleRetry() {
    try {
      var _ = context.timer().schedule(this::trigger, RETRY_SECONDS, TimeUnit.SECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("not retrying the escrow of DNSSEC keys: the node is shutting down");
    }
  }

  private void reconcile() {
    if (!context.log().status().isLeader()) {
      return;
    }
    try {
      var _ = settings.tryChange("node " + context.name(), this::change);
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
    return context
        .zoneKeys()
        .sealer()
        .newestSecret(newest)
        .map(secret -> {
          var next = newest.orElseThrow().toBuilder();
          next.getKeySealBuilder().clearRecipients();
          wanted.forEach(
              each -> next.getKeySealBuilder().addRecipients(each.wrap(secret, CONTEXT)));
          return SettingsChange.newBuilder().addExpected(seal.get()).addSet(next);
        });
  }

  /// Returns the key seal, which is the setting that holds the encrypted secret protecting the
  /// private DNSSEC keys. If the issuing key has been replaced, returns a seal with a new secret,
  /// which the former issuing key cannot decrypt.
  private Optional<Setting> currentSeal(Settings now, Setting seal) {
    var vault = context.zoneKeys().sealer();
    if (now.issuer().isEmpty() || now.featureLevel() < FeatureLevel.EXTERNAL_KEYS) {
      return Optional.of(seal);
    }
    if (!allHaveIssuer(now, now.issuer().get().getName())) {
      scheduleRetry();
      return Optional.of(seal);
    }
    if (!vault.isOutdated(seal)) {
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
    return identity
        .unwrap(setting.getKeySeal().getRecipientsList(), CONTEXT)
        .flatMap(vault::sealSecret)
        .map(next -> {
          var both = next.toBuilder();
          both.getKeySealBuilder()
              .addAllRecipients(setting.getKeySeal().getRecipientsList())
              .addAllFormer(setting.getKeySeal().getFormerList());
          return both.build();
        })
        .orElse(setting);
  }
}
