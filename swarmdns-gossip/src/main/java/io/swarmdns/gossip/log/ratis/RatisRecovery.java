package io.swarmdns.gossip.log.ratis;

import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.LogStateMachine;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;

/// For the disaster in which most voters are gone for good: makes one survivor the only member.
///
/// Entries that the lost voters had acknowledged and this one never received are lost with them,
/// and entries that this one received but nobody had acknowledged become part of the log. The other
/// nodes must never come back with their old logs: two of them could be a majority of the old
/// members, and go on without this one.
public final class RatisRecovery {
  private RatisRecovery() {}

  /// What the recovery did.
  ///
  /// @param forgotten the members that the log had besides the survivor
  /// @param lastIndex where the survivor's log ends
  /// @param copy of the log as it was, if it was damaged and therefore cut
  public record Outcome(Set<LogMember> forgotten, long lastIndex, Optional<Path> copy) {}

  /// What is done with a log that is damaged.
  public enum Damage {
    /// Nothing: the recovery fails.
    REFUSED,
    /// It is copied, and what comes after the damage is given up unless a snapshot has it.
    CUT
  }

  /// Makes the node whose log this is its only voter, at this address. Offline.
  ///
  /// @throws IOException when the node runs, or writing fails: the log is as before then, or a copy
  ///   of it lies beside it
  /// @throws LogLostException when the log is damaged beyond this
  public static Outcome makeOnlyVoter(Path root, UUID group, LogMember survivor, Damage damage)
      throws IOException {
    if (survivor.vote() != LogMember.Vote.VOTER) {
      throw new IllegalArgumentException(survivor.peerId() + " must become a voter");
    }
    var directory = usable(root, group, damage);
    try (var lock =
        FileChannel.open(directory.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      hold(lock, directory);
      return rewrite(directory, survivor, damage);
    }
  }

  /// Checks a log and, if allowed, cuts off its damage. The configuration stays. Offline.
  ///
  /// @return a copy of the log as it was, if it was cut
  /// @throws LogLostException if there is no usable log
  public static Optional<Path> repair(Path root, UUID group, Damage damage) throws IOException {
    return cutDamage(usable(root, group, damage), damage);
  }

  /// Applies every entry of a log to an empty state machine, including those that are not known to
  /// be committed: the lost voters may have acknowledged them. Offline.
  ///
  /// @throws LogLostException if there is no usable log
  public static void replay(Path root, UUID group, LogStateMachine machine) throws IOException {
    var directory = usable(root, group, Damage.REFUSED);
    var snapshots = new SnapshotStore(directory);
    var found = new LogValidator(directory, snapshots).validateForRecovery();
    LogReplay.into(machine, directory, snapshots, found.allCommitted());
  }

  /// A node that starts with a damaged log moves it aside and waits for its peers. If the peers are
  /// lost, that log is all there is.
  private static LogDirectory usable(Path root, UUID group, Damage damage) throws IOException {
    var directory = new LogDirectory(root, group);
    if (!directory.exists()) {
      var aside = directory.lastAside();
      if (aside.isEmpty()) {
        throw new LogLostException(directory.log(), "there is none");
      }
      if (damage == Damage.REFUSED) {
        throw new LogLostException(
            directory.log(),
            "it was moved to " + aside.get() + "; use --cut-damage to continue with that");
      }
      if (Files.exists(directory.log())) {
        directory.moveAside();
      }
      Files.move(aside.get(), directory.log());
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
    String running = "the node runs: stop it first. It holds the lock of " + directory.log();
    try {
      if (lock.tryLock() == null) {
        throw new IOException(running);
      }
    } catch (OverlappingFileLockException e) {
      throw new IOException(running, e);
    }
  }

  private static Outcome rewrite(LogDirectory directory, LogMember survivor, Damage damage)
      throws IOException {
    var copy = cutDamage(directory, damage);
    var found = new LogValidator(directory, new SnapshotStore(directory)).validateForRecovery();
    var before = new TreeSet<>(found.members());
    // Where the list of members is damaged, the survivor's own word counts.
    if (before.isEmpty() || before.removeIf(member -> member.peerId().equals(survivor.peerId()))) {
      long index = found.lastIndex() + 1;
      MetaFile.replace(
          directory.configuration(), entry(found.lastTerm(), index, survivor).toByteArray());
      // A term that no other node has been in, and in which nobody was voted for.
      if (MetaFile.read(directory.meta()).isEmpty()) {
        long copied = MetaFile.term(directory.hardState());
        MetaFile.write(directory.meta(), Math.max(found.lastTerm(), copied) + 1);
      }
      return new Outcome(before, found.lastIndex(), copy);
    }
    throw new IOException(
        survivor.peerId() + " is no member of the log in " + directory.log() + ": " + before);
  }

  /// The list of members as Ratis stores it, newer than any entry in the log.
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
