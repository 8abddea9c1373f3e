package io.swarmdns.zone.text;

import io.swarmdns.zone.name.AsciiNames;
import io.swarmdns.zone.name.DomainName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Decides which files are zone files, and derives each zone's name from the file name.
///
/// With a normal suffix, the zone files are the files whose names end in that suffix. With [#ANY],
/// every file that contains a SOA record is a zone file, except backup copies left by editors and
/// package managers. The file name may then follow the schemes of other DNS servers:
/// `db.example.org`, or `example.org` with an optional `.zone`, `.db`, `.hosts` or `.dns`.
///
/// @param suffix must not be empty
public record ZoneFileNames(String suffix) {
  /// The special suffix that accepts all supported naming schemes.
  public static final String ANY = "*";

  private static final List<String> SUFFIXES = List.of(".zone", ".db", ".hosts", ".dns");
  private static final String PREFIX = "db.";
  private static final Pattern BACKUP_COPY =
      Pattern.compile(
          "(?i).*(~|#|\\.(bak|old|orig|save|saved|swp|tmp|jnl|jbk|signed|dpkg-\\w+|rpm(new|save|orig)"
              + "|\\d{8,}))");
  private static final Pattern SOA = Pattern.compile("(?im)^[^;\"]*\\sSOA\\s");

  /// The number of bytes searched for a SOA record, which is the first record of a zone file.
  private static final int PROBE_BYTES = 8192;

  public boolean isAny() {
    return suffix.equals(ANY);
  }

  /// Returns whether the file name qualifies as the name of a zone file.
  public boolean isZone(String name) {
    return isAny() ? !BACKUP_COPY.matcher(name).matches() : name.endsWith(suffix);
  }

  /// Derives the zone name from a file name.
  ///
  /// @throws IllegalArgumentException if the result is not a valid zone name
  public DomainName zone(String name) {
    return DomainName.parse(AsciiNames.of(zoneText(name)));
  }

  /// Returns the part of a file name that names the zone, without validating it.
  public String zoneText(String name) {
    String origin = stripAffixes(name);
    // swarmctl exports the root zone as @.zone.
    return origin.equals("@") ? "." : origin;
  }

  /// Returns a warning if a name that was derived from a file name is unlikely to be the zone's
  /// name. BIND's files often have names such as `db.local` or `db.192.168.1`.
  public static Optional<String> doubtAbout(Path file, DomainName derived) {
    var name = derived.toString();
    int lastLabel = name.lastIndexOf('.', name.length() - 2) + 1;
    if (derived.equals(DomainName.ROOT)) {
      return Optional.empty();
    }
    // RFC 3696 §2: a top-level domain is never numeric.
    boolean endsInNumber =
        name.substring(lastLabel, name.length() - 1).chars().allMatch(Character::isDigit);
    if (!endsInNumber && lastLabel > 0) {
      return Optional.empty();
    }
    var reason =
        endsInNumber
            ? "ends in a number, whereas a reverse zone ends in in-addr.arpa or ip6.arpa"
            : "has only one label";
    return Optional.of(
        "the zone name %s was derived from the file name %s, and %s"
            .formatted(name, file.getFileName(), reason));
  }

  /// Returns whether a file or directory is hidden. The root zone's file `..zone` is not hidden.
  public boolean isHidden(String name) {
    return name.startsWith(".") && !name.equals("." + (isAny() ? SUFFIXES.getFirst() : suffix));
  }

  private String stripAffixes(String name) {
    if (!isAny()) {
      return name.substring(0, name.length() - suffix.length());
    }
    String lower = name.toLowerCase(Locale.ROOT);
    for (String end : SUFFIXES) {
      if (lower.endsWith(end) && name.length() > end.length()) {
        return name.substring(0, name.length() - end.length());
      }
    }
    return lower.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
  }

  /// Returns whether the file name ends in `.zone`. Such a file is preferred if a zone has several
  /// files.
  public static boolean hasDefaultSuffix(String name) {
    return name.endsWith(SUFFIXES.getFirst());
  }

  /// Returns whether the file would count as a zone file with the suffix [#ANY].
  public static boolean looksLikeZone(Path file) {
    try {
      return !BACKUP_COPY.matcher(file.getFileName().toString()).matches() && hasSoa(file);
    } catch (IOException _) {
      return false;
    }
  }

  /// Returns whether the file has a SOA record near its start.
  public static boolean hasSoa(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false; // reading a named pipe would block
    }
    try (InputStream in = Files.newInputStream(file)) {
      var text = new String(in.readNBytes(PROBE_BYTES), StandardCharsets.ISO_8859_1);
      return SOA.matcher(text).find();
    }
  }
}
