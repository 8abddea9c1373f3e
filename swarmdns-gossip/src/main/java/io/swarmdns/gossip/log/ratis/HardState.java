package io.swarmdns.gossip.log.ratis;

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

/// What others count on of this node: that it votes once in a term, and still has the entries that
/// it acknowledged.
///
/// Kept beside the log, in a copy of Ratis' `raft-meta` with more lines (the format is in
/// docs/formats/log-snapshot.md). Versions before this one write the copy without them: so the
/// lines are there only as long as nobody else has written to the log.
///
/// @param peerId who this node is in the log
/// @param votedFor in that term; empty for nobody
/// @param synced up to which entry the log was on the disk for certain
record HardState(String peerId, long term, String votedFor, TermIndex synced) {
  /// Written in place as a whole: one sector of any disk.
  static final int BYTES = 512;

  private static final Pattern SYNCED = Pattern.compile("(\\d{1,18}) (-?\\d{1,18})");
  private static final String CHECK = "check=";

  /// Reads what a node has promised about its log; empty when it is not known.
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

  /// What the file holds.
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
