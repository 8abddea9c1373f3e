package io.swarmdns.cluster.backup.keys;

import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.node.IssuingKeyService;
import io.swarmdns.peer.identity.IssuerKey;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the primary nodes agree on the backup signer, and collects the former issuing keys that
/// this node lacks. Up to version 0.2.0, a node could lose such keys, and then signed backups with
/// the current issuing key. Runs on one thread at a time.
public final class IssuerKeyReconciler {

  private static final Logger LOG = LoggerFactory.getLogger(IssuerKeyReconciler.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final ClusterContext context;

  public IssuerKeyReconciler(ClusterContext context) {
    this.context = context;
  }

  public void start() {
    if (context.trust().identity().issuerKey().isPresent()) {
      context
          .timer()
          .repeatOn("issuing key exchange", context.workers(), INTERVAL, INTERVAL, this::run);
    }
  }

  private IssuerKey own() {
    return context.trust().identity().issuerKey().orElseThrow();
  }

  private void run() {
    if (!context.log().status().hasLeaderContact() || IssuingKeyService.isMissingAt(context)) {
      return;
    }
    try {
      var now = context.state().settings();
      var peers =
          !context.zoneKeys().isSealReadable() || !hasRightSigner(now)
              ? collectKeys(now)
              : List.<IssuerKey>of();
      if (!hasRightSigner(now)) {
        correctSigner(now, peers);
      }
      if (context.log().status().isLeader()) {
        context.settingsWriter().change("node " + context.name(), this::firstPublication);
      }
    } catch (IOException | GeneralSecurityException | StatusRuntimeException e) {
      TaskMonitor.failRun(
          LOG,
          "cannot update the issuing keys or the backup signer, retrying: {}",
          ExceptionText.of(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Nodes without the issuing key cannot derive the keys that verify backups.
  private Optional<SettingsChange.Builder> firstPublication(Settings now) {
    return now.backups().savedGroups().isEmpty() || now.backups().backupSigner().isPresent()
        ? Optional.empty()
        : BackupSigners.publication(now, signerKeys(own().signer()), List.of());
  }

  private boolean hasRightSigner(Settings now) {
    var used = BackupSigners.fingerprint(own().signer());
    return !BackupSigners.isReplacement(now, own(), own().signer())
        && now.backups().backupSigner().map(keys -> keys.getEd25519().equals(used)).orElse(true);
  }

  private List<IssuerKey> collectKeys(Settings now) throws IOException, GeneralSecurityException {
    var found = new ArrayList<IssuerKey>();
    for (var node : now.nodes().entrySet()) {
      var channel = context.peers().channel(node.getKey());
      if (node.getValue().getRole() != Role.PRIMARY || channel.isEmpty()) {
        continue;
      }
      try {
        var keys = IssuingKeyService.fetch(channel.get());
        context.trust().updateIssuerKey(own -> own.keeping(keys.all()), context.files().identity());
        found.add(keys);
      } catch (StatusException e) {
        LOG.debug("cannot fetch the issuing keys of {}: {}", node.getKey(), e.getStatus());
      }
    }
    return found;
  }

  /// The published signer stays, unless it is provably not the first issuing key.
  private void correctSigner(Settings now, List<IssuerKey> peers)
      throws IOException, GeneralSecurityException, InterruptedException {
    var own = own();
    var used = BackupSigners.fingerprint(own.signer());
    var published = now.backups().backupSigner();
    var candidates = new ArrayList<PrivateKey>();
    published
        .flatMap(keys -> BackupSigners.find(own, keys.getEd25519()))
        .ifPresent(candidates::add);
    if (published.isPresent() && candidates.isEmpty()) {
      // No reachable node has the published signer, so the vaults must accept this node's.
      context
          .settingsWriter()
          .change(
              "node " + context.name(),
              _ -> BackupSigners.publication(now, published.get(), List.of(used)));
      return;
    }
    candidates.add(own.signer());
    peers.forEach(peer -> candidates.add(peer.signer()));
    candidates.removeIf(key -> BackupSigners.isReplacement(now, own, key));
    if (candidates.isEmpty()) {
      return;
    }
    var right = candidates.getFirst();

    // The former signer is recorded first, so that no node quarantines its backups.
    context
        .settingsWriter()
        .change(
            "node " + context.name(),
            _ -> BackupSigners.publication(now, signerKeys(right), List.of(used)));
    if (!right.equals(own.signer())) {
      context.trust().updateIssuerKey(keys -> keys.withSigner(right), context.files().identity());
      LOG.warn(
          "adopted the cluster's backup signer; to restore the backups that this node has signed so far, add --signer {}",
          BackupSigners.text(used));
    }
  }

  private SignerKeys signerKeys(PrivateKey key) {
    return BackupSigners.of(context.trust().identity().subject().cluster(), key).keys();
  }

  /// Returns the warnings about keys that this node lacks.
  public List<Problem> warnings() {
    if (context.trust().identity().issuerKey().isEmpty()) {
      return List.of();
    }
    if (IssuingKeyService.isMissingAt(context)) {
      return List.of(
          new Problem(ProblemKind.ISSUER_KEY, "the node has not received the current issuing key"));
    }
    var warnings = new ArrayList<Problem>();
    if (!context.zoneKeys().isSealReadable()) {
      warnings.add(
          new Problem(
              ProblemKind.KEY_SEAL,
              "the private DNSSEC and ACME keys cannot be decrypted, so signatures will expire"));
    }
    if (!hasRightSigner(context.state().settings())) {
      warnings.add(
          new Problem(
              ProblemKind.BACKUP_SIGNER,
              "the node signs backups with the key %s, which older backup keys do not trust"
                  .formatted(BackupSigners.text(BackupSigners.fingerprint(own().signer())))));
    }
    return warnings;
  }
}
