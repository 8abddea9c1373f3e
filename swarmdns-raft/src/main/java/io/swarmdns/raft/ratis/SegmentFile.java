package io.swarmdns.raft.ratis;

import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/// A segment file of a Ratis log. The file starts with `RaftLog1`. Each entry is stored as a varint
/// length, the entry itself, and a CRC32C of both. Preallocated space after the last entry is
/// filled with zeros.
///
/// @param first the first index, according to the file name
/// @param last the last index, according to the file name; empty for the open segment
record SegmentFile(Path path, long first, OptionalLong last) implements Comparable<SegmentFile> {
  private static final Pattern CLOSED = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");
  private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d{1,18})");
  static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final long BYTES_MAX = 256L << 20;
  private static final int CHECKSUM_BYTES = 4;

  /// The result of reading a segment.
  ///
  /// @param lastIndex the index of the last valid entry, or the first index minus one if there is
  ///   none
  /// @param lastTerm the term of the last valid entry, or 0 if there is none
  /// @param configuration the newest configuration entry
  /// @param committed the highest commit index in the segment's metadata entries, or -1
  /// @param end the byte offset of the end of the last valid entry
  /// @param damage the kind of data that follows the last valid entry
  record Content(
      long lastIndex,
      long lastTerm,
      Optional<LogEntryProto> configuration,
      long committed,
      long end,
      Damage damage) {}

  /// Classifies the data after the last valid entry.
  enum Damage {
    /// No data follows the last valid entry, or only zeros follow.
    NONE,
    /// A partial entry, followed by the end of the file or by zeros. The machine stopped while the
    /// entry was being written, so the entry was never synced.
    TORN_LAST_ENTRY,
    /// Any other corruption.
    OTHER
  }

  /// Returns the file name of the open segment, to which entries are appended.
  static String openName(long first) {
    return "log_inprogress_" + first;
  }

  /// Returns the file name of a closed segment.
  static String closedName(long first, long last) {
    return "log_" + first + "-" + last;
  }

  /// Lists the segments in a directory in index order. The directory need not exist.
  static List<SegmentFile> all(Path directory) throws IOException {
    var files = new ArrayList<SegmentFile>();
    if (Files.isDirectory(directory)) {
      try (var paths = Files.newDirectoryStream(directory, "log_*")) {
        for (var path : paths) {
          of(path).ifPresent(files::add);
        }
      }
    }
    files.sort(null);
    return files;
  }

  /// Parses a segment's file name. Returns empty for any other file.
  static Optional<SegmentFile> of(Path path) {
    String name = path.getFileName().toString();
    var closed = CLOSED.matcher(name);
    if (closed.matches()) {
      return Optional.of(
          new SegmentFile(
              path,
              Long.parseLong(closed.group(1)),
              OptionalLong.of(Long.parseLong(closed.group(2)))));
    }
    var open = OPEN.matcher(name);
    return open.matches()
        ? Optional.of(new SegmentFile(path, Long.parseLong(open.group(1)), OptionalLong.empty()))
        : Optional.empty();
  }

  /// Reads and verifies all entries.
  Content read() throws IOException {
    return read(_ -> {});
  }

  /// Reads and verifies all entries.
  ///
  /// @param reader receives each valid entry
  Content read(Consumer<LogEntryProto> reader) throws IOException {
    long size = Files.size(path);
    if (size > BYTES_MAX) {
      throw new IOException(path + " has " + size + " bytes, which is too large for a log segment");
    }
    byte[] bytes = Files.readAllBytes(path);
    int used = usedBytes(bytes);
    if (used <= HEADER.length) {
      // The file was created but has no entries yet. Ratis discards such a segment.
      boolean begun = Arrays.equals(bytes, 0, used, HEADER, 0, used);
      return new Content(
          first - 1, 0, Optional.empty(), -1, used, begun ? Damage.NONE : Damage.OTHER);
    }
    if (!Arrays.equals(bytes, 0, HEADER.length, HEADER, 0, HEADER.length)) {
      return new Content(first - 1, 0, Optional.empty(), -1, 0, Damage.OTHER);
    }
    return entries(bytes, used, reader);
  }

  private static int usedBytes(byte[] bytes) {
    int used = bytes.length;
    while (used > 0 && bytes[used - 1] == 0) {
      used--;
    }
    return used;
  }

  private Content entries(byte[] bytes, int used, Consumer<LogEntryProto> reader) {
    long index = first - 1;
    long term = 0;
    Optional<LogEntryProto> configuration = Optional.empty();
    long committed = -1;
    int position = HEADER.length;
    while (position < bytes.length && bytes[position] != 0) {
      var frame = Frame.at(bytes, position);
      var entry = frame.flatMap(found -> found.entry(bytes));
      if (entry.isEmpty() || entry.get().getIndex() != index + 1) {
        boolean torn = entry.isEmpty() && frame.map(found -> found.torn(used)).orElse(false);
        return new Content(
            index,
            term,
            configuration,
            committed,
            position,
            torn ? Damage.TORN_LAST_ENTRY : Damage.OTHER);
      }
      index++;
      term = entry.get().getTerm();
      if (entry.get().hasConfigurationEntry()) {
        configuration = entry;
      }
      if (entry.get().hasMetadataEntry()) {
        committed = Math.max(committed, entry.get().getMetadataEntry().getCommitIndex());
      }
      reader.accept(entry.get());
      position = frame.get().end;
    }
    // A checksum may end in zero bytes, so the last entry may extend beyond `used`.
    var damage = used > position ? Damage.OTHER : Damage.NONE;
    return new Content(index, term, configuration, committed, position, damage);
  }

  /// The byte offsets of an entry's length prefix, body and end.
  private record Frame(int start, int body, int end) {
    static Optional<Frame> at(byte[] bytes, int start) {
      int length = 0;
      for (int i = 0; i < 4; i++) {
        if (start + i >= bytes.length) {
          // The file ends within the length prefix: a torn entry of unknown size.
          return Optional.of(new Frame(start, start, Integer.MAX_VALUE));
        }
        byte b = bytes[start + i];
        length |= (b & 0x7f) << (7 * i);
        if (b >= 0) {
          int body = start + i + 1;
          return length > RatisSettings.APPEND_BYTES_MAX
              ? Optional.empty()
              : Optional.of(new Frame(start, body, body + length + CHECKSUM_BYTES));
        }
      }
      return Optional.empty();
    }

    /// Returns whether the file's non-zero data ends before this entry's checksum, which means that
    /// the entry was never completely written and synced. A corrupt last entry whose checksum
    /// happens to be zero is misclassified as torn, with a probability of one in four billion.
    boolean torn(int used) {
      return used <= end - CHECKSUM_BYTES;
    }

    Optional<LogEntryProto> entry(byte[] bytes) {
      if (end > bytes.length) {
        return Optional.empty();
      }
      var crc = new CRC32C();
      crc.update(bytes, start, end - CHECKSUM_BYTES - start);
      if (ByteBuffer.wrap(bytes).getInt(end - CHECKSUM_BYTES) != (int) crc.getValue()) {
        return Optional.empty();
      }
      try {
        return Optional.of(
            LogEntryProto.parser().parseFrom(bytes, body, end - CHECKSUM_BYTES - body));
      } catch (InvalidProtocolBufferException _) {
        return Optional.empty();
      }
    }
  }

  /// Truncates the file and syncs it.
  void truncate(long bytes) throws IOException {
    try (var channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
      channel.truncate(bytes);
      channel.force(true);
    }
  }

  /// Drops the entries of an intact segment from an index on.
  void truncateBefore(long index) throws IOException {
    if (read().lastIndex() < index) {
      return;
    }
    byte[] bytes = Files.readAllBytes(path);
    int end = HEADER.length;
    for (long kept = first; kept < index; kept++) {
      end = Frame.at(bytes, end).orElseThrow().end;
    }
    // The name of a closed segment states its last index, so the segment is renamed first.
    reopen();
    new SegmentFile(path.resolveSibling(openName(first)), first, OptionalLong.empty())
        .truncate(end);
  }

  /// Closes an open segment: truncates the file after its last entry, and renames it to its final
  /// name. Deletes a segment that has no entries.
  void finish() throws IOException {
    if (last.isPresent()) {
      return;
    }
    var content = read();
    if (content.lastIndex() < first) {
      DurableFiles.delete(path);
    } else {
      truncate(content.end());
      DurableFiles.rename(path, path.resolveSibling(closedName(first, content.lastIndex())));
    }
  }

  /// Renames a closed segment so that it becomes the open segment.
  void reopen() throws IOException {
    if (last.isPresent()) {
      DurableFiles.rename(path, path.resolveSibling(openName(first)));
    }
  }

  @Override
  public int compareTo(SegmentFile other) {
    return Long.compare(first, other.first);
  }
}
