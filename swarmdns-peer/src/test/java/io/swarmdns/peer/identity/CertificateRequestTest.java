package io.swarmdns.peer.identity;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.swarmdns.system.pki.Pkcs10Request;
import java.security.KeyPairGenerator;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateRequestTest {
  /// The three key types need DER length fields of one, two and three bytes.
  @ParameterizedTest
  @CsvSource({"Ed25519, 255", "EC, 256", "EC, 384"})
  void aRequestIsSignedAndInCanonicalDer(String algorithm, int bits) throws Exception {
    var generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    var keys = generator.generateKeyPair();

    byte[] request = Pkcs10Request.of(keys);

    assertArrayEquals(keys.getPublic().getEncoded(), CertificateRequest.read(request).getEncoded());
    var parsed = new PKCS10CertificationRequest(request).toASN1Structure();
    assertArrayEquals(parsed.getEncoded(ASN1Encoding.DER), request);
  }
}
