package io.swarmdns.gossip.log.ratis;

import io.swarmdns.gossip.log.LogMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks at a log's directory before Ratis does, because Ratis hangs or dies of damage.
///
/// Only what was never acknowledged is cut: the [HardState] say up to where the log was synced.
/// What is missing before that is missed: see [LostLogTail]. Only what can be derived safely is
/// made anew; everything else makes the log lost. The files are Ratis' formats, of version 3.3.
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

  /// What was found.
  ///
  /// @param firstIndex of the log's entries; 0 if there is none
  /// @param lastIndex of the log's entries; -1 if there is none
  /// @param lastTerm the highest term in entries and snapshots
  /// @param committedIndex up to which index all is known to be committed; -1 if it is not
  /// @param members at the last change that the log or its metadata holds; empty if neither tells
  /// @param lostTail the entry up to which the log was synced, if it ends before; else
  ///   [LostLogTail#NONE]
  /// @param repairs what was repaired; empty if nothing was
  /// @param bytes of the log that were read
  record Result(
      long firstIndex,
      long lastIndex,
      long lastTerm,
      long committedIndex,
      Set<LogMember> members,
      TermIndex lostTail,
      String repairs,
      long bytes) {
    /// There is no log yet.
    static final Result NONE = new Result(0, -1, 0, -1, Set.of(), LostLogTail.NONE, "", 0);

    private Result with(String newRepairs) {
      return new Result(
          firstIndex, lastIndex, lastTerm, committedIndex, members, lostTail, newRepairs, bytes);
    }

    /// As it is where one node decides alone.
    Result allCommitted() {
      return new Result(
          firstIndex, lastIndex, lastTerm, lastIndex, members, lostTail, repairs, bytes);
    }
  }

  LogValidator(LogDirectory directory, SnapshotStore snapshots) {
    this.directory = directory;
    this.snapshots = snapshots;
  }

  /// Examines and repairs the log for the node of this peer id. The log must not be open.
  ///
  /// @throws LogLostException when it cannot be used
  Result validate(String peerId) throws IOException {
    var result = validateReadOnly(peerId);
    repairMetaFile(peerId, result.members());
    reportLostTail(peerId, result.members(), result.lostTail());
    repairs.forEach(repair -> LOG.warn("log in {}: {}", directory.log(), repair));
    return result.with(String.join("; ", repairs));
  }

  /// The same for a log that nobody writes to: the term and vote do not matter.
  Result validateReadOnly(String peerId) throws IOException {
    var result = validateForRecovery();
    if (configuration.isEmpty() && Files.exists(directory.configuration())) {
      throw lost(directory.configuration() + ", which names the members, is damaged");
    }
    return isSoleVoter(peerId, result.members()) ? result.allCommitted() : result;
  }

  /// The same, but whatever the term and vote are, and whoever the members.
  Result validateForRecovery() throws IOException {
    hardState = HardState.read(directory);
    long bytes;
    // Verifying a large snapshot takes as long as reading the log. What is verified stays known.
    try (var beside = Executors.newSingleThreadExecutor()) {
      var _ = beside.submit(snapshots::scan);
      bytes = checkSegments();
    }
    configuration();
    var newest = snapshots.scan().stream().findFirst();
    long covered = newest.map(SnapshotFile::index).orElse(-1L);
    if (firstIndex > covered + 1) {
      throw lost("it begins at index " + firstIndex + ", its snapshots end at " + covered);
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

  /// Ratis goes on behind the snapshot, and takes no entry there as long as it finds older ones
  /// that end before: those that were cut off. The snapshot has all of them.
  private void dropCoveredSegments(long covered) throws IOException {
    var files = SegmentFile.all(directory.current());
    for (var file : files) {
      Files.delete(file.path());
    }
    firstIndex = 0;
    if (!files.isEmpty()) {
      repairs.add("it goes on behind its snapshot, which ends at index " + covered);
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
    var content = file.read();
    boolean open = file.last().isEmpty();
    switch (content.damage()) {
      case NONE -> {
        if (!open && content.lastIndex() != file.last().getAsLong()) {
          throw lost(file.path() + " ends at index " + content.lastIndex());
        }
      }
      case TORN_LAST_ENTRY -> {
        if (!open || !isLast) {
          throw lost(file.path() + " is cut off at offset " + content.end());
        }
        file.truncate(content.end());
        repairs.add(
            "an entry that was being written when the machine stopped was cut off after index "
                + content.lastIndex());
      }
      case OTHER -> {
        // Of what was not synced any page may be missing after a power cut, not only the last.
        if (!open || !isLast || !isAfterSynced(content.lastIndex() + 1)) {
          throw lost(file.path() + " is damaged at offset " + content.end());
        }
        file.truncate(content.end());
        repairs.add(
            "what was being written when the machine stopped was cut off after index "
                + content.lastIndex());
      }
    }
    if (isLast) {
      file.sync();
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
          "the disk has lost the log's end: it ends at index "
              + lastIndex
              + ", and was once written up to "
              + lostTail.getIndex()
              + (isSoleVoter(peerId, members)
                  ? ". The edits in there are lost"
                  : ". This node votes for nobody who lacks that, too, until it has it again"));
    }
  }

  private static boolean isSoleVoter(String peerId, Set<LogMember> members) {
    return members.stream()
        .filter(member -> member.vote().isVoting())
        .allMatch(member -> member.peerId().equals(peerId));
  }

  /// The members are in a file of their own, and in the log's entries, which count if they are
  /// newer. Ratis leaves the file empty where it wants to change it and the disk is full.
  private void configuration() throws IOException {
    var path = directory.configuration();
    if (!Files.exists(path)) {
      return;
    }
    var stored = readConfiguration(path).filter(this::matchesLog);
    if (stored.isEmpty()) {
      if (configuration.isPresent()) {
        Files.move(
            path,
            path.resolveSibling("damaged-" + path.getFileName()),
            StandardCopyOption.REPLACE_EXISTING);
        repairs.add("the damaged list of members was replaced by the one in the log");
      }
      return;
    }
    lastTerm = Math.max(lastTerm, stored.get().getTerm());
    if (configuration.map(entry -> entry.getIndex() < stored.get().getIndex()).orElse(true)) {
      configuration = stored;
    }
  }

  /// The file has no checksum, the log's entries have one.
  private boolean matchesLog(LogEntryProto stored) {
    return configuration
        .filter(entry -> entry.getIndex() == stored.getIndex())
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

  /// A voter that forgets its vote could vote twice in a term. Whoever is alone, or has no vote,
  /// can go on in a term that is new to everybody. Ratis leaves the file empty where it wants to
  /// change it and the disk is full: nobody has heard of that vote then.
  private void repairMetaFile(String peerId, Set<LogMember> members) throws IOException {
    if (MetaFile.read(directory.meta()).isPresent()) {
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
      throw lost(directory.meta() + ", which holds this node's term and vote, is damaged");
    }
    Files.createDirectories(directory.current());
    MetaFile.write(directory.meta(), repaired);
    repairs.add("the damaged term and vote were replaced by the term " + repaired.term());
  }

  private static boolean isSoleVoterOrListener(String peerId, Set<LogMember> members) {
    return isSoleVoter(peerId, members)
        || members.stream()
            .noneMatch(member -> member.peerId().equals(peerId) && member.vote().isVoting());
  }
}
