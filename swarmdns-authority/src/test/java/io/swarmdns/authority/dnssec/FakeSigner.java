package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.ZoneKey;
import io.swarmdns.zone.store.RRsetData;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/// Creates fast fake signatures: the SHA-256 hash of the public key and the signed data. They are
/// not secure, but like real signatures they verify only for the same key, records and validity
/// period.
final class FakeSigner {
  private static final int HEADER_BYTES = 18;
  private static final int CLASS_IN = 1;

  private FakeSigner() {}

  static ZoneKey open(ZoneId zone, SigningKey key, byte[] secret) {
    return open(ZoneKeys.dnskeyRdata(key));
  }

  /// @param data the RDATA of a DNSKEY record
  static ZoneKey open(byte[] data) {
    return new ZoneKey(data, message -> sign(data, message));
  }

  static boolean isSignature(byte[] key, byte[] message, byte[] signature) {
    return Arrays.equals(sign(key, message), signature);
  }

  private static byte[] sign(byte[] key, byte[] message) {
    try {
      var hash = MessageDigest.getInstance("SHA-256");
      hash.update(key);
      return hash.digest(message);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("this Java runtime does not support SHA-256", e);
    }
  }

  /// Verifies a signature of an RRset, reconstructing the signed data as a resolver does (RFC 4035
  /// §5.3.2).
  ///
  /// @param key the RDATA of a DNSKEY record
  /// @param rrset the RRset as stored in the zone, with names in lower case
  static boolean verifies(
      byte[] signature, byte[] key, DomainName owner, int type, RRsetData rrset) {
    byte[] name = owner.wire();
    int signer = HEADER_BYTES;
    while (signature[signer] != 0) {
      signer += signature[signer] + 1;
    }
    int header = signer + 1;
    int size = header;
    for (byte[] record : rrset.records()) {
      size += name.length + 10 + record.length;
    }
    var signed = ByteBuffer.allocate(size).put(signature, 0, header);
    int ttl = ByteBuffer.wrap(signature).getInt(4);
    for (byte[] record : rrset.records()) {
      signed.put(name).putShort((short) type).putShort((short) CLASS_IN).putInt(ttl);
      signed.putShort((short) record.length).put(record);
    }
    return Arrays.equals(
        sign(key, signed.array()), Arrays.copyOfRange(signature, header, signature.length));
  }
}
