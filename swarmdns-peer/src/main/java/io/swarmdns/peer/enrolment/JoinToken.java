package io.swarmdns.peer.enrolment;

import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.IdentityException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/// A single-use token that authorizes a machine to join the cluster. The text form is `swarm1-`
/// followed by the base64url encoding of these fields: the version, the SHA-256 fingerprint of the
/// root certificate, the secret, the control addresses, and a checksum. The checksum detects typing
/// errors, and is the first four bytes of the SHA-256 hash of the other fields.
///
/// Anyone who has the token can join, so it must not be logged. Compare tokens only by
/// [#secretHash].
public final class JoinToken {
  public static final int SECRET_BYTES = 32;
  public static final int ADDRESSES_MAX = 5;

  private static final String PREFIX = "swarm1-";
  private static final byte VERSION = 1;
  private static final int FINGERPRINT_BYTES = 32;
  private static final int CHECKSUM_BYTES = 4;
  private static final int FIXED_BYTES = 1 + FINGERPRINT_BYTES + SECRET_BYTES + 1;
  private static final int TEXT_MAX = 2200;

  private final byte[] fingerprint;
  private final byte[] secret;
  private final List<HostPort> addresses;

  private JoinToken(byte[] fingerprint, byte[] secret, List<HostPort> addresses) {
    this.fingerprint = fingerprint;
    this.secret = secret;
    this.addresses = List.copyOf(addresses);
  }

  /// Creates a token with a new random secret.
  ///
  /// @param fingerprint the [ClusterId#fingerprint] of the root certificate
  /// @param addresses the control addresses of 1 to 5 nodes
  public static JoinToken create(
      byte[] fingerprint, List<HostPort> addresses, SecureRandom random) {
    if (fingerprint.length != FINGERPRINT_BYTES) {
      throw new IllegalArgumentException(
          "the root fingerprint must have " + FINGERPRINT_BYTES + " bytes");
    }
    if (addresses.isEmpty() || addresses.size() > ADDRESSES_MAX) {
      throw new IllegalArgumentException(
          "a join token must have 1 to " + ADDRESSES_MAX + " addresses");
    }
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    return new JoinToken(fingerprint.clone(), secret, addresses);
  }

  /// Parses a token. Ignores whitespace, such as line breaks inserted by a mail client or a
  /// terminal.
  ///
  /// @throws IdentityException if the token is invalid or incomplete; the message never quotes the
  ///   token
  public static JoinToken parse(String text) throws IdentityException {
    String trimmed = text.replaceAll("[\\s\ufeff]", "");
    if (!trimmed.startsWith(PREFIX)) {
      throw new IdentityException(
          "not a join token: a token starts with '"
              + PREFIX
              + "'; create one on a cluster node with: swarmctl token create");
    }
    byte[] bytes = decode(trimmed.substring(PREFIX.length()));
    if (bytes.length < FIXED_BYTES + CHECKSUM_BYTES) {
      throw new IdentityException("the join token is truncated: copy the whole token");
    }
    int end = bytes.length - CHECKSUM_BYTES;
    byte[] expected = checksum(Arrays.copyOf(bytes, end));
    boolean intact = MessageDigest.isEqual(expected, Arrays.copyOfRange(bytes, end, bytes.length));
    if (!intact) {
      throw new IdentityException(
          "the join token is truncated or mistyped (checksum"
              + " mismatch): copy the whole token again");
    }
    return read(ByteBuffer.wrap(bytes, 0, end));
  }

  private static byte[] decode(String text) throws IdentityException {
    if (text.length() > TEXT_MAX) {
      throw new IdentityException(
          "the join token is too long: check for extra text after the token");
    }
    try {
      return Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      // Omit the cause, because its message would quote part of the token.
      throw new IdentityException(
          "the join token is truncated or contains invalid characters: copy it again");
    }
  }

  private static JoinToken read(ByteBuffer bytes) throws IdentityException {
    byte version = bytes.get();
    if (version != VERSION) {
      throw new IdentityException(
          "the join token has unsupported version "
              + version
              + ": upgrade this node to the cluster's SwarmDNS version");
    }
    byte[] fingerprint = new byte[FINGERPRINT_BYTES];
    byte[] secret = new byte[SECRET_BYTES];
    bytes.get(fingerprint).get(secret);
    int count = bytes.get() & 0xff;
    List<HostPort> addresses = new ArrayList<>();
    for (int i = 0; i < count && i < ADDRESSES_MAX && bytes.hasRemaining(); i++) {
      int length = Math.min(bytes.get() & 0xff, bytes.remaining());
      byte[] address = new byte[length];
      bytes.get(address);
      HostPort.parse(new String(address, StandardCharsets.US_ASCII)).ifPresent(addresses::add);
    }
    if (addresses.isEmpty() || addresses.size() != count || bytes.hasRemaining()) {
      throw new IdentityException(
          "the addresses in the join token are malformed: create a new token");
    }
    return new JoinToken(fingerprint, secret, addresses);
  }

  /// Returns the text form of the token, which must be kept secret.
  public String text() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(VERSION);
    bytes.writeBytes(fingerprint);
    bytes.writeBytes(secret);
    bytes.write(addresses.size());
    for (HostPort address : addresses) {
      byte[] text = address.toString().getBytes(StandardCharsets.US_ASCII);
      bytes.write(text.length);
      bytes.writeBytes(text);
    }
    bytes.writeBytes(checksum(bytes.toByteArray()));
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
  }

  private static byte[] checksum(byte[] bytes) {
    return Arrays.copyOf(ClusterId.sha256(bytes), CHECKSUM_BYTES);
  }

  /// Returns the SHA-256 fingerprint of the root certificate.
  public byte[] fingerprint() {
    return fingerprint.clone();
  }

  byte[] secret() {
    return secret.clone();
  }

  /// Returns the SHA-256 hash of the secret, by which the cluster identifies the token.
  public byte[] secretHash() {
    return ClusterId.sha256(secret);
  }

  /// Returns the control addresses of the cluster, in the order in which a joining node tries them.
  public List<HostPort> addresses() {
    return addresses;
  }

  /// Describes the token without revealing its secret.
  @Override
  public String toString() {
    return "JoinToken[root "
        + HexFormat.of().formatHex(fingerprint, 0, 4)
        + "..., at "
        + addresses
        + "]";
  }
}
