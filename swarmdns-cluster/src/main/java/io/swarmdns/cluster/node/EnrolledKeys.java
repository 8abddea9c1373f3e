package io.swarmdns.cluster.node;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.Enrolments;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.security.cert.CertificateParsingException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks certificates against the public keys that the cluster's settings record for nodes and
/// administrators. A node registers its own key. Administrators created by earlier versions have no
/// recorded key, so a node registers such an administrator's key when the administrator connects.
/// After the issuing key is replaced, certificates from the former issuer are accepted only for
/// registered keys. Thread-safe.
final class EnrolledKeys implements Enrolments {
  private static final Logger LOG = LoggerFactory.getLogger(EnrolledKeys.class);

  private final Supplier<Settings> settings;
  private final RecoveryFile recoveries;

  /// The keys that are not yet in the settings, by owner. The size is bounded by the number of
  /// administrators.
  private final Map<CertifiedSubject, ByteString> pendingKeys = new ConcurrentHashMap<>();

  private final AtomicBoolean registering = new AtomicBoolean();

  EnrolledKeys(Supplier<Settings> settings, RecoveryFile recoveries) {
    this.settings = settings;
    this.recoveries = recoveries;
  }

  @Override
  public String recovery() {
    return recoveries.last().getId();
  }

  @Override
  public boolean isRevoked(String enrolment) {
    return settings.get().isRevoked(enrolment);
  }

  @Override
  public boolean isReplaced(String issuer) {
    return settings.get().issuer().filter(now -> !now.getName().equals(issuer)).isPresent();
  }

  @Override
  public boolean isSuccessor(Instant created) {
    return settings
        .get()
        .issuer()
        .filter(now -> created.toEpochMilli() > now.getSinceMillis())
        .isPresent();
  }

  @Override
  public boolean isKnown(CertifiedKey certificate) {
    return enrolled(settings.get(), certificate.subject())
        .filter(setting -> key(setting).equals(certificate.key()))
        .isPresent();
  }

  @Override
  public void accepted(CertifiedKey certificate) {
    if (certificate.subject().kind() == CertifiedSubject.Kind.ADMIN) {
      enqueue(certificate);
    }
  }

  /// Queues the node's own key for registration if the key is not yet in the settings.
  void enqueue(Identity own) {
    if (lacksKey(own.subject())) {
      try {
        enqueue(CertifiedKey.of(own.certificate()));
      } catch (CertificateParsingException e) {
        throw new IllegalStateException("cannot parse this node's own certificate", e);
      }
    }
  }

  private void enqueue(CertifiedKey certificate) {
    var subject = certificate.subject();
    if (!isReplaced(certificate.issuer()) && lacksKey(subject)) {
      pendingKeys.put(subject, certificate.key());
    }
  }

  /// Registers the queued keys in the background. If a registration fails, the key is queued again
  /// the next time that its owner is seen.
  ///
  /// @param workers runs blocking tasks
  void registerPending(String node, SettingsWriter settingsWriter, Executor workers) {
    if (!pendingKeys.isEmpty() && registering.compareAndSet(false, true)) {
      workers.execute(() -> {
        try {
          registerPending(node, settingsWriter);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        } finally {
          registering.set(false);
        }
      });
    }
  }

  private void registerPending(String node, SettingsWriter settingsWriter)
      throws InterruptedException {
    for (var subject : Set.copyOf(pendingKeys.keySet())) {
      var key = pendingKeys.remove(subject);
      if (key != null) {
        var outcome =
            settingsWriter.tryChange("node " + node, now -> registration(now, subject, key));
        LOG.debug("registration of the public key of {}: {}", subject.name(), outcome);
      }
    }
  }

  private static Optional<SettingsChange.Builder> registration(
      Settings now, CertifiedSubject subject, ByteString key) {
    return enrolled(now, subject)
        .filter(setting -> key(setting).isEmpty())
        .map(seen ->
            SettingsChange.newBuilder()
                .addExpected(seen)
                .addSet(
                    seen.hasNode()
                        ? seen.toBuilder().setNode(seen.getNode().toBuilder().setKey(key))
                        : seen.toBuilder().setAdmin(seen.getAdmin().toBuilder().setKey(key))));
  }

  private boolean lacksKey(CertifiedSubject subject) {
    return enrolled(settings.get(), subject).filter(setting -> key(setting).isEmpty()).isPresent();
  }

  private static ByteString key(Setting setting) {
    return setting.hasNode() ? setting.getNode().getKey() : setting.getAdmin().getKey();
  }

  /// Returns the setting of the subject's node or administrator, if both name and enrolment match.
  private static Optional<Setting> enrolled(Settings now, CertifiedSubject subject) {
    var kind =
        switch (subject.kind()) {
          case NODE -> Kind.NODE;
          case ADMIN -> Kind.ADMIN;
        };
    return now.get(kind, subject.name())
        .filter(setting ->
            HexFormat.of()
                .formatHex(
                    (setting.hasNode()
                            ? setting.getNode().getEnrolment()
                            : setting.getAdmin().getEnrolment())
                        .toByteArray())
                .equals(subject.enrolment()));
  }
}
