package io.swarmdns.peer.enrolment;

import com.google.protobuf.ByteString;
import io.swarmdns.peer.identity.Certificates;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClusterCertChain;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.proto.StandingRequest;
import io.swarmdns.system.pki.Pkcs10Request;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.HexFormat;

/// Proves that a [StandingRequest] comes from a current or former node of the cluster. Mutual TLS
/// cannot do so, because it rejects revoked and expired certificates. Requests are sent only to
/// authenticated nodes, so an outsider has no signature to replay.
final class StandingSignature {
  private static final String CONTEXT = "swarmdns standing 1";

  private StandingSignature() {}

  static StandingRequest sign(StandingRequest request, Identity identity)
      throws GeneralSecurityException {
    var signer =
        Signature.getInstance(
            Pkcs10Request.signatureAlgorithm(identity.certificate().getPublicKey()));
    signer.initSign(identity.key());
    signer.update(signedBytes(request));
    return request.toBuilder()
        .addAllCertificateChain(Certificates.encoded(identity.chain()))
        .setSignature(ByteString.copyFrom(signer.sign()))
        .build();
  }

  /// Returns whether the node with the request's enrolment ID has signed the request.
  static boolean isValid(StandingRequest request, X509Certificate root) {
    if (request.getCertificateChainCount() != ClusterCertChain.LENGTH_MAX) {
      return false;
    }
    try {
      var chain = Certificates.read(request.getCertificateChainList());
      var subject =
          ClusterCertChain.verify(
              chain, root, ClusterCertChain.validFrom(chain), ClusterCertChain.Purpose.CLIENT);
      var key = chain.getFirst().getPublicKey();
      var verifier = Signature.getInstance(Pkcs10Request.signatureAlgorithm(key));
      verifier.initVerify(key);
      verifier.update(signedBytes(request));
      return subject.kind() == CertifiedSubject.Kind.NODE
          && subject
              .enrolment()
              .equals(HexFormat.of().formatHex(request.getEnrolment().toByteArray()))
          && verifier.verify(request.getSignature().toByteArray());
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  private static byte[] signedBytes(StandingRequest request) {
    var fields =
        StandingRequest.newBuilder()
            .setEnrolment(request.getEnrolment())
            .setRecovery(request.getRecovery())
            .setAddress(request.getAddress());
    return ByteString.copyFromUtf8(CONTEXT).concat(fields.build().toByteString()).toByteArray();
  }
}
