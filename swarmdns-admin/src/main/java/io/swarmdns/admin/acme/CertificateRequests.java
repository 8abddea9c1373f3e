package io.swarmdns.admin.acme;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.proto.TlsCertificateRequest;
import io.swarmdns.proto.TlsCertificateRequestOrBuilder;
import io.swarmdns.system.pki.TrustStore;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.cert.CertificateException;
import java.util.Base64;

/// Validates certificate requests, and brings them into their stored form.
final class CertificateRequests {
  private static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";
  private static final int NAMES_MAX = 100;
  private static final int BYTES_MAX = 48 * 1024;

  /// Leaves room for the label of the challenge.
  private static final int NAME_LENGTH_MAX = 237;

  private CertificateRequests() {}

  static TlsCertificateRequest normalize(
      TlsCertificateRequest request, TlsCertificateRequest previous) {
    if (request.getNamesCount() == 0
        || request.getNamesCount() > NAMES_MAX
        || request.getSerializedSize() > BYTES_MAX) {
      throw Arguments.invalid(
          "a request needs 1 to %d names, and can have %d bytes with its CA file"
              .formatted(NAMES_MAX, BYTES_MAX));
    }
    if (request.getEabKey().isEmpty() != request.getEabKeyId().isEmpty()) {
      throw Arguments.invalid("an external account binding needs both a key ID and a key");
    }
    if (!request.getEmail().matches("|[\\w.+'-]+@[\\w.-]+")) {
      throw Arguments.invalid("invalid email address: " + request.getEmail());
    }
    var next = TlsCertificateRequest.newBuilder().setDirectory(LETS_ENCRYPT);
    if (request.getDirectory().isEmpty()
        || request.getDirectory().equals(previous.getDirectory())) {
      next.mergeFrom(previous);
    }
    next.mergeFrom(request)
        .clearEabKey()
        .setAllowPrivate(request.getAllowPrivate())
        .clearNames()
        .addAllNames(
            request.getNamesList().stream().map(CertificateRequests::hostName).distinct().toList());
    checkCa(next);
    if (!request.getAcceptTerms()) {
      throw Arguments.invalid(
          "read the terms of service of the CA at "
              + next.getDirectory()
              + ", and agree to them with --accept-terms");
    }
    return next.build();
  }

  private static void checkCa(TlsCertificateRequestOrBuilder request) {
    try {
      var directory = new URI(request.getDirectory());
      if (!"https".equals(directory.getScheme()) || directory.getHost() == null) {
        throw Arguments.invalid("the directory must be an https URL, such as " + LETS_ENCRYPT);
      }
      var _ = TrustStore.ofPem(request.getCaPem());
    } catch (URISyntaxException | CertificateException e) {
      throw Arguments.invalid("invalid directory URL or CA file: " + e.getMessage());
    }
  }

  private static String hostName(String typed) {
    var name = Arguments.origin(typed).toString().replaceFirst("\\.$", "");
    if (name.length() > NAME_LENGTH_MAX
        || !name.matches("(\\*\\.)?([a-z0-9-]+\\.)+[a-z][a-z0-9-]*")) {
      throw Arguments.invalid(
          "'" + typed + "' is not a host name such as ns1.example.org or *.example.org");
    }
    return name;
  }

  static byte[] bindingKey(String text) {
    try {
      return Base64.getUrlDecoder().decode(text.strip().replace('+', '-').replace('/', '_'));
    } catch (IllegalArgumentException _) {
      throw Arguments.invalid("the key of the external account binding is not in base64url");
    }
  }
}
