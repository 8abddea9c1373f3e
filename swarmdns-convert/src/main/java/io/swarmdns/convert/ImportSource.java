package io.swarmdns.convert;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.system.ByteOrderMark;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.ExportDialect;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RecordSink;
import io.swarmdns.zone.text.SourceFile;
import io.swarmdns.zone.text.TextFormat;
import io.swarmdns.zone.text.TextSource;
import io.swarmdns.zone.text.ZoneExportReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// A file to import, in any supported format and encoding.
public final class ImportSource {
  /// The number of bytes from which the format and the provider are detected.
  private static final int HEAD_BYTES = 16 << 10;

  /// The owner, the TTL, the class and the type.
  private static final int FIELDS_BEFORE_DATA = 4;

  private static final int SCAN_BYTES = 64 << 10;
  private static final long BYTES_MAX = 2L << 30;
  private static final String UTF8_NO_BREAK_SPACE = "\u00c2\u00a0";
  private static final String UTF8_BOM = "\u00ef\u00bb\u00bf";

  /// An SOA record that names the server of a well-known provider.
  private static final Pattern PROVIDER =
      Pattern.compile(
          "SOA\\s[\\s(]*\\S*(\\.awsdns-|\\.azure-dns\\."
              + "|\\.ns\\.cloudflare\\.com|\\.domaincontrol\\.com|\\.googledomains\\.com"
              + "|\\.digitalocean\\.com|\\.registrar-servers\\.com|\\.dnsimple(?:-edge)?\\.)");

  private static final Pattern WORD_END = Pattern.compile("[\\s;]+");
  private static final Pattern WINDOWS_HEADER = Pattern.compile(";\\s+Database file \\S+ for ");

  private final Path path;
  private final String name;
  private final boolean isUtf16;
  private final Optional<TableHeader> tableHeader;
  private final boolean isHostsFile;
  private final String head;
  private final TextFormat format;

  /// @param name the file's name in messages
  public ImportSource(Path path, String name) throws IOException {
    this.path = path;
    this.name = name;
    byte[] bytes = readHead(Files.newInputStream(path));
    isUtf16 = ByteOrderMark.isUtf16(bytes, bytes.length);
    bytes = isUtf16 ? readHead(openUtf16()) : bytes;
    head = new String(bytes, StandardCharsets.ISO_8859_1);
    var text = withoutMark(head);
    isHostsFile = HostsReader.recognizes(text);
    tableHeader = isHostsFile ? Optional.empty() : TableHeader.find(text);
    if (tableHeader.isPresent()) {
      format = TextFormat.CSV;
    } else {
      format = isHostsFile ? TextFormat.ZONE_FILE : TextFormat.of(bytes, bytes.length);
    }
  }

  private static String withoutMark(String text) {
    return text.startsWith(UTF8_BOM) ? text.substring(UTF8_BOM.length()) : text;
  }

  private static byte[] readHead(InputStream stream) throws IOException {
    try (stream) {
      return stream.readNBytes(HEAD_BYTES);
    }
  }

  String name() {
    return name;
  }

  /// Returns the format. A hosts file, like any unknown format, yields [TextFormat#ZONE_FILE].
  public TextFormat format() {
    return format;
  }

  /// Returns whether the file goes to the reader of zone files, which also rejects unsupported
  /// formats.
  public boolean isZoneFile() {
    return !isRecordList() && format != TextFormat.ROUTE_53 && format != TextFormat.TINYDNS;
  }

  /// Returns whether the format usually holds only some records of a zone.
  boolean isRecordList() {
    return isHostsFile || tableHeader.isPresent();
  }

  /// Opens the text without its byte order mark. UTF-16 is converted to UTF-8.
  public InputStream open() throws IOException {
    if (isUtf16) {
      return openUtf16();
    }
    var in = Files.newInputStream(path);
    in.skipNBytes(head.startsWith(UTF8_BOM) ? UTF8_BOM.length() : 0);
    return in;
  }

  private InputStream openUtf16() throws IOException {
    return new Utf8Stream(
        new InputStreamReader(Files.newInputStream(path), StandardCharsets.UTF_16));
  }

  ExportDialect dialect() {
    // Text that was copied from a web page can have no-break spaces.
    var text = head.replace(UTF8_NO_BREAK_SPACE, " ");
    if (text.contains("Exported zone file from Azure")) {
      return ExportDialect.AZURE;
    }
    if (text.contains("cf_tags=")
        || text.contains(";; Exported:")
        || providerInSoa().contains("cloudflare")
        || tableHeader.filter(header -> header.has(TableHeader.Column.PROXY)).isPresent()) {
      return ExportDialect.CLOUDFLARE;
    }
    if (text.contains("; Exported (y-m-d hh:mm:ss)")) {
      return ExportDialect.GODADDY;
    }
    // The SOA record of a zone with vanity name servers names DNSimple only in its mailbox.
    if (providerInSoa().contains("dnsimple") || text.contains("admin.dnsimple.com.")) {
      return ExportDialect.DNSIMPLE;
    }
    if (providerInSoa().contains("digitalocean")) {
      return ExportDialect.DIGITALOCEAN;
    }
    return text.contains("Database file") && WINDOWS_HEADER.matcher(text).find()
        ? ExportDialect.WINDOWS
        : ExportDialect.STANDARD;
  }

  boolean isFromProvider() {
    return switch (dialect()) {
      case AZURE, CLOUDFLARE, DIGITALOCEAN, DNSIMPLE, GODADDY -> true;
      case STANDARD, WINDOWS -> format == TextFormat.ROUTE_53 || !providerInSoa().isEmpty();
    };
  }

