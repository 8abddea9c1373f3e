package io.swarmdns.peer.identity;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The subject of a cluster certificate, as encoded in its subject alternative names.
///
/// @param cluster the cluster ID, 32 hexadecimal digits
/// @param name the name of the node or administrator (see [NodeName])
/// @param enrolment the enrolment ID, 32 hexadecimal digits. Renewals keep this ID, so revoking it
///   revokes every certificate issued for the enrolment
public record CertifiedSubject(String cluster, Kind kind, String name, String enrolment) {
  /// Distinguishes node certificates from administrator certificates.
  public enum Kind {
    NODE,
    ADMIN;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static final int DNS_NAME = 2; // GeneralName tags, RFC 5280 §4.2.1.6
  static final int URI_NAME = 6;
  private static final Pattern HEX = Pattern.compile("[0-9a-f]{32}");
  private static final Pattern URI =
      Pattern.compile("swarmdns:([0-9a-f]{32})/(node|admin)/([a-z0-9-]{1,63})/([0-9a-f]{32})");
  private static final String TLS_SUFFIX = ".swarmdns";

  public CertifiedSubject {
    if (!HEX.matcher(cluster).matches() || !HEX.matcher(enrolment).matches()) {
      throw new IllegalArgumentException(
          "the cluster ID and the enrolment ID must each have 32 hexadecimal digits");
    }
    NodeName.check(name);
  }

  /// Strictly parses the subject from the URI in the certificate's subject alternative names.
  ///
  /// @throws CertificateParsingException if the URI or the DNS name is missing or duplicated, or
  ///   the two do not match
  public static CertifiedSubject of(X509Certificate certificate)
      throws CertificateParsingException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    if (names == null || names.size() != 2) {
      throw new CertificateParsingException(
          "not a SwarmDNS cluster certificate: it must have"
              + " exactly two subject alternative names");
    }
    CertifiedSubject subject = null;
    String dnsName = null;
    for (List<?> name : names) {
      if (name.get(0) instanceof Integer tag && name.get(1) instanceof String text) {
        switch (tag) {
          case URI_NAME -> subject = ofUri(text);
          case DNS_NAME -> dnsName = text;
          default ->
              throw new CertificateParsingException(
                  "the certificate has a subject alternative name of unsupported type " + tag);
        }
      }
    }
    if (subject == null || !subject.tlsName().equals(dnsName)) {
      throw new CertificateParsingException(
          "the URI and the DNS name in the certificate's subject alternative names do not match");
    }
    return subject;
  }

  /// Strictly parses a subject from the format that [#uri] returns.
  ///
  /// @throws CertificateParsingException if the text is not in that format
  public static CertifiedSubject ofUri(String uri) throws CertificateParsingException {
    Matcher matcher = URI.matcher(uri);
    if (!matcher.matches() || !NodeName.isValid(matcher.group(3))) {
      throw new CertificateParsingException(
          "the subject URI does not identify a node or an administrator");
    }
    Kind kind = matcher.group(2).equals("node") ? Kind.NODE : Kind.ADMIN;
    return new CertifiedSubject(matcher.group(1), kind, matcher.group(3), matcher.group(4));
  }

  /// Returns the URI that is stored in the certificate as a subject alternative name.
  public String uri() {
    return "swarmdns:" + cluster + "/" + kind.label() + "/" + name + "/" + enrolment;
  }

  /// Returns the subject's host name for TLS verification. This name does not exist in the DNS.
  public String tlsName() {
    return name + "." + kind.label() + TLS_SUFFIX;
  }

  /// Returns the TLS host name that the certificate of the named node must contain.
  public static String tlsNameOfNode(String name) {
    return NodeName.check(name) + "." + Kind.NODE.label() + TLS_SUFFIX;
  }
}
