package io.swarmdns.zone.text;

import io.swarmdns.zone.name.AsciiNames;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ServiceInstanceNames;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Converts domain names from presentation format to uncompressed wire format, preserving case (RFC
/// 1035 §5.1).
final class NameParser {
  /// The number of free bytes required in the destination array.
  static final int BUFFER_BYTES = 2 * DomainName.LENGTH_MAX + 2;

  private NameParser() {}

  /// Writes the name in a token in wire format and returns its length.
  ///
  /// @param origin the name that completes relative names and replaces `@`, in wire format
  /// @param to the destination, with at least [#BUFFER_BYTES] free bytes from index `at`
  static int parse(ZoneTokenizer tokens, int token, byte[] origin, byte[] to, int at)
      throws SyntaxException {
    if (tokens.quoted(token)) {
      throw new SyntaxException(
          token, "a domain name must not be quoted: " + tokens.shown(token), "");
    }
    if (tokens.length(token) == 1) {
      if (tokens.is(token, '@')) {
        System.arraycopy(origin, 0, to, at, origin.length);
        return origin.length;
      }
      if (tokens.is(token, '.')) {
        to[at] = 0;
        return 1;
      }
    }
    return tokens.beyondAscii(token)
        ? parseIdn(tokens, token, origin, to, at)
        : labels(tokens, token, origin, to, at);
  }

  private static int labels(ZoneTokenizer tokens, int token, byte[] origin, byte[] to, int at)
      throws SyntaxException {
    byte[] text = tokens.bytes();
    int end = tokens.end(token);
    // Reserve one byte for the root label.
    int room = at + DomainName.LENGTH_MAX - 1;
    int label = at;
    int write = at + 1;
    for (int i = tokens.start(token); i < end; i++) {
      byte b = text[i];
      if (b == '.') {
        close(tokens, token, to, label, write);
        label = write++;
        continue;
      }
      if (b == '\\') {
        b = (byte) escape(tokens, token, i);
        i += Escapes.length(text, i) - 1;
      }
      if (write >= room + 1) {
        throw tooLong(tokens, token);
      }
      to[write++] = b;
    }
    if (write == label + 1) {
      to[label] = 0;
    } else {
      close(tokens, token, to, label, write);
      System.arraycopy(origin, 0, to, write, origin.length);
      label = write + origin.length - 1;
    }
    int length = label + 1 - at;
    if (length > DomainName.LENGTH_MAX) {
      throw tooLong(tokens, token);
    }
    return length;
  }

  /// Parses an internationalized domain name written in UTF-8, converting it to its ASCII (`xn--`)
  /// form. The instance name of a DNS-SD service keeps its bytes.
  private static int parseIdn(ZoneTokenizer tokens, int token, byte[] origin, byte[] to, int at)
      throws SyntaxException {
    byte[] name = Arrays.copyOfRange(tokens.bytes(), tokens.start(token), tokens.end(token));
    String ascii;
    try {
      var suffix = DomainName.ofWire(origin, 0, origin.length).toString();
      ascii = AsciiNames.of(ServiceInstanceNames.escape(utf8(name), suffix));
    } catch (CharacterCodingException e) {
      throw new SyntaxException(
          token,
          "name " + tokens.shown(token) + " contains non-ASCII bytes that are not valid UTF-8",
          "save the file as UTF-8, or write the name in its xn-- form");
    } catch (IllegalArgumentException e) {
      throw new SyntaxException(token, String.valueOf(e.getMessage()), "");
    }
    byte[] text = ascii.getBytes(StandardCharsets.US_ASCII);
    var converted = new ZoneTokenizer();
    converted.scan(text, 0, text.length, true, tokens.line(token));
    try {
      return labels(converted, 0, origin, to, at);
    } catch (SyntaxException e) {
      throw new SyntaxException(token, e.message(), e.advice());
    }
  }

  private static String utf8(byte[] text) throws CharacterCodingException {
    return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text)).toString();
  }

  private static int escape(ZoneTokenizer tokens, int token, int at) throws SyntaxException {
    int value = Escapes.value(tokens.bytes(), at, tokens.end(token));
    if (value < 0) {
      throw badEscape(tokens, token);
    }
    return value;
  }

  private static void close(ZoneTokenizer tokens, int token, byte[] to, int label, int write)
      throws SyntaxException {
    int length = write - label - 1;
    if (length == 0) {
      throw new SyntaxException(token, "name " + tokens.shown(token) + " has an empty label", "");
    }
    if (length > DomainName.LABEL_MAX) {
      throw new SyntaxException(
          token,
          "name "
              + tokens.shown(token)
              + " has a label longer than "
              + DomainName.LABEL_MAX
              + " bytes",
          "");
    }
    to[label] = (byte) length;
  }

  private static SyntaxException tooLong(ZoneTokenizer tokens, int token) {
    return new SyntaxException(
        token,
        "name " + tokens.shown(token) + " is longer than " + DomainName.LENGTH_MAX + " bytes",
        "the origin is appended to a name that has no trailing dot");
  }

  static SyntaxException badEscape(ZoneTokenizer tokens, int token) {
    return new SyntaxException(
        token,
        "invalid escape sequence in " + tokens.shown(token),
        "a backslash must be followed by a non-digit"
            + " character or by three digits from 000 to 255");
  }
}
