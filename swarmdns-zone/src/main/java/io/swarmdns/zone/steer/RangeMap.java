package io.swarmdns.zone.steer;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntBinaryOperator;

/// Maps every address of one family to a 16-bit value. The map is a sorted list of the addresses at
/// which the value changes, so neighbouring ranges always have different values.
///
/// An address is an unsigned 128-bit number, and an IPv4 address occupies its highest 32 bits.
/// Immutable. Lookups do not allocate.
final class RangeMap {
  static final int VALUE_MAX = Character.MAX_VALUE;

  private static final int BUCKET_BITS_MAX = 16;

  private final long[] highs;

  /// Empty if the low 64 bits of every range's first address are zero, as they are for IPv4.
  private final long[] lows;

  private final char[] values;

  /// For each combination of the leading address bits, the range that contains the first such
  /// address. This index saves most of the cache misses of a binary search.
  private final int[] buckets;

  private final int bucketShift;

  private RangeMap(long[] highs, long[] lows, char[] values) {
    this.highs = highs;
    this.lows = lows;
    this.values = values;
    int bits = Math.clamp(31 - Integer.numberOfLeadingZeros(highs.length), 1, BUCKET_BITS_MAX);
    bucketShift = Long.SIZE - bits;
    buckets = new int[(1 << bits) + 1];
    for (int bucket = 1; bucket < buckets.length - 1; bucket++) {
      buckets[bucket] =
          search((long) bucket << bucketShift, 0, buckets[bucket - 1], highs.length - 1);
    }
    buckets[buckets.length - 1] = highs.length - 1;
  }

  /// Returns the value of an address and its scope, packed for [#value] and [#scope]. The scope is
  /// the length of the shortest prefix around the address in which all addresses have that value.
  int lookup(long high, long low) {
    int bucket = (int) (high >>> bucketShift);
    int range = search(high, low, buckets[bucket], buckets[bucket + 1]);
    int scope = 0;
    if (range > 0) {
      long highBefore = low(range) == 0 ? highs[range] - 1 : highs[range];
      scope = bitsToDistinguish(high ^ highBefore, low ^ (low(range) - 1));
    }
    if (range + 1 < highs.length) {
      scope = Math.max(scope, bitsToDistinguish(high ^ highs[range + 1], low ^ low(range + 1)));
    }
    return pack(values[range], scope);
  }

  /// Reads the memory that a lookup of the address needs, and returns a meaningless value. No
  /// branch depends on that memory, so the processor can overlap the cache misses of successive
  /// calls.
  long touch(long high) {
    int bucket = (int) (high >>> bucketShift);
    int first = buckets[bucket];
    int last = buckets[bucket + 1];
    return highs[first] ^ highs[(first + last) >>> 1] ^ highs[last] ^ values[first] ^ values[last];
  }

  static int pack(int value, int scope) {
    return value << Byte.SIZE | scope;
  }

  static int value(int packed) {
    return packed >>> Byte.SIZE;
  }

  static int scope(int packed) {
    return packed & 0xff;
  }

  /// Returns the last range from `first` to `last` that begins at or before the address.
  private int search(long high, long low, int first, int last) {
    while (first < last) {
      int middle = (first + last + 1) >>> 1;
      if (compareStart(middle, high, low) <= 0) {
        first = middle;
      } else {
        last = middle - 1;
      }
    }
    return first;
  }

  private int compareStart(int range, long high, long low) {
    return highs[range] != high
        ? Long.compareUnsigned(highs[range], high)
        : Long.compareUnsigned(low(range), low);
  }

  private long low(int range) {
    return lows.length == 0 ? 0 : lows[range];
  }

  private static int bitsToDistinguish(long highDifference, long lowDifference) {
    return highDifference != 0
        ? Long.numberOfLeadingZeros(highDifference) + 1
        : Long.SIZE + Long.numberOfLeadingZeros(lowDifference) + 1;
  }

