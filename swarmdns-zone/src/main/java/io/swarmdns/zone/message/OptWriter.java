package io.swarmdns.zone.message;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.RrType;
import org.jspecify.annotations.Nullable;

/// Writes the OPT record of a response (RFC 6891 §6.1). First call [#begin] and set the options,
/// which determines the [#size] to reserve. Then write the sections of the response, and finally
/// call [#write].
///
/// Reusable, allocation-free and not thread-safe.
public final class OptWriter {
  /// Indicates that the response has no extended DNS error.
  public static final int NO_ERROR_INFO = -1;

  /// Indicates that the response has no EXPIRE option.
  public static final long NO_EXPIRE = -1;

  /// The length of a complete cookie: the client cookie followed by the server cookie (RFC 9018
  /// §4).
  public static final int COOKIE_BYTES = 24;

  /// RFC 8467 §4.1: responses over TLS are padded to a multiple of this size.
  public static final int PADDING_BLOCK_BYTES = 468;

  private static final int FIXED_BYTES = 11;
  private static final int OPTION_BYTES = 4;
  private static final int ZONE_VERSION_BYTES = 6;
  private static final int NO_ZONE = -1;
  private static final byte[] EMPTY = {};

  private final int payloadBytes;
  private int size;
  private byte[] nsid = EMPTY;
  private boolean keepalive;
  private int keepaliveTenths;
  private long expireSeconds;
  private int errorInfo;
  private int zoneLabels;
  private int zoneSerial;
  private long cookie;
  private @Nullable ClientSubnet subnet;
  private int scopeBits;
  private boolean padded;
  private boolean dnssecOk;

  /// @param payloadBytes the UDP payload size to advertise, which is the largest query that this
  ///   server accepts
  public OptWriter(int payloadBytes) {
    this.payloadBytes = payloadBytes;
  }

  /// Starts a new OPT record without options.
  public void begin(boolean dnssecWanted) {
    size = FIXED_BYTES;
    dnssecOk = dnssecWanted;
    nsid = EMPTY;
    keepalive = false;
    expireSeconds = NO_EXPIRE;
    errorInfo = NO_ERROR_INFO;
    zoneLabels = NO_ZONE;
    cookie = 0;
    subnet = null;
    scopeBits = 0;
    padded = false;
  }

  /// Adds the NSID option (RFC 5001), unless the identifier is empty.
  public void nsid(byte[] identifier) {
    if (identifier.length > 0) {
      nsid = identifier;
      size += OPTION_BYTES + identifier.length;
    }
  }

  /// Adds the TCP keepalive option, with the idle timeout in units of 100 ms (RFC 7828).
  public void keepalive(int tenthsOfSeconds) {
    keepalive = true;
    keepaliveTenths = tenthsOfSeconds;
    size += OPTION_BYTES + 2;
  }

  /// Adds the EXPIRE option (RFC 7314), unless the value is [#NO_EXPIRE].
  public void expire(long seconds) {
    if (seconds != NO_EXPIRE) {
      expireSeconds = seconds;
      size += OPTION_BYTES + 4;
    }
  }

  /// Adds the ZONEVERSION option (RFC 9660).
  ///
  /// @param labels the number of labels in the zone's name, without the root
  public void zoneVersion(int labels, int serial) {
    zoneLabels = labels;
    zoneSerial = serial;
    size += OPTION_BYTES + ZONE_VERSION_BYTES;
  }

  /// Adds the cookie option (RFC 7873). The [#COOKIE_BYTES] bytes of the cookie are at the given
  /// address.
  public void cookie(long address) {
    cookie = address;
    size += OPTION_BYTES + COOKIE_BYTES;
  }

  /// Repeats the query's Client Subnet option (RFC 7871), if the query has one. The scope is 0
  /// unless [#scope] is called.
  public void subnet(ClientSubnet ofQuery) {
    if (ofQuery.isPresent()) {
      subnet = ofQuery;
      size += OPTION_BYTES + ofQuery.length();
    }
  }

