package io.swarmdns.cluster.stats;

import io.swarmdns.proto.Observation;
import io.swarmdns.proto.StatisticsFrame;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.StagedFile;
import io.swarmdns.zone.usage.UsageKeys;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/// Reads and writes a node's statistics; see docs/formats/statistics.md.
///
/// @param reserveBytes the free disk space that saving must leave for the replicated log
public record StatisticsFile(Path path, LongSupplier reserveBytes) {
  /// "SWSTATS" and the format, 1.
  private static final long MAGIC = 0x5357535441545301L;

  private static final int FRAME_BYTES_MAX = 16 << 20;

  /// Returns the keys of the saved entries, or new keys if the file is unusable.
  UsageKeys keys() {
    try (var in = open()) {
      return header(in);
    } catch (IOException _) {
      return new UsageKeys(new SecureRandom().nextLong());
    }
  }

  private DataInputStream open() throws IOException {
    return new DataInputStream(new BufferedInputStream(Files.newInputStream(path)));
  }

  private static UsageKeys header(DataInputStream in) throws IOException {
    if (in.readLong() != MAGIC) {
      throw new IOException("unknown file format");
    }
    return new UsageKeys(in.readLong());
  }

  /// Passes on the frames up to the first damaged one. Returns the observation, which is the last
  /// frame.
  Observation read(UsageKeys keys, Consumer<StatisticsFrame> frames) throws IOException {
    try (var in = open()) {
      var _ = header(in);
      while (true) {
        byte[] bytes = in.readNBytes(Math.clamp(in.readInt(), 0, FRAME_BYTES_MAX));
        if (in.readInt() != checksum(keys, bytes)) {
          throw new IOException("wrong checksum");
        }
        var frame = StatisticsFrame.parseFrom(bytes);
        if (frame.hasObservation()) {
          return frame.getObservation();
        }
        frames.accept(frame);
      }
    } catch (EOFException e) {
      throw new IOException("the file is truncated", e);
    }
  }

  /// Replaces the file atomically.
  ///
  /// @param content passes all frames to its argument
  void write(
      UsageKeys keys, long expectedBytes, Consumer<Consumer<StatisticsFrame.Builder>> content)
      throws IOException {
    try (var staged = new StagedFile(sibling(".tmp"), DurableFiles.OWNER_ONLY_FILE)) {
      if (staged.path().toFile().getUsableSpace() - expectedBytes < reserveBytes.getAsLong()) {
        throw new IOException("the disk is almost full");
      }
      try (var out =
          new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(staged.path())))) {
        out.writeLong(MAGIC);
        out.writeLong(keys.seed());
        content.accept(frame -> writeFrame(out, keys, frame.build().toByteArray()));
      }
      staged.replace(path);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static void writeFrame(DataOutputStream out, UsageKeys keys, byte[] frame) {
    try {
      out.writeInt(frame.length);
      out.write(frame);
      out.writeInt(checksum(keys, frame));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Covers the seed, because every RRset would appear unused under another one.
  private static int checksum(UsageKeys keys, byte[] frame) {
    var crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(keys.seed()).array());
    crc.update(frame);
    return (int) crc.getValue();
  }

  /// Records that the file has all queries up to the node's stop.
  void markComplete() throws IOException {
    Files.write(sibling(".complete"), new byte[0]);
  }

  /// Removes that mark, and returns whether it was present.
  boolean clearComplete() {
    return sibling(".complete").toFile().delete();
  }

  private Path sibling(String suffix) {
    return path.resolveSibling(path.getFileName() + suffix);
  }
}
