package io.swarmdns.convert;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.system.text.TextFiles;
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
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.commons.io.input.ReaderInputStream;

/// A file to import, in any supported format and encoding.
public final class ImportSource {
  /// The number of bytes from which the format and the provider are detected.
  private static final int HEAD_BYTES = 16 << 10;

  private static final int SCAN_BYTES = 64 << 10;
  private static final long BYTES_MAX = 2L << 30;
  private static final String UTF8_NO_BREAK_SPACE = "\u00c2\u00a0";
  private static final String UTF8_BOM = "\u00ef\u00bb\u00bf";

  private static final Pattern WINDOWS_HEADER = Pattern.compile(";\\s+Database file \\S+ for ");

  private final Path path;
  private final String name;
  private final Charset encoding;
  private final Optional<TableHeader> tableHeader;
  private final boolean isHostsFile;
  private final String head;
  private final TextFormat format;
  private final ZoneFileHead start;
  private final String provider;
  private final ExportDialect dialect;

  /// @param name the file's name in messages
  public ImportSource(Path path, String name) throws IOException {
    this.path = path;
    this.name = name;
    byte[] bytes = readHead(Files.newInputStream(path));
    encoding = TextFiles.encoding(bytes);
    bytes = isUtf8() ? bytes : readHead(openWithMark());
    head = new String(bytes, StandardCharsets.ISO_8859_1);
    var text = withoutMark(head);
    isHostsFile = HostsReader.recognizes(text);
    tableHeader = isHostsFile ? Optional.empty() : TableHeader.find(text);
    if (tableHeader.isPresent()) {
      format = TextFormat.CSV;
    } else {
      format = isHostsFile ? TextFormat.ZONE_FILE : TextFormat.of(bytes, bytes.length);
    }
    start = new ZoneFileHead(text);
    provider = start.provider();
    dialect = detectDialect();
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
    var in = openWithMark();
    in.skipNBytes(head.startsWith(UTF8_BOM) ? UTF8_BOM.length() : 0);
    return in;
  }

  /// A UTF-8 file is not decoded, because the data of a zone file are bytes.
  private InputStream openWithMark() throws IOException {
    if (isUtf8()) {
      return Files.newInputStream(path);
    }
    var text = Files.newBufferedReader(path, encoding);
    return ReaderInputStream.builder().setReader(text).setCharset(StandardCharsets.UTF_8).get();
  }

  private boolean isUtf8() {
    return encoding.equals(StandardCharsets.UTF_8);
  }

  ExportDialect dialect() {
    return dialect;
  }

  private ExportDialect detectDialect() {
    // Text that was copied from a web page can have no-break spaces.
    var text = head.replace(UTF8_NO_BREAK_SPACE, " ");
    if (text.contains("Exported zone file from Azure")) {
      return ExportDialect.AZURE;
    }
    if (text.contains("cf_tags=")
        || text.contains(";; Exported:")
        || provider.contains("cloudflare")
        || tableHeader.filter(header -> header.has(TableHeader.Column.PROXY)).isPresent()) {
      return ExportDialect.CLOUDFLARE;
    }
    if (text.contains("; Exported (y-m-d hh:mm:ss)")) {
      return ExportDialect.GODADDY;
    }
    // The SOA record of a zone with vanity name servers names DNSimple only in its mailbox.
    if (provider.contains("dnsimple") || text.contains("admin.dnsimple.com.")) {
      return ExportDialect.DNSIMPLE;
    }
    if (provider.contains("digitalocean")) {
      return ExportDialect.DIGITALOCEAN;
    }
    return text.contains("Database file") && WINDOWS_HEADER.matcher(text).find()
        ? ExportDialect.WINDOWS
        : ExportDialect.STANDARD;
  }

  boolean isFromProvider() {
    return switch (dialect()) {
      case AZURE, CLOUDFLARE, DIGITALOCEAN, DNSIMPLE, GODADDY -> true;
      case STANDARD, WINDOWS -> format == TextFormat.ROUTE_53 || !provider.isEmpty();
    };
  }

  /// Returns whether a node can read the file without conversion.
  boolean isPlain(DomainName origin, Supplier<List<String>> defaultNameServers) throws IOException {
    return format == TextFormat.ZONE_FILE
        && !isHostsFile
        && isUtf8()
        && dialect() == ExportDialect.STANDARD
        && provider.isEmpty()
        && !start.startsWithUndottedName(origin)
        && (!start.mayLackNameServers(origin) || defaultNameServers.get().isEmpty())
        && !hasMarker();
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