  /// Sets the SCOPE PREFIX-LENGTH of the Client Subnet option, which does not change [#size].
  public void scope(int bits) {
    scopeBits = bits;
  }

  /// Adds an extended DNS error code (RFC 8914). Call this method at most once per response.
  public void errorInfo(int code) {
    errorInfo = code;
    size += OPTION_BYTES + 2;
  }

  /// Adds the padding option (RFC 7830).
  public void padding() {
    padded = true;
    size += OPTION_BYTES;
  }

  /// Returns the size of the OPT record in bytes, excluding the padding bytes.
  public int size() {
    return size;
  }

  /// Appends the OPT record to a message of `messageBytes` bytes, and returns the new length of the
  /// message.
  ///
  /// @param rcode the full 12-bit response code
  /// @param limitBytes the message size that padding must not exceed
  public int write(long message, int messageBytes, int rcode, int limitBytes) {
    long at = message + messageBytes;
    Memory.putByte(at, 0);
    Memory.putShort(at + 1, RrType.OPT);
    Memory.putShort(at + 3, payloadBytes);
    Memory.putByte(at + 5, rcode >>> 4);
    Memory.putByte(at + 6, 0);
    Memory.putShort(at + 7, dnssecOk ? 0x8000 : 0);
    long options = at + FIXED_BYTES;
    long end = options(options);
    if (padded) {
      end = pad(message, end, limitBytes);
    }
    Memory.putShort(at + 9, (int) (end - options));
    return (int) (end - message);
  }

  private long options(long from) {
    long at = from;
    if (cookie != 0) {
      header(at, 10, COOKIE_BYTES);
      Memory.copyWords(cookie, at + OPTION_BYTES, COOKIE_BYTES);
      at += OPTION_BYTES + COOKIE_BYTES;
    }
    if (subnet != null) {
      header(at, 8, subnet.length());
      subnet.echo(at + OPTION_BYTES, scopeBits);
      at += OPTION_BYTES + subnet.length();
    }
    if (nsid.length > 0) {
      header(at, 3, nsid.length);
      Memory.copyFromArray(nsid, 0, at + OPTION_BYTES, nsid.length);
      at += OPTION_BYTES + nsid.length;
    }
    if (expireSeconds != NO_EXPIRE) {
      header(at, 9, 4);
      Memory.putInt(at + OPTION_BYTES, (int) expireSeconds);
      at += OPTION_BYTES + 4;
    }
    if (zoneLabels != NO_ZONE) {
      header(at, 19, ZONE_VERSION_BYTES);
      Memory.putByte(at + OPTION_BYTES, zoneLabels);
      Memory.putByte(at + OPTION_BYTES + 1, 0); // the type SOA-SERIAL
      Memory.putInt(at + OPTION_BYTES + 2, zoneSerial);
      at += OPTION_BYTES + ZONE_VERSION_BYTES;
    }
    if (keepalive) {
      header(at, 11, 2);
      Memory.putShort(at + OPTION_BYTES, keepaliveTenths);
      at += OPTION_BYTES + 2;
    }
    if (errorInfo != NO_ERROR_INFO) {
      header(at, 15, 2);
      Memory.putShort(at + OPTION_BYTES, errorInfo);
      at += OPTION_BYTES + 2;
    }
    return at;
  }

  private static long pad(long message, long at, int limitBytes) {
    int unpadded = (int) (at - message) + OPTION_BYTES;
    int blocks = (unpadded + PADDING_BLOCK_BYTES - 1) / PADDING_BLOCK_BYTES;
    int padding = Math.min(blocks * PADDING_BLOCK_BYTES, limitBytes) - unpadded;
    header(at, 12, padding);
    Memory.clear(at + OPTION_BYTES, padding);
    return at + OPTION_BYTES + padding;
  }

  private static void header(long at, int code, int length) {
    Memory.putShort(at, code);
    Memory.putShort(at + 2, length);
  }
}
