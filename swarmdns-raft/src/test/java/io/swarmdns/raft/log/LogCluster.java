package io.swarmdns.raft.log;

import java.util.List;

/// A group of nodes that replicate one log, as used by [ReplicatedLogContract]. The log engine may
/// be real or simulated.
public interface LogCluster {
  /// Creates the log on the first node and adds the other nodes as voters. Returns the peer IDs of
  /// all nodes.
  List<String> start(int voters) throws Exception;

  /// Starts a new node that waits to be added to the log, and returns the node's description as a
  /// non-voting member.
  LogMember join(String peerId) throws Exception;

  ReplicatedLog log(String peerId);

  RecordingMachine machine(String peerId);

  /// Stops a node gracefully.
  void stop(String peerId) throws Exception;

  /// Stops a node abruptly, like `kill -9`. Data that is not yet durable is lost.
  void kill(String peerId) throws Exception;

  /// Restarts a stopped node with its existing files and an empty state machine.
  void restart(String peerId) throws Exception;

  /// Waits until the condition holds, and fails the test after a long timeout.
  void await(String what, Condition condition) throws Exception;

  /// A condition that a test waits for.
  interface Condition {
    boolean holds() throws Exception;
  }

  /// Stops all nodes.
  void close() throws Exception;
}
