package io.swarmdns.gossip.log.ratis;

import java.io.IOException;
import java.io.RandomAccessFile;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/// Keeps a log's [HardState] while the log is open.
///
/// A vote is in there before anybody hears of it. How far the log is synced is told a few times a
/// second, and is less than the truth in between. The file is written in place: that takes no space
/// on a full disk, and costs edits next to nothing. Thread-safe.
final class HardStateFile implements AutoCloseable {
  private final LogDirectory directory;
  private final String peerId;
  private TermIndex synced;
  private @Nullable RandomAccessFile file;
  private @Nullable HardState written;
  private boolean closed;

  /// @param synced what was promised before: it never goes back
  HardStateFile(LogDirectory directory, String peerId, TermIndex synced) {
    this.directory = directory;
    this.peerId = peerId;
    this.synced = synced;
  }

  /// The log is on the disk up to this entry.
  ///
  /// @param term in which the engine is now; votes in it are told by [#persistVote]
  synchronized void synced(@Nullable TermIndex last, long term) throws IOException {
    if (last != null && last.compareTo(synced) > 0) {
      synced = last;
    }
    if (written == null || written.term() != term || !written.synced().equals(synced)) {
      write();
    }
  }

  /// Keeps the term and the vote that the engine has written just now.
  ///
  /// @throws IOException when that cannot be: nobody may hear of the vote then
  synchronized void persistVote() throws IOException {
    write();
  }

  private void write() throws IOException {
    // A full disk may have emptied it. Then the engine has not voted either.
    var meta = MetaFile.read(directory.meta());
    if (closed || meta.isEmpty()) {
      return;
    }
    var next = new HardState(peerId, meta.get().term(), meta.get().votedFor(), synced);
    if (next.equals(written)) {
      return;
    }
    if (file == null) {
      // Each write is synced. Not a channel: that is closed when its thread is interrupted.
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
