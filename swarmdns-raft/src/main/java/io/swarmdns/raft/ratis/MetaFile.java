package io.swarmdns.raft.ratis;

import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/// Reads and writes `raft-meta`, the Java properties file in which Ratis stores the current term
/// and this node's vote.
final class MetaFile {
  private static final int BYTES_MAX = 64 << 10;

  private MetaFile() {}

  /// The content of the file.
  ///
  /// @param votedFor the candidate that this node voted for in the term; empty if none
  record Meta(long term, String votedFor) {}

  /// Reads the file. Returns empty if the file is missing, empty or corrupt.
  static Optional<Meta> read(Path path) {
    try {
      if (!Files.isRegularFile(path) || Files.size(path) > BYTES_MAX) {
        return Optional.empty();
      }
      var properties = new Properties();
      properties.load(new StringReader(Files.readString(path, StandardCharsets.ISO_8859_1)));
      String term = properties.getProperty("term");
      String votedFor = properties.getProperty("votedFor");
      return term == null || votedFor == null
          ? Optional.empty()
          : Optional.of(new Meta(Long.parseLong(term), votedFor));
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Returns the term in the file, or 0 if the file is unreadable.
  static long term(Path path) {
    return read(path).map(Meta::term).orElse(0L);
  }

  /// Durably writes a term in which this node has not voted.
  static void write(Path path, long term) throws IOException {
    write(path, new Meta(term, ""));
  }

  static void write(Path path, Meta meta) throws IOException {
    DurableFiles.write(
        path,
        ("term=" + meta.term() + "\nvotedFor=" + meta.votedFor() + "\n")
            .getBytes(StandardCharsets.ISO_8859_1));
  }
}
