package io.swarmdns.ctl.convert;

import com.google.protobuf.ByteString;
import io.swarmdns.ctl.command.TextFileDecoder;
import io.swarmdns.proto.SteeringDefinitions;
import io.swarmdns.system.ByteOrderMark;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.RecordSink;
import io.swarmdns.zone.text.SourceFile;
import io.swarmdns.zone.text.TextFormat;
import io.swarmdns.zone.text.TextSource;
import io.swarmdns.zone.text.ZoneExportReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// A file to import, in any supported format and encoding.
public final class ImportSource {
  /// The number of bytes from which the format and the provider are detected.
  private static final int HEAD_BYTES = 16 << 10;

  private static final int SCAN_BYTES = 64 << 10;
  private static final long BYTES_MAX = 2L << 30;
  private static final String UTF8_BOM = "\u00ef\u00bb\u00bf";

  /// An SOA record that names the server of a well-known provider.
  private static final Pattern PROVIDER =
      Pattern.compile(
          "SOA\\s[\\s(]*\\S*(\\.awsdns-|\\.azure-dns\\."
              + "|\\.ns\\.cloudflare\\.com|\\.domaincontrol\\.com|\\.googledomains\\.com"
              + "|\\.digitalocean\\.com|\\.registrar-servers\\.com)");

  private final Path path;
  private final String name;
  private final boolean isUtf16;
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
    format = TextFormat.of(bytes, bytes.length);
  }

  private static byte[] readHead(InputStream stream) throws IOException {
    try (stream) {
      return stream.readNBytes(HEAD_BYTES);
    }
  }

  public TextFormat format() {
    return format;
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
    try (var in = Files.newInputStream(path)) {
      var text = TextFileDecoder.decode(TextFileDecoder.readBounded(in, name));
      return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  boolean isFromCloudflare() {
    return head.contains("cf_tags=") || head.contains("\n;; Exported:");
  }

  boolean isFromProvider() {
    return format == TextFormat.ROUTE_53
        || isFromCloudflare()
        || head.contains("Exported zone file from Azure DNS")
        || hasProviderSoa();
  }

  /// `indexOf` is much faster than `Matcher.find`, which matters for thousands of files.
  private boolean hasProviderSoa() {
    for (int at = head.indexOf("SOA"); at >= 0; at = head.indexOf("SOA", at + 1)) {
      if (PROVIDER.matcher(head).region(at, head.length()).lookingAt()) {
        return true;
      }
    }
    return false;
  }

  /// Returns whether a node can read the file without conversion.
  boolean isPlain() throws IOException {
    return format == TextFormat.ZONE_FILE && !isUtf16 && !isFromProvider() && !hasMarker();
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
    if (format == TextFormat.ROUTE_53) {
      try (var in = open()) {
        var routing = new Route53Routing(name, zone, records, steering, problems);
        new Route53Reader(name, records, routing, problems).read(in);
        routing.convert();
      }
    } else if (format == TextFormat.TINYDNS) {
      long serial = Files.getLastModifiedTime(path).toInstant().getEpochSecond();
      new TinydnsReader(text, origin, serial, records, problems).read();
    } else {
      return ZoneExportReader.read(text, directories, origin, new Sink(records), problems);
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
