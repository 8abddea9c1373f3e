package io.swarmdns.peer.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import io.swarmdns.peer.enrolment.EnrolmentService;
import io.swarmdns.proto.ExpiredRenewalReply;
import io.swarmdns.proto.ExpiredRenewalRequest;
import io.swarmdns.proto.RecoveryStanding;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a cluster after its issuing certificate has been replaced by another one under the same
/// root.
class ReplacedIssuerTest {
  private final TestCluster cluster = new TestCluster();
  private final Identity alice = cluster.admin("alice");
  private final ClusterCa next =
      ClusterCa.withNewIssuer(
          cluster.rootKey(), cluster.authority().root(), InstantSource.system());
  private final Set<ByteString> known = new HashSet<>();

  private final Enrolments enrolments =
      new Enrolments() {
        @Override
        public boolean isRevoked(String enrolment) {
          return false;
        }

        @Override
        public boolean isReplaced(String issuer) {
          return issuer.equals(name(cluster.authority()));
        }

        @Override
        public boolean isKnown(CertifiedKey certificate) {
          return known.contains(certificate.key());
        }
      };

  private static String name(ClusterCa authority) {
    return authority.issuer().getSubjectX500Principal().getName();
  }

  private static void accept(ClusterTrust trust, Identity caller) throws CertificateException {
    var unused =
        trust.verify(
            caller.chain(),
            EnumSet.allOf(CertifiedSubject.Kind.class),
            ClusterCertChain.Purpose.CLIENT);
  }

  @Test
  void formerIssuerCertificatesAreValidOnlyForKnownKeys() throws Exception {
    var trust = new ClusterTrust(cluster.node("n1"), enrolments, InstantSource.system());
    known.add(CertifiedKey.of(alice.certificate()).key());
    accept(trust, alice);
    KeyPair stolen = Pkcs10Request.newKeys();
    var forged =
        new Identity(
            stolen.getPrivate(),
            cluster.authority().certify(alice.subject(), Pkcs10Request.of(stolen)),
            Optional.empty());
    assertThrows(CertificateException.class, () -> accept(trust, forged));
    assertTrue(
        trust.isRevoked(CertifiedKey.of(forged.certificate())),
        "the certificate must also be rejected on open connections");
    var fresh =
        new Identity(
            stolen.getPrivate(),
            next.certify(alice.subject(), Pkcs10Request.of(stolen)),
            Optional.empty());
    accept(trust, fresh);
  }

  @Test
  void aPrimaryGetsTheNewKeyThenItsCertificate(@TempDir Path temporary) throws Exception {
    var directory = new IdentityDirectory(temporary.resolve("identity"));
    var primary = cluster.node("n1").withIssuerKey(cluster.authority().issuing());
    directory.write(primary);
    var trust = new ClusterTrust(primary, enrolments, InstantSource.system());

    try (var timer = Executors.newScheduledThreadPool(1)) {
      var renewal =
          new CertificateRenewal(
              trust,
              directory,
              new CertificateRenewal.Source() {
                @Override
                public boolean needsIssuerKey() {
                  return true;
                }

                @Override
                public void fetchIssuerKey() throws IOException, GeneralSecurityException {
                  trust.updateIssuerKey(
                      own ->
                          own.keeping(next.issuing().all()).activate(next.issuer()).orElseThrow(),
                      directory);
                }

                @Override
                public List<java.security.cert.X509Certificate> request(byte[] signingRequest)
                    throws IOException {
                  return authority(trust).certify(primary.subject(), signingRequest);
                }
              },
              timer,
              InstantSource.system());
      renewal.renewIfDue();
    }
    var onDisk = directory.load();
    for (var identity : List.of(trust.identity(), onDisk)) {
      identity.certificate().verify(next.issuer().getPublicKey());
      assertEquals(next.issuer(), identity.issuerKey().orElseThrow().certificate());
      assertEquals(
          cluster.authority().issuing().signer(),
          identity.issuerKey().orElseThrow().signer(),
          "the backup signing key must not change, because recipients use it to verify backups");
    }
    assertTrue(Instant.now().isBefore(onDisk.certificate().getNotAfter().toInstant()));
  }

