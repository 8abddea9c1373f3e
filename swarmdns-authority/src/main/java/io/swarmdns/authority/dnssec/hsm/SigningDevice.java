package io.swarmdns.authority.dnssec.hsm;

import io.swarmdns.system.pkcs11.Pkcs11Exception;
import io.swarmdns.system.pkcs11.TokenSession;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.Signature;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The device that has private keys of zones, as this node reaches it. Thread-safe.
///
/// Whoever wants signatures while the device does not work is refused at once, until [#look] finds
/// it again: edits wait for each other, and a library may take minutes to give up.
public final class SigningDevice {
  private static final Logger LOG = LoggerFactory.getLogger(SigningDevice.class);
  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  /// RSA takes its time.
  private static final Duration MAKING_MAX = Duration.ofMinutes(1);

  private static final int ID_BYTES = 16;
  private static final int LABEL_ID_DIGITS = 12;
  private static final byte[] TRIAL = new byte[32];

  private final boolean isConfigured;
  private final DeviceLine line;

  /// @param options empty: this node has none
  public SigningDevice(Optional<DeviceOptions> options) {
    isConfigured = options.isPresent();
    line = new DeviceLine(options);
  }

  /// Whether the node is to have one.
  public boolean isConfigured() {
    return isConfigured;
  }

  /// Why nothing can be signed now; empty: it can, or nobody has tried.
  public Optional<String> trouble() {
    return line.trouble();
  }

  /// Tries whether a device can be used.
  ///
  /// @throws IOException with what is wrong
  public static void check(DeviceOptions options) throws IOException {
    try {
      new DeviceLine(Optional.of(options)).check(ANSWER_MAX);
    } catch (DeviceFailure e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Signs, in the form that records have.
  ///
  /// @throws DeviceFailure when the device cannot, with the reason
  public byte[] sign(String key, SigningAlgorithm algorithm, byte[] message) {
    trouble()
        .ifPresent(why -> {
          throw new DeviceFailure(why);
        });
    return signature(key, algorithm, message);
  }

  private byte[] signature(String key, SigningAlgorithm algorithm, byte[] message) {
    var facts = KeyFacts.of(algorithm);
    byte[] signed = facts.signed(message);
    return line.ask(
        ANSWER_MAX,
        on -> on.run(session -> session.sign(on.key(session, key), facts.signing(), signed)));
  }

  /// Any of the keys, once all are found.
  private static Optional<String> found(
      DeviceConnection on, TokenSession session, Collection<String> keys) throws Pkcs11Exception {
    for (var key : keys) {
      on.key(session, key);
    }
    return keys.stream()
        .skip(ThreadLocalRandom.current().nextInt(Math.max(1, keys.size())))
        .findFirst();
  }

  /// Makes a key, which cannot leave the device.
  ///
  /// @throws DeviceFailure when the device cannot, with the reason
  public DeviceKey make(DomainName zone, SigningAlgorithm algorithm, SecureRandom random) {
    byte[] id = new byte[ID_BYTES];
    random.nextBytes(id);
    var digits = HexFormat.of().formatHex(id).substring(0, LABEL_ID_DIGITS);
    var label = zone.toString() + "-" + digits;
    var facts = KeyFacts.of(algorithm);
    byte[] shown =
        line.ask(MAKING_MAX, on -> on.run(session -> facts.make(session, algorithm, label, id)));
    LOG.info("the device has made key {}", label);
    return new DeviceKey(label, shown);
  }

  /// Deletes a key for good.
  ///
  /// @throws DeviceFailure when the device does not
  public void delete(String key) {
    var _ =
        line.ask(
            ANSWER_MAX,
            on ->
                on.run(session -> {
                  on.delete(session, key);
                  return true;
                }));
    LOG.info("the device has deleted key {}", key);
  }

  /// Looks whether the device has keys, and signs with one of them; opens it anew if need be.
  ///
  /// @return what is wrong; empty: nothing
  public Optional<String> look(Map<String, SigningAlgorithm> keys) {
    try {
      var some = line.ask(ANSWER_MAX, on -> on.run(session -> found(on, session, keys.keySet())));
      some.ifPresent(key -> signature(key, Objects.requireNonNull(keys.get(key)), TRIAL));
      return Optional.empty();
    } catch (DeviceFailure e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// Whether the device has the private half of a key.
  ///
  /// @param data of its DNSKEY record
  /// @throws DeviceFailure when the device cannot say, or has no key of this name
  public boolean has(String key, byte[] data) {
    var algorithm = SigningAlgorithm.of(KeyData.algorithm(data));
    if (algorithm.isEmpty()) {
      return false;
    }
    long kind = line.ask(ANSWER_MAX, on -> on.run(session -> on.kind(session, key)));
    if (kind != KeyFacts.of(algorithm.get()).kind()) {
      return false;
    }
    try {
      var signature = Signature.getInstance(algorithm.get().signatures());
      signature.initVerify(KeyData.publicKey(data));
      signature.update(TRIAL);
      return signature.verify(sign(key, algorithm.get(), TRIAL));
    } catch (GeneralSecurityException e) {
      return false; // of another curve
    }
  }
}
