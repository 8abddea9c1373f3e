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
/// of it: a server's begins with [#receive], a client's with its key. Not thread-safe.
///
/// Messages are bytes, since those of a transfer are many and large.
public final class SignedConversation {
  /// How far clocks may differ (RFC 8945 §10).
  private static final int FUDGE_SECONDS = 300;

  /// Messages without a signature between two that have one, at most (RFC 8945 §5.3.1).
  private static final int UNSIGNED_MAX = 99;

  /// Of a signature that was cut.
  private static final int LEAST_BYTES = 10;

  private static final int BADSIG = 16;
  private static final int BADKEY = 17;
  private static final int BADTIME = 18;
  private static final int BADTRUNC = 22;

  private final SharedKey key;
  private final Mac mac;
  private byte[] former = new byte[0];
  private boolean hasAnswered;
  private int unsigned;

  /// A client's side, before its query.
  public SignedConversation(SharedKey key) {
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
    record Plain(byte[] message) implements Received {}

    /// A message that the key's owner has signed, here without the signature.
    record Signed(byte[] message, SharedKey key, SignedConversation conversation)
        implements Received {}

    /// A signature that counts for nothing.
    ///
    /// @param answer what the client is told
    /// @param why for the log
    record Wrong(byte[] answer, String why) implements Received {}

    /// Not a DNS message, or its signature is none: FORMERR.
    record Malformed() implements Received {}
  }

  /// Reads a query.
  ///
  /// @param keys those that are known here
  public static Received receive(
      byte[] message, Function<DomainName, Optional<SharedKey>> keys, long nowSeconds) {
    Optional<SignatureRecord> found;
    try {
      found = SignatureRecord.in(message);
    } catch (IllegalArgumentException e) {
      return new Received.Malformed();
    }
    if (found.isEmpty()) {
      return new Received.Plain(message);
    }
    var signature = found.get();
    var key = keys.apply(signature.key());
    if (key.isEmpty() || !signature.algorithm().equals(key.get().algorithm().wireName())) {
      String why =
          key.isEmpty()
              ? "the key " + signature.key() + " is not known here: see swarmctl key list"
              : "the client uses the key "
                  + key.get()
                  + " with "
                  + signature.algorithm()
                  + ": name the algorithm in its configuration, too";
      return new Received.Wrong(signature.refusal(message, BADKEY), why);
    }
    if (!isWhole(signature, key.get())) {
      return new Received.Malformed();
    }
    var conversation = new SignedConversation(key.get());
    byte[] plain = signature.without(message);
    int error = conversation.check(plain, signature, nowSeconds);
    return switch (error) {
      case 0 -> new Received.Signed(plain, key.get(), conversation);
      case BADTIME ->
          new Received.Wrong(
              conversation.badTime(signature, plain, nowSeconds),
              "the client's clock is "
                  + Math.abs(signature.seconds() - nowSeconds)
                  + (signature.seconds() < nowSeconds ? " s behind" : " s ahead"));
      default ->
          new Received.Wrong(
              signature.refusal(message, error),
              "the client has another secret for the key "
                  + key.get()
                  + " than swarmctl key show prints");
    };
  }

  /// RFC 8945 §5.2.2.1: whether it has as many bytes as it may. Some are cut, to half at most.
  private static boolean isWhole(SignatureRecord signature, SharedKey key) {
    int bytes = signature.mac().length;
    int most = key.algorithm().bytes();
    return bytes <= most && bytes >= Math.max(LEAST_BYTES, most / 2);
  }

  /// Checks the next message of the other side; 0 when it is good.
  private int check(byte[] plain, SignatureRecord signature, long nowSeconds) {
    byte[] said = signature.mac();
    byte[] expected = Arrays.copyOf(digest(plain, signature), said.length);
    if (!MessageDigest.isEqual(said, expected)) {
      return BADSIG;
    }
    former = said;
    return Math.abs(signature.seconds() - nowSeconds) > signature.fudge() ? BADTIME : 0;
  }

  /// RFC 8945 §4.3 and §5.3.1: the signature before, the message with the ID that it had then, and
  /// what the record says; of later answers of many, only its times.
  private byte[] digest(byte[] plain, SignatureRecord signature) {
    if (former.length > 0) {
      updateWithFormer();
    }
    mac.update((byte) (signature.id() >> 8));
    mac.update((byte) signature.id());
    mac.update(plain, 2, plain.length - 2);
    mac.update(hasAnswered ? signature.times() : signature.variables());
    return mac.doFinal();
  }

  private void updateWithFormer() {
    mac.update((byte) (former.length >> 8));
    mac.update((byte) former.length);
    mac.update(former);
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
        new SignatureRecord(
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
    former = signature;
    hasAnswered = !isQuery;
    return unsignedRecord.with(signature).addedTo(message);
  }

  /// RFC 8945 §5.2.3: whose clock is wrong gets a signed answer with this one's time.
  private byte[] badTime(SignatureRecord asked, byte[] plain, long nowSeconds) {
    byte[] now = ByteBuffer.allocate(8).putLong(nowSeconds).array();
    return sign(
        SignatureRecord.notAuth(plain), asked.seconds(), BADTIME, Arrays.copyOfRange(now, 2, 8));
  }

  /// Checks the next answer to this client.
  ///
  /// @return the message without its signature
  /// @throws BadSignature with the reason
  public byte[] open(byte[] message, long nowSeconds) throws BadSignature {
    Optional<SignatureRecord> found;
    try {
      found = SignatureRecord.in(message);
    } catch (IllegalArgumentException e) {
      throw new BadSignature("a malformed message");
    }
    if (found.isEmpty()) {
      if (!hasAnswered || ++unsigned > UNSIGNED_MAX) {
        int rcode = message[3] & 0xf;
        throw new BadSignature(
            "an answer that is not signed" + (rcode == 0 ? "" : ", with response code " + rcode));
      }
      skip(message);
      return message;
    }
    var signature = found.get();
    if (signature.error() != 0 && signature.mac().length == 0) {
      throw new BadSignature(meaning(signature.error()));
    }
    if (!signature.key().equals(key.name())
        || !signature.algorithm().equals(key.algorithm().wireName())) {
      throw new BadSignature("an answer signed by another key, " + signature.key());
    }
    if (!isWhole(signature, key)) {
      throw new BadSignature("a signature of " + signature.mac().length + " bytes");
    }
    byte[] plain = signature.without(message);
    int error = check(plain, signature, nowSeconds);
    if (error != 0 || signature.error() != 0) {
      throw new BadSignature(meaning(error != 0 ? error : signature.error()));
    }
    hasAnswered = true;
    unsigned = 0;
    return plain;
  }

  /// An unsigned message between two signed ones is part of what the next signature covers.
  private void skip(byte[] message) {
    if (unsigned == 1) {
      updateWithFormer();
      former = new byte[0];
    }
    mac.update(message);
  }

  /// Whether the last answer was signed, as the last of a transfer must be.
  public boolean isComplete() {
    return unsigned == 0;
  }

  private String meaning(int error) {
    return switch (error) {
      case BADKEY -> "the other side does not know the key " + key;
      case BADSIG -> "the secrets of " + key + " differ";
      case BADTIME -> "the clocks differ by more than " + FUDGE_SECONDS + " s";
      case BADTRUNC -> "a signature that was cut too short";
      default -> "the other side refused the signature, error " + error;
    };
  }

  /// Why an answer cannot be believed.
  public static final class BadSignature extends Exception {
    private static final long serialVersionUID = 1;

    BadSignature(String why) {
      super(why);
    }
  }
}
