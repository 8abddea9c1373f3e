package io.swarmdns.raft.ratis;

import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import org.apache.ratis.server.protocol.TermIndex;

/// Writes the files of a new log, which has this node as its only voter.
///
/// The log appears atomically. Ratis would store the members only after the first election, and a
/// node that is killed before then would be left with a log that has no members.
final class NewLog {
  /// The configuration entry that the first leader appends.
  private static final TermIndex FIRST_ENTRY = TermIndex.valueOf(1, 0);

  private NewLog() {}

  /// Creates the log, which must not exist. Replaces the remains of an interrupted call.
  static void create(RatisLogOptions options) throws IOException {
    var directory = new LogDirectory(options.directory(), options.group());
    var staging = directory.temporary();
    FileTrees.delete(staging);
    DurableFiles.createDirectories(directory.log());
    Files.createDirectory(staging);

    // A standalone node holds no elections, so its log begins with the result of the first one.
    var last = options.isStandalone() ? FIRST_ENTRY : LostLogTail.NONE;
    var members = RatisRecovery.entry(last.getTerm(), FIRST_ENTRY.getIndex(), options.self());
    if (options.isStandalone()) {
      try (var segment = new SegmentFileWriter(staging, members.getIndex())) {
        segment.append(members);
        segment.sync();
      }
    }
    DurableFiles.write(
        staging.resolve(directory.configuration().getFileName()), members.toByteArray());
    MetaFile.write(staging.resolve(directory.meta().getFileName()), last.getTerm());
    DurableFiles.write(
        directory.hardState(), new HardState(options.peerId(), last.getTerm(), "", last).bytes());

    DurableFiles.rename(staging, directory.current(), StandardCopyOption.ATOMIC_MOVE);
  }
}
