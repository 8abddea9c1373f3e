package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.RdataForm;
import java.util.Arrays;

/// Finds names that end in the zone's own twice, such as `www.example.org.example.org.`: somebody
/// has left out the dot at their end.
final class MissingDots {
  /// The zone's name in wire format, without the root.
  private final byte[] zone;

  /// Of one label a name may well end twice: `com.com.` is there.
  private final boolean isCheckable;

  MissingDots(DomainName origin) {
    byte[] wire = origin.wire();
    zone = Arrays.copyOf(wire, wire.length - 1);
    isCheckable = zone.length > 0 && zone.length > 1 + zone[0];
  }

  /// Bytes of the shortest name that ends so.
  int lengthMin() {
    return isCheckable ? 2 * zone.length + 1 : Integer.MAX_VALUE;
  }

  /// Whether a name in wire format ends so.
  boolean isIn(byte[] name, int from, int end) {
    int first = end - 1 - 2 * zone.length;
    return isCheckable && first >= from && isZone(name, first) && isZone(name, first + zone.length);
  }

  /// From the back: nearly every name differs in the first byte that is looked at.
  private boolean isZone(byte[] name, int from) {
    for (int i = zone.length - 1; i >= 0; i--) {
      int c = name[from + i];
      if ((c >= 'A' && c <= 'Z' ? c + 32 : c) != zone[i]) {
        return false;
      }
    }
    return true;
  }

  /// Where the first such name in a record's data begins; -1 for none.
  int in(RdataForm form, byte[] rdata, int from, int end) {
    if (!isCheckable || form.names() == 0) {
      return -1;
    }
    if (form.endsInName() && !isIn(rdata, from, end)) {
      return -1; // as nearly all records are
    }
    int at = form.firstName(rdata, from, end);
    for (int left = form.names(); left > 0 && at >= 0 && at < end; left--) {
      int next = DomainName.end(rdata, at, end);
      if (next < 0 || isIn(rdata, at, next)) {
        return next < 0 ? -1 : at;
      }
      at = next;
    }
    return -1;
  }

  /// The name without what was added to it.
  DomainName intendedName(byte[] name, int from) {
    int end = DomainName.end(name, from, name.length);
    byte[] wire = Arrays.copyOfRange(name, from, end - zone.length);
    wire[wire.length - 1] = 0;
    return DomainName.ofWire(wire, 0, wire.length);
  }
}
