package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogMember;
import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Validates and repairs a log directory before Ratis opens it, because Ratis hangs or crashes on
/// corrupt files.
///
/// Only entries that were never acknowledged are truncated; the [HardState] records how far the log
/// was synced. If synced entries are missing, the log has a [LostLogTail]. Files are rebuilt only
/// if their content can be derived safely. Any other corruption causes a [LogLostException]. The
/// file formats are those of Ratis 3.3.
final class LogValidator {
  private static final Logger LOG = LoggerFactory.getLogger(LogValidator.class);
  private static final int CONFIGURATION_BYTES_MAX = 1 << 20;

  private final LogDirectory directory;
  private final SnapshotStore snapshots;
  private final List<String> repairs = new ArrayList<>();

  private Optional<HardState> hardState = Optional.empty();
  private long firstIndex;
  private long lastIndex = -1;
  private long committedIndex = -1;
  private TermIndex lastEntry = LostLogTail.NONE;
  private long lastTerm;
  private Optional<LogEntryProto> configuration = Optional.empty();

  /// All configuration entries by index. The configuration file holds the last applied one, which
  /// need not be the newest.
  private final Map<Long, LogEntryProto> configurations = new HashMap<>();

  /// The result of validating a log.
  ///
  /// @param firstIndex the index of the first entry, or 0 if there are no entries
  /// @param lastIndex the last index in the entries or snapshots, or -1 if there are none
  /// @param lastTerm the highest term in the entries and snapshots
  /// @param committedIndex the highest index known to be committed, or -1
  /// @param members the newest configuration in the log or its metadata; empty if neither has one
  /// @param lostTail the last entry that had been synced, if that entry is now missing from the
  ///   log; otherwise [LostLogTail#NONE]
  /// @param repairs a description of the repairs; empty if there were none
  /// @param bytes the total size of the segments that were read
  record Result(
      long firstIndex,
      long lastIndex,
      long lastTerm,
      long committedIndex,
      Set<LogMember> members,
      TermIndex lostTail,
      String repairs,
      long bytes) {
    /// The result for a log that does not exist yet.
    static final Result NONE = new Result(0, -1, 0, -1, Set.of(), LostLogTail.NONE, "", 0);

    private Result with(String newRepairs) {
      return new Result(
          firstIndex, lastIndex, lastTerm, committedIndex, members, lostTail, newRepairs, bytes);
    }

    /// Returns a copy in which all entries count as committed, as they do for a sole voter.
    Result allCommitted() {
      return committedUpTo(lastIndex);
    }

    Result committedUpTo(long index) {
      return new Result(firstIndex, lastIndex, lastTerm, index, members, lostTail, repairs, bytes);
    }
  }

  LogValidator(LogDirectory directory, SnapshotStore snapshots) {
    this.directory = directory;
    this.snapshots = snapshots;
  }

  /// Validates and repairs the log of the given peer. The log must not be open.
  ///
  /// @throws LogLostException if the log is unusable
  Result validate(String peerId) throws IOException {
    var result = validateReadOnly(peerId);
    repairMetaFile(peerId, result.members());
    reportLostTail(peerId, result.members(), result.lostTail());
    repairs.forEach(repair -> LOG.warn("replicated log in {}: {}", directory.log(), repair));
    return result.with(String.join("; ", repairs));
  }

  /// Validates a log that will only be read. The term and vote are not checked.
  Result validateReadOnly(String peerId) throws IOException {
    var result = validateForRecovery();
    if (configuration.isEmpty() && Files.exists(directory.configuration())) {
      throw lost("the membership file " + directory.configuration() + " is corrupt");
    }
    return isSoleVoter(peerId, result.members()) ? result.allCommitted() : result;
  }

