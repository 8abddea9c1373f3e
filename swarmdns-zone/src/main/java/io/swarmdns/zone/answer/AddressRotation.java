package io.swarmdns.zone.answer;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.RrType;
import java.util.random.RandomGenerator;

/// Rotates the addresses of A and AAAA RRsets within a response (round robin, RFC 1794). Signatures
/// stay valid, because they cover the records in canonical order (RFC 4034 §6.3).
///
/// Each set of addresses has its own cycle, in which every address comes first once. A shared
/// counter would give two alternately queried RRsets a fixed order, and so would an offset derived
/// from a repeated query ID. Each cycle starts at a random address, so that clients that take turns
/// do not get a fixed order either, and so that evicting an unfinished cycle favours no address.
///
/// Allocation-free and not thread-safe.
final class AddressRotation {
  private static final int SLOT_BITS = 10;
  private static final long HASH_MULTIPLIER = 0x9e3779b97f4a7c15L;

  private final RandomGenerator random;

  // A direct-mapped table of cycles, keyed by a hash of the addresses.
  private final long[] keys = new long[1 << SLOT_BITS];
  private final int[] starts = new int[1 << SLOT_BITS];
  private final int[] remaining = new int[1 << SLOT_BITS];

  AddressRotation(RandomGenerator random) {
    this.random = random;
  }

  /// Rotates an RRset in place if its type is A or AAAA.
  ///
  /// @param end the memory address after the last record
  /// @param lengthBytes the length of all records, which must differ only in their RDATA
  void apply(int type, long end, int lengthBytes, int count) {
    if (count < 2 || (type != RrType.A && type != RrType.AAAA)) {
      return;
    }
    int addressBytes = type == RrType.A ? 4 : 16;
    int stride = lengthBytes / count;
    long first = end - lengthBytes + stride - addressBytes;
    long last = end - addressBytes;
    long split = first + (long) stride * nextOffset(hash(first, last, stride, addressBytes), count);
    // Three reversals move the address at `split` to the front without a buffer.
    reverse(first, split - stride, stride, addressBytes);
    reverse(split, last, stride, addressBytes);
    reverse(first, last, stride, addressBytes);
  }

  private int nextOffset(long key, int count) {
    int slot = (int) (key >>> (Long.SIZE - SLOT_BITS));
    if (keys[slot] != key || remaining[slot] == 0) {
      keys[slot] = key;
      starts[slot] = random.nextInt(count);
      remaining[slot] = count;
    }
    return Math.floorMod(starts[slot] - remaining[slot]--, count);
  }

  private static long hash(long first, long last, int stride, int addressBytes) {
    long hash = 0;
    for (long address = first; address <= last; address += stride) {
      for (int i = 0; i < addressBytes; i += Integer.BYTES) {
        hash = (hash + Memory.getInt(address + i)) * HASH_MULTIPLIER;
      }
    }
    return hash;
  }

  private static void reverse(long first, long last, int stride, int addressBytes) {
    for (long low = first, high = last; low < high; low += stride, high -= stride) {
      for (int i = 0; i < addressBytes; i += Integer.BYTES) {
        int word = Memory.getInt(low + i);
        Memory.putInt(low + i, Memory.getInt(high + i));
        Memory.putInt(high + i, word);
      }
    }
  }
}
