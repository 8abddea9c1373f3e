package io.swarmdns.authority.client;

import io.swarmdns.zone.message.RecordReader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;

/// Reads the answers of primaries.
public final class DnsResponseReader extends RecordReader {
  private int left;

  /// Begins with another message, in front of the first record of its answer.
  ///
  /// @param bytes not changed until the next call
  public void beginResponse(byte[] bytes) throws TransferFailed {
    try {
      begin(bytes);
      left = number(6);
      for (int questions = number(4); questions > 0; questions--) {
        question();
      }
    } catch (Malformed e) {
      throw new TransferFailed("an answer is malformed: " + e.getMessage());
    }
  }

  int id() {
    return number(0);
  }

  boolean isResponse() {
    return (number(2) & 0x8000) != 0;
  }

  /// Whether the answer did not fit into a datagram.
  public boolean isTruncated() {
    return (number(2) & 0x0200) != 0;
  }

  int rcode() {
    return number(2) & 0x0f;
  }

  /// Goes on to the next record of the answer; false when there is none.
  public boolean next() throws TransferFailed {
    if (left == 0) {
      return false;
    }
    left--;
    try {
      record();
    } catch (Malformed e) {
      throw new TransferFailed("an answer is malformed: " + e.getMessage());
    }
    if (rrClass() != CLASS_IN) {
      throw new TransferFailed(text() + " is of class " + rrClass() + ", not IN");
    }
    return true;
  }

  /// Whether this is the SOA of a zone.
  public boolean isSoaOf(DomainName origin) {
    return type() == RrType.SOA && ownerName().equals(origin);
  }
}
