package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;

/// Recovers a log after the permanent loss of a majority of its voters, by making one surviving
/// node the only member.
///
/// Committed entries that the survivor never received are lost. Uncommitted entries in the
/// survivor's log become committed. The caller must separate the survivor from the other nodes
/// ([PeerAccess#recovery]), which could form a majority of the old configuration.
public final class RatisRecovery {
  private RatisRecovery() {}

  /// The result of a recovery.
  ///
  /// @param forgotten the former members other than the survivor
  /// @param lastIndex the last index in the survivor's log
  /// @param copy the location of a copy of the original log, if the log was corrupt and was
  ///   truncated
  public record Outcome(Set<LogMember> forgotten, long lastIndex, Optional<Path> copy) {}

  /// The policy for a corrupt log.
  public enum Damage {
    /// The recovery fails.
    REFUSED,
    /// The log is copied and then truncated at the corruption. Later entries are lost unless a
    /// snapshot includes them.
    CUT
  }

  /// Computes the entries that a recovery appends to the log. May call [RatisRecovery#replay].
  @FunctionalInterface
  public interface EntrySource {
    List<byte[]> entries() throws IOException;
  }

  /// Rewrites the log's configuration so that `survivor` is the only member. The node must be
  /// stopped.
  ///
  /// @param source supplies entries that the survivor applies before any new change. A repeated
  ///   call appends no entries if an earlier call was completed and the node has not run since,
  ///   unless `damage` is [Damage#CUT]
  /// @throws IOException if the node is running or a write fails; the log is then either unchanged
  ///   or preserved in a copy
  /// @throws LogLostException if the log is too corrupt to recover
  public static Outcome makeOnlyVoter(
      Path root, UUID group, LogMember survivor, Damage damage, EntrySource source)
      throws IOException {
    if (survivor.vote() != LogMember.Vote.VOTER) {
      throw new IllegalArgumentException(survivor.peerId() + " must become a voter");
    }
    var directory = usable(root, group, damage);
    try (var lock =
        FileChannel.open(directory.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      hold(lock, directory);
      return rewrite(directory, survivor, damage, source);
    }
  }

  /// Validates a log and, if `damage` allows, truncates it at any corruption. The configuration is
  /// not changed. The node must be stopped.
  ///
  /// @return the location of a copy of the original log, if the log was truncated
  /// @throws LogLostException if there is no usable log
  public static Optional<Path> repair(Path root, UUID group, Damage damage) throws IOException {
    return cutDamage(usable(root, group, damage), damage);
  }

  /// Returns whether the directory has a log, or the remains of a log that was moved aside.
  public static boolean hasRemains(Path root, UUID group) throws IOException {
    var directory = new LogDirectory(root, group);
    return directory.exists() || directory.lastAside().isPresent();
  }

  /// The last entry and the newest configuration of a log.
  public record LogEnd(long term, long index, Set<LogMember> members) {}

  /// Reads the end of a log. The node must be stopped.
  ///
  /// @throws LogLostException if there is no usable log
  public static LogEnd end(Path root, UUID group) throws IOException {
    var directory = usable(root, group, Damage.REFUSED);
    var found = new LogValidator(directory, new SnapshotStore(directory)).validateForRecovery();
    return new LogEnd(found.lastTerm(), found.lastIndex(), found.members());
  }

  /// Applies every entry of a log to an empty state machine. This includes entries not known to be
  /// committed, because the lost voters may have acknowledged them. The node must be stopped.
  ///
  /// @throws LogLostException if there is no usable log
  public static void replay(Path root, UUID group, LogStateMachine machine) throws IOException {
    var directory = usable(root, group, Damage.REFUSED);
    var snapshots = new SnapshotStore(directory);
    var found = new LogValidator(directory, snapshots).validateForRecovery();
    LogReplay.into(machine, directory, snapshots, found.allCommitted());
  }

  /// Returns the directory of the log to recover. If the log was moved aside and `damage` allows
  /// truncation, moves the log back first. A node that starts with a corrupt log moves that log
  /// aside and waits for its peers. If the peers are lost, that log is the only remaining copy.
  private static LogDirectory usable(Path root, UUID group, Damage damage) throws IOException {
    var directory = new LogDirectory(root, group);
    if (!directory.exists()) {
      var aside = directory.lastAside();
      if (aside.isEmpty()) {
        throw new LogLostException(directory.log(), "it does not exist");
      }
      if (damage == Damage.REFUSED) {
        throw new LogLostException(
            directory.log(),
            "it was moved to " + aside.get() + "; use --cut-damage to recover from that directory");
      }
      if (Files.exists(directory.log())) {
        directory.moveAside();
      }
      DurableFiles.rename(aside.get(), directory.log());
    }
    return directory;
  }

  private static Optional<Path> cutDamage(LogDirectory directory, Damage damage)
      throws IOException {
    var snapshots = new SnapshotStore(directory);
    try {
      var _ = new LogValidator(directory, snapshots).validateForRecovery();
      return Optional.empty();
    } catch (LogLostException e) {
      if (damage == Damage.REFUSED) {
        throw e;
      }
      var copy = directory.copyAside();
      LogTruncation.cut(directory, snapshots);
      return Optional.of(copy);
    }
  }

  private static void hold(FileChannel lock, LogDirectory directory) throws IOException {
    String running =
        "the node is running and has locked " + directory.log() + ": stop the node first";
    try {
      if (lock.tryLock() == null) {
        throw new IOException(running);
      }
    } catch (OverlappingFileLockException e) {
      throw new IOException(running, e);
    }
  }

  private static Outcome rewrite(
      LogDirectory directory, LogMember survivor, Damage damage, EntrySource source)
      throws IOException {
    var copy = cutDamage(directory, damage);
    var found = new LogValidator(directory, new SnapshotStore(directory)).validateForRecovery();
    var before = new TreeSet<>(found.members());
    // If the stored configuration is corrupt, assume that the survivor was a member.
    if (before.isEmpty() || before.removeIf(member -> member.peerId().equals(survivor.peerId()))) {
      if (damage == Damage.CUT || !RecoveryEntries.arePresent(directory)) {
        RecoveryEntries.append(directory, found, source.entries());
        found = new LogValidator(directory, new SnapshotStore(directory)).validateForRecovery();
      }
      long index = found.lastIndex() + 1;
      DurableFiles.write(
          directory.configuration(), entry(found.lastTerm(), index, survivor).toByteArray());
      // If the term file is corrupt, start a new term in which this node has not voted.
      if (MetaFile.read(directory.meta()).isEmpty()) {
        long copied = MetaFile.term(directory.hardState());
        MetaFile.write(directory.meta(), Math.max(found.lastTerm(), copied) + 1);
      }
      return new Outcome(before, found.lastIndex(), copy);
    }
    throw new IOException(
        survivor.peerId()
            + " is not a member of the replicated log in "
            + directory.log()
            + "; the members are "
            + before);
  }

  /// Creates a single-member configuration entry as Ratis stores it. The index must be higher than
  /// that of any entry in the log.
  static LogEntryProto entry(long term, long index, LogMember only) {
    RaftPeer peer = RatisPeers.peer(only);
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setConfigurationEntry(
            RaftConfigurationProto.newBuilder().addPeers(peer.getRaftPeerProto()))
        .build();
  }
}
