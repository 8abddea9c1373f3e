package io.swarmdns.raft.ratis;

import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.CurrentVote;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/// Maintains the [HardState] file while the log is open.
///
/// Each term and vote is written to the file before another node relies on it. The values come from
/// the memory of Ratis, because its `raft-meta` file can be outdated: a write may have failed
/// (RATIS-2645), or the thread of an ended election may have overwritten a later vote (RATIS-2761).
///
/// The index of the last synced entry is written only a few times per second, so the log may be
/// synced further than the file shows. The file is overwritten in place, which needs no free disk
/// space and adds almost no cost to edits. Thread-safe.
final class HardStateFile implements AutoCloseable {
  private final LogDirectory directory;
  private final String peerId;
  private final Supplier<RaftServer.@Nullable Division> division;
  private TermIndex synced;
  private @Nullable RandomAccessFile file;
  private volatile @Nullable HardState written;
  private boolean closed;

  /// @param synced the previously recorded synced entry; the recorded value never decreases
  /// @param division supplies this log's Raft group in the Ratis server. While it supplies null,
  ///   the term and the vote are read from `raft-meta`
  HardStateFile(
      LogDirectory directory,
      String peerId,
      TermIndex synced,
      Supplier<RaftServer.@Nullable Division> division) {
    this.directory = directory;
    this.peerId = peerId;
    this.synced = synced;
    this.division = division;
  }

  /// Records the current term and vote, and that the log has been synced up to the given entry.
  synchronized void synced(@Nullable TermIndex last) throws IOException {
    if (last != null && last.compareTo(synced) > 0) {
      synced = last;
    }
    write();
  }

  /// Persists the current term and vote. Takes no lock if they are unchanged, so that a heartbeat
  /// never waits for the disk.
  ///
  /// @throws IOException if the write fails, in which case the vote or response must not be sent
  void persistVote() throws IOException {
    var known = written;
    if (known == null || !currentVote().equals(Optional.of(known.vote()))) {
      write();
    }
  }

  private Optional<MetaFile.Meta> currentVote() {
    var current = division.get();
    if (current == null) {
      return MetaFile.read(directory.meta());
    }
    var vote = CurrentVote.of(current);
    return Optional.of(new MetaFile.Meta(vote.getTerm(), vote.getVotedFor().toString()));
  }

  private synchronized void write() throws IOException {
    // If the disk was full when Ratis wrote raft-meta, the file is empty. Ratis has then not cast a
    // vote, so there is nothing to record.
    var meta = currentVote();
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
    if (written == null) {
      // Ratis does not sync the directories that it creates for a joining node.
      DurableFiles.syncDirectory(directory.storage());
      DurableFiles.syncDirectory(directory.log());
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
