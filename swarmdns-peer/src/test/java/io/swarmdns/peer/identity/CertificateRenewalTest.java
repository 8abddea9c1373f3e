package io.swarmdns.peer.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateRenewalTest {
  private final TestCluster cluster = new TestCluster();
  private final Identity node = cluster.node("n1");
  private final ClusterTrust trust = cluster.trust(node);
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
  private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(1);

  @TempDir Path temporary;
  private IdentityDirectory directory = new IdentityDirectory(Path.of(""));

  @BeforeEach
  void write() throws IOException {
    directory = new IdentityDirectory(temporary.resolve("identity"));
    directory.write(node);
  }

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  private CertificateRenewal renewal(CertificateRenewal.Source renew) {
    return new CertificateRenewal(trust, directory, renew, executor, now::get);
  }

  private ClusterCa authorityNow() {
    try {
      ClusterCa authority = cluster.authority();
      return new ClusterCa(authority.root(), authority.issuing(), now::get);
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void renewalStartsWhenAThirdOfTheValidityRemains() throws IOException {
    CertificateRenewal renewal =
        renewal(request -> authorityNow().certify(node.subject(), request));
    renewal.renewIfDue();
    assertEquals(node, trust.identity(), "renewal is not due yet");
    now.set(renewal.renewalTime().minusSeconds(1));
    assertEquals(Duration.ofSeconds(1), renewal.renewIfDue());
    now.set(renewal.renewalTime().plusSeconds(1));
    renewal.renewIfDue();
    Identity renewed = trust.identity();
    assertNotEquals(node.certificate(), renewed.certificate());
    assertEquals(node.subject(), renewed.subject());
    assertEquals(renewed.certificate(), directory.load().certificate());
    assertTrue(renewal.renewalTime().isAfter(now.get()));
  }

  /// A certificate that was issued while the clock was ahead is rejected by all other nodes.
  @Test
  void aNotYetValidCertificateIsReplacedAtOnce() throws IOException {
    Identity later = cluster.nodeOf(now.get().plus(Duration.ofDays(27)), "n2");
    ClusterTrust shown = cluster.trust(later);
    directory = new IdentityDirectory(temporary.resolve("later"));
    directory.write(later);
    new CertificateRenewal(
            shown,
            directory,
            request -> authorityNow().certify(later.subject(), request),
            executor,
            now::get)
        .renewIfDue();
    Instant begin = directory.load().certificate().getNotBefore().toInstant();
    assertTrue(begin.isBefore(now.get()), begin::toString);
    assertEquals(directory.load().certificate(), shown.identity().certificate());
  }

  @Test
  void issuingFailsWhileTheIssuerIsNotYetValid() {
    now.set(Instant.EPOCH);
    CertificateRenewal renewal =
        renewal(request -> authorityNow().certify(node.subject(), request));
    renewal.renewIfDue();
    assertEquals(node, trust.identity());
  }

  @Test
  void failuresAreRetriedWithBackoff() {
    CertificateRenewal renewal =
        renewal(request -> {
          throw new IOException("no primary is reachable");
        });
    now.set(renewal.renewalTime().plusSeconds(1));
    assertEquals(Duration.ofMinutes(1), renewal.renewIfDue());
    assertEquals(Duration.ofMinutes(2), renewal.renewIfDue());
    for (int i = 0; i < 10; i++) {
      renewal.renewIfDue();
    }
    assertEquals(Duration.ofHours(1), renewal.renewIfDue());
    assertEquals(node, trust.identity());
  }

  @Test
  void aCertificateForAnotherSubjectIsRejected() {
    CertifiedSubject other =
        new CertifiedSubject(
            cluster.authority().cluster(),
            CertifiedSubject.Kind.NODE,
            "n2",
            node.subject().enrolment());
    CertificateRenewal renewal = renewal(request -> authorityNow().certify(other, request));
    now.set(renewal.renewalTime().plusSeconds(1));
    renewal.renewIfDue();
    assertEquals(node, trust.identity());
    ClusterCa foreign = new TestCluster().authority();
    CertifiedSubject same =
        new CertifiedSubject(
            foreign.cluster(), CertifiedSubject.Kind.NODE, "n1", node.subject().enrolment());
    CertificateRenewal fromElsewhere = renewal(request -> foreign.certify(same, request));
    fromElsewhere.renewIfDue();
    assertEquals(node, trust.identity());
  }

  @Test
  void renewalRunsInTheBackground() throws InterruptedException {
    now.set(Instant.now().plus(Duration.ofDays(25)));
    try (CertificateRenewal renewal =
        renewal(request -> authorityNow().certify(node.subject(), request))) {
      renewal.start();
      Poll.until("the certificate is renewed", () -> !trust.identity().equals(node));
    }
  }
}
