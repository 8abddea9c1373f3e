package io.swarmdns.authority.client;

import io.swarmdns.zone.message.RecordReader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.Soa;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/// Reads the header and the answer section of responses from other DNS servers.
public final class DnsResponseReader extends RecordReader {
  private static final int OPTION_EXPIRE = 9;

  private byte[] message = {};
  private int left;

  /// Starts reading a new response, positioned before the first record of the answer section.
  ///
  /// @param bytes the message, which must not be modified until the next call
  public void beginResponse(byte[] bytes) throws TransferFailed {
    try {
      begin(bytes);
      message = bytes;
      left = number(6);
      for (int questions = number(4); questions > 0; questions--) {
        question();
      }
    } catch (Malformed e) {
      throw new TransferFailed("malformed response: " + e.getMessage());
    }
  }

  /// Whether the AA flag is set.
  public boolean isAuthoritative() {
    return (number(2) & 0x0400) != 0;
  }

  /// Whether the RA flag is set, which marks the response of a resolver.
  public boolean isRecursive() {
    return (number(2) & 0x0080) != 0;
  }

  /// Continues with the authority section, once [#next] has returned false for the answer section.
  void beginAuthority() {
    left = number(8);
  }

  /// Like [#beginAuthority], but includes the additional section, which must have no OPT record.
  void beginRemainder() {
    left = number(8) + number(10);
  }

  /// Returns the value of the message's EDNS EXPIRE option (RFC 7314); empty if the option is
  /// absent or unreadable. Does not change the position of this reader.
  public OptionalLong expireSeconds() throws TransferFailed {
    var records = new DnsResponseReader();
    records.beginResponse(message);
    try {
      for (int count = number(6) + number(8) + number(10); count > 0; count--) {
        records.record();
        if (records.type() == RrType.OPT) {
          return expireOption(ByteBuffer.wrap(records.dataCopy()));
        }
      }
    } catch (Malformed _) {
      // Errors in the answer section are reported by next(). The other sections are optional.
    }
    return OptionalLong.empty();
  }

  private static OptionalLong expireOption(ByteBuffer options) {
    while (options.remaining() >= 8) {
      int code = options.getChar();
      int length = options.getChar();
      if (code == OPTION_EXPIRE && length == 4) {
        return OptionalLong.of(Integer.toUnsignedLong(options.getInt()));
      }
      options.position(Math.min(options.limit(), options.position() + length));
    }
    return OptionalLong.empty();
  }

  /// Whether the TC flag is set.
  public boolean isTruncated() {
    return (number(2) & 0x0200) != 0;
  }

  public int rcode() {
    return number(2) & 0x0f;
  }

  /// Advances to the next record of the answer section. Returns false if there are no more records.
  public boolean next() throws TransferFailed {
    if (left == 0) {
      return false;
    }
    left--;
    try {
      record();
    } catch (Malformed e) {
      throw new TransferFailed("malformed response: " + e.getMessage());
    }
    if (rrClass() != CLASS_IN) {
      throw new TransferFailed(
          "record " + text() + " has class " + rrClass() + ", but only class IN is supported");
    }
    return true;
  }

  /// Whether the current record is the SOA record of the given zone.
  public boolean isSoaOf(DomainName origin) {
    return type() == RrType.SOA && ownerName().equals(origin);
  }

  /// The serial of the current record, which must be an SOA record.
  public int soaSerial() {
    return Soa.serial(data(), dataLength());
  }
}
