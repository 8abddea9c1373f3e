package io.swarmdns.zone.text;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// The file formats that are commonly mistaken for a zone file. Each format is recognized by the
/// file's first bytes, or by the first line that is not a comment. The constants are tried in
/// order.
public enum TextFormat {
  BIND_RAW(
      "\\x00{3}[\\x02\\x03]",
      "in BIND's raw format",
      "convert it with: named-compilezone -f raw -F text -o ZONE.zone ZONE FILE"),
  ARCHIVE(
      "\\x1f\\x8b|PK\\x03\\x04",
      "a compressed archive or a spreadsheet",
      "unpack the archive, or export the zone as a BIND zone file"),
  ROUTE_53(
      "(?s)(?!.*\"Changes\")(\\{|\\[\\s*\\{).*\"(ResourceRecord(Set)?s|AliasTarget)\"",
      "Route 53 JSON",
      "import it with: swarmctl zone import ZONE FILE"),
  JSON(
      "\\{\\s*[\"}]|\\[\\s*[{\\]]",
      "JSON",
      "export the zone as a BIND zone file; the only JSON that swarmctl imports is the output of"
          + " aws route53 list-resource-record-sets"),
  XML("<[?!]?\\w+[\\s>]", "XML or HTML", "export the zone as a BIND zone file"),
  SERVER_CONFIGURATION(
      "(options|(acl|view|zone)\\s+\\S+(\\s+IN)?)\\s*\\{|include\\s+\"|server:\\s",
      "a DNS server's configuration",
      "import it with: swarmctl import-config FILE"),
  YAML(
      "---\\s|(- )?[^\\s:;]+:\\s",
      "YAML",
      "for octoDNS, write a zone file with octodns-sync and the ZoneFileProvider of octodns-bind;"
          + " for the AWS CLI, use --output json"),
  TINYDNS(
      "[-.&=+@'^CZ:%36][^\\s:;]*:",
      "tinydns data", "import it with: swarmctl zone import ZONE FILE"),
  CSV(
      "(?i)[^\\s;,]*,[^\\s,]*,|(?=.*\\btype\\b)(?=.*\\b(ttl|value|data|content)\\b)[a-z_ \"/(),;\\t]+\\R",
      "a CSV table",
      "name the columns Name, Type, TTL and Value in the first row, and import the table with:"
          + " swarmctl zone import ZONE FILE --merge"),
  /// A zone file, or a format that is not recognized.
  ZONE_FILE("", "a zone file", "");

  /// The number of bytes that are examined.
  private static final int HEAD_BYTES = 16 << 10;

  /// A UTF-8 byte order mark, blank lines and comment lines.
  private static final Pattern PREAMBLE =
      Pattern.compile("(?:\\xef\\xbb\\xbf)?(?:\\s++|(?:[;#]|//)[^\\r\\n]*+)*+");

  private final String start;
  private final String description;
  private final String advice;

  TextFormat(String start, String description, String advice) {
    this.start = start;
    this.description = description;
    this.advice = advice;
  }

  /// Returns the format of a file that begins with the first `length` bytes of `head`.
  public static TextFormat of(byte[] head, int length) {
    var text = new String(head, 0, Math.min(length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
    var content = PREAMBLE.matcher(text).replaceFirst("");
    if (content.startsWith("$") || content.startsWith("@ ")) {
      return ZONE_FILE;
    }
    for (var format : values()) {
      if (Pattern.compile(format.start).matcher(content).lookingAt()) {
        return format;
      }
    }
    return ZONE_FILE;
  }

  /// The error message for a file of this format where a zone file is expected.
  public String message() {
    return "the file is " + description + ", not a zone file";
  }

  /// How to convert or import a file of this format.
  public String advice() {
    return advice;
  }
}
