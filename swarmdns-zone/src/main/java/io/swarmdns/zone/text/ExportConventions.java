package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Rewrites the entries of a DNS provider's export into standard syntax. BIND would give these
/// entries another meaning, so the rules apply only to imports and never to a node's zone files.
///
/// Not thread-safe: each zone load has its own instance.
final class ExportConventions {
  private static final Pattern NUMERIC_ESCAPE = Pattern.compile("\\\\[0-3][0-7]{2}");

  private static final Pattern RECORD_IN_COMMENT =
      Pattern.compile(
          "(?i)\\s*;\\s*((\\S+\\.)\\s+\\d+\\s+IN\\s+(ALIAS|URL|POOL)\\s+(\\S(?:.*\\S)?))\\s*+");

  private final byte[] zone;
  private final String zoneWithoutDot;
  private final RecordParser records;
  private final RecordParser.Warnings warnings;
  private boolean hasSeenRecord;
  private ExportDialect dialect = ExportDialect.STANDARD;

  ExportConventions(DomainName zone, RecordParser records, RecordParser.Warnings warnings) {
    this.zone = zone.wire();
    this.records = records;
    this.warnings = warnings;
    zoneWithoutDot = zone.toString().replaceFirst("\\.$", "").toUpperCase(Locale.ROOT);
  }

  void enable(ExportDialect dialect) {
    this.dialect = dialect;
    switch (dialect) {
      case STANDARD, DNSIMPLE -> {}
      case AZURE -> {
        records.fields().completeNamesWith((tokens, at) -> originAt("Azure DNS", tokens, at));
        records.fields().splitLongStrings();
      }
      case CLOUDFLARE, DIGITALOCEAN -> records.fields().splitLongStrings();
      case GODADDY ->
          records.fields().completeNamesWith((tokens, at) -> originAt("GoDaddy", tokens, at));
      case WINDOWS -> records.takeDefaultTtlFromSoa();
    }
  }

  /// A single label stays relative, because it was more likely added to the file later than meant
  /// as a top-level domain.
  private byte[] originAt(String provider, ZoneTokenizer tokens, int token) {
    var name = tokens.text(token);
    if (name.endsWith(".") || name.equals("@")) {
      return records.origin();
    }
    boolean isAbsolute = name.contains(".");
    var reading =
        isAbsolute
            ? "but is read as an absolute name, as in " + provider
            : "and is read as a name in the zone, unlike in " + provider;
    warnings.warn(tokens.line(token), tokens.shown(token) + " has no final dot, " + reading, "");
    return isAbsolute ? DomainName.ROOT.wire() : records.origin();
  }

  private void warnOfEscapes(ZoneTokenizer tokens) {
    for (int i = 0; i < tokens.count(); i++) {
      if (NUMERIC_ESCAPE.matcher(tokens.text(i)).find()) {
        warnings.warn(
            tokens.line(i),
            "the escapes in " + tokens.shown(i) + " are read as decimal numbers",
            "Windows DNS may have written octal numbers, so check the imported record");
      }
    }
  }

  /// Azure DNS omits the final dot of the zone name in the initial `$ORIGIN`.
  void adaptOrigin(ZoneTokenizer tokens) {
    if (!hasSeenRecord) {
      completeZoneName(tokens, 1);
    }
  }

  /// Reads a line without tokens, in which DNSimple exports a record.
  void readComment(ZoneTokenizer tokens) throws SyntaxException {
    if (dialect != ExportDialect.DNSIMPLE) {
      return;
    }
    var record = RECORD_IN_COMMENT.matcher(tokens.trailingText());
    if (!record.matches()) {
      return;
    }
    var type = record.group(3).toUpperCase(Locale.ROOT);
    if (!type.equals("ALIAS")) {
      warnings.warn(
          tokens.firstLine(),
          "the %s record of %s, which DNSimple exports as a comment, is skipped: %s"
              .formatted(type, record.group(2), record.group(4)),
          type.equals("URL")
              ? "give the name the addresses of a web server that redirects"
              : "recreate it with swarmctl pool create --mode weighted");
      return;
    }
    byte[] text = record.group(1).getBytes(StandardCharsets.ISO_8859_1);
    var alias = new ZoneTokenizer();
    if (alias.scan(text, 0, text.length, true, tokens.firstLine()) != ZoneTokenizer.Outcome.ENTRY) {
      throw new SyntaxException(0, alias.error(), alias.errorAdvice());
    }
    byte[] previousOwner = records.owner();
    records.parse(alias);
    records.owner(previousOwner);
    warnings.warn(
        tokens.firstLine(),
        "DNSimple exports the ALIAS record of %s as a comment, so this comment is imported"
            .formatted(record.group(2)),
        "");
  }

