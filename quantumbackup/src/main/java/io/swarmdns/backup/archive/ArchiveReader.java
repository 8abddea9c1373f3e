package io.swarmdns.backup.archive;

import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.ArchiveContents;
import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.BackupPoint;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// Reads what an [ArchiveWriter] wrote: all of it, or one stream without the others. Not
/// thread-safe.
public final class ArchiveReader implements AutoCloseable {
  private final ArchiveContents contents;
  private final FrameReader frames;

  /// @param point whose signatures were checked
  ArchiveReader(Vault vault, BackupPoint point, Epoch epoch) throws IOException {
    contents =
        ArchiveContents.parseFrom(FrameReader.fetch(vault, epoch, point.getContents()).readAll());
    frames = new FrameReader(vault, epoch, point.getPacksList(), contents);
  }

  /// The streams, in their order.
  public List<ArchivedStream> streams() {
    return contents.getStreamsList();
  }

  /// Bytes of all streams.
  public long size() {
    return contents.getSize();
  }

  /// All streams, one after the other.
  public InputStream openAll() {
    return new Range(0, contents.getSize());
  }

  /// A stream.
  ///
  /// @throws IOException when there is none of this name
  public InputStream open(String name) throws IOException {
    long start = 0;
    for (var stream : contents.getStreamsList()) {
      if (stream.getName().equals(name)) {
        return new Range(start, start + stream.getSize());
      }
      start += stream.getSize();
    }
    throw new IOException("there is no " + name + " in the backup");
  }

  @Override
  public void close() {
    frames.close();
  }

  private static int frameOf(long position) {
    return Math.toIntExact(position / ArchiveWriter.FRAME_BYTES);
  }

  /// Some of the bytes.
  private final class Range extends InputStream {
    private long at;
    private final long end;

    Range(long start, long end) {
      this.at = start;
      this.end = end;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    /// What is passed over is not opened.
    @Override
    public long skip(long count) {
      long skipped = Math.clamp(count, 0, end - at);
      at += skipped;
      return skipped;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      if (at >= end) {
        return -1;
      }
      var frame = frames.get(frameOf(at), frameOf(end - 1));
      int from = (int) (at % ArchiveWriter.FRAME_BYTES);
      int count = (int) Math.min(Math.min(length, frame.length() - from), end - at);
      if (count <= 0 && length > 0) {
        throw new EOFException("the backup has fewer bytes than it says");
      }
      System.arraycopy(frame.bytes(), from, to, offset, count);
      at += count;
      return count;
    }
  }
}
