package io.swarmdns.peer.identity;

import io.swarmdns.system.pki.Pkcs10Request;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A cluster CA for tests that issues node and administrator identities.
public final class TestCluster {
  private final PrivateKey rootKey;
  private final ClusterCa authority;
  private final Set<String> revoked = ConcurrentHashMap.newKeySet();

  /// Creates a CA that was founded 60 days ago, so that tests can issue expired certificates.
  public TestCluster() {
    Instant founded = Instant.now().minus(Duration.ofDays(60));
    ClusterCa.Founding founding = ClusterCa.found(InstantSource.fixed(founded));
    rootKey = founding.rootKey();
    ClusterCa first = founding.authority();
    try {
      authority = new ClusterCa(first.root(), first.issuing(), InstantSource.system());
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  public ClusterCa authority() {
    return authority;
  }

  public PrivateKey rootKey() {
    return rootKey;
  }

  public Identity node(String name) {
    return identity(name, CertifiedSubject.Kind.NODE, authority);
  }

  public Identity admin(String name) {
    return identity(name, CertifiedSubject.Kind.ADMIN, authority);
  }

  /// Returns a node identity with a certificate that was issued at the given time.
  public Identity nodeOf(Instant then, String name) {
    try {
      return identity(
          name,
          CertifiedSubject.Kind.NODE,
          new ClusterCa(authority.root(), authority.issuing(), InstantSource.fixed(then)));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static Identity identity(String name, CertifiedSubject.Kind kind, ClusterCa authority) {
    try {
      KeyPair pair = Pkcs10Request.newKeys();
      CertifiedSubject subject =
          new CertifiedSubject(authority.cluster(), kind, name, ClusterCa.newEnrolment());
      return new Identity(
          pair.getPrivate(), authority.certify(subject, Pkcs10Request.of(pair)), Optional.empty());
    } catch (IdentityException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  public ClusterTrust trust(Identity identity) {
    return new ClusterTrust(identity, revoked::contains, InstantSource.system());
  }

  public void revoke(Identity identity) {
    revoked.add(identity.subject().enrolment());
  }
}
