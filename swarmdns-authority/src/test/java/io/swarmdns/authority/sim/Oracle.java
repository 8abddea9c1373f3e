package io.swarmdns.authority.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.GroupState.Position;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.NodeLive;
import io.swarmdns.proto.Role;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.LogStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Observes all events in the simulated cluster, and throws [InvariantViolation] when an invariant
/// is violated.
final class Oracle {
  private final Trace trace;
  private final ClusterModel model = new ClusterModel();
  private final HistoryModel histories = new HistoryModel();

  /// Each log entry as the first node applied it, by index. All other nodes must get the same
  /// result.
  private final TreeMap<Long, Entry> entries = new TreeMap<>();

  private final Map<ByteString, SimEdit> edits = new HashMap<>();
  private final Map<ByteString, ApplyResult.Done> done = new HashMap<>();
  private final Set<ByteString> refused = new HashSet<>();
  private final TreeMap<Long, Set<LogMember>> configs = new TreeMap<>();

  /// The highest index that has been reported as live, by node.
  private final Map<String, Long> reportedLive = new TreeMap<>();

  private final Map<String, Role> roles = new HashMap<>();
  private final Set<String> removedNodes = new HashSet<>();
  private final Set<String> leaving = new HashSet<>();
  private final Map<ByteString, Integer> acknowledged = new HashMap<>();
  private int applications;
  private int wantedVoters;

  private record Entry(
      long term, byte[] bytes, ByteString digest, Map<ByteString, ApplyResult> results) {}

  Oracle(Trace trace) {
    this.trace = trace;
  }

  ClusterModel model() {
    return model;
  }

  HistoryModel histories() {
    return histories;
  }

  int acknowledgedCount() {
    return acknowledged.size();
  }

  int applications() {
    return applications;
  }

  void addMachine(SimMachine machine) {
    roles.put(machine.name(), machine.role());
  }

  void setWantedVoters(int voters) {
    wantedVoters = voters;
  }

  void onEditStarted(SimEdit edit) {
    edits.put(edit.id(), edit);
  }

  void onDrain(String node) {
    leaving.add(node);
  }

  void onRemove(String node) {
    leaving.add(node);
    removedNodes.add(node);
  }

  boolean isRemoved(String node) {
    return removedNodes.contains(node);
  }

  /// The IDs of all requests made so far.
  Set<ByteString> requests() {
    return edits.keySet();
  }

  /// Wraps a node's state machine in order to check every operation that the log performs on it.
  LogStateMachine observe(SimNode node, GroupState state) {
    return new Observed(node, state);
  }

  private final class Observed implements LogStateMachine {
    private final SimNode node;
    private final GroupState state;
    private byte @Nullable [] applying;
    private long term;
    private long index;

    Observed(SimNode node, GroupState state) {
      this.node = node;
      this.state = state;
      // Subscribes first, so that the oracle is up to date before other listeners run.
      state.subscribe(this::onApplied);
    }

    private void onApplied(Position position, Map<ByteString, ApplyResult> results) {
      byte[] entry = applying;
      if (entry != null) {
        applying = null;
        applied(node, term, index, entry, position, results);
      }
    }

    @Override
    public void apply(long entryTerm, long entryIndex, byte[] bytes) {
      applying = bytes;
      term = entryTerm;
      index = entryIndex;
      state.apply(entryTerm, entryIndex, bytes);
      if (applying != null) {
        throw new InvariantViolation(node.name() + " did not apply entry " + entryIndex);
      }
    }

    @Override
    public Optional<LogSnapshot> snapshot() {
      trace.add(node.name(), "freezes", state.position().index());
      return state.snapshot();
    }

    @Override
    public void restore(InputStream snapshot, long atIndex, long atTerm) throws IOException {
      state.restore(snapshot, atIndex, atTerm);
      trace.add(node.name(), "restores", atIndex);
      var last = entries.floorEntry(atIndex);
      if (last != null && !last.getValue().digest().equals(state.position().digest())) {
        throw new InvariantViolation(
            node.name() + " restored a snapshot with the wrong digest at index " + atIndex);
      }
    }

    @Override
    public void clear() {
      state.clear();
    }