  /// Returns the map in which each address has the value `combiner(this value, other value)`. The
  /// combiner is called in the order of the addresses.
  RangeMap combine(RangeMap other, IntBinaryOperator combiner) {
    var combined = new Builder();
    int theirs = 0;
    for (int ours = 0; ours < highs.length; ours++) {
      theirs = other.search(highs[ours], low(ours), theirs, other.highs.length - 1);
      combined.setFrom(
          highs[ours], low(ours), combiner.applyAsInt(values[ours], other.values[theirs]));
      while (theirs + 1 < other.highs.length
          && endsAfter(ours, other.highs[theirs + 1], other.low(theirs + 1))) {
        theirs++;
        int value = combiner.applyAsInt(values[ours], other.values[theirs]);
        combined.setFrom(other.highs[theirs], other.low(theirs), value);
      }
    }
    return combined.build();
  }

  private boolean endsAfter(int range, long high, long low) {
    return range + 1 == highs.length || compareStart(range + 1, high, low) > 0;
  }

  void writeTo(ByteBuffer out) {
    out.putInt(highs.length).putInt(lows.length);
    out.asLongBuffer().put(highs).put(lows);
    out.position(out.position() + Long.BYTES * (highs.length + lows.length))
        .asCharBuffer()
        .put(values);
    out.position(out.position() + Character.BYTES * values.length);
  }

  static RangeMap read(ByteBuffer in) {
    long[] highs = new long[in.getInt()];
    long[] lows = new long[in.getInt()];
    char[] values = new char[highs.length];
    in.asLongBuffer().get(highs).get(lows);
    in.position(in.position() + Long.BYTES * (highs.length + lows.length))
        .asCharBuffer()
        .get(values);
    in.position(in.position() + Character.BYTES * values.length);
    return new RangeMap(highs, lows, values);
  }

  long sizeBytes() {
    return (long) Long.BYTES * (highs.length + lows.length)
        + (long) Character.BYTES * values.length
        + (long) Integer.BYTES * buckets.length;
  }

  /// Builds a map in ascending order of addresses. All addresses start with the value 0.
  static final class Builder {
    private long[] highs = new long[2];
    private long[] lows = new long[0];
    private char[] values = new char[2];
    private int size = 1;

    /// Sets the value of a network, and resets all higher addresses to 0.
    void setNetwork(long high, long low, int length, int value) {
      setFrom(high, low, value);
      long nextLow = length > Long.SIZE ? low + (1L << (2 * Long.SIZE - length)) : 0;
      long highStep = length > Long.SIZE ? 1 : 1L << (Long.SIZE - length);
      long nextHigh = nextLow == 0 ? high + highStep : high;
      boolean isLast = length == 0 || (nextHigh == 0 && nextLow == 0);
      if (!isLast) {
        setFrom(nextHigh, nextLow, 0);
      }
    }

    /// Sets the value of an address and of all higher addresses.
    ///
    /// @throws IllegalArgumentException if the value was already changed at a higher address
    void setFrom(long high, long low, int value) {
      int order = Long.compareUnsigned(high, highs[size - 1]);
      if (order == 0) {
        order = Long.compareUnsigned(low, lows.length == 0 ? 0 : lows[size - 1]);
      }
      if (order < 0) {
        throw new IllegalArgumentException("the networks overlap or are not in ascending order");
      }
      if (order == 0) {
        size--;
      }
      if (size == 0 || values[size - 1] != value) {
        append(high, low, value);
      }
    }

    private void append(long high, long low, int value) {
      if (size == highs.length) {
        highs = Arrays.copyOf(highs, size + size / 2);
        values = Arrays.copyOf(values, highs.length);
      }
      if (low != 0 || lows.length > 0) {
        lows = lows.length == highs.length ? lows : Arrays.copyOf(lows, highs.length);
        lows[size] = low;
      }
      highs[size] = high;
      values[size++] = (char) value;
    }

    int size() {
      return size;
    }

    RangeMap build() {
      highs = Arrays.copyOf(highs, size);
      lows = Arrays.copyOf(lows, Math.min(lows.length, size));
      values = Arrays.copyOf(values, size);
      return new RangeMap(highs, lows, values);
    }
  }
}
