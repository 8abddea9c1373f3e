package io.swarmdns.system;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.ref.Cleaner;
import java.util.Optional;

/// Signs with OpenSSL's library, version 3, where the system has it: many times as fast as Java.
/// Thread-safe.
public final class LibCrypto {
  private static final String NAME = "libcrypto.so.3";
  private static final int SIGNATURE_BYTES_MAX = 1 << 10;
  private static final Cleaner CLEANER = Cleaner.create();

  private final SystemCall readKey;
  private final SystemCall freeKey;
  private final SystemCall newContext;
  private final SystemCall freeContext;
  private final SystemCall copyContext;
  private final SystemCall begin;
  private final SystemCall sign;
  private final SystemCall digest;

  private LibCrypto(SymbolLookup symbols) {
    readKey = SystemCall.in(symbols, "d2i_AutoPrivateKey");
    freeKey = SystemCall.in(symbols, "EVP_PKEY_free");
    newContext = SystemCall.in(symbols, "EVP_MD_CTX_new");
    freeContext = SystemCall.in(symbols, "EVP_MD_CTX_free");
    copyContext = SystemCall.in(symbols, "EVP_MD_CTX_copy_ex");
    begin = SystemCall.in(symbols, "EVP_DigestSignInit");
    sign = SystemCall.in(symbols, "EVP_DigestSign");
    digest = SystemCall.in(symbols, "EVP_get_digestbyname");
  }

  /// The library; empty where there is none that can be used.
  public static Optional<LibCrypto> find() {
    return Holder.LIBRARY;
  }

  /// Looked for on first use.
  private static final class Holder {
    private static final Optional<LibCrypto> LIBRARY = load();

    private static Optional<LibCrypto> load() {
      try {
        return Optional.of(new LibCrypto(SymbolLookup.libraryLookup(NAME, Arena.global())));
      } catch (RuntimeException e) {
        return Optional.empty();
      }
    }
  }

  /// A private key in the library's memory, which is given back some time after nobody has it.
  public final class Key {
    /// A signature that has begun. Each is made by a copy: to begin anew takes a tenth longer.
    private final long begun;

    private Key(long begun) {
      this.begun = begun;
      var free = freeContext;
      CLEANER.register(this, () -> free.call(begun, 0, 0));
    }

    /// The signature, as the library makes it: of ECDSA two numbers in DER.
    public byte[] sign(byte[] message) {
      long context = newContext.call(0, 0, 0);
      try (var arena = Arena.ofConfined()) {
        var text = arena.allocate(Math.max(1, message.length));
        MemorySegment.copy(message, 0, text, JAVA_BYTE, 0, message.length);
        var signature = arena.allocate(SIGNATURE_BYTES_MAX);
        var length = arena.allocate(JAVA_LONG);
        length.set(JAVA_LONG, 0, SIGNATURE_BYTES_MAX);
        require(copyContext.call(context, begun, 0));
        require(
            sign.call(
                context, signature.address(), length.address(), text.address(), message.length, 0));
        return signature.asSlice(0, length.get(JAVA_LONG, 0)).toArray(JAVA_BYTE);
      } finally {
        long _ = freeContext.call(context, 0, 0);
        java.lang.ref.Reference.reachabilityFence(this);
      }
    }

    private void require(long result) {
      if ((int) result != 1) {
        throw new IllegalStateException("OpenSSL does not sign with this key");
      }
    }
  }

  /// @param encoded PKCS #8
  /// @param hash such as `SHA256`; empty for keys that have one of their own
  /// @return empty when the library cannot use it
  public Optional<Key> key(byte[] encoded, String hash) {
    try (var arena = Arena.ofConfined()) {
      var der = arena.allocateFrom(JAVA_BYTE, encoded);
      var at = arena.allocate(JAVA_LONG);
      at.set(JAVA_LONG, 0, der.address());
      long named = hash.isEmpty() ? 0 : digest.call(arena.allocateFrom(hash).address(), 0, 0);
      long key = readKey.call(0, at.address(), encoded.length);
      try {
        return key == 0 || (named == 0 && !hash.isEmpty()) ? Optional.empty() : begin(key, named);
      } finally {
        freeKey.call(key, 0, 0); // a context holds it by itself
      }
    }
  }

  private Optional<Key> begin(long key, long hash) {
    long begun = newContext.call(0, 0, 0);
    long copy = newContext.call(0, 0, 0);
    boolean isGood =
        (int) begin.call(begun, 0, hash, 0, key, 0) == 1
            && (int) copyContext.call(copy, begun, 0) == 1; // not all of them in version 3.0.0
    freeContext.call(copy, 0, 0);
    if (!isGood) {
      freeContext.call(begun, 0, 0);
      return Optional.empty();
    }
    return Optional.of(new Key(begun));
  }
}
