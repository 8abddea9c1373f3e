package io.swarmdns.peer.enrolment;

import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.swarmdns.peer.channel.PeerNameResolver;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ChainTrustManager;
import io.swarmdns.peer.identity.ClusterCertChain;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.IdentityException;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// A trust manager that accepts a node if the node's chain ends in the root certificate with the
/// pinned fingerprint. A joining machine does not have the root certificate yet, only the
/// fingerprint from its join token.
final class PinnedRootTrust extends ChainTrustManager {
  private final byte[] fingerprint;
  private final Function<List<X509Certificate>, Instant> validAt;
  private final Consumer<CertifiedKey> onTrusted;

  PinnedRootTrust(byte[] fingerprint, InstantSource clock) {
    this(fingerprint, clock, _ -> {});
  }

  /// @param onTrusted called with the certificate of each server that passes validation
  PinnedRootTrust(byte[] fingerprint, InstantSource clock, Consumer<CertifiedKey> onTrusted) {
    this(fingerprint, _ -> clock.instant(), onTrusted);
  }

  private PinnedRootTrust(
      byte[] fingerprint,
      Function<List<X509Certificate>, Instant> validAt,
      Consumer<CertifiedKey> onTrusted) {
    this.fingerprint = fingerprint;
    this.validAt = validAt;
    this.onTrusted = onTrusted;
  }

  /// Creates a trust manager that also accepts expired and not yet valid certificates. It is used
  /// to query the time when clocks may be wrong.
  static PinnedRootTrust ignoringValidity(byte[] fingerprint, Consumer<CertifiedKey> onTrusted) {
    return new PinnedRootTrust(fingerprint, ClusterCertChain::validFrom, onTrusted);
  }

  /// @throws CertificateException if the chain does not belong to a node of the pinned cluster
  CertifiedSubject verify(List<X509Certificate> chain, ClusterCertChain.Purpose purpose)
      throws CertificateException {
    X509Certificate root = chain.getLast();
    if (!MessageDigest.isEqual(ClusterId.fingerprint(root), fingerprint)) {
      throw new CertificateException(
          "the server's root certificate does not match the join token: the server"
              + " belongs to another cluster, or the connection is being intercepted");
    }
    CertifiedSubject subject = ClusterCertChain.verify(chain, root, validAt.apply(chain), purpose);
    if (subject.kind() != CertifiedSubject.Kind.NODE) {
      throw new CertificateException("the server's certificate is not a node certificate");
    }
    return subject;
  }

  /// Opens a channel to a control port without a client certificate. The caller must shut the
  /// channel down.
  ///
  /// @throws IdentityException if the Java runtime does not support TLS 1.3
  ManagedChannel connect(HostPort control, int replyMaxBytes) throws IdentityException {
    return connect(this, control, replyMaxBytes);
  }

  /// Opens a channel to a control port without a client certificate, and validates the server with
  /// the given trust manager.
  static ManagedChannel connect(ChainTrustManager trust, HostPort control, int replyMaxBytes)
      throws IdentityException {
    SslContext tls;
    try {
      tls =
          GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
              .trustManager(trust)
              .protocols("TLSv1.3")
              .build();
    } catch (IOException e) {
      throw new IdentityException("this Java runtime does not support TLS 1.3", e);
    }
    return PeerNameResolver.channelTo(control)
        .overrideAuthority(ClusterTrust.ANY_NODE)
        .sslContext(tls)
        .maxInboundMessageSize(replyMaxBytes)
        .build();
  }

  @Override
  protected void checkServer(List<X509Certificate> chain, String host) throws CertificateException {
    var _ = verify(chain, ClusterCertChain.Purpose.SERVER);
    onTrusted.accept(CertifiedKey.of(chain.getFirst()));
  }

  @Override
  protected void checkClient(List<X509Certificate> chain) throws CertificateException {
    throw new CertificateException("this trust manager validates only server certificates");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
