package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RdataForm;
import io.swarmdns.zone.text.RecordTable;
import java.util.Arrays;

/// Detects names that end in the zone name twice, such as `www.example.org.example.org.`. Such a
/// name usually results from a missing trailing dot in the zone file.
public final class MissingDots {
  /// The zone name in wire format, without the root label.
  private final byte[] zone;

  /// Whether a doubled zone name indicates a mistake. False for the root and for single-label
  /// zones, where the repetition can be legitimate: `com.com.` exists.
  private final boolean isCheckable;

  public MissingDots(DomainName origin) {
    byte[] wire = origin.wire();
    zone = Arrays.copyOf(wire, wire.length - 1);
    isCheckable = zone.length > 0 && zone.length > 1 + zone[0];
  }

  /// Warns about the owner and the names in the data of a record, as the load of a whole zone does.
  public void check(
      DomainName owner, int type, byte[] rdata, String file, int line, Problems problems) {
    if (isIn(owner)) {
      warn(owner.wire(), 0, file, line, problems);
    }
    int at = in(RecordTable.form(type), rdata, 0, rdata.length);
    if (at >= 0) {
      warn(rdata, at, file, line, problems);
    }
  }

  void warn(byte[] name, int from, String file, int line, Problems problems) {
    var meant = intendedName(name, from);
    problems.warning(
        file,
        line,
        meant + " is written without its trailing dot, so the zone name is appended a second time",
        "write the name as " + meant);
  }

  /// Returns the length in bytes of the shortest name that ends in the zone name twice.
  int lengthMin() {
    return isCheckable ? 2 * zone.length + 1 : Integer.MAX_VALUE;
  }

  public boolean isIn(DomainName name) {
    return isIn(name.wire(), 0, name.wireLength());
  }

  /// Returns whether a wire-format name ends in the zone name twice.
  boolean isIn(byte[] name, int from, int end) {
    int first = end - 1 - 2 * zone.length;
    return isCheckable && first >= from && isZone(name, first) && isZone(name, first + zone.length);
  }

  /// Returns whether the zone name occurs at index `from`. The comparison runs backwards, because
  /// nearly every name then differs in the first byte compared.
  private boolean isZone(byte[] name, int from) {
    for (int i = zone.length - 1; i >= 0; i--) {
      int c = name[from + i];
      if ((c >= 'A' && c <= 'Z' ? c + 32 : c) != zone[i]) {
        return false;
      }
    }
    return true;
  }

  /// Returns the offset in `rdata` of the first name with a repeated zone name, such as
  /// `www.example.org.example.org.`, or -1 if there is none.
  int in(RdataForm form, byte[] rdata, int from, int end) {
    if (!isCheckable || form.names() == 0) {
      return -1;
    }
    if (form.endsInName() && !isIn(rdata, from, end)) {
      return -1; // the common case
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

  /// Returns the name that the author intended, without the second copy of the zone name.
  DomainName intendedName(byte[] name, int from) {
    int end = DomainName.end(name, from, name.length);
    byte[] wire = Arrays.copyOfRange(name, from, end - zone.length);
    wire[wire.length - 1] = 0;
    return DomainName.ofWire(wire, 0, wire.length);
  }
}
