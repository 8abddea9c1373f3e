package io.swarmdns.authority.tsig;

import io.swarmdns.zone.name.DomainName;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// A query and its answers, each signed together with the signature before it (RFC 8945). One side
/// of it: a server's begins with [#verifyRequest], a client's with its key. Not thread-safe.
///
/// Messages are bytes, since those of a transfer are many and large.
public final class TsigSession {
  /// How far clocks may differ (RFC 8945 §10).
  private static final int FUDGE_SECONDS = 300;

  /// Messages without a signature between two that have one, at most (RFC 8945 §5.3.1).
  private static final int UNSIGNED_MAX = 99;

  /// Of a signature that was cut.
  private static final int MAC_BYTES_MIN = 10;

  private static final int BADSIG = 16;
  private static final int BADKEY = 17;
  private static final int BADTIME = 18;
  private static final int BADTRUNC = 22;

  private final TsigSharedKey key;
  private final Mac mac;
  private byte[] previousMac = new byte[0];
  private boolean hasResponded;
  private int unsignedCount;

  /// A client's side, before its query.
  public TsigSession(TsigSharedKey key) {
    this.key = key;
    try {
      mac = Mac.getInstance(key.algorithm().javaName());
      mac.init(new SecretKeySpec(key.secret(), key.algorithm().javaName()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Java lacks " + key.algorithm(), e);
    }
  }

  /// What a server has been sent.
  public sealed interface Received {
    /// A message without a signature.
    record Unsigned(byte[] message) implements Received {}

    /// A message that the key's owner has signed, here without the signature.
    record Signed(byte[] message, TsigSharedKey key, TsigSession session) implements Received {}

    /// A signature that counts for nothing.
    ///
    /// @param response what the client is told
    /// @param reason for the log
    record Rejected(byte[] response, String reason) implements Received {}

    /// Not a DNS message, or its signature is none: FORMERR.
    record Malformed() implements Received {}
  }

  /// Reads a query.
  ///
  /// @param keys those that are known here
  public static Received verifyRequest(
      byte[] message, Function<DomainName, Optional<TsigSharedKey>> keys, long nowSeconds) {
    Optional<TsigRecord> found;
    try {
      found = TsigRecord.find(message);
    } catch (IllegalArgumentException e) {
      return new Received.Malformed();
    }
    if (found.isEmpty()) {
      return new Received.Unsigned(message);
    }
    var signature = found.get();
    var key = keys.apply(signature.key());
    if (key.isEmpty() || !signature.algorithm().equals(key.get().algorithm().wireName())) {
      String reason =
          key.isEmpty()
              ? "the key " + signature.key() + " is not known here: see swarmctl key list"
              : "the client uses the key "
                  + key.get()
                  + " with "
                  + signature.algorithm()
                  + ": name the algorithm in its configuration, too";
      return new Received.Rejected(signature.errorResponse(message, BADKEY), reason);
    }
    if (!hasValidMacLength(signature, key.get())) {
      return new Received.Malformed();
    }
    var tsig = new TsigSession(key.get());
    byte[] plain = signature.removeFrom(message);
    int error = tsig.verifyMac(plain, signature, nowSeconds);
    return switch (error) {
      case 0 -> new Received.Signed(plain, key.get(), tsig);
      case BADTIME ->
          new Received.Rejected(
              tsig.badTime(signature, plain, nowSeconds),
              "the client's clock is "
                  + Math.abs(signature.timeSigned() - nowSeconds)
                  + (signature.timeSigned() < nowSeconds ? " s behind" : " s ahead"));
      default ->
          new Received.Rejected(
              signature.errorResponse(message, error),
              "the client has another secret for the key "
                  + key.get()
                  + " than swarmctl key show prints");
    };
  }

  /// RFC 8945 §5.2.2.1: whether it has as many bytes as it may. Some are cut, to half at most.
  private static boolean hasValidMacLength(TsigRecord signature, TsigSharedKey key) {
    int bytes = signature.mac().length;
    int most = key.algorithm().macBytes();
    return bytes <= most && bytes >= Math.max(MAC_BYTES_MIN, most / 2);
  }

  /// Checks the next message of the other side; 0 when it is good.
  private int verifyMac(byte[] plain, TsigRecord signature, long nowSeconds) {
    byte[] received = signature.mac();
    byte[] expected = Arrays.copyOf(digest(plain, signature), received.length);
    if (!MessageDigest.isEqual(received, expected)) {
      return BADSIG;
    }
    previousMac = received;
    return Math.abs(signature.timeSigned() - nowSeconds) > signature.fudge() ? BADTIME : 0;
  }

  /// RFC 8945 §4.3 and §5.3.1: the signature before, the message with the ID that it had then, and
  /// what the record says; of later answers of many, only its times.
  private byte[] digest(byte[] plain, TsigRecord signature) {
    if (previousMac.length > 0) {
      addPreviousMac();
    }
    mac.update((byte) (signature.originalId() >> 8));
    mac.update((byte) signature.originalId());
    mac.update(plain, 2, plain.length - 2);
    mac.update(hasResponded ? signature.timers() : signature.variables());
    return mac.doFinal();
  }

  private void addPreviousMac() {
    mac.update((byte) (previousMac.length >> 8));
    mac.update((byte) previousMac.length);
    mac.update(previousMac);
  }

  /// Signs the next message of this side.
  ///
  /// @return the message with its signature
  public byte[] sign(byte[] message, long nowSeconds) {
    return sign(message, nowSeconds, 0, new byte[0]);
  }

  private byte[] sign(byte[] message, long nowSeconds, int error, byte[] other) {
    int id = ByteBuffer.wrap(message).getShort() & 0xffff;
    var unsignedRecord =
        new TsigRecord(
            key.name(),
            key.algorithm().wireName(),
            nowSeconds,
            FUDGE_SECONDS,
            new byte[0],
            id,
            error,
            other,
            message.length);
    boolean isQuery = (message[2] & 0x80) == 0;
    byte[] signature = digest(message, unsignedRecord);
    previousMac = signature;
    hasResponded = !isQuery;
    return unsignedRecord.withMac(signature).appendTo(message);
  }

  /// RFC 8945 §5.2.3: whose clock is wrong gets a signed answer with this one's time.
  private byte[] badTime(TsigRecord asked, byte[] plain, long nowSeconds) {
    byte[] now = ByteBuffer.allocate(8).putLong(nowSeconds).array();
    return sign(
        TsigRecord.notAuth(plain), asked.timeSigned(), BADTIME, Arrays.copyOfRange(now, 2, 8));
  }

  /// Checks the next answer to this client.
  ///
  /// @return the message without its signature
  /// @throws TsigException with the reason
  public byte[] verifyResponse(byte[] message, long nowSeconds) throws TsigException {
    Optional<TsigRecord> found;
    try {
      found = TsigRecord.find(message);
    } catch (IllegalArgumentException e) {
      throw new TsigException("a malformed message");
    }
    if (found.isEmpty()) {
      if (!hasResponded || ++unsignedCount > UNSIGNED_MAX) {
        int rcode = message[3] & 0xf;
        throw new TsigException(
            "an answer that is not signed" + (rcode == 0 ? "" : ", with response code " + rcode));
      }
      addUnsigned(message);
      return message;
    }
    var signature = found.get();
    if (signature.error() != 0 && signature.mac().length == 0) {
      throw new TsigException(errorText(signature.error()));
    }
    if (!signature.key().equals(key.name())
        || !signature.algorithm().equals(key.algorithm().wireName())) {
      throw new TsigException("an answer signed by another key, " + signature.key());
    }
    if (!hasValidMacLength(signature, key)) {
      throw new TsigException("a signature of " + signature.mac().length + " bytes");
    }
    byte[] plain = signature.removeFrom(message);
    int error = verifyMac(plain, signature, nowSeconds);
    if (error != 0 || signature.error() != 0) {
      throw new TsigException(errorText(error != 0 ? error : signature.error()));
    }
    hasResponded = true;
    unsignedCount = 0;
    return plain;
  }

  /// An unsigned message between two signed ones is part of what the next signature covers.
  private void addUnsigned(byte[] message) {
    if (unsignedCount == 1) {
      addPreviousMac();
      previousMac = new byte[0];
    }
    mac.update(message);
  }

  /// Whether the last answer was signed, as the last of a transfer must be.
  public boolean isComplete() {
    return unsignedCount == 0;
  }

  private String errorText(int error) {
    return switch (error) {
      case BADKEY -> "the other side does not know the key " + key;
      case BADSIG -> "the secrets of " + key + " differ";
      case BADTIME -> "the clocks differ by more than " + FUDGE_SECONDS + " s";
      case BADTRUNC -> "a signature that was cut too short";
      default -> "the other side refused the signature, error " + error;
    };
  }

  /// Why an answer cannot be believed.
  public static final class TsigException extends Exception {
    private static final long serialVersionUID = 1;

    TsigException(String reason) {
      super(reason);
    }
  }
}
