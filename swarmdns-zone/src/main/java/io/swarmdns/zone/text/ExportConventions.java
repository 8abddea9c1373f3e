package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/// Rewrites the entries of a DNS provider's export into standard syntax. BIND would give these
/// entries another meaning, so the rules apply only to imports and never to a node's zone files.
///
/// Not thread-safe: each zone load has its own instance.
final class ExportConventions {
  private static final Pattern NUMERIC_ESCAPE = Pattern.compile("\\\\[0-3][0-7]{2}");

  private final byte[] zone;
  private final String zoneWithoutDot;
  private final RecordParser records;
  private final RecordParser.Warnings warnings;
  private boolean hasSeenRecord;
  private boolean warnsOfEscapes;

  ExportConventions(DomainName zone, RecordParser records, RecordParser.Warnings warnings) {
    this.zone = zone.wire();
    this.records = records;
    this.warnings = warnings;
    zoneWithoutDot = zone.toString().replaceFirst("\\.$", "").toUpperCase(Locale.ROOT);
  }

  void enable(ExportDialect dialect) {
    switch (dialect) {
      case STANDARD -> {}
      case AZURE -> records.fields().completeNamesWith(this::originAtAzure);
      case CLOUDFLARE -> records.fields().splitLongStrings();
      case WINDOWS -> {
        records.takeDefaultTtlFromSoa();
        warnsOfEscapes = true;
      }
    }
  }

  /// A single label stays relative, because it was more likely added to the file later than meant
  /// as a top-level domain.
  private byte[] originAtAzure(ZoneTokenizer tokens, int token) {
    var name = tokens.text(token);
    if (name.endsWith(".") || name.equals("@")) {
      return records.origin();
    }
    boolean isAbsolute = name.contains(".");
    var reading =
        isAbsolute
            ? "but is read as an absolute name, as in Azure DNS"
            : "and is read as a name in the zone, unlike in Azure DNS";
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

  void adaptRecord(ZoneTokenizer tokens) {
    if (!tokens.leadingBlank() && !tokens.quoted(0)) {
      adaptOwner(tokens);
    }
    hasSeenRecord = true;
    if (warnsOfEscapes) {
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