    @Override
    public void membersChanged(long atIndex, Set<LogMember> members) {
      checkMembers(atIndex, members);
      state.membersChanged(atIndex, members);
    }
  }

  private void applied(
      SimNode node,
      long term,
      long index,
      byte[] bytes,
      Position position,
      Map<ByteString, ApplyResult> results) {
    applications++;
    if (position.index() != index) {
      throw new InvariantViolation(
          node.name() + " is at index " + position.index() + " after applying entry " + index);
    }
    var known = entries.get(index);
    if (known != null) {
      check(node, index, known, new Entry(term, bytes, position.digest(), results));
      return;
    }
    trace.add(node.name(), "first applies", index, digestText(position.digest()), results.size());
    var last = entries.lastEntry();
    boolean changes =
        results.values().stream()
            .anyMatch(it -> it instanceof ApplyResult.Done now && !isOld(now, index));
    if (changes && last != null && last.getValue().digest().equals(position.digest())) {
      throw new InvariantViolation("entry " + index + " changes zones, but not the group digest");
    }
    entries.put(index, new Entry(term, bytes, position.digest(), Map.copyOf(results)));
    LogEntry entry;
    try {
      entry = LogEntry.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new InvariantViolation("entry " + index + " cannot be parsed");
    }
    for (var changeset : entry.getChangesets().getChangesetsList()) {
      checkResult(index, changeset.getRequestId(), results);
      updateModels(index, entry, changeset, results);
    }
    if (entry.hasSettings()) {
      var result = results.get(entry.getSettings().getRequestId());
      if (result != null && !isRepeated(index, result)) {
        histories.onSettingsChange(entry.getSettings(), result);
      }
      checkResult(index, entry.getSettings().getRequestId(), results);
    }
  }

  private static boolean isRepeated(long index, ApplyResult result) {
    return switch (result) {
      case ApplyResult.Done(long at, var _) -> at != index;
      case ApplyResult.Denied(long at, var _) -> at != index;
    };
  }

  private static boolean isOld(ApplyResult.Done result, long index) {
    return result.index() != index || result.zones().isEmpty();
  }

  private static String digestText(ByteString digest) {
    return digest.isEmpty() ? "" : Integer.toHexString(digest.hashCode());
  }

  private static void check(SimNode node, long index, Entry known, Entry here) {
    if (known.term() != here.term() || !Arrays.equals(known.bytes(), here.bytes())) {
      throw new InvariantViolation(
          "entry " + index + " on " + node.name() + " differs from that on other nodes");
    }
    if (!known.digest().equals(here.digest())) {
      throw new InvariantViolation(
          "the zones of " + node.name() + " differ from those of other nodes after entry " + index);
    }
    if (!known.results().equals(here.results())) {
      throw new InvariantViolation(
          node.name()
              + " applied entry "
              + index
              + " with the results "
              + here.results()
              + ", but other nodes with "
              + known.results());
    }
  }

  private void checkResult(long index, ByteString request, Map<ByteString, ApplyResult> results) {
    switch (results.get(request)) {
      case null ->
          throw new InvariantViolation("entry " + index + " has no result for its request");
      case ApplyResult.Denied denied ->
          trace.add("", "denied", ClusterModel.idText(request), denied.refused().getKind());
      case ApplyResult.Done now -> {
        var before = done.putIfAbsent(request, now);
        if (before != null && before.index() != now.index()) {
          throw new InvariantViolation(
              ClusterModel.idText(request)
                  + " was applied at index "
                  + before.index()
                  + " and again at "
                  + now.index());
        }
        if (refused.contains(request)) {
          throw new InvariantViolation(
              ClusterModel.idText(request) + " was applied after it had been rejected");
        }
      }
    }
  }

  private void updateModels(
      long index,
      LogEntry entry,
      FinishedChangeset changeset,
      Map<ByteString, ApplyResult> results) {
    if (!(results.get(changeset.getRequestId()) instanceof ApplyResult.Done now)
        || now.index() != index) {
      return;
    }
    histories.onCommitted(entry, changeset);
    if (edits.get(changeset.getRequestId()) instanceof SimEdit.Zones edit) {
      trace.add("", "done", ClusterModel.idText(edit.id()), now.zones().size());
      model.onCommitted(edit, index, now.zones());
    }
  }

