package io.swarmdns.authority.state;

import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.VersionStamp;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/// A digest of all zones of a placement group. The digest is the XOR of one SHA-256 hash per zone,
/// computed over the zone's ID, serial and content digest, so an edit updates it in constant time.
/// Nodes compare their digests at the same log index to detect divergence. Not thread-safe.
public final class GroupDigest {
  private static final int BYTES = 32;

  private final MessageDigest sha256;
  private final byte[] sum = new byte[BYTES];

  public GroupDigest() {
    try {
      sha256 = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(
          "SHA-256 is unavailable, although every Java platform must provide it", e);
    }
  }

  /// Adds a zone version to the digest. A second call with the same arguments removes that version
  /// again.
  public void toggle(ZoneId zone, VersionStamp stamp) {
    sha256.update(zone.encode());
    int serial = stamp.serial();
    for (int shift = 24; shift >= 0; shift -= 8) {
      sha256.update((byte) (serial >>> shift));
    }
    byte[] hash = sha256.digest(stamp.digest().bytes());
    for (int i = 0; i < BYTES; i++) {
      sum[i] ^= hash[i];
    }
  }

  public byte[] bytes() {
    return sum.clone();
  }

  void clear() {
    Arrays.fill(sum, (byte) 0);
  }
}
