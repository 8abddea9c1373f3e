package io.swarmdns.raft.ratis;

import java.io.IOException;
import java.io.RandomAccessFile;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/// Maintains the [HardState] file while the log is open.
///
/// Each vote is written to the file before the vote is sent to any other node. The index of the
/// last synced entry is written only a few times per second, so the log may be synced further than
/// the file shows. The file is overwritten in place, which needs no free disk space and adds almost
/// no cost to edits. Thread-safe.
final class HardStateFile implements AutoCloseable {
  private final LogDirectory directory;
  private final String peerId;
  private TermIndex synced;
  private @Nullable RandomAccessFile file;
  private @Nullable HardState written;
  private boolean closed;

  /// @param synced the previously recorded synced entry; the recorded value never decreases
  HardStateFile(LogDirectory directory, String peerId, TermIndex synced) {
    this.directory = directory;
    this.peerId = peerId;
    this.synced = synced;
  }

  /// Records that the log has been synced to disk up to the given entry.
  ///
  /// @param term the current term; the file is also rewritten if the term has changed
  synchronized void synced(@Nullable TermIndex last, long term) throws IOException {
    if (last != null && last.compareTo(synced) > 0) {
      synced = last;
    }
    if (written == null || written.term() != term || !written.synced().equals(synced)) {
      write();
    }
  }

  /// Persists the term and the vote that Ratis has just written to `raft-meta`.
  ///
  /// @throws IOException if the write fails, in which case the vote must not be sent
  synchronized void persistVote() throws IOException {
    write();
  }

  private void write() throws IOException {
    // If the disk was full when Ratis wrote raft-meta, the file is empty. Ratis has then not cast a
    // vote, so there is nothing to record.
    var meta = MetaFile.read(directory.meta());
    if (closed || meta.isEmpty()) {
      return;
    }
    var next = new HardState(peerId, meta.get().term(), meta.get().votedFor(), synced);
    if (next.equals(written)) {
      return;
    }
    if (file == null) {
      // Mode "rwd" syncs each write. FileChannel is avoided because a thread interrupt would close
      // the channel.
      file = new RandomAccessFile(directory.hardState().toFile(), "rwd");
    }
    file.seek(0);
    file.write(next.bytes());
    written = next;
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    if (file != null) {
      file.close();
    }
  }
}
