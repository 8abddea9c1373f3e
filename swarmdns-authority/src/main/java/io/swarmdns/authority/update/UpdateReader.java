package io.swarmdns.authority.update;

import io.swarmdns.zone.message.RecordReader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTypes;

/// Reads an update from its first byte to its last, a record at a time. Not thread-safe.
final class UpdateReader {
  private final RecordReader in = new RecordReader();

  /// A record, whose class says what is meant (RFC 2136 §2.4 and §2.5).
  ///
  /// @param data none where the class allows it
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record UpdateRecord(DomainName owner, int type, int rrClass, int ttlSeconds, byte[] data) {
    /// Whether it says of another record of the same RRset what that one says.
    boolean isSameRRset(UpdateRecord former) {
      return rrClass == former.rrClass
          && type == former.type
          && ttlSeconds == former.ttlSeconds
          && owner.equals(former.owner);
    }

    @Override
    public String toString() {
      return owner + " " + RecordTypes.name(type);
    }
  }

  UpdateReader(byte[] message) throws UpdateRefused {
    try {
      in.begin(message);
    } catch (RecordReader.Malformed e) {
      throw malformed(e);
    }
  }

  /// How many records the header says that a section has.
  int count(int section) {
    return in.number(4 + 2 * section);
  }

  static UpdateRefused malformed(String reason) {
    return new UpdateRefused(Rcode.FORMERR, reason);
  }

  private static UpdateRefused malformed(RecordReader.Malformed e) {
    return malformed(String.valueOf(e.getMessage()));
  }

  /// The name in front of the records, with type and class: the zone that is meant.
  DomainName zone() throws UpdateRefused {
    try {
      in.question();
    } catch (RecordReader.Malformed e) {
      throw malformed(e);
    }
    if (in.type() != RrType.SOA || in.rrClass() != RecordReader.CLASS_IN) {
      throw malformed("a zone section of type " + in.type() + " and class " + in.rrClass());
    }
    return in.ownerName();
  }

  UpdateRecord next() throws UpdateRefused {
    try {
      in.record();
    } catch (RecordReader.Malformed e) {
      throw malformed(e);
    }
    return new UpdateRecord(
        in.ownerName(), in.type(), in.rrClass(), in.ttlSeconds(), in.dataCopy());
  }
}
