package io.swarmdns.convert;

import io.swarmdns.zone.name.DomainName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One line of tinydns data, as `tinydns-data` of djbdns 1.05 reads it, with the `3` and `6` lines
/// of the IPv6 patch. Strings hold one character per byte.
final class TinydnsLine {
  /// A record that the line creates.
  ///
  /// @param data the RDATA in zone file syntax, not yet validated
  record Entry(DomainName owner, String type, String ttl, String data) {}

  private static final String TTL_NS = "259200";
  private static final String TTL_POSITIVE = "86400";
  private static final String TTL_NEGATIVE = "2560";

  /// The default REFRESH, RETRY, EXPIRE and MINIMUM of an SOA record.
  private static final List<String> SOA_TIMERS = List.of("16384", "2048", "1048576", "2560");

  private static final int TXT_STRING_BYTES = 127;
  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:([0-7]{1,3})|(.))");

  private final List<String> fields;
  private final DomainName name;
  private final List<Entry> entries = new ArrayList<>();
  private int ttlField;

  /// @param serial the default SOA serial
  /// @throws IllegalArgumentException if the line's type is unknown or a name is invalid
  TinydnsLine(String line, String serial) {
    fields = List.of(line.substring(1).split(":", -1));
    name = name(field(0));
    char kind = line.charAt(0);
    switch (kind) {
      case 'Z' -> addSoa(serial);
      case '.', '&' -> addNameServer(kind, serial);
      case '+', '=' -> addIpv4(kind);
      case '3', '6' -> addIpv6(kind);
      case '@' -> {
        add(name, "MX", ttl(4, TTL_POSITIVE), field(3, "0") + " " + server("mx"));
        addServerAddress(server("mx"), ttl(4, TTL_POSITIVE));
      }
      case 'C' -> add(name, "CNAME", ttl(2, TTL_POSITIVE), name(field(1)).toString());
      case '^' -> add(name, "PTR", ttl(2, TTL_POSITIVE), name(field(1)).toString());
      case '\'' -> add(name, "TXT", ttl(2, TTL_POSITIVE), generic(strings(unescape(field(1)))));
      case ':' -> add(name, "TYPE" + field(1), ttl(3, TTL_POSITIVE), generic(unescape(field(2))));
      default ->
          throw new IllegalArgumentException(
              "unknown tinydns line type '" + kind + "'; write the record as a generic ':' line");
    }
  }

  List<Entry> entries() {
    return entries;
  }

  /// @throws IllegalArgumentException if the line has fields after the TTL
  void requireUnconditional() {
    for (int i = ttlField + 1; i < fields.size(); i++) {
      if (!field(i).isEmpty()) {
        throw new IllegalArgumentException(
            "%s has the %s '%s', which is not supported; remove the field or the line"
                .formatted(
                    name,
                    switch (i - ttlField) {
                      case 1 -> "timestamp";
                      case 2 -> "client location";
                      default -> "extra field";
                    },
                    field(i)));
      }
    }
  }

  private void addSoa(String serial) {
    var data = new StringBuilder(name(field(1)) + " " + name(field(2)) + " " + field(3, serial));
    for (int i = 0; i < SOA_TIMERS.size(); i++) {
      data.append(' ').append(field(4 + i, SOA_TIMERS.get(i)));
    }
    add(name, "SOA", ttl(8, TTL_NEGATIVE), data.toString());
  }

  private void addNameServer(char kind, String serial) {
    String ttl = ttl(3, TTL_NS);
    var server = server("ns");
    if (kind == '.') {
      var contact = name("hostmaster." + field(0));
      var data = server + " " + contact + " " + serial + " " + String.join(" ", SOA_TIMERS);
      add(name, "SOA", ttl.equals("0") ? ttl : TTL_NEGATIVE, data);
    }
    add(name, "NS", ttl, server.toString());
    addServerAddress(server, ttl);
  }

  /// A server name without a dot is short for `x.ns.fqdn` or `x.mx.fqdn`.
  private DomainName server(String label) {
    return name(field(2).contains(".") ? field(2) : field(2) + "." + label + "." + field(0));
  }

  private void addServerAddress(DomainName server, String ttl) {
    if (!field(1).isEmpty()) {
      add(server, "A", ttl, field(1));
    }
  }

  private void addIpv4(char kind) {
    add(name, "A", ttl(2, TTL_POSITIVE), field(1));
    if (kind == '=') {
      addPointer(field(1).split("\\.", -1), ".in-addr.arpa");
    }
  }

  private void addIpv6(char kind) {
    add(name, "AAAA", ttl(2, TTL_POSITIVE), "\\# 16 " + field(1));
    if (kind == '6') {
      addPointer(field(1).split("", -1), ".ip6.arpa");
    }
  }

  private void addPointer(String[] labels, String suffix) {
    var owner = name(String.join(".", List.of(labels).reversed()) + suffix);
    add(owner, "PTR", ttl(2, TTL_POSITIVE), name.toString());
  }

  private void add(DomainName owner, String type, String ttl, String data) {
    entries.add(new Entry(owner, type, ttl, data));
  }

  private String ttl(int index, String fallback) {
    ttlField = index;
    return field(index, fallback);
  }

  private String field(int index) {
    return index < fields.size() ? fields.get(index) : "";
  }

  private String field(int index, String fallback) {
    return field(index).isEmpty() ? fallback : field(index);
  }

  /// Parses a name. As in tinydns, empty labels are ignored.
  private static DomainName name(String text) {
    var wire = new StringBuilder();
    for (String part : text.split("(?<!\\\\)\\.", -1)) {
      var label = unescape(part);
      if (label.length() > DomainName.LABEL_MAX || wire.length() >= DomainName.LENGTH_MAX) {
        throw new IllegalArgumentException("the name '" + text + "' or a label in it is too long");
      }
      if (!label.isEmpty()) {
        wire.append((char) label.length()).append(label);
      }
    }
    byte[] bytes = (wire + "\0").getBytes(StandardCharsets.ISO_8859_1);
    return DomainName.ofWire(bytes, 0, bytes.length);
  }

  private static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(escape ->
            Matcher.quoteReplacement(
                escape.group(1) == null
                    ? escape.group(2)
                    : Character.toString(Integer.parseInt(escape.group(1), 8) & 0xff)));
  }

  /// Splits text into length-prefixed character strings, at the same positions as tinydns.
  private static String strings(String text) {
    var rdata = new StringBuilder();
    for (int at = 0; at < text.length(); at += TXT_STRING_BYTES) {
      int end = Math.min(text.length(), at + TXT_STRING_BYTES);
      rdata.append((char) (end - at)).append(text, at, end);
    }
    return rdata.toString();
  }

  /// Returns RDATA in the generic format (RFC 3597 §5).
  private static String generic(String rdata) {
    byte[] bytes = rdata.getBytes(StandardCharsets.ISO_8859_1);
    return "\\# " + bytes.length + " " + HexFormat.of().formatHex(bytes);
  }
}
