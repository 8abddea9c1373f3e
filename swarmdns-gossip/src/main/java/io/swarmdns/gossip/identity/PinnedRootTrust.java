package io.swarmdns.gossip.identity;

import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// Trusts a node whose chain ends in the root that a token names: all that is known of the swarm
/// before one has joined.
final class PinnedRootTrust extends ChainTrustManager {
  private final byte[] fingerprint;
  private final Function<List<X509Certificate>, Instant> validAt;
  private final Consumer<CertifiedSubject> onTrusted;

  PinnedRootTrust(byte[] fingerprint, InstantSource clock) {
    this(fingerprint, clock, _ -> {});
  }

  /// @param onTrusted is told of each server that is
  PinnedRootTrust(byte[] fingerprint, InstantSource clock, Consumer<CertifiedSubject> onTrusted) {
    this(fingerprint, _ -> clock.instant(), onTrusted);
  }

  private PinnedRootTrust(
      byte[] fingerprint,
      Function<List<X509Certificate>, Instant> validAt,
      Consumer<CertifiedSubject> onTrusted) {
    this.fingerprint = fingerprint;
    this.validAt = validAt;
    this.onTrusted = onTrusted;
  }

  /// Takes certificates that were or will be valid, too: for whoever asks what time it is.
  static PinnedRootTrust ignoringValidity(
      byte[] fingerprint, Consumer<CertifiedSubject> onTrusted) {
    return new PinnedRootTrust(fingerprint, ClusterCertChain::validFrom, onTrusted);
  }

  /// @throws CertificateException when the chain is not a node's of that swarm
  CertifiedSubject verify(List<X509Certificate> chain, ClusterCertChain.Purpose purpose)
      throws CertificateException {
    X509Certificate root = chain.getLast();
    if (!MessageDigest.isEqual(ClusterId.fingerprint(root), fingerprint)) {
      throw new CertificateException(
          "the server belongs to another swarm than the join token, or somebody stands between");
    }
    CertifiedSubject subject = ClusterCertChain.verify(chain, root, validAt.apply(chain), purpose);
    if (subject.kind() != CertifiedSubject.Kind.NODE) {
      throw new CertificateException("the server is not a node");
    }
    return subject;
  }

  /// A connection to a control port by one that shows no certificate; the caller shuts it down.
  ///
  /// @throws IdentityException when this Java cannot do TLS 1.3
  ManagedChannel connect(HostPort control, int replyMaxBytes) throws IdentityException {
    return connect(this, control, replyMaxBytes);
  }

  /// The same with another trust manager.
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
      throw new IdentityException("this Java cannot do TLS 1.3", e);
    }
    return NettyChannelBuilder.forAddress(control.host(), control.port())
        .overrideAuthority(ClusterTrust.ANY_NODE)
        .sslContext(tls)
        .maxInboundMessageSize(replyMaxBytes)
        .build();
  }

  @Override
  void checkServer(List<X509Certificate> chain, String host) throws CertificateException {
    onTrusted.accept(verify(chain, ClusterCertChain.Purpose.SERVER));
  }

  @Override
  void checkClient(List<X509Certificate> chain) throws CertificateException {
    throw new CertificateException("only servers are looked at");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