  /// Returns a part of the provider's domain, or an empty string. `indexOf` is much faster than
  /// `Matcher.find`, which matters for thousands of files.
  private String providerInSoa() {
    for (int at = head.indexOf("SOA"); at >= 0; at = head.indexOf("SOA", at + 1)) {
      var soa = PROVIDER.matcher(head).region(at, head.length());
      if (soa.lookingAt()) {
        return soa.group(1);
      }
    }
    return "";
  }

  /// Returns whether a node can read the file without conversion.
  boolean isPlain(DomainName origin) throws IOException {
    return format == TextFormat.ZONE_FILE
        && !isHostsFile
        && !isUtf16
        && dialect() == ExportDialect.STANDARD
        && providerInSoa().isEmpty()
        && !startsWithUndottedName(origin)
        && !mayLackNameServers(origin)
        && !hasMarker();
  }

  /// Returns whether the initial `$ORIGIN` or the first owner is the zone's name without its final
  /// dot.
  private boolean startsWithUndottedName(DomainName origin) {
    for (var lines = withoutMark(head).lines().iterator(); lines.hasNext(); ) {
      var line = lines.next().strip();
      if (line.isEmpty() || line.startsWith(";")) {
        continue;
      }
      var words = WORD_END.split(line, 3);
      boolean isDirective = line.startsWith("$") && words.length > 1;
      if (origin.toString().equalsIgnoreCase(words[isDirective ? 1 : 0] + ".")) {
        return true;
      }
      if (!isDirective) {
        break;
      }
    }
    return false;
  }

  /// Returns whether the start of the file has an SOA record, but no NS record with the same owner.
  private boolean mayLackNameServers(DomainName origin) {
    var owner = "";
    boolean hasSoa = false;
    var apexNames = new HashSet<>(List.of("@", origin.toString().toUpperCase(Locale.ROOT)));
    for (var lines = withoutMark(head).lines().iterator(); lines.hasNext(); ) {
      var line = lines.next().split(";", 2)[0].toUpperCase(Locale.ROOT);
      var words = List.of(WORD_END.split(line, FIELDS_BEFORE_DATA + 1));
      owner = words.getFirst().isEmpty() || line.startsWith("$") ? owner : words.getFirst();
      if (words.contains("SOA")) {
        hasSoa = true;
        apexNames.add(owner);
      } else if (apexNames.contains(owner) && isOfTypeNs(words)) {
        return false;
      }
    }
    return hasSoa;
  }

  /// The first word is the owner, which is empty if the line inherits it.
  private static boolean isOfTypeNs(List<String> words) {
    return words.stream()
        .skip(1)
        .dropWhile(
            word -> word.equals("IN") || (!word.isEmpty() && Character.isDigit(word.charAt(0))))
        .findFirst()
        .equals(Optional.of("NS"));
  }

  /// Searches the whole file for the start of `$INCLUDE` and for GoDaddy's `.@`. A false match only
  /// costs the time of a conversion.
  private boolean hasMarker() throws IOException {
    if (head.length() < HEAD_BYTES) {
      return head.contains("$I") || head.contains("$i") || head.contains(".@");
    }
    try (var in = Files.newInputStream(path)) {
      byte[] chunk = new byte[SCAN_BYTES];
      byte previous = 0;
      for (int length = in.read(chunk); length > 0; length = in.read(chunk)) {
        for (int i = 0; i < length; i++) {
          byte next = chunk[i];
          if (previous == '$' ? next == 'I' || next == 'i' : next == '@' && previous == '.') {
            return true;
          }
          previous = next;
        }
      }
      return false;
    }
  }

  /// Passes all records to the consumer, and returns the included files.
  ///
  /// @param directories the directories from which `$INCLUDE` may read
  List<SourceFile> read(
      ZoneId zone,
      List<Path> directories,
      Consumer<ImportedRecord> records,
      SteeringDefinitions.Builder steering,
      Problems problems)
      throws IOException {
    var origin = zone.origin();
    var text = new TextSource(name, BYTES_MAX, this::open);
    if (tableHeader.isPresent()) {
      new TableReader(text, tableHeader.get(), zone, records, problems).read();
    } else if (isHostsFile) {
      new HostsReader(text, origin, records, problems).read();
    } else if (format == TextFormat.ROUTE_53) {
      try (var in = open()) {
        var routing = new Route53Routing(name, zone, records, steering, problems);
        new Route53Reader(name, records, routing, problems).read(in);
        routing.convert();
      }
    } else if (format == TextFormat.TINYDNS) {
      long serial = Files.getLastModifiedTime(path).toInstant().getEpochSecond();
      new TinydnsReader(text, origin, serial, records, problems).read();
    } else {
      return ZoneExportReader.read(
          text, dialect(), directories, origin, new Sink(records), problems);
    }
    return List.of();
  }

  private static final class Sink implements RecordSink {
    private final Consumer<ImportedRecord> records;
    private String file = "";

    Sink(Consumer<ImportedRecord> records) {
      this.records = records;
    }

    @Override
    public void file(String file) {
      this.file = file;
    }

    @Override
    public void record(
        byte[] owner,
        int ownerLength,
        int type,
        int ttlSeconds,
        byte[] rdata,
        int rdataOffset,
        int rdataLength,
        int line) {
      var name = DomainName.ofWire(owner, 0, ownerLength);
      var data = ByteString.copyFrom(rdata, rdataOffset, rdataLength);
      records.accept(new ImportedRecord(file, line, name, type, ttlSeconds, data));
    }
  }
}
