package io.swarmdns.zone.text;

import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/// The parameters of SVCB and HTTPS (RFC 9460 §2.1, appendix A). Used again for every record.
final class SvcbRdata {
  private static final List<String> KEYS =
      List.of(
          "mandatory",
          "alpn",
          "no-default-alpn",
          "port",
          "ipv4hint",
          "ech",
          "ipv6hint",
          "dohpath",
          "ohttp");
  static final int KEY_MAX = 65534;
  private static final int KEY_NAME_MAX = 63;

  /// Parameters by key, in the order that the wire format wants.
  private final TreeMap<Integer, byte[]> parameters = new TreeMap<>();

  private final RdataBuffer scratch = new RdataBuffer();

  private String warning = "";

  /// Why resolvers may refuse the text taken last; empty: nothing is known.
  String warning() {
    return warning;
  }

  void clearWarning() {
    warning = "";
  }

  /// Appends all parameters that are left, behind priority and target.
  void put(FieldParser in, RdataBuffer out) throws SyntaxException {
    int first = in.position() - 2;
    parameters.clear();
    while (in.more()) {
      parameter(in);
    }
    checkTogether(first);
    parameters.forEach((key, value) -> {
      out.putShort(key);
      out.putShort(value.length);
      out.put(value, 0, value.length);
    });
  }

  private void parameter(FieldParser in) throws SyntaxException {
    int token = in.next("parameter");
    var tokens = in.tokens();
    int equals = tokens.start(token);
    while (equals < tokens.end(token) && tokens.bytes()[equals] != '=') {
      equals++;
    }
    boolean hasValue = equals < tokens.end(token);
    var name = name(tokens, token, equals);
    int key = key(name);
    if (key < 0 || key > KEY_MAX || tokens.quoted(token)) {
      throw in.invalid(token, "service parameter");
    }
    int value = token;
    int from = hasValue ? equals + 1 : equals;
    if (hasValue && from == tokens.end(token) && quotedFollows(in, tokens, token)) {
      // key="value" comes as two tokens that touch.
      value = in.next("value");
      from = tokens.start(value);
    }
    var coder = new SvcParam(in, value, from, scratch);
    byte[] wire = name.startsWith("key") ? coder.raw() : coder.encode(key);
    if (!SvcParam.wellFormed(key, wire)) {
      throw in.invalid(value, "value of " + name);
    }
    if (coder.hasOddEscape()) {
      warning = "a backslash before what needs none in a list (RFC 9460 appendix A.1)";
    }
    if (parameters.put(key, wire) != null) {
      throw new SyntaxException(token, "service parameter " + name + " given twice", "");
    }
  }

  private static String name(ZoneTokenizer tokens, int token, int end) {
    int length = end - tokens.start(token);
    return length > KEY_NAME_MAX
        ? ""
        : tokens.text(token).substring(0, length).toLowerCase(Locale.ROOT);
  }

  private static boolean quotedFollows(FieldParser in, ZoneTokenizer tokens, int token) {
    return in.more()
        && tokens.quoted(token + 1)
        && tokens.start(token + 1) == tokens.end(token) + 1;
  }

  /// RFC 9460 §7.1.1 and §8: what is mandatory must be there, and `no-default-alpn` needs `alpn`.
  private void checkTogether(int token) throws SyntaxException {
    byte[] mandatory = parameters.getOrDefault(SvcParam.MANDATORY, new byte[0]);
    for (int i = 0; i < mandatory.length; i += 2) {
      int key = (mandatory[i] & 0xff) << 8 | mandatory[i + 1] & 0xff;
      if (!parameters.containsKey(key)) {
        throw new SyntaxException(token, "mandatory parameter " + keyName(key) + " is missing", "");
      }
    }
    if (parameters.containsKey(SvcParam.NO_DEFAULT_ALPN)
        && !parameters.containsKey(SvcParam.ALPN)) {
      throw new SyntaxException(token, "no-default-alpn without alpn", "");
    }
  }

  static String keyName(int key) {
    return key < KEYS.size() ? KEYS.get(key) : "key" + key;
  }

  /// The key's number, or -1.
  static int key(String name) {
    int number = RecordTypes.parseNumbered(name, "key");
    return number >= 0 ? number : KEYS.indexOf(name);
  }
}
