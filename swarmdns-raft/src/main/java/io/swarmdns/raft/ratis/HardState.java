package io.swarmdns.raft.ratis;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.server.protocol.TermIndex;

/// The persistent Raft state on which other members rely: this node's term and vote, and the last
/// entry synced to disk. With this state, the node votes only once per term and can detect the loss
/// of acknowledged entries.
///
/// The state is stored next to the log, as a copy of Ratis' `raft-meta` file with additional lines
/// (see docs/formats/log-snapshot.md). Older versions of SwarmDNS rewrite the copy without these
/// lines. If the lines are present, the log was therefore not last written by an older version.
///
/// @param peerId this node's peer ID
/// @param votedFor the candidate that this node voted for in `term`; empty if none
/// @param synced the last entry that is known to have been synced to disk
record HardState(String peerId, long term, String votedFor, TermIndex synced) {
  /// The file size: one disk sector, so that the file can be overwritten in place atomically.
  static final int BYTES = 512;

  private static final Pattern SYNCED = Pattern.compile("(\\d{1,18}) (-?\\d{1,18})");
  private static final String CHECK = "check=";

  /// Reads the hard state of a log. Returns empty if the file is missing, corrupt or from an older
  /// version.
  static Optional<HardState> read(LogDirectory directory) throws IOException {
    var path = directory.hardState();
    if (!Files.isRegularFile(path) || Files.size(path) != BYTES) {
      return Optional.empty();
    }
    String text = Files.readString(path, StandardCharsets.ISO_8859_1);
    int end = text.indexOf(CHECK);
    if (end < 0 || !text.startsWith(CHECK + checksum(text.substring(0, end)) + "\n", end)) {
      return Optional.empty();
    }
    var properties = new Properties();
    properties.load(new StringReader(text));
    var synced = SYNCED.matcher(properties.getProperty("synced", ""));
    return synced.matches()
        ? Optional.of(
            new HardState(
                properties.getProperty("peer"),
                Long.parseLong(properties.getProperty("term")),
                properties.getProperty("votedFor"),
                TermIndex.valueOf(
                    Long.parseLong(synced.group(1)), Long.parseLong(synced.group(2)))))
        : Optional.empty();
  }

  MetaFile.Meta vote() {
    return new MetaFile.Meta(term, votedFor);
  }

  /// Returns whether this state has a later term than `raft-meta`, or a vote that the file lacks.
  boolean isAheadOf(MetaFile.Meta meta) {
    return term == meta.term()
        ? !votedFor.isEmpty() && !votedFor.equals(meta.votedFor())
        : term > meta.term();
  }

  /// Returns the file content, padded to [#BYTES].
  byte[] bytes() {
    String lines =
        "term="
            + term
            + "\nvotedFor="
            + votedFor
            + "\npeer="
            + peerId
            + "\nsynced="
            + synced.getTerm()
            + " "
            + synced.getIndex()
            + "\n";
    byte[] text = (lines + CHECK + checksum(lines) + "\n").getBytes(StandardCharsets.ISO_8859_1);
    byte[] bytes = Arrays.copyOf(text, BYTES);
    Arrays.fill(bytes, Math.min(text.length, BYTES), BYTES, (byte) '\n');
    return bytes;
  }

  private static String checksum(String lines) {
    var crc = new CRC32C();
    crc.update(lines.getBytes(StandardCharsets.ISO_8859_1));
    return Long.toHexString(crc.getValue());
  }
}
