package io.swarmdns.zone.sign;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.CanonicalRdata;
import io.swarmdns.zone.store.RRsetData;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/// The data of RRSIG records (RFC 4034 §3.1).
public final class Signature {
  private static final int CLASS_IN = 1;
  private static final int ALGORITHM_AT = 2;
  private static final int EXPIRATION_AT = 8;
  private static final int INCEPTION_AT = 12;
  private static final int TAG_AT = 16;
  private static final int HEADER_BYTES = 18;

  private Signature() {}

  /// Signs an RRset.
  ///
  /// @param zone whose apex has the key
  static byte[] make(
      DomainName zone,
      DomainName owner,
      int type,
      RRsetData rrset,
      ZoneKey key,
      SignatureTimes times) {
    return make(zone, owner, type, rrset, key, times.inception(), times.end(zone, owner));
  }

  /// Signs an RRset at a zone's apex for another time than this one.
  ///
  /// @param beginSeconds as signatures have it, as is the end
  public static byte[] atApex(
      DomainName zone, int type, RRsetData rrset, ZoneKey key, int beginSeconds, int endSeconds) {
    return make(zone, zone, type, rrset, key, beginSeconds, endSeconds);
  }

  private static byte[] make(
      DomainName zone,
      DomainName owner,
      int type,
      RRsetData rrset,
      ZoneKey key,
      int beginSeconds,
      int endSeconds) {
    byte[] signer = zone.wire();
    byte[] name = owner.wire();
    boolean isWildcard = name[0] == 1 && name[1] == '*';
    byte[] header =
        ByteBuffer.allocate(HEADER_BYTES + signer.length)
            .putShort((short) type)
            .put((byte) key.algorithm())
            .put((byte) (owner.labelCount() - (isWildcard ? 1 : 0)))
            .putInt(rrset.ttlSeconds())
            .putInt(endSeconds)
            .putInt(beginSeconds)
            .putShort((short) key.tag())
            .put(signer)
            .array();
    var signed = new ByteArrayOutputStream(512);
    signed.writeBytes(header);
    for (byte[] record : rrset.records()) {
      signed.writeBytes(name);
      signed.writeBytes(
          ByteBuffer.allocate(10)
              .putShort((short) type)
              .putShort((short) CLASS_IN)
              .putInt(rrset.ttlSeconds())
              .putShort((short) record.length)
              .array());
      byte[] canonical = record.clone();
      CanonicalRdata.fold(type, canonical, 0, canonical.length);
      signed.writeBytes(canonical);
    }
    byte[] signature = key.sign(signed.toByteArray());
    return ByteBuffer.allocate(header.length + signature.length).put(header).put(signature).array();
  }

  /// Whether a signature was made by the key.
  static boolean isBy(byte[] data, ZoneKey key) {
    var in = ByteBuffer.wrap(data);
    return data.length > HEADER_BYTES
        && (in.get(ALGORITHM_AT) & 0xff) == key.algorithm()
        && (in.getShort(TAG_AT) & 0xffff) == key.tag();
  }

  /// When it ends, as it says itself.
  public static int end(byte[] data) {
    return ByteBuffer.wrap(data).getInt(EXPIRATION_AT);
  }

  /// The tag of the key that made it.
  public static int tag(byte[] data) {
    return ByteBuffer.wrap(data).getShort(TAG_AT) & 0xffff;
  }

  /// From when on it counts, as it says itself.
  public static int begin(byte[] data) {
    return ByteBuffer.wrap(data).getInt(INCEPTION_AT);
  }
}
