package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Reads a zone file for an import. In addition to the syntax of [ZoneFileReader], this class
/// accepts the conventions of the files that Azure DNS, Cloudflare and GoDaddy export.
///
/// Stateless and thread-safe.
public final class ZoneExportReader {
  /// The TTL that the sink receives if neither the record nor any earlier entry specifies a TTL.
  public static final int NO_TTL = -1;

  private ZoneExportReader() {}

  /// Reads a zone or a part of a zone, with the meaning that its exporter gave it. See
  /// [ZoneTextReader#read] for the other parameters.
  ///
  /// @param directories the directories from which `$INCLUDE` may read; the first directory has the
  ///   role of a node's zone directory. If the list is empty, `$INCLUDE` is rejected
  /// @return the included files
  public static List<SourceFile> read(
      TextSource text,
      ExportDialect dialect,
      List<Path> directories,
      DomainName origin,
      RecordSink sink,
      Problems problems)
      throws IOException {
    Optional<SourceDirectory> directory =
        directories.stream().findFirst().map(first -> new SourceDirectory(first, directories));
    var load = new ZoneLoad(directory, new RdataParser(), origin, sink, problems, _ -> {});
    load.acceptExportConventions(origin, dialect);
    try (var stream = new BoundedStream(text.opener().open(), text.bytesMax())) {
      load.read(text.name(), stream, text.bytesMax());
    }
    return load.files();
  }
}
