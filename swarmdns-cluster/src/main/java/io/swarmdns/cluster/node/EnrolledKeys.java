package io.swarmdns.cluster.node;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.gossip.identity.CertifiedKey;
import io.swarmdns.gossip.identity.CertifiedSubject;
import io.swarmdns.gossip.identity.Enrolments;
import io.swarmdns.gossip.identity.Identity;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.security.cert.CertificateParsingException;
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

/// Whose key is which, as the swarm's settings have it. A node notes down its own, and those of
/// administrators who call it and were made before keys were kept: once the issuer is replaced, the
/// certificates that it has made count for these alone. Thread-safe.
final class EnrolledKeys implements Enrolments {
  private static final Logger LOG = LoggerFactory.getLogger(EnrolledKeys.class);

  private final Supplier<Settings> settings;

  /// Keys that the settings lack, by who has them: no more than there are administrators.
  private final Map<CertifiedSubject, ByteString> pendingKeys = new ConcurrentHashMap<>();

  private final AtomicBoolean registering = new AtomicBoolean();

  EnrolledKeys(Supplier<Settings> settings) {
    this.settings = settings;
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

  /// Has the node's own key noted down soon, if the settings lack it.
  void enqueue(Identity own) {
    if (lacksKey(own.subject())) {
      try {
        enqueue(CertifiedKey.of(own.certificate()));
      } catch (CertificateParsingException e) {
        throw new IllegalStateException("this node's own certificate", e);
      }
    }
  }

  private void enqueue(CertifiedKey certificate) {
    var subject = certificate.subject();
    if (!isReplaced(certificate.issuer()) && lacksKey(subject)) {
      pendingKeys.put(subject, certificate.key());
    }
  }

  /// Notes down what is there; what cannot be noted now comes again with its owner.
  ///
  /// @param workers run what blocks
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
        LOG.debug("the key of {}: {}", subject.name(), outcome);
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

  /// The node or administrator of this name, if it has this enrolment.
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
