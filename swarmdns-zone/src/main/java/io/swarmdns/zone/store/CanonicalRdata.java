package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.text.NameUse;
import io.swarmdns.zone.text.RecordTable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Converts RDATA to canonical form by lowercasing ("folding") the embedded domain names that
/// [RecordTable] marks for folding. All other bytes are left unchanged.
///
/// Two records of an RRset are duplicates if their canonical RDATA is equal. Folding does not
/// change the length. Malformed RDATA is never read past its end, and its names are folded as far
/// as they can be parsed. Stateless.
public final class CanonicalRdata {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

  private CanonicalRdata() {}

  /// Returns whether RDATA of this type contains names that are lowercased in canonical form.
  private static boolean hasNames(int type) {
    return RecordTable.form(type).names(NameUse.FOLDED) > 0;
  }

  /// Converts the RDATA of one record to canonical form in place.
  public static void fold(int type, byte[] data, int from, int length) {
    var form = RecordTable.form(type);
    int left = form.names(NameUse.FOLDED);
    if (left == 0) {
      return;
    }
    int end = from + length;
    for (int at = form.firstName(data, from, end); left > 0 && at >= 0; left--) {
      at = foldName(data, at, end);
    }
  }

  /// Returns the RDATA in canonical form. The result may be `data` itself, so the caller must not
  /// modify it.
  static byte[] folded(int type, byte[] data) {
    if (!hasNames(type)) {
      return data;
    }
    byte[] copy = data.clone();
    fold(type, copy, 0, copy.length);
    return copy;
  }

  /// Returns whether two RDATA values of the given type and length are equal in canonical form.
  static boolean isSame(int type, byte[] a, int aFrom, byte[] b, int bFrom, int length) {
    if (Arrays.equals(a, aFrom, aFrom + length, b, bFrom, bFrom + length)) {
      return true;
    }
    if (!hasNames(type) || !isSameButForCase(a, aFrom, b, bFrom, length)) {
      return false;
    }
    return Arrays.equals(
        folded(type, Arrays.copyOfRange(a, aFrom, aFrom + length)),
        folded(type, Arrays.copyOfRange(b, bFrom, bFrom + length)));
  }

  private static boolean isSameButForCase(byte[] a, int aFrom, byte[] b, int bFrom, int length) {
    for (int i = 0; i < length; i++) {
      if (lower(a[aFrom + i]) != lower(b[bFrom + i])) {
        return false;
      }
    }
    return true;
  }

  private static byte lower(byte b) {
    return b >= 'A' && b <= 'Z' ? (byte) (b + 'a' - 'A') : b;
  }

  /// Lowercases a name in place. Returns the offset after the name, or -1 if the name is truncated
  /// or malformed.
  private static int foldName(byte[] data, int from, int end) {
    int at = from;
    int nameEnd = -1;
    while (nameEnd < 0 && at < end) {
      int label = data[at] & 0xff;
      if (label > DomainName.LABEL_MAX || at + 1 + label > end) {
        break;
      }
      at += 1 + label;
      nameEnd = label == 0 ? at : -1;
    }
    lower(data, from, at);
    return nameEnd;
  }

  /// Lowercases labels in place, eight bytes at a time. Length bytes are less than `A`.
  private static void lower(byte[] data, int from, int to) {
    int at = from;
    for (; at + Long.BYTES <= to; at += Long.BYTES) {
      WORDS.set(data, at, ParsedName.lowerCase((long) WORDS.get(data, at)));
    }
    for (; at < to; at++) {
      data[at] = lower(data[at]);
    }
  }
}
