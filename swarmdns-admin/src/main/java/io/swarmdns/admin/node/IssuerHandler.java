package io.swarmdns.admin.node;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.IssuerStore;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.IssuerKey;
import io.swarmdns.proto.Issuer;
import io.swarmdns.proto.IssuerStatus;
import io.swarmdns.proto.ReplaceIssuerRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Shows the cluster's issuing certificate, and replaces it with a new one that is signed by the
/// root key.
public record IssuerHandler(AdminContext context, IssuerStore store) {

  /// Returns the expiry time of the current issuing certificate. All certificates issued with it
  /// become invalid at the same time.
  Instant expiry() {
    return effective().getNotAfter().toInstant();
  }

  /// Returns the certificate from `swarmdnsd renew-issuer` while the published one is invalid.
  X509Certificate effective() {
    var published = current();
    var own = store.ownIssuer();
    return !Certificates.isValidAt(published, context.clock().instant())
            && own.getPublicKey().equals(published.getPublicKey())
        ? own
        : published;
  }

  private X509Certificate current() {
    var issuer = context.clusterSettings().issuer();
    return issuer.map(Certificates::of).orElseGet(store::ownIssuer);
  }

  public IssuerStatus show() {
    var settings = context.clusterSettings();
    var certificate = current();
    return IssuerStatus.newBuilder()
        .setRoot(Certificates.encoded(context.rootCertificate()))
        .setName(name(certificate))
        .setBeginMillis(certificate.getNotBefore().toInstant().toEpochMilli())
        .setEndMillis(certificate.getNotAfter().toInstant().toEpochMilli())
        .addAllBackupSigners(
            BackupSigners.published(settings).stream().map(BackupSigners::text).toList())
        .addAllFormerAt(nodesWithOldIssuer(settings))
        .addAllUnknown(subjectsWithUnknownKey(settings).toList())
        .build();
  }

  /// Returns the nodes that have not yet reported a certificate from the current issuer.
  private List<String> nodesWithOldIssuer(Settings settings) {
    var issuer = settings.issuer().map(Issuer::getName);
    return settings.nodes().keySet().stream()
        .filter(node -> issuer.isPresent() && !issuer.equals(issuerOf(node)))
        .toList();
  }

  private Optional<String> issuerOf(String node) {
    return context.nodes().of(node).map(state -> state.metadata().getIssuer());
  }

  /// Returns the nodes and administrators whose public keys are not recorded in the settings.
  /// Replacing the issuer would lock them out.
  private static Stream<String> subjectsWithUnknownKey(Settings settings) {
    return Stream.concat(
        settings.all(Kind.NODE).stream()
            .filter(setting -> setting.getNode().getKey().isEmpty())
            .map(setting -> "node " + setting.getKey().getName()),
        settings.all(Kind.ADMIN).stream()
            .filter(setting -> setting.getAdmin().getKey().isEmpty())
            .map(setting -> "administrator " + setting.getKey().getName()));
  }

  public IssuerStatus replace(Actor actor, ReplaceIssuerRequest request)
      throws InterruptedException {
    var settings = context.clusterSettings();
    if (!store.hasKeys()) {
      throw Arguments.failedPrecondition(
          "node "
              + context.node()
              + " cannot issue certificates; send the request to a primary node");
    }
    var lockedOut = subjectsWithUnknownKey(settings).toList();
    if (!lockedOut.isEmpty() && !request.getForce()) {
      throw Arguments.failedPrecondition(
          "replacing the issuer would lock out "
              + String.join(", ", lockedOut)
              + ", because the cluster has not recorded their public keys. Start each listed"
              + " node, and have each listed administrator run any swarmctl command. If you"
              + " use --force instead, they must be enrolled or created again");
    }
    var issuing = issuing(request);
    var name = name(issuing.certificate());
    if (name.equals(name(current()))) {
      throw Arguments.invalid(
          "the new issuing certificate must have a different subject name than the current one");
    }
    try {
      requireUsable(issuing);
      store.addPending(issuing.key());
    } catch (GeneralSecurityException e) {
      throw Arguments.invalid(
          "the new issuing certificate is not signed by this cluster's root key: "
              + e.getMessage());
    } catch (IOException e) {
      throw GrpcError.of(
          Status.INTERNAL, "cannot store the new issuing key on this node: " + ExceptionText.of(e));
    }
    context.change(actor, now -> replacement(now, issuing.certificate()));
    return show();
  }

  private SettingsChange.Builder replacement(Settings now, X509Certificate certificate) {
    long formerMillis =
        Math.max(
            Certificates.created(current()).toEpochMilli(),
            now.issuer().map(Issuer::getSinceMillis).orElse(0L));
    var issuer =
        Issuer.newBuilder()
            .setCertificate(Certificates.encoded(certificate))
            .setName(name(certificate))
            .setSinceMillis(Math.max(context.clock().millis(), formerMillis));
    return SettingsChanges.put(
        now, SettingsChanges.setting(Kind.ISSUER, Settings.SINGLETON).setIssuer(issuer));
  }

  /// Issues and validates a certificate, because an unusable issuer would lock out all nodes.
  private void requireUsable(IssuerKey issuing) throws GeneralSecurityException, IOException {
    var authority = new ClusterCa(context.rootCertificate(), issuing, context.clock());
    var certificate = issuing.certificate();
    if (!Certificates.isValidAt(certificate, context.clock().instant())) {
      throw Arguments.invalid(
          "the new issuing certificate is valid from %s until %s, but the time on %s is %s; check the clocks of both machines"
              .formatted(
                  certificate.getNotBefore().toInstant(),
                  certificate.getNotAfter().toInstant(),
                  context.node(),
                  context.clock().instant()));
    }
    var pair = Pkcs10Request.newKeys();
    var subject =
        new CertifiedSubject(
            authority.cluster(),
            CertifiedSubject.Kind.NODE,
            context.node(),
            ClusterCa.newEnrolment());
    try {
      var _ =
          new Identity(
              pair.getPrivate(),
              authority.certify(subject, Pkcs10Request.of(pair)),
              Optional.empty());
    } catch (GeneralSecurityException e) {
      throw Arguments.invalid("the new certificate cannot issue certificates: " + e.getMessage());
    }
  }

  private static IssuerKey issuing(ReplaceIssuerRequest request) {
    try {
      return IssuerKey.of(
          request.getCertificate(), request.getIssuerKey(), ByteString.EMPTY, List.of());
    } catch (GeneralSecurityException e) {
      throw Arguments.invalid("invalid issuing certificate or key: " + e.getMessage());
    }
  }

  private static String name(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().getName();
  }
}
