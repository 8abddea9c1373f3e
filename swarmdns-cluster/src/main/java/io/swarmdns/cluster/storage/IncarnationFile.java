package io.swarmdns.cluster.storage;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.raft.ratis.RatisLog;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores a node's incarnation, which counts how often the node has started with an empty log. The
/// incarnation is part of the peer ID, because a node that has lost its log must not vote under its
/// former ID.
///
/// The number is written to a file before the log is first opened. The log also contains the
/// number, and takes precedence if the file is damaged or missing. A node that reuses the name of a
/// removed node starts above every number that the removed node can have used.
///
/// @param log the directory of the group's log, which may not exist
public record IncarnationFile(Path file, Path log, UUID group) {
  static final int PER_NODE = 1_000;
  private static final int MAX = PER_NODE * (Admission.PREDECESSORS_MAX + 1);

  private static final Logger LOG = LoggerFactory.getLogger(IncarnationFile.class);

  /// Returns the number above which a node's incarnations start. The file is deleted with a
  /// placement group, so each assignment of the group has its own range of numbers.
  static int floor(int predecessors, int assignment) {
    return (predecessors + assignment) * PER_NODE;
  }

  /// Returns the assignment to which an incarnation belongs; the inverse of [#floor].
  public static int assignment(int predecessors, int incarnation) {
    return Math.max(0, (incarnation - 1) / PER_NODE - predecessors);
  }

  /// Returns the incarnation, or 0 if the node has never had a log.
  ///
  /// @throws IOException if the file is damaged and there is no log that contains the number
  public int read() throws IOException {
    int inLog = RatisLog.peerId(log, group).map(PeerIds::incarnation).orElse(0);
    return inLog > 0 ? repairFile(inLog) : readFile(file);
  }

  /// Rewrites the file from the log if necessary. The file is the only record if the log is
  /// discarded later.
  private int repairFile(int number) {
    try {
      if (!Files.exists(file) || !PrivateFiles.read(file).strip().equals(number + "")) {
        LOG.warn("{} is missing or damaged; restoring its content from the replicated log", file);
        write(number);
      }
    } catch (IOException e) {
      LOG.warn(ProblemMarkers.RECURRING, "cannot write {}: {}", file, ExceptionText.of(e));
    }
    return number;
  }

  static int readFile(Path file) throws IOException {
    if (!Files.exists(file)) {
      return 0;
    }
    String text = PrivateFiles.read(file).strip();
    try {
      int number = Integer.parseInt(text);
      if (number >= 1 && number <= MAX) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported by the exception below.
    }
    throw new IOException(
        file
            + ": expected a number from 1 to "
            + MAX
            + ", but found '"
            + text.lines().findFirst().orElse("")
            + "'; restore the file, or write a number into it that is"
            + " higher than any that this node has used");
  }

  /// Starts a new incarnation.
  ///
  /// @param predecessors the number of nodes with the same name that were removed before this node
  ///   joined
  /// @return the new incarnation
  public int next(int predecessors) throws IOException {
    return nextAbove(predecessors * PER_NODE);
  }

  /// Starts a new incarnation that is higher than both the current incarnation and `used`.
  int nextAbove(int used) throws IOException {
    int next = firstUnusedAbove(used);
    write(next);
    return next;
  }

  /// Returns the number that [#nextAbove] would store.
  int firstUnusedAbove(int used) throws IOException {
    return Math.max(read(), used) + 1;
  }

  void write(int number) throws IOException {
    PrivateFiles.write(file, number + "\n");
  }
}