  /// Validates the segments and snapshots, and tolerates a corrupt term, vote or configuration.
  Result validateForRecovery() throws IOException {
    hardState = HardState.read(directory);
    long bytes;
    // Verifying a large snapshot takes as long as reading the segments, so both run in parallel.
    // The snapshot store caches the result.
    try (var beside = Executors.newSingleThreadExecutor()) {
      var _ = beside.submit(snapshots::scan);
      bytes = checkSegments();
    }
    configuration();
    var newest = snapshots.scan().stream().findFirst();
    long covered = newest.map(SnapshotFile::index).orElse(-1L);
    if (firstIndex > covered + 1) {
      throw lost(
          "its entries start at index "
              + firstIndex
              + ", but its snapshots end at index "
              + covered);
    }
    if (covered > lastIndex) {
      dropCoveredSegments(covered);
    }
    if (covered > lastEntry.getIndex()) {
      lastEntry = TermIndex.valueOf(newest.get().term(), covered);
    }
    lastIndex = Math.max(lastIndex, covered);
    lastTerm = Math.max(lastTerm, newest.map(SnapshotFile::term).orElse(0L));
    var members =
        configuration
            .map(entry -> RatisPeers.members(entry.getConfigurationEntry()))
            .orElse(Set.of());
    var synced = hardState.map(HardState::synced).orElse(LostLogTail.NONE);
    var lostTail = lastEntry.compareTo(synced) < 0 ? synced : LostLogTail.NONE;
    return new Result(
        firstIndex, lastIndex, lastTerm, committedIndex, members, lostTail, "", bytes);
  }

  /// Deletes all segments of a log whose newest snapshot is ahead of its last entry. Ratis
  /// continues at the index after the snapshot, but rejects new entries as long as a gap separates
  /// them from the old segments. No data is lost, because the snapshot includes all deleted
  /// entries.
  private void dropCoveredSegments(long covered) throws IOException {
    var files = SegmentFile.all(directory.current());
    for (var file : files) {
      DurableFiles.delete(file.path());
    }
    firstIndex = 0;
    if (!files.isEmpty()) {
      repairs.add(
          "deleted obsolete segments; the log continues after its snapshot at index " + covered);
    }
  }

  private LogLostException lost(String why) {
    return new LogLostException(directory.log(), why);
  }

  private long checkSegments() throws IOException {
    var files = SegmentFile.all(directory.current());
    long bytes = 0;
    for (int i = 0; i < files.size(); i++) {
      bytes += Files.size(files.get(i).path());
      checkSegment(files.get(i), i == 0, i == files.size() - 1);
    }
    return bytes;
  }

  private void checkSegment(SegmentFile file, boolean isFirst, boolean isLast) throws IOException {
    if (isFirst) {
      firstIndex = file.first();
      lastIndex = file.first() - 1;
    }
    if (file.first() != lastIndex + 1) {
      throw lost("entries " + (lastIndex + 1) + " to " + (file.first() - 1) + " are missing");
    }
    var content =
        file.read(entry -> {
          if (entry.hasConfigurationEntry()) {
            configurations.put(entry.getIndex(), entry);
          }
        });
    boolean open = file.last().isEmpty();
    switch (content.damage()) {
      case NONE -> {
        if (!open && content.lastIndex() != file.last().getAsLong()) {
          throw lost(
              "segment "
                  + file.path()
                  + " ends at index "
                  + content.lastIndex()
                  + ", which does not match its name");
        }
      }
      case TORN_LAST_ENTRY -> {
        if (!open || !isLast) {
          throw lost("segment " + file.path() + " is truncated at offset " + content.end());
        }
        file.truncate(content.end());
        repairs.add(
            "removed an incomplete entry after index "
                + content.lastIndex()
                + ", left by an unclean shutdown");
      }
      case OTHER -> {
        // After a power failure, any unsynced page may be missing, not only the last one.
        if (!open || !isLast || !isAfterSynced(content.lastIndex() + 1)) {
          throw lost("segment " + file.path() + " is corrupt at offset " + content.end());
        }
        file.truncate(content.end());
        repairs.add(
            "removed unsynced data after index "
                + content.lastIndex()
                + ", left by an unclean shutdown");
      }
    }
    if (isLast) {
      // A killed process may have left unsynced entries, and the reopened log assumes that all its
      // entries are durable.
      DurableFiles.sync(file.path());
    }
    committedIndex = Math.max(committedIndex, content.committed());
    lastIndex = content.lastIndex();
    if (lastIndex >= file.first()) {
      lastEntry = TermIndex.valueOf(content.lastTerm(), lastIndex);
    }
    lastTerm = Math.max(lastTerm, content.lastTerm());
    configuration = content.configuration().or(() -> configuration);
  }

  private boolean isAfterSynced(long index) {
    return hardState.map(known -> index > known.synced().getIndex()).orElse(false);
  }

