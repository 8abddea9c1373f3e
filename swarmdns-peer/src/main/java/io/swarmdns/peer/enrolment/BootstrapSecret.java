package io.swarmdns.peer.enrolment;

import com.google.protobuf.ByteString;
import io.grpc.CallCredentials;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.swarmdns.peer.identity.IdentityException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// The shared bootstrap secrets, stored in a file with one secret per line. Two nodes trust each
/// other if they have any secret in common. The file is read at each use, so a secret can be
/// rotated or revoked without a restart.
///
/// A secret is never transmitted. Each side sends a proof, which is an HMAC of the TLS channel
/// binding (RFC 9266). A proof is valid only in its own TLS session, so a man in the middle cannot
/// use it. Client and server use different labels, which prevents reflection attacks. Thread-safe.
public record BootstrapSecret(Path file) {
  /// The minimum length of a secret. Any server that a node connects to receives a proof, and could
  /// use that proof for an offline guessing attack.
  private static final int LENGTH_MIN = 32;

  private static final int COUNT_MAX = 4;
  private static final int FILE_BYTES_MAX = 64 * 1024;
  private static final int BINDING_BYTES = 32;
  private static final String HMAC = "HmacSHA256";
  private static final String CLIENT = "swarmdns bootstrap client";
  private static final String SERVER = "swarmdns bootstrap server";
  private static final Metadata.Key<byte[]> HEADER =
      Metadata.Key.of("swarmdns-bootstrap-proof-bin", Metadata.BINARY_BYTE_MARSHALLER);
  private static final Context.Key<PresentedProofs> PRESENTED =
      Context.key("swarmdns-bootstrap-proofs");

  private record PresentedProofs(@Nullable SSLSession session, List<byte[]> proofs) {}

  /// Validates the secret file.
  ///
  /// @throws IOException if the file cannot be read or its secrets are invalid
  public void check() throws IOException {
    var _ = read();
  }

  private List<String> read() throws IOException {
    String text;
    try (var in = Files.newInputStream(file)) {
      text = new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.ISO_8859_1);
    }
    var secrets =
        text.lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    if (secrets.isEmpty()
        || secrets.size() > COUNT_MAX
        || secrets.stream().anyMatch(secret -> secret.length() < LENGTH_MIN)) {
      throw new IdentityException(
          ("%s must contain 1 to %d secrets of at least %d characters, one"
                  + " per line; create one with: openssl rand -hex 32")
              .formatted(file, COUNT_MAX, LENGTH_MIN));
    }
    return secrets;
  }

  /// Creates the credentials for one gRPC call.
  ClientProof clientProof() throws IOException {
    return new ClientProof(read());
  }

  /// Verifies that the caller of the current call has a bootstrap secret. The call must have passed
  /// through a [ProofReader].
  ///
  /// @return the server's proof, to be sent to the caller
  ByteString verifyCaller() throws EnrolmentException {
    var presented = PRESENTED.get();
    try {
      for (var secret : read()) {
        byte[] expected = proof(secret, CLIENT, presented.session());
        if (presented.proofs().stream().anyMatch(each -> MessageDigest.isEqual(expected, each))) {
          return ByteString.copyFrom(proof(secret, SERVER, presented.session()));
        }
      }
    } catch (IOException _) {
      // The caller is not authenticated, so the error discloses no details.
      throw EnrolmentException.denied("it has no usable swarm.bootstrap.secret-file");
    }
    throw EnrolmentException.denied(
        "the bootstrap secrets differ; compare swarm.bootstrap.secret-file on both nodes");
  }

  private static byte[] proof(String secret, String label, @Nullable SSLSession session)
      throws SSLException {
    if (!(session instanceof ExtendedSSLSession tls)) {
      throw new SSLException("the connection has no TLS channel binding");
    }
    try {
      var mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.ISO_8859_1), HMAC));
      mac.update(label.getBytes(StandardCharsets.US_ASCII));
      return mac.doFinal(
          tls.exportKeyingMaterialData("EXPORTER-Channel-Binding", new byte[0], BINDING_BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support " + HMAC, e);
    }
  }

  /// Sends the client's proofs once the TLS session exists, and verifies the server's proof.
  static final class ClientProof extends CallCredentials {
    private final List<String> secrets;
    private volatile List<byte[]> expected = List.of();

    private ClientProof(List<String> secrets) {
      this.secrets = secrets;
    }

    @Override
    public void applyRequestMetadata(RequestInfo call, Executor executor, MetadataApplier applier) {
      var session = call.getTransportAttrs().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
      var headers = new Metadata();
      var answers = new ArrayList<byte[]>();
      try {
        for (var secret : secrets) {
          headers.put(HEADER, proof(secret, CLIENT, session));
          answers.add(proof(secret, SERVER, session));
        }
      } catch (SSLException e) {
        applier.fail(Status.UNAVAILABLE.withCause(e));
        return;
      }
      expected = answers;
      applier.apply(headers);
    }

    boolean accepts(ByteString serverProof) {
      return expected.stream()
          .anyMatch(each -> MessageDigest.isEqual(each, serverProof.toByteArray()));
    }
  }

  /// Makes the caller's proofs and the TLS session available to [#verifyCaller].
  static final class ProofReader implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      var proofs = new ArrayList<byte[]>();
      var sent = headers.getAll(HEADER);
      if (sent != null) {
        sent.forEach(proofs::add);
      }
      var session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
      var context = Context.current().withValue(PRESENTED, new PresentedProofs(session, proofs));
      return Contexts.interceptCall(context, call, headers, next);
    }
  }
}
