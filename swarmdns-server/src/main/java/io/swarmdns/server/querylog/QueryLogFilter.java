package io.swarmdns.server.querylog;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Prefix;
import java.util.List;

/// Selects the queries to log, by client network and by zone. Immutable. Matching runs on the event
/// loops and therefore must not allocate.
final class QueryLogFilter {
  private static final long MAPPED = 0xffffL << 32; // ::ffff:0:0/96 (RFC 4291 §2.5.5.2)
  private static final int LABELS_MAX = 128;

  private final long[] maskHigh;
  private final long[] maskLow;
  private final long[] networkHigh;
  private final long[] networkLow;
  private final byte[][] zones;

  /// @param clients the client networks to log; empty means all clients
  /// @param zones the domains to log, including all names below them; empty means all names
  QueryLogFilter(List<Prefix> clients, List<DomainName> zones) {
    int count = clients.size();
    maskHigh = new long[count];
    maskLow = new long[count];
    networkHigh = new long[count];
    networkLow = new long[count];
    for (int i = 0; i < count; i++) {
      network(i, clients.get(i));
    }
    this.zones = zones.stream().map(DomainName::wire).toArray(byte[][]::new);
  }

  private void network(int index, Prefix prefix) {
    byte[] address = prefix.address().getAddress();
    boolean mapped = address.length == 4;
    int length = mapped ? 96 + prefix.length() : prefix.length();
    maskHigh[index] = leadingOnes(Math.min(length, 64));
    maskLow[index] = leadingOnes(Math.max(0, length - 64));
    networkHigh[index] = mapped ? 0 : word(address, 0, 8);
    networkLow[index] = mapped ? MAPPED | word(address, 0, 4) : word(address, 8, 8);
  }

  private static long leadingOnes(int count) {
    return count == 0 ? 0 : -1L << (64 - count);
  }

  private static long word(byte[] bytes, int from, int length) {
    long word = 0;
    for (int i = from; i < from + length; i++) {
      word = word << 8 | bytes[i] & 0xff;
    }
    return word;
  }

  /// Returns whether this client's queries are logged. The address is given as two 64-bit halves,
  /// as in [io.swarmdns.zone.answer.Batch].
  boolean matchesClient(long high, long low) {
    for (int i = 0; i < maskHigh.length; i++) {
      if ((high & maskHigh[i]) == networkHigh[i] && (low & maskLow[i]) == networkLow[i]) {
        return true;
      }
    }
    return maskHigh.length == 0;
  }

  /// Returns whether the filter accepts every query name.
  boolean matchesAllNames() {
    return zones.length == 0;
  }

  /// Returns whether queries for this name are logged.
  ///
  /// @param name the name in wire format, in lower case
  /// @param length the length of the name, 1 to 255 bytes, including the root label
  boolean matchesName(byte[] name, int length) {
    for (byte[] zone : zones) {
      int at = length - zone.length;
      if (at >= 0 && isLabelStart(name, at) && endsWith(name, at, zone)) {
        return true;
      }
    }
    return zones.length == 0;
  }

  private static boolean isLabelStart(byte[] name, int wanted) {
    int at = 0;
    for (int labels = 0; at < wanted && labels < LABELS_MAX; labels++) {
      at += 1 + name[at];
    }
    return at == wanted;
  }

  private static boolean endsWith(byte[] name, int at, byte[] zone) {
    for (int i = 0; i < zone.length; i++) {
      if (name[at + i] != zone[i]) {
        return false;
      }
    }
    return true;
  }
}
