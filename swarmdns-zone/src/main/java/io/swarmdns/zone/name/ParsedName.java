package io.swarmdns.zone.name;

import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;

/// A domain name prepared for lookups: converted to lower case, with the offset of each label and
/// the hash of each suffix.
///
/// Label 0 is the leftmost label, and index [#labelCount] denotes the root. The object is reusable
/// and does not allocate after construction; [#set] overwrites all its state. Not thread-safe.
public final class ParsedName {
  private static final int LABELS_MAX = 128;

  private final NameHash hasher;
  private final MemorySegment buffer; // keeps the memory at `lower` allocated
  private final long lower;
  private final int[] offset = new int[LABELS_MAX];
  private final long[] hash = new long[LABELS_MAX];
  private int length;
  private int labelCount;

  public ParsedName(NameHash hasher) {
    this.hasher = hasher;
    this.buffer = Arena.ofAuto().allocate(DomainName.LENGTH_MAX + 1 + Memory.SLACK_BYTES, 8);
    this.lower = buffer.address();
  }

  /// Parses the uncompressed name that starts at `address`.
  ///
  /// @param available the maximum number of bytes that the name may occupy; another
  ///   [Memory#SLACK_BYTES] bytes must be readable
  /// @return false if the name contains a compression pointer or an unknown label type, or is
  ///   longer than 255 bytes or than `available`
  public boolean set(long address, int available) {
    int bound = Math.min(available, DomainName.LENGTH_MAX);
    int at = 0;
    int labels = 0;
    while (true) {
      if (at >= bound) {
        return false;
      }
      int label = Memory.getByte(address + at);
      if (label > DomainName.LABEL_MAX) {
        return false;
      }
      offset[labels] = at;
      at += 1 + label;
      if (label == 0) {
        break;
      }
      labels++;
    }
    length = at;
    labelCount = labels;
    for (int i = 0; i < at; i += 8) {
      Memory.putLong(lower + i, lowerCase(Memory.getLong(address + i)));
    }
    long h = hasher.root();
    hash[labels] = h;
    for (int i = labels - 1; i >= 0; i--) {
      h = hasher.step(h, lower + offset[i] + 1, offset[i + 1] - offset[i] - 1);
      hash[i] = h;
    }
    return true;
  }

  /// Like [#set(long, int)], for an uncompressed name at the start of an array.
  ///
  /// @param available the maximum number of bytes that the name may occupy
  public boolean set(byte[] name, int available) {
    int bytes = Math.min(available, DomainName.LENGTH_MAX);
    Memory.copyFromArray(name, 0, lower, bytes);
    return set(lower, bytes);
  }

  /// Converts the letters `A` to `Z` in eight packed bytes to lower case. Label length bytes are
  /// less than `A` and are unaffected.
  public static long lowerCase(long word) {
    long heptets = word & 0x7f7f7f7f7f7f7f7fL;
    long aboveZ = heptets + 0x2525252525252525L; // 0x7f - 'Z'
    long fromA = heptets + 0x3f3f3f3f3f3f3f3fL; // 0x80 - 'A'
    long upper = (fromA ^ aboveZ) & ~word & 0x8080808080808080L;
    return word | (upper >>> 2);
  }

  /// Returns the length in wire format, including the root label.
  public int length() {
    return length;
  }

  /// Returns the number of labels, excluding the root label.
  public int labelCount() {
    return labelCount;
  }

  /// Returns the address of the lower-case name. Eight bytes past its end are readable.
  public long lower() {
    return lower;
  }

  /// Returns the offset of the label's length byte within the name.
  public int offset(int label) {
    return offset[label];
  }

  /// Returns the hash of the suffix that starts at `label`.
  public long hash(int label) {
    return hash[label];
  }

  /// Returns whether the suffix that starts at label `from` equals the lower-case, wire-format name
  /// `wire`.
  public boolean suffixEquals(int from, byte[] wire) {
    int start = offset[from];
    if (length - start != wire.length) {
      return false;
    }
    for (int i = 0; i < wire.length; i++) {
      if (wire[i] != (byte) Memory.getByte(lower + start + i)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String toString() {
    byte[] wire = new byte[length];
    Memory.copyToArray(lower, wire, 0, length);
    return DomainName.ofWire(wire, 0, length) + Arrays.toString(Arrays.copyOf(offset, labelCount));
  }
}
