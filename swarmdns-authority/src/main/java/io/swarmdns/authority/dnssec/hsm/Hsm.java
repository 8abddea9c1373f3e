package io.swarmdns.authority.dnssec.hsm;

import io.swarmdns.system.pkcs11.Pkcs11Exception;
import io.swarmdns.system.pkcs11.Pkcs11Session;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SignatureVerifier;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's interface to the HSM that stores private DNSSEC keys. Thread-safe.
///
/// After an HSM failure, signing requests fail immediately until [#probe] succeeds. Otherwise each
/// request could wait minutes for the PKCS #11 library to time out, and would block all later
/// edits.
public final class Hsm {
  private static final Logger LOG = LoggerFactory.getLogger(Hsm.class);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  /// Generating an RSA key is slow, so key generation has a longer timeout.
  private static final Duration KEY_GEN_TIMEOUT = Duration.ofMinutes(1);

  private static final int ID_BYTES = 16;
  private static final int LABEL_ID_DIGITS = 12;
  private static final byte[] TEST_MESSAGE = new byte[32];

  private final boolean isConfigured;
  private final HsmClient client;

  /// The keys whose last signature was invalid. Every probe tests them again.
  private final Set<String> wrongKeys = ConcurrentHashMap.newKeySet();

  /// @param options empty if this node has no HSM configured
  public Hsm(Optional<HsmOptions> options) {
    isConfigured = options.isPresent();
    client = new HsmClient(options);
  }

  public boolean isConfigured() {
    return isConfigured;
  }

  /// Returns the reason why the HSM is unavailable; empty if the HSM works or has not been used
  /// yet.
  public Optional<String> warning() {
    return client.warning();
  }

  /// Tests the HSM configuration by logging in.
  ///
  /// @throws IOException if the HSM cannot be used
  public static void check(HsmOptions options) throws IOException {
    try {
      new HsmClient(Optional.of(options)).check(CALL_TIMEOUT);
    } catch (HsmException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Signs a message, and returns the signature in the format of RRSIG records.
  ///
  /// @param dnskey the RDATA of the DNSKEY record. Each signature is verified with it, because the
  ///   HSMs of two nodes can have different keys under one label.
  /// @throws HsmException if the HSM is unavailable, signing fails, or the signature is invalid
  public byte[] sign(String key, byte[] dnskey, byte[] message) {
    warning()
        .ifPresent(reason -> {
          throw new HsmException(reason);
        });
    return verifiedSignature(key, dnskey, message);
  }

  private byte[] verifiedSignature(String key, byte[] dnskey, byte[] message) {
    byte[] signature =
        signature(key, SigningAlgorithm.of(KeyData.algorithm(dnskey)).orElseThrow(), message);
    if (!SignatureVerifier.STANDARD.verifies(dnskey, message, signature)) {
      wrongKeys.add(key);
      throw new HsmException.WrongKey(key);
    }
    wrongKeys.remove(key);
    return signature;
  }

  private byte[] signature(String key, SigningAlgorithm algorithm, byte[] message) {
    var pkcs11 = Pkcs11Algorithm.of(algorithm);
    byte[] signed = pkcs11.signingInput(message);
    return client.call(
        CALL_TIMEOUT,
        connection ->
            connection.run(session ->
                session.sign(connection.keyHandle(session, key), pkcs11.signMechanism(), signed)));
  }

  /// Verifies that all keys exist in the HSM, and returns the name of a random one.
  private static Optional<String> sampleKey(
      HsmConnection connection, Pkcs11Session session, Collection<String> keys)
      throws Pkcs11Exception {
    for (var key : keys) {
      connection.keyHandle(session, key);
    }
    return keys.stream()
        .skip(ThreadLocalRandom.current().nextInt(Math.max(1, keys.size())))
        .findFirst();
  }

  /// Generates a key pair with a non-extractable private key.
  ///
  /// @throws HsmException if the HSM cannot generate the key
  public GeneratedKey generateKey(ZoneId zone, SigningAlgorithm algorithm, SecureRandom random) {
    byte[] id = new byte[ID_BYTES];
    random.nextBytes(id);
    var digits = HexFormat.of().formatHex(id).substring(0, LABEL_ID_DIGITS);
    var label = zone.toString() + "-" + digits;
    var pkcs11 = Pkcs11Algorithm.of(algorithm);
    byte[] publicKey =
        client.call(
            KEY_GEN_TIMEOUT,
            connection ->
                connection.run(session -> pkcs11.generateKeyPair(session, algorithm, label, id)));
    LOG.info("generated key {} in the HSM", label);
    return new GeneratedKey(label, publicKey);
  }

  /// Deletes a key from the HSM permanently.
  ///
  /// @throws HsmException if the deletion fails
  public void delete(String key) {
    var _ =
        client.call(
            CALL_TIMEOUT,
            connection ->
                connection.run(session -> {
                  connection.delete(session, key);
                  return true;
                }));
    LOG.info("deleted key {} from the HSM", key);
  }

  /// Checks that the HSM has all the given keys, and verifies a test signature of one of them.
  /// Reconnects if necessary.
  ///
  /// @param keys the DNSKEY RDATA, by label or ID
  /// @return the reason for a failure; empty on success
  public Optional<String> probe(Map<String, byte[]> keys) {
    try {
      var some =
          client.call(
              CALL_TIMEOUT,
              connection ->
                  connection.run(session -> sampleKey(connection, session, keys.keySet())));
      Stream.concat(wrongKeys.stream().filter(keys::containsKey), some.stream())
          .forEach(
              key -> verifiedSignature(key, Objects.requireNonNull(keys.get(key)), TEST_MESSAGE));
      return Optional.empty();
    } catch (HsmException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// Whether the named HSM key is the private key for a DNSKEY record.
  ///
  /// @param data the DNSKEY RDATA
  /// @throws HsmException if the HSM fails or has no key with this name
  public boolean hasPrivateKey(String key, byte[] data) {
    var algorithm = SigningAlgorithm.of(KeyData.algorithm(data));
    if (algorithm.isEmpty()) {
      return false;
    }
    long kind =
        client.call(
            CALL_TIMEOUT,
            connection -> connection.run(session -> connection.keyType(session, key)));
    if (kind != Pkcs11Algorithm.of(algorithm.get()).keyType()) {
      return false;
    }
    return SignatureVerifier.STANDARD.verifies(
        data, TEST_MESSAGE, signature(key, algorithm.get(), TEST_MESSAGE));
  }

  /// A key that was generated in the HSM.
  ///
  /// @param name the key's label in the HSM
  /// @param publicKey the public key in DNSKEY format
  public record GeneratedKey(String name, byte[] publicKey) {}
}
