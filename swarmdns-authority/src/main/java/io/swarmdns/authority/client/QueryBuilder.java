package io.swarmdns.authority.client;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.nio.ByteBuffer;

/// Messages that ask another server something about a zone, or tell it.
public final class QueryBuilder {
  /// Where the number of records in each section stands.
  public static final int ANCOUNT_OFFSET = 6;

  public static final int NSCOUNT_OFFSET = 8;
  public static final int ARCOUNT_OFFSET = 10;

  /// The question's name, for records behind it.
  public static final int QNAME_POINTER = 0xc00c;

  public static final int CLASS_IN = 1;

  private static final int HEADER_BYTES = 12;

  private QueryBuilder() {}

  /// Asks for a zone's SOA.
  public static byte[] soa(int id, DomainName zone) {
    return begin(id, 0, zone, RrType.SOA, 0).array();
  }

  /// A message with one question, and room behind it for records that its header does not count.
  public static ByteBuffer begin(int id, int flags, DomainName zone, int type, int moreBytes) {
    byte[] name = zone.wire();
    return ByteBuffer.allocate(HEADER_BYTES + name.length + 4 + moreBytes)
        .putShort((short) id)
        .putShort((short) flags)
        .putShort((short) 1)
        .putShort((short) 0)
        .putInt(0)
        .put(name)
        .putShort((short) type)
        .putShort((short) CLASS_IN);
  }
}
