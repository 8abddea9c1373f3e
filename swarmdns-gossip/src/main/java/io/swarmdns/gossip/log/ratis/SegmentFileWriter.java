package io.swarmdns.gossip.log.ratis;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/// Writes a [SegmentFile] as Ratis does, but for the space that it allocates ahead. Belongs to one
/// thread.
final class SegmentFileWriter implements AutoCloseable {
  private static final int CHECKSUM_BYTES = 4;
  private static final int BUFFER_BYTES = 4 << 10;

  private final Path path;
  private final long first;

  /// Not a channel: that is closed when its thread is interrupted.
  private final RandomAccessFile file;

  /// Used again for each entry: parts of large zones would else leave as much garbage once more.
  private byte[] buffer = new byte[BUFFER_BYTES];

  private long next;
  private long syncedNext;
  private long syncedEnd;

  /// Begins a segment.
  ///
  /// @param first index that it is to have
  SegmentFileWriter(Path directory, long first) throws IOException {
    this.first = first;
    next = first;
    syncedNext = first;
    path = directory.resolve(SegmentFile.openName(first));
    Files.deleteIfExists(path); // one that was begun, and has no entry
    file = new RandomAccessFile(path.toFile(), "rw");
    file.write(SegmentFile.HEADER);
    syncedEnd = file.getFilePointer();
  }

  /// Appends the next entry. It counts once it is [synced][#sync].
  void append(LogEntryProto entry) throws IOException {
    if (entry.getIndex() != next) {
      throw new IllegalArgumentException("entry " + entry.getIndex() + " instead of " + next);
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

  /// Brings what was appended to the disk.
  void sync() throws IOException {
    file.getFD().sync();
    syncedNext = next;
    syncedEnd = file.getFilePointer();
  }

  /// Takes back what was appended since the last [#sync]: it never was there.
  void rollback() throws IOException {
    file.setLength(syncedEnd);
    file.getFD().sync();
    file.seek(syncedEnd);
    next = syncedNext;
  }

  long bytes() {
    return syncedEnd;
  }

  /// Ends the segment, which gets its name for good.
  @Override
  public void close() throws IOException {
    file.close();
    if (syncedNext == first) {
      Files.delete(path);
    } else {
      Files.move(path, path.resolveSibling(SegmentFile.closedName(first, syncedNext - 1)));
    }
  }
}