  /// Passes a record to the parser, unless only its provider can serve it.
  void readRecord(ZoneTokenizer tokens) throws SyntaxException {
    adaptRecord(tokens);
    int type = typeToken(tokens);
    if (isWord(tokens, type, "AZURE") && type + 4 == tokens.count()) {
      warnings.warn(
          tokens.firstLine(),
          "the %s alias of %s is skipped, because the export names only the Azure resource %s"
              .formatted(tokens.text(type + 2), records.skip(tokens), tokens.text(type + 3)),
          "add an ALIAS or CNAME record with the resource's host name");
    } else if (isWord(tokens, type, "WINS") || isWord(tokens, type, "WINSR")) {
      warnings.warn(
          tokens.firstLine(),
          "the %s record of %s is skipped, so the names that Windows DNS looked up through NetBIOS have no answer"
              .formatted(tokens.text(type), records.skip(tokens)),
          "add records for these names");
    } else if (isWord(tokens, type, "AWS") || tokens.trailingText().contains("; AWS routing=")) {
      throw new SyntaxException(
          type,
          "the aliases and routing policies of cli53 are not supported",
          "export the zone with: aws route53 list-resource-record-sets");
    } else {
      if (dialect == ExportDialect.DIGITALOCEAN && isWord(tokens, type, "TXT")) {
        quoteText(tokens, type + 1);
      }
      records.parse(tokens);
    }
  }

  /// Returns the index after the owner, the TTL and the class.
  private static int typeToken(ZoneTokenizer tokens) {
    int at = tokens.leadingBlank() ? 0 : 1;
    while (at < tokens.count()
        && tokens.length(at) > 0
        && (tokens.isWord(at, "IN") || Character.isDigit(tokens.bytes()[tokens.start(at)]))) {
      at++;
    }
    return at;
  }

  private static boolean isWord(ZoneTokenizer tokens, int token, String word) {
    return token < tokens.count() && tokens.isWord(token, word);
  }

  private void quoteText(ZoneTokenizer tokens, int first) {
    boolean isUnquotedLine =
        first < tokens.count()
            && tokens.nextLine() <= tokens.firstLine() + 1
            && IntStream.range(first, tokens.count()).noneMatch(tokens::quoted);
    if (isUnquotedLine && (first + 1 < tokens.count() || tokens.trailingText().contains(";"))) {
      tokens.quoteRestOfLine(first);
      warnings.warn(
          tokens.firstLine(),
          "the TXT data has no quotes, so the rest of the line is read as one text, as at DigitalOcean",
          "");
    }
  }

  private void adaptRecord(ZoneTokenizer tokens) {
    if (!tokens.leadingBlank() && !tokens.quoted(0)) {
      adaptOwner(tokens);
    }
    hasSeenRecord = true;
    if (dialect == ExportDialect.WINDOWS) {
      warnOfEscapes(tokens);
    }
    var comment = tokens.trailingText();
    if (comment.contains("cf-proxied:true")) {
      warnings.warn(
          tokens.firstLine(),
          "Cloudflare proxied this name, but the imported record points directly to your server",
          "check that the server accepts direct connections and has its own TLS certificate");
    }
    if (comment.contains("cf-flatten-cname")) {
      warnings.warn(
          tokens.firstLine(), "Cloudflare flattened this CNAME, but it is now served as is", "");
    }
  }

  private void adaptOwner(ZoneTokenizer tokens) {
    // GoDaddy writes name.@ for a name below the origin.
    var owner = tokens.text(0);
    if (owner.length() > 2 && owner.endsWith(".@") && !owner.endsWith("\\.@")) {
      tokens.truncate(0, owner.length() - 2);
    }
    // Cloudflare omits the final dot of the SOA record's owner.
    for (int i = 1; !hasSeenRecord && i < Math.min(tokens.count(), 4); i++) {
      if (tokens.isWord(i, "SOA")) {
        completeZoneName(tokens, 0);
      }
    }
  }

  /// Replaces the zone's name with `@` if the name lacks its final dot.
  private void completeZoneName(ZoneTokenizer tokens, int token) {
    if (tokens.length(token) > 0
        && tokens.isWord(token, zoneWithoutDot)
        && Arrays.equals(records.origin(), zone)) {
      warnings.warn(
          tokens.firstLine(),
          tokens.shown(token) + " has no final dot, but is read as the name of the zone",
          "");
      tokens.bytes()[tokens.start(token)] = '@';
      tokens.truncate(token, 1);
    }
  }
}
