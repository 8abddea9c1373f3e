package io.swarmdns.zone.text;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/// An IP network in CIDR notation. All address bits after the first `length` bits are zero.
///
/// @param address an IPv4 or IPv6 address
/// @param length the prefix length in bits: 0 to 32 for IPv4, 0 to 128 for IPv6
public record Prefix(InetAddress address, int length) {
  private static final Pattern FOUR_NUMBERS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

  /// @throws IllegalArgumentException if the length is out of range or the address has host bits
  ///   set
  public Prefix {
    byte[] bytes = address.getAddress();
    if (length < 0 || length > bytes.length * 8) {
      throw new IllegalArgumentException(
          "has a prefix length that is not between 0 and " + bytes.length * 8);
    }
    if (hasBitsBeyond(bytes, length)) {
      throw new IllegalArgumentException(
          "has host bits set beyond its prefix length; write "
              + AddressText.of(cut(bytes, length))
              + "/"
              + length);
    }
  }

  /// Parses a network such as `192.0.2.0/24` or `2001:db8::/32`. An address without a prefix length
  /// denotes a single host.
  ///
  /// @throws IllegalArgumentException if the text is invalid; the message has no subject, so that
  ///   the caller can prefix it with the invalid text
  public static Prefix parse(String text) {
    int slash = text.indexOf('/');
    String addressText = slash < 0 ? text : text.substring(0, slash);
    InetAddress address;
    try {
      address = address(addressText);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("is not a valid network, such as 192.0.2.0/24", e);
    }
    if (slash < 0) {
      return new Prefix(address, address.getAddress().length * 8);
    }
    String length = text.substring(slash + 1);
    if (!length.matches("\\d{1,3}")) {
      throw new IllegalArgumentException("has a prefix length that is not a number");
    }
    return new Prefix(address, Integer.parseInt(length));
  }

  /// Parses a literal IP address. Host names are not resolved.
  ///
  /// @throws IllegalArgumentException if the text is not an address, or is an IPv4 address with
  ///   fewer than four parts (`10.1` would mean 10.0.0.1, which is rarely intended)
  public static InetAddress address(String text) {
    if (text.indexOf(':') < 0 && !FOUR_NUMBERS.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "is not an IPv4 address of four numbers separated by dots");
    }
    return InetAddress.ofLiteral(text);
  }

  /// Returns the network with the given prefix length that contains the address.
  ///
  /// @param length the prefix length, at most the number of bits in the address
  public static Prefix around(InetAddress address, int length) {
    return new Prefix(cut(address.getAddress(), length), length);
  }

  public boolean contains(InetAddress other) {
    return other.getAddress().length == address.getAddress().length
        && equals(around(other, length));
  }

  private static boolean hasBitsBeyond(byte[] bytes, int length) {
    for (int bit = length; bit < bytes.length * 8; bit++) {
      if ((bytes[bit / 8] & (0x80 >> (bit % 8))) != 0) {
        return true;
      }
    }
    return false;
  }

  private static InetAddress cut(byte[] bytes, int length) {
    for (int bit = length; bit < bytes.length * 8; bit++) {
      bytes[bit / 8] &= (byte) ~(0x80 >> (bit % 8));
    }
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new AssertionError("an array of 4 or 16 bytes was not accepted as an IP address", e);
    }
  }

  /// Returns the highest address of the network.
  public InetAddress last() {
    byte[] bytes = address.getAddress();
    for (int bit = length; bit < 8 * bytes.length; bit++) {
      bytes[bit / 8] |= (byte) (0x80 >> bit % 8);
    }
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public String toString() {
    return AddressText.of(address) + "/" + length;
  }
}
