package io.swarmdns.zone.usage;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;

/// Computes the 40-bit key of an RRset from its zone, view, owner and type; see
/// docs/formats/statistics.md. A collision makes an unused RRset appear used, never the reverse.
///
/// @param seed a secret of the node, so that a zone's editors cannot choose a name that shares the
///   key of another zone's RRset
public record UsageKeys(long seed) {
  static final int BITS = 40;
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

  /// Returns the hash from which the keys of a zone start. Does not allocate.
  public long ofZone(byte[] originWire, String view) {
    long hash = mix(seed, originWire, originWire.length);
    for (int i = 0; i < view.length(); i++) {
      hash = mix(hash ^ view.charAt(i));
    }
    return hash;
  }

  /// Returns the key for the lower-case name, relative to the apex, at an address. Reads up to
  /// seven further bytes.
  public static long of(long zoneHash, long name, int length, int type) {
    long hash = zoneHash;
    for (int at = 0; at < length; at += Long.BYTES) {
      long mask = -1L >>> (Byte.SIZE * Math.max(0, at + Long.BYTES - length));
      hash = mix(hash ^ (Memory.getLong(name + at) & mask));
    }
    return finish(hash, length, type);
  }

  public long of(ZoneId zone, DomainName owner, int type) {
    int length = owner.wireLength() - zone.origin().wireLength();
    return finish(
        mix(ofZone(zone.origin().wire(), zone.view()), owner.wire(), length), length, type);
  }

  private static long finish(long hash, int length, int type) {
    return mix(hash ^ ((long) length << Integer.SIZE | type)) >>> (Long.SIZE - BITS);
  }

  private static long mix(long start, byte[] bytes, int length) {
    long hash = start;
    for (int at = 0; at < length; at += Long.BYTES) {
      long word = 0;
      for (int i = Math.min(length, at + Long.BYTES) - 1; i >= at; i--) {
        word = word << Byte.SIZE | (bytes[i] & 0xff);
      }
      hash = mix(hash ^ word);
    }
    return hash;
  }

  private static long mix(long value) {
    return (value * MULTIPLIER) ^ Math.unsignedMultiplyHigh(value, MULTIPLIER);
  }
}
