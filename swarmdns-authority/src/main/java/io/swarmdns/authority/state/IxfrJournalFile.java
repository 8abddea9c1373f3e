package io.swarmdns.authority.state;

import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.system.StagedFile;
import io.swarmdns.zone.name.ZoneId;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file in which a node saves its [IxfrJournal], so that a restart does not force lagging
/// secondary servers to use AXFR. The file is local to the node, is stored next to the replicated
/// log, and is written with each snapshot. If the file is missing or does not match the snapshot,
/// the only consequence is that those servers use AXFR.
record IxfrJournalFile(Path path) {
  private static final Logger LOG = LoggerFactory.getLogger(IxfrJournalFile.class);
  private static final int FORMAT = 0x53574501; // "SWE", 1

  /// A snapshot that also writes the IXFR journal file after the snapshot itself has been written.
  ///
  /// @param steps the serialized history records of each zone, oldest first
  record SnapshotWithJournal(
      LogSnapshot snapshot, IxfrJournalFile file, Map<ZoneId, List<byte[]>> steps)
      implements LogSnapshot {
    @Override
    public void writeTo(OutputStream out) throws IOException {
      snapshot.writeTo(out);
      try {
        file.write(steps);
      } catch (IOException e) {
        LOG.warn(
            ProblemMarkers.RECURRING,
            "cannot write the IXFR journal file {}: {}",
            file.path,
            ExceptionText.of(e));
      }
    }

    @Override
    public void close() {
      snapshot.close();
    }
  }

  void write(Map<ZoneId, List<byte[]>> steps) throws IOException {
    try (var staged = new StagedFile(path.resolveSibling(path.getFileName() + ".new"))) {
      encode(steps, Files.newOutputStream(staged.path()));
      staged.replace(path);
    }
  }

  private static void encode(Map<ZoneId, List<byte[]>> steps, OutputStream file)
      throws IOException {
    var checked = new CheckedOutputStream(new BufferedOutputStream(file), new CRC32());
    try (var out = new DataOutputStream(checked)) {
      out.writeInt(FORMAT);
      out.writeInt(steps.size());
      for (var zone : steps.entrySet()) {
        writeBytes(out, zone.getKey().encode());
        out.writeInt(zone.getValue().size());
        for (var step : zone.getValue()) {
          writeBytes(out, step);
        }
      }
      out.writeLong(checked.getChecksum().getValue());
    }
  }

  private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /// Reads the history records of each zone, oldest first. Returns an empty map if the file is
  /// missing or damaged.
  Map<ZoneId, List<byte[]>> read() {
    try (var file = Files.newInputStream(path)) {
      var checked = new CheckedInputStream(new BufferedInputStream(file), new CRC32());
      var in = new DataInputStream(checked);
      if (in.readInt() != FORMAT) {
        throw new IOException("unsupported file format version");
      }
      var steps = new LinkedHashMap<ZoneId, List<byte[]>>();
      for (int zones = in.readInt(); zones > 0; zones--) {
        byte[] id = readBytes(in);
        var ofZone = new ArrayList<byte[]>();
        for (int left = in.readInt(); left > 0; left--) {
          ofZone.add(readBytes(in));
        }
        steps.put(ZoneId.decode(id), ofZone);
      }
      long sum = checked.getChecksum().getValue();
      if (in.readLong() != sum) {
        throw new IOException("the file is damaged");
      }
      return steps;
    } catch (NoSuchFileException e) {
      return Map.of();
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("ignoring the IXFR journal file {}: {}", path, ExceptionText.of(e));
      return Map.of();
    }
  }

  private static byte[] readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > IxfrJournal.BYTES_MAX) {
      throw new IOException("the file is damaged");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }
}
