package io.swarmdns.zone.usage;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.name.Rcode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;

/// The outcome of a query. The order matches the protobuf message `ResponseCounts`, and is stored.
@SuppressWarnings("EnumOrdinal")
public enum ResponseClass {
  NOERROR,
  NODATA,
  REFERRAL,
  NXDOMAIN,
  REFUSED,
  SERVFAIL,
  OTHER,
  TRUNCATED,
  DROPPED;

  public static final List<ResponseClass> ALL = List.of(values());

  private static final int FLAG_AUTHORITATIVE = 0x0400;
  private static final int FLAG_TRUNCATED = 0x0200;
  private static final int RCODE_MASK = 0xf;

  /// Classifies the response at an address. The length 0 stands for no response.
  public static ResponseClass of(long address, int length) {
    return length == 0
        ? DROPPED
        : ofHeader(
            Memory.getShort(address + 2),
            Memory.getShort(address + 6),
            Memory.getShort(address + 8));
  }

  public static ResponseClass of(byte[] response) {
    var header = ByteBuffer.wrap(response);
    return response.length < Query.HEADER_BYTES
        ? DROPPED
        : ofHeader(header.getChar(2), header.getChar(6), header.getChar(8));
  }

  private static ResponseClass ofHeader(int flags, int answerCount, int authorityCount) {
    if ((flags & FLAG_TRUNCATED) != 0) {
      return TRUNCATED;
    }
    return switch (flags & RCODE_MASK) {
      case Rcode.NOERROR -> {
        if (answerCount > 0) {
          yield NOERROR;
        }
        if ((flags & FLAG_AUTHORITATIVE) != 0) {
          yield NODATA;
        }
        // The header of BADVERS has the code 0 too.
        yield authorityCount > 0 ? REFERRAL : OTHER;
      }
      case Rcode.NXDOMAIN -> NXDOMAIN;
      case Rcode.REFUSED -> REFUSED;
      case Rcode.SERVFAIL -> SERVFAIL;
      default -> OTHER;
    };
  }

  public int index() {
    return ordinal();
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
