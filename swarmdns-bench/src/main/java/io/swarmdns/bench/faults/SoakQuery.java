package io.swarmdns.bench.faults;

import io.swarmdns.zone.name.DomainName;
import java.nio.ByteBuffer;

/// A name that exists at every node, and the type of its records.
///
/// @param origin of the zone, absolute as the name
record SoakQuery(String origin, String name, int type) {
  static final int A = 1;
  static final int SOA = 6;

  private static final int HEADER_BYTES = 12;
  private static final int CLASS_IN = 1;

  /// For a zone's serial.
  static SoakQuery serialOf(String origin) {
    return new SoakQuery(origin, origin, SOA);
  }

  /// The query, without EDNS, its id 0.
  byte[] message() {
    byte[] wire = DomainName.parse(name).wire();
    return ByteBuffer.allocate(HEADER_BYTES + wire.length + 4)
        .putShort(4, (short) 1)
        .position(HEADER_BYTES)
        .put(wire)
        .putShort((short) type)
        .putShort((short) CLASS_IN)
        .array();
  }

  @Override
  public String toString() {
    return name + (type == SOA ? " SOA" : " A");
  }
}
