package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Memory;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// An index that finds the NSEC3 record that matches or covers a hash (RFC 5155 §7.2).
///
/// The entries are sorted by hash. Each holds the first eight bytes of the hash as a number, the
/// remaining twelve bytes, and the u32 node reference. Real hashes are uniformly distributed, so
/// interpolation gets close to the entry in one or two steps. An exponential search and a binary
/// search then locate the entry. They keep the lookup fast even in a zone with fabricated, unevenly
/// distributed hashes.
record Nsec3Index(long image, long entries, int count) implements ChainEdits.BaseLinks {
  static final int ENTRY_BYTES = 24;

  /// The empty index, shared by all zones without NSEC3 records.
  private static final Nsec3Index EMPTY = new Nsec3Index(0, 0, 0);

  /// The length of a SHA-1 hash. SHA-1 is the only hash algorithm defined for NSEC3 (RFC 5155 §11).
  static final int HASH_BYTES = 20;

  /// The length of a hash in base32hex encoding.
  private static final int HASH_TEXT_BYTES = 32;

  static final int SORT_KEY_BYTES = HASH_TEXT_BYTES + 1;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /// Returns a view of the index whose entries start at address `entries`.
  static Nsec3Index at(long image, long entries, int count) {
    return count == 0 ? EMPTY : new Nsec3Index(image, entries, count);
  }

  static void writeEntry(long at, byte[] hash, int reference) {
    Memory.putLong(at, prefix(hash));
    Memory.copyFromArray(hash, 8, at + 8, 12);
    Memory.putInt(at + 20, reference);
  }

  /// Returns the first eight bytes of a hash as a number.
  static long prefix(byte[] hash) {
    return (long) LONGS.get(hash, 0);
  }

  @Override
  public long node(int position) {
    return image + 8 * (Memory.getInt(entry(position) + 20) & 0xffffffffL);
  }

  private long entry(int position) {
    return entries + (long) ENTRY_BYTES * position;
  }

  /// Returns the position of the last entry that is less than or equal to the hash, or -1 if all
  /// entries are greater. If the result is -1, the final entry of the index covers the hash,
  /// because the chain is circular.
  int floor(byte[] hash) {
    long prefix = prefix(hash);
    return floor(hash, prefix, refine(prefix, estimate(prefix)));
  }

  /// Like [#floor(byte[])], but starts at an estimated position.
  int floor(byte[] hash, long prefix, int guess) {
    if (count == 0) {
      return -1;
    }
    return compare(guess, prefix, hash) <= 0
        ? upwards(guess, prefix, hash)
        : downwards(guess, prefix, hash);
  }

  /// Estimates the position of a hash by interpolation. With a million random hashes, the estimate
  /// is off by hundreds of entries.
  int estimate(long prefix) {
    return (int) Math.unsignedMultiplyHigh(prefix, count);
  }

  /// Reads the entry at an estimated position, and reduces the error to about its square root.
  int refine(long prefix, int position) {
    if (count == 0) {
      return 0;
    }
    long distance = prefix - Memory.getLong(entry(position));
    return Math.clamp(position + Math.multiplyHigh(distance, count), 0, count - 1);
  }

  /// Continues [#floor] upwards. The entry at `from` must be less than or equal to the hash.
  private int upwards(int from, long prefix, byte[] hash) {
    int low = from;
    int step = 1;
    while (step < count - low && compare(low + step, prefix, hash) <= 0) {
      low += step;
      step *= 2;
    }
    return between(low, Math.min(step, count - low) + low, prefix, hash);
  }

  /// Continues [#floor] downwards. The entry at `from` must be greater than the hash.
  private int downwards(int from, long prefix, byte[] hash) {
    int high = from;
    int step = 1;
    while (step <= high && compare(high - step, prefix, hash) > 0) {
      high -= step;
      step *= 2;
    }
    return between(Math.max(-1, high - step), high, prefix, hash);
  }

  /// Completes [#floor] by binary search. The entry at `low` must be less than or equal to the
  /// hash, and the entry at `high` must be greater. `low` can be -1, and `high` can equal the
  /// number of entries.
  private int between(int low, int high, long prefix, byte[] hash) {
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      if (compare(middle, prefix, hash) <= 0) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private int compare(int position, long prefix, byte[] hash) {
    long entry = entry(position);
    int byPrefix = Long.compareUnsigned(Memory.getLong(entry), prefix);
    if (byPrefix != 0) {
      return byPrefix;
    }
    for (int i = 8; i < HASH_BYTES; i++) {
      int difference = Memory.getByte(entry + i) - (hash[i] & 0xff);
      if (difference != 0) {
        return difference;
      }
    }
    return 0;
  }

  /// Returns the node that matches the hash exactly, or 0 if there is none.
  long find(byte[] hash) {
    int position = floor(hash);
    return matches(position, hash) ? node(position) : 0;
  }

  boolean matches(int position, byte[] hash) {
    return position >= 0 && compare(position, prefix(hash), hash) == 0;
  }

  /// Returns whether the node's name has the length of an NSEC3 owner name.
  static boolean isOwner(long node) {
    return isOwnerLength(OwnerNode.nameLength(node));
  }

  /// Returns whether a lower-case name, relative to the apex, is a single base32hex-encoded hash.
  /// The index contains only such names.
  static boolean isHash(byte[] name, int length) {
    if (!isOwnerLength(length) || name[0] != HASH_TEXT_BYTES) {
      return false;
    }
    for (int i = 1; i <= HASH_TEXT_BYTES; i++) {
      if (!((name[i] >= '0' && name[i] <= '9') || (name[i] >= 'a' && name[i] <= 'v'))) {
        return false;
      }
    }
    return true;
  }

  static boolean isOwnerLength(int nameLength) {
    return nameLength == 1 + HASH_TEXT_BYTES;
  }

  /// Returns the sort key of the NSEC3 owner name for a hash, relative to the apex.
  static byte[] sortKey(byte[] hash) {
    byte[] key = new byte[SORT_KEY_BYTES];
    writeSortKey(hash, key);
    return key;
  }

  /// Writes the sort key to an array of [#SORT_KEY_BYTES] whose last byte is zero.
  static void writeSortKey(byte[] hash, byte[] key) {
    for (int i = 0; i < HASH_TEXT_BYTES; i++) {
      int bit = 5 * i;
      int window =
          (hash[bit / 8] & 0xff) << 8 | (bit / 8 + 1 < HASH_BYTES ? hash[bit / 8 + 1] & 0xff : 0);
      int value = window >>> (11 - bit % 8) & 31;
      key[i] = (byte) (value < 10 ? '0' + value : 'a' + value - 10);
    }
  }

  /// Decodes the first label of an NSEC3 owner name into `to`. Returns false if the label does not
  /// consist of 32 base32hex characters (RFC 5155 §3.3).
  static boolean decode(long label, byte[] to) {
    if (Memory.getByte(label) != HASH_TEXT_BYTES) {
      return false;
    }
    Arrays.fill(to, (byte) 0);
    long bits = 0;
    for (int i = 0, out = 0; i < HASH_TEXT_BYTES; i++) {
      int c = Memory.getByte(label + 1 + i);
      int value;
      if (c >= '0' && c <= '9') {
        value = c - '0';
      } else if (c >= 'a' && c <= 'v') {
        value = c - 'a' + 10;
      } else {
        return false;
      }
      bits = bits << 5 | value;
      if (i % 8 == 7) {
        for (int b = 0; b < 5; b++) {
          to[out++] = (byte) (bits >>> (32 - 8 * b));
        }
        bits = 0;
      }
    }
    return true;
  }
}
