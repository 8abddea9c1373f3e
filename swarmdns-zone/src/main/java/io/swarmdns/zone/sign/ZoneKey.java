package io.swarmdns.zone.sign;

import java.util.Map;
import java.util.Optional;

/// A key that signs, as the zone has it, with what makes its signatures. Immutable.
public final class ZoneKey {
  private final byte[] data;
  private final int tag;
  private final PrivateHalf signing;

  private final boolean isOffline;

  /// Signatures that were made elsewhere, by the type that they cover.
  private final Map<Integer, byte[]> offlineSignature;

  /// Makes signatures, in the form that records have them. Thread-safe.
  @FunctionalInterface
  public interface PrivateHalf {
    /// @throws IllegalStateException when it cannot: where the key is in a device that is gone
    byte[] sign(byte[] message);
  }

  /// @param data of its DNSKEY record
  public ZoneKey(byte[] data, PrivateHalf signing) {
    this(data, signing, /* isOffline= */ false, Map.of());
  }

  private ZoneKey(
      byte[] data, PrivateHalf signing, boolean isOffline, Map<Integer, byte[]> offlineSignature) {
    this.data = data.clone();
    this.signing = signing;
    this.isOffline = isOffline;
    this.offlineSignature = Map.copyOf(offlineSignature);
    tag = KeyData.tag(data);
  }

  /// A key that can sign nothing here.
  ///
  /// @param data of its DNSKEY record
  /// @param made the data of its RRSIG records for the zone's apex, by the type that they cover
  public static ZoneKey elsewhere(byte[] data, Map<Integer, byte[]> made) {
    PrivateHalf none =
        _ -> {
          throw new IllegalStateException("the key is kept elsewhere, and has signed only keys");
        };
    return new ZoneKey(data, none, /* isOffline= */ true, made);
  }

  boolean signs(int type) {
    return !isOffline || offlineSignature.containsKey(type);
  }

  /// The signature that there is to be; empty when it is made here.
  Optional<byte[]> offlineSignature(int type) {
    return Optional.ofNullable(offlineSignature.get(type));
  }

  /// Of its DNSKEY record.
  public byte[] data() {
    return data.clone();
  }

  public int tag() {
    return tag;
  }

  public int algorithm() {
    return KeyData.algorithm(data);
  }

  public byte[] sign(byte[] message) {
    return signing.sign(message);
  }
}