  private void reportLostTail(String peerId, Set<LogMember> members, TermIndex lostTail) {
    if (!lostTail.equals(LostLogTail.NONE)) {
      repairs.add(
          "the disk has lost synced entries: the log ends at index "
              + lastIndex
              + ", but had been synced up to index "
              + lostTail.getIndex()
              + (isSoleVoter(peerId, members)
                  ? ". The changes in these entries are lost"
                  : ". Until it recovers them, this node votes only for candidates that have them"));
    }
  }

  private static boolean isSoleVoter(String peerId, Set<LogMember> members) {
    return members.stream()
        .filter(member -> member.vote().isVoting())
        .allMatch(member -> member.peerId().equals(peerId));
  }

  /// Determines the newest configuration from the configuration file and the log's entries. The
  /// file can be empty, if the disk was full when Ratis rewrote it.
  private void configuration() throws IOException {
    var path = directory.configuration();
    if (!Files.exists(path)) {
      return;
    }
    var stored = readConfiguration(path).filter(this::matchesLog);
    if (stored.isEmpty()) {
      if (configuration.isPresent()) {
        DurableFiles.rename(
            path,
            path.resolveSibling("damaged-" + path.getFileName()),
            StandardCopyOption.REPLACE_EXISTING);
        repairs.add("replaced the corrupt membership file with the configuration from the log");
      }
      return;
    }
    lastTerm = Math.max(lastTerm, stored.get().getTerm());
    if (configuration.map(entry -> entry.getIndex() < stored.get().getIndex()).orElse(true)) {
      configuration = stored;
    }
  }

  /// Checks the content of the configuration file against the log entry with the same index. The
  /// entry has a checksum, but the file does not.
  private boolean matchesLog(LogEntryProto stored) {
    return Optional.ofNullable(configurations.get(stored.getIndex()))
        .map(entry -> entry.getConfigurationEntry().equals(stored.getConfigurationEntry()))
        .orElse(true);
  }

  private static Optional<LogEntryProto> readConfiguration(Path path) throws IOException {
    if (Files.size(path) > CONFIGURATION_BYTES_MAX) {
      return Optional.empty();
    }
    try {
      var entry = LogEntryProto.parseFrom(Files.readAllBytes(path));
      boolean whole =
          entry.hasConfigurationEntry() && entry.getConfigurationEntry().getPeersCount() > 0;
      if (whole) {
        RatisPeers.members(entry.getConfigurationEntry());
      }
      return whole ? Optional.of(entry) : Optional.empty();
    } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Rebuilds a corrupt or outdated `raft-meta` file, from the hard state if possible. If the hard
  /// state is missing too, the node's last vote is unknown, and a voter could vote twice in one
  /// term. The file is then rebuilt, with a new term, only for a sole voter or a non-voting member.
  ///
  /// The file can be empty if the disk was full when Ratis rewrote it. The vote that Ratis was
  /// writing was then never sent.
  private void repairMetaFile(String peerId, Set<LogMember> members) throws IOException {
    var stored = MetaFile.read(directory.meta());
    if (stored.isPresent() && hardState.filter(known -> known.isAheadOf(stored.get())).isEmpty()) {
      return;
    }
    MetaFile.Meta repaired;
    if (hardState.isPresent()) {
      var known = hardState.get();
      repaired =
          lastTerm > known.term()
              ? new MetaFile.Meta(lastTerm, "")
              : new MetaFile.Meta(known.term(), known.votedFor());
    } else if (!members.isEmpty() && isSoleVoterOrListener(peerId, members)) {
      repaired =
          new MetaFile.Meta(Math.max(lastTerm, MetaFile.term(directory.hardState())) + 1, "");
    } else {
      throw lost(directory.meta() + ", which stores this node's term and vote, is corrupt");
    }
    DurableFiles.createDirectories(directory.current());
    MetaFile.write(directory.meta(), repaired);
    if (stored.isEmpty()) { // An outdated file is normal after a power failure.
      repairs.add("rebuilt the term and vote file with term " + repaired.term());
    }
  }

  private static boolean isSoleVoterOrListener(String peerId, Set<LogMember> members) {
    return isSoleVoter(peerId, members)
        || members.stream()
            .noneMatch(member -> member.peerId().equals(peerId) && member.vote().isVoting());
  }
}
