package io.swarmdns.authority.sim;

import io.swarmdns.raft.log.LogMember;
import java.util.Set;
import java.util.TreeSet;

/// One entry of the simulated log.
record RaftEntry(long index, long term, Payload payload) {
  sealed interface Payload {}

  /// An entry for the state machine.
  record Data(byte[] bytes) implements Payload {}

  /// The first entry of a new leader. Committing it also commits all earlier entries.
  record NoOp() implements Payload {}

  /// A membership configuration. It takes effect as soon as it is appended to a log (Raft
  /// dissertation §4.3).
  ///
  /// @param before the previous members during joint consensus; otherwise empty
  record Config(Set<LogMember> members, Set<LogMember> before) implements Payload {
    Config {
      members = new TreeSet<>(members);
      before = new TreeSet<>(before);
    }

    boolean isJoint() {
      return !before.isEmpty();
    }
  }
}
