package io.swarmdns.zone.text;

import java.util.Arrays;

/// The type bitmap of NSEC and NSEC3 (RFC 4034 §4.1.2). Used again for every record.
final class TypeBitmap {
  private static final int WINDOWS = 256;
  static final int WINDOW_BYTES = 32;

  /// None until there is a bitmap: most zones are not signed.
  private byte[] bits = new byte[0];

  /// Bytes used in each window.
  private final int[] used = new int[WINDOWS];

  /// Windows up to the last one in use: nearly always one or two.
  private int windows;

  /// Appends the bitmap of the types that are left in the fields; of none, nothing.
  void putRest(FieldParser in, String what, RdataBuffer out) throws SyntaxException {
    if (bits.length == 0) {
      bits = new byte[WINDOWS * WINDOW_BYTES];
    }
    try {
      while (in.more()) {
        int type = in.type(in.next(what), what);
        int window = type >> 8;
        bits[type >> 3] |= (byte) (0x80 >> (type & 7));
        used[window] = Math.max(used[window], (type >> 3 & WINDOW_BYTES - 1) + 1);
        windows = Math.max(windows, window + 1);
      }
    } finally {
      flush(out);
    }
  }

  private void flush(RdataBuffer out) {
    for (int window = 0; window < windows; window++) {
      if (used[window] > 0) {
        int from = window * WINDOW_BYTES;
        out.putByte(window);
        out.putByte(used[window]);
        out.put(bits, from, used[window]);
        Arrays.fill(bits, from, from + used[window], (byte) 0);
        used[window] = 0;
      }
    }
    windows = 0;
  }
}
