package io.swarmdns.cluster.audit;

import io.swarmdns.proto.AuditEntry;
import io.swarmdns.system.DurableFiles;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Stores audit entries in a directory. Each entry is preceded by its length and its CRC-32C. A new
/// file is started every few megabytes, and the oldest files are deleted. After a crash, the newest
/// file is truncated at the end of its last valid entry.
///
/// Only one thread may write. Any thread or process may read.
public final class AuditFiles {
  static final long FILE_BYTES_MAX = 4 << 20;

  /// Enough files for about half a million edits.
  static final int FILES_MAX = 16;

  /// The size limit of an entry in the replicated log. An audit entry is derived from part of a log
  /// entry, so it cannot be larger.
  private static final int ENTRY_BYTES_MAX = 4 << 20;

  private static final int FRAME_BYTES = 2 * Integer.BYTES;

  static final String ROUTINE = ".routine";
  private static final int ROUTINE_FILES_MAX = 4;

  private final Path directory;

  /// The times of the stored entries that are later than the last entry's, by index; null until
  /// needed.
  private @Nullable Map<Long, Long> laterTimes;

  private @Nullable Tail tail;

  /// The file that is currently being written, and the index and time of its last entry.
  private record Tail(int number, long bytes, long index, long timeMillis) {}

  AuditFiles(Path directory) {
    this.directory = directory;
  }

  /// Returns the audit files of a placement group in a node's data directory.
  ///
  /// @param founding the generation of the group; each generation has a separate replicated log
  public static AuditFiles of(Path dataDirectory, int group, int founding) {
    return AuditReader.of(dataDirectory).files(group + "." + founding);
  }

  /// Returns the files for the group's routine changes, which rotate separately.
  AuditFiles routine() {
    return new AuditFiles(directory.resolveSibling(directory.getFileName() + ROUTINE));
  }

  /// Appends the audit entries for one entry of the replicated log.
  ///
  /// @return false if the entries were already stored
  boolean append(List<AuditEntry> changes) throws IOException {
    var last = tail == null ? open() : tail;
    var first = changes.getFirst();
    // A replicated log that lost its tail reuses indexes, but with later timestamps.
    if (first.getIndex() <= last.index()
        && (first.getTimeMillis() <= last.timeMillis() || isStored(first, last))) {
      tail = last;
      return false;
    }
    laterTimes = null;
    write(last, changes);
    return true;
  }

  /// Recognizes a replayed entry from a clock that was ahead.
  private boolean isStored(AuditEntry entry, Tail last) throws IOException {
    if (laterTimes == null) {
      var found = new HashMap<Long, Long>();
      read(stored -> {
        if (stored.getTimeMillis() > last.timeMillis()) {
          found.put(stored.getIndex(), stored.getTimeMillis());
        }
      });
      laterTimes = found;
    }
    return laterTimes.getOrDefault(entry.getIndex(), -1L) == entry.getTimeMillis();
  }

  /// Appends entries from a backup. Unlike [#append], this method does not check for duplicates.
  ///
  /// @param entries the entries to append, at least one
  public void restore(List<AuditEntry> entries) throws IOException {
    write(tail == null ? open() : tail, entries);
  }

  /// Syncs the restored entries to disk.
  public void sync() throws IOException {
    if (tail != null) {
      DurableFiles.syncTree(directory);
    }
  }

  private void write(Tail end, List<AuditEntry> changes) throws IOException {
    var last = end;
    var first = changes.getFirst();
    if (last.bytes() >= FILE_BYTES_MAX) {
      last = new Tail(last.number() + 1, 0, last.index(), last.timeMillis());
      Files.deleteIfExists(
          file(
              last.number()
                  - (directory.toString().endsWith(ROUTINE) ? ROUTINE_FILES_MAX : FILES_MAX)));
    }
    tail = null; // after a failed write, reopen and check the file
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    for (var change : changes) {
      byte[] entry = change.toByteArray();
      out.writeInt(entry.length);
      out.writeInt(checksum(entry));
      out.write(entry);
    }
    Files.write(
        file(last.number()),
        bytes.toByteArray(),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    tail =
        new Tail(
            last.number(), last.bytes() + bytes.size(), first.getIndex(), first.getTimeMillis());
  }

  private Path file(int number) {
    return directory.resolve("%08d".formatted(number));
  }

  /// Finds the last valid entry, and truncates the newest file at the end of that entry.
  private Tail open() throws IOException {
    DurableFiles.createDirectories(directory);
    var files = files();
    if (files.isEmpty()) {
      return new Tail(0, 0, -1, -1);
    }
    var file = files.getLast();
    var last = new AuditEntry[] {AuditEntry.newBuilder().setIndex(-1).build()};
    long validBytes = read(file, entry -> last[0] = entry);
    try (var channel = Files.newByteChannel(file, StandardOpenOption.WRITE)) {
      channel.truncate(validBytes);
    }
    if (validBytes == 0 && files.size() > 1) {
      read(files.get(files.size() - 2), entry -> last[0] = entry);
    }
    int number = Integer.parseInt(file.getFileName().toString());
    return new Tail(number, validBytes, last[0].getIndex(), last[0].getTimeMillis());
  }

  private List<Path> files() throws IOException {
    try (var all = Files.list(directory)) {
      return all.filter(file -> file.getFileName().toString().matches("[0-9]{8}"))
          .sorted()
          .toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }

  /// Reads all entries, oldest first.
  public void read(Consumer<AuditEntry> reader) throws IOException {
    for (var file : files()) {
      read(file, reader);
    }
  }

  /// Reads these entries and the [#routine] ones, in the order of the log.
  void readWithRoutine(Consumer<AuditEntry> reader) throws IOException {
    var ordinary = new Cursor(files());
    var routine = new Cursor(routine().files());
    while (true) {
      var next = ordinary.nextIndex() <= routine.nextIndex() ? ordinary : routine;
      if (next.entries.isEmpty()) {
        return;
      }
      reader.accept(next.entries.remove());
    }
  }

  /// Keeps one file at a time in memory.
  private static final class Cursor {
    private final Iterator<Path> files;
    private final Deque<AuditEntry> entries = new ArrayDeque<>();

    Cursor(List<Path> files) {
      this.files = files.iterator();
    }

    long nextIndex() throws IOException {
      while (entries.isEmpty() && files.hasNext()) {
        read(files.next(), entries::add);
      }
      return entries.isEmpty() ? Long.MAX_VALUE : entries.element().getIndex();
    }
  }

  /// Reads a file up to its end, or up to the point where entries can no longer be delimited.
  /// Damaged entries are skipped.
  ///
  /// @return the offset of the end of the last valid entry
  private static long read(Path file, Consumer<AuditEntry> reader) throws IOException {
    long validBytes = 0;
    try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      long at = 0;
      while (true) {
        int length = in.readInt();
        int sum = in.readInt();
        byte[] entry = new byte[Math.clamp(length, 0, ENTRY_BYTES_MAX)];
        in.readFully(entry);
        at += FRAME_BYTES + entry.length;
        if (length == entry.length && sum == checksum(entry)) {
          reader.accept(AuditEntry.parseFrom(entry));
          validBytes = at;
        }
      }
    } catch (EOFException | NoSuchFileException _) {
      // A rotation can delete the file after it was listed.

      return validBytes;
    }
  }

  private static int checksum(byte[] entry) {
    var sum = new CRC32C();
    sum.update(entry);
    return (int) sum.getValue();
  }
}