  /// Checks the members and their votes after a membership change.
  private void checkMembers(long index, Set<LogMember> members) {
    var known = configs.putIfAbsent(index, members);
    if (known != null) {
      if (!known.equals(members)) {
        throw new InvariantViolation(
            "nodes disagree on the members at index " + index + ": " + known + " and " + members);
      }
      return;
    }
    trace.add("", "members", index, members);
    for (var member : members) {
      var role = roles.get(PeerIds.node(member.peerId()));
      if (member.vote().isVoting() && role == Role.BACKUP) {
        throw new InvariantViolation("a backup node is a voter: " + member);
      }
      // A primary node that is draining, or was until recently, votes as a witness.
      if (member.vote().isVoting()
          && (role == Role.WITNESS) != (member.vote() == Vote.WITNESS)
          && !(role == Role.PRIMARY && leaving.contains(PeerIds.node(member.peerId())))) {
        throw new InvariantViolation(
            "the vote of a member does not match its role " + role + ": " + member);
      }
    }
    var before = configs.lowerEntry(index);
    if (before != null
        && RaftPeer.voters(members).size() < RaftPeer.voters(before.getValue()).size()) {
      var left = RaftPeer.voters(before.getValue());
      left.removeAll(RaftPeer.voters(members));
      if (RaftPeer.voters(members).size() < wantedVoters
          && left.stream().noneMatch(peer -> leaving.contains(PeerIds.node(peer)))
          && left.stream().noneMatch(peer -> votesAsAnother(peer, members))) {
        throw new InvariantViolation(
            "the number of voters decreased without an operator's request: lost " + left);
      }
    }
  }

  private static boolean votesAsAnother(String peer, Set<LogMember> members) {
    return RaftPeer.voters(members).stream()
        .anyMatch(other -> PeerIds.node(other).equals(PeerIds.node(peer)));
  }

  /// Checks the outcome that a client received for its edit.
  void onOutcome(SimEdit edit, EditOutcome outcome) {
    switch (outcome) {
      case EditOutcome.Committed committed -> {
        var result = done.get(edit.id());
        if (result == null) {
          throw new InvariantViolation(
              ClusterModel.idText(edit.id()) + " was acknowledged, but is not in the log");
        }
        if (result.index() != committed.index() || !result.zones().equals(committed.zones())) {
          throw new InvariantViolation(
              ClusterModel.idText(edit.id())
                  + " was acknowledged as "
                  + committed
                  + ", but the log has "
                  + result);
        }
        acknowledged.merge(edit.id(), 1, Integer::sum);
      }
      case EditOutcome.Rejected _ -> {
        refused.add(edit.id());
        if (done.containsKey(edit.id())) {
          throw new InvariantViolation(
              ClusterModel.idText(edit.id()) + " was rejected after it had been applied");
        }
      }
      case EditOutcome.NotLeader _, EditOutcome.Unknown _ -> {}
    }
  }

  boolean isDone(ByteString request) {
    return done.containsKey(request);
  }

  /// Records a report to a client that lists the nodes on which its edit is live.
  void onLiveReport(long index, List<NodeLive> nodes) {
    for (var node : nodes) {
      if (node.getLive() != node.getReason().isEmpty()) {
        throw new InvariantViolation(
            "a node must either be live or have a reason for not being live: " + node);
      }
      if (node.getLive()) {
        reportedLive.merge(node.getNode(), index, Math::max);
      }
    }
  }

  /// Checks that the node does not serve data older than an index that was reported as live on it.
  void checkReportedLive(SimNode node) {
    long index = reportedLive.getOrDefault(node.name(), -1L);
    if (node.isReady() && node.isRunning() && node.state().position().index() < index) {
      throw new InvariantViolation(
          node.name()
              + " serves index "
              + node.state().position().index()
              + ", although it was reported as live at index "
              + index);
    }
  }

  /// Checks that the state has the outcome of every acknowledged edit.
  void checkAcknowledged(GroupState state) {
    for (var request : acknowledged.keySet()) {
      if (!done.containsKey(request)
          || !state.outcome(request).filter(ApplyResult.Done.class::isInstance).isPresent()) {
        throw new InvariantViolation(
            ClusterModel.idText(request) + " was acknowledged, but has been lost");
      }
    }
  }
}
