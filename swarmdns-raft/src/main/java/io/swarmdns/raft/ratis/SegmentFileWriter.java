package io.swarmdns.raft.ratis;

import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/// Writes a [SegmentFile] in the Ratis format, but without preallocation. Not thread-safe.
final class SegmentFileWriter implements AutoCloseable {
  private static final int CHECKSUM_BYTES = 4;
  private static final int BUFFER_BYTES = 4 << 10;

  private final Path path;
  private final long first;

  /// The segment file. A FileChannel is unsuitable, because a thread interrupt would close the
  /// channel.
  private final RandomAccessFile file;

  /// The serialization buffer, reused for all entries. Without reuse, the entries of a large zone
  /// would create twice as much garbage.
  private byte[] buffer = new byte[BUFFER_BYTES];

  private long next;
  private long syncedNext;
  private long syncedEnd;

  /// Creates a new open segment.
  ///
  /// @param first the index of the segment's first entry
  SegmentFileWriter(Path directory, long first) throws IOException {
    this.first = first;
    next = first;
    syncedNext = first;
    path = directory.resolve(SegmentFile.openName(first));
    Files.deleteIfExists(path); // A leftover open segment without entries.
    Files.createFile(path);
    DurableFiles.syncDirectory(directory);
    file = new RandomAccessFile(path.toFile(), "rw");
    file.write(SegmentFile.HEADER);
    syncedEnd = file.getFilePointer();
  }

  /// Appends the next entry. The entry is not durable until [#sync] returns.
  void append(LogEntryProto entry) throws IOException {
    if (entry.getIndex() != next) {
      throw new IllegalArgumentException(
          "expected log entry " + next + ", but got entry " + entry.getIndex());
    }
    int length = entry.getSerializedSize();
    int checksumAt = CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    if (buffer.length < checksumAt + CHECKSUM_BYTES) {
      buffer = new byte[checksumAt + CHECKSUM_BYTES];
    }
    var out = CodedOutputStream.newInstance(buffer, 0, checksumAt);
    out.writeUInt32NoTag(length);
    entry.writeTo(out);
    out.flush();
    var crc = new CRC32C();
    crc.update(buffer, 0, checksumAt);
    ByteBuffer.wrap(buffer).putInt(checksumAt, (int) crc.getValue());
    file.write(buffer, 0, checksumAt + CHECKSUM_BYTES);
    next++;
  }

  /// Syncs the appended entries to disk.
  void sync() throws IOException {
    file.getFD().sync();
    syncedNext = next;
    syncedEnd = file.getFilePointer();
  }

  /// Durably removes the entries appended since the last [#sync].
  void rollback() throws IOException {
    file.setLength(syncedEnd);
    file.getFD().sync();
    file.seek(syncedEnd);
    next = syncedNext;
  }

  long bytes() {
    return syncedEnd;
  }

  /// Closes the segment and renames it to its final name. Deletes a segment that has no synced
  /// entries.
  @Override
  public void close() throws IOException {
    file.close();
    if (syncedNext == first) {
      Files.delete(path);
    } else {
      DurableFiles.rename(path, path.resolveSibling(SegmentFile.closedName(first, syncedNext - 1)));
    }
  }
}