  @Test
  void everyKeySurvivesARestartAndAPendingKeyIssuesNothing(@TempDir Path temporary)
      throws Exception {
    var directory = new IdentityDirectory(temporary.resolve("identity"));
    directory.write(cluster.node("n1").withIssuerKey(cluster.authority().issuing()));
    var expected = new HashSet<>(cluster.authority().issuing().all());
    for (int i = 0; i < 5; i++) {
      var trust = cluster.trust(directory.load());
      var before = authority(trust).issuer();
      var successor =
          ClusterCa.withNewIssuer(cluster.rootKey(), next.root(), InstantSource.system()).issuing();
      trust.updateIssuerKey(own -> own.keeping(successor.all()), directory);
      var restarted = cluster.trust(directory.load());
      assertEquals(before, authority(restarted).issuer());
      restarted.updateIssuerKey(
          own -> own.activate(successor.certificate()).orElseThrow(), directory);
      expected.add(successor.key());
    }
    var joined = new IdentityDirectory(temporary.resolve("joined"));
    joined.write(directory.load());
    var keys = joined.load().issuerKey().orElseThrow();
    assertEquals(expected, Set.copyOf(keys.all()));
    assertEquals(cluster.authority().issuing().key(), keys.signer());
  }

  @Test
  void aNodeThatMissedAReplacementAcceptsOnlyNewerIssuers() throws Exception {
    var outdated =
        new Enrolments() {
          @Override
          public boolean isRevoked(String enrolment) {
            return false;
          }

          @Override
          public boolean isReplaced(String issuer) {
            return true;
          }

          @Override
          public boolean isKnown(CertifiedKey certificate) {
            return false;
          }

          @Override
          public boolean isSuccessor(Instant created) {
            return created.isAfter(Instant.now().minus(Duration.ofDays(1)));
          }
        };
    var trust = new ClusterTrust(cluster.node("n1"), outdated, InstantSource.system());
    accept(
        trust, alice.renewed(next.certify(alice.subject(), alice.signingRequest()), Instant.now()));
    assertThrows(CertificateException.class, () -> accept(trust, alice));
    var renewed = cluster.authority().renewIssuer(cluster.rootKey(), Duration.ofDays(90));
    assertFalse(outdated.isSuccessor(Certificates.created(renewed)));
  }

  @Test
  void anExpiredNodeRenewsOnlyWithItsRegisteredUnrevokedKey() throws Exception {
    var expired = cluster.nodeOf(Instant.now().minus(Duration.ofDays(45)), "n2");
    known.add(CertifiedKey.of(expired.certificate()).key());
    known.add(CertifiedKey.of(alice.certificate()).key());
    assertTrue(renews(enrolments, expired.subject(), expired.signingRequest()));
    assertFalse(renews(enrolments, expired.subject(), Pkcs10Request.of(Pkcs10Request.newKeys())));
    assertFalse(renews(enrolments, alice.subject(), alice.signingRequest()));
    assertFalse(renews(_ -> true, expired.subject(), expired.signingRequest()));
  }

  private boolean renews(Enrolments registry, CertifiedSubject subject, byte[] signingRequest) {
    var service =
        new EnrolmentService(
            next.root(),
            () -> Optional.of(next),
            (_, _, _) -> new EnrolmentHandler.Deferred("unused"),
            registry,
            _ -> RecoveryStanding.getDefaultInstance(),
            System::nanoTime);
    var result = new CompletableFuture<Boolean>();
    service.renewExpired(
        ExpiredRenewalRequest.newBuilder()
            .setSubject(subject.uri())
            .setSigningRequest(ByteString.copyFrom(signingRequest))
            .build(),
        new StreamObserver<>() {
          @Override
          public void onNext(ExpiredRenewalReply reply) {
            assertEquals(ClusterCertChain.LENGTH_MAX, reply.getCertificateChainCount());
          }

          @Override
          public void onError(Throwable failure) {
            result.complete(false);
          }

          @Override
          public void onCompleted() {
            result.complete(true);
          }
        });
    return result.join();
  }

  private static ClusterCa authority(ClusterTrust trust) {
    try {
      return trust.identity().authority(InstantSource.system()).orElseThrow();
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }
}
