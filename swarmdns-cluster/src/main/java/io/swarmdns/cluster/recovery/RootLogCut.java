package io.swarmdns.cluster.recovery;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.EntryText;
import io.swarmdns.cluster.replica.LostChangesReport;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.HaltMarker;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.OfflineGroupState;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.peer.enrolment.NodeStatusClient;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.raft.log.EntryFailedException;
import io.swarmdns.raft.ratis.LogCut;
import io.swarmdns.raft.ratis.RatisRecovery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;

/// Drops an entry of group 0 that no node can apply, and all later entries. The node must be
/// stopped, and a member cannot start again before [ClusterRecovery] has run.
public record RootLogCut(ClusterFiles files, long index) {
  /// Cuts the log, and returns the lines for the operator.
  public List<String> run() throws IOException {
    var identity = files.identity().load();
    var id = LogLocation.id(identity.subject().cluster(), 0, 0);
    var end = RatisRecovery.end(files.log(), id);
    var cut = new LogCut(files.log(), id, index);
    var lines = new ArrayList<String>();
    var marker = new HaltMarker(files.log());
    if (index == end.index() + 1 && new RecoveryFile(files).state().getIncomplete()) {
      marker.delete();
      return List.of("an interrupted run has already cut the log");
    }
    var indexes = new ArrayList<Long>();
    cut.readDropped((at, bytes) -> {
      indexes.add(at);
      describe(at, LogEntry.parseFrom(bytes), lines);
    });
    if (!indexes.contains(index)) {
      throw new IOException(
          "this node's log has no change with index "
              + index
              + "; swarmctl status shows the index and the nodes that have failed");
    }
    if (!marker.names(index) && !failsInReplay(id)) {
      throw new IOException(
          "entry "
              + index
              + " has not failed on this node, so nothing was changed; if an earlier run has cut the log, omit --cut-before");
    }
    var recorder = new RecoveryRecorder(files, identity);
    if (!files.isStandalone()) {
      var unreachable = new TreeSet<String>();
      end.members().forEach(member -> unreachable.add(PeerIds.node(member.peerId())));
      unreachable.remove(identity.subject().name());
      for (var peer : recorder.standings(end.members())) {
        requireBehind(peer);
        unreachable.remove(peer.node());
      }
      unreachable.forEach(node ->
          lines.add(
              "warning: "
                  + node
                  + " is unreachable; if it has applied the entry, the cut drops acknowledged changes"));
    }
    try (var offline = new OfflineGroupState()) {
      cut.replayKept(offline.state());
      LostChangesReport.exportDropped(files.lostChanges(), 0, offline, cut);
      recorder.begin(offline.state().settings(), index - 1);
    }
    lines.add(
        "the dropped changes are listed in %s, and the original log is saved in %s"
            .formatted(files.lostChanges(), cut.truncate()));
    marker.delete();
    return lines;
  }

  private boolean failsInReplay(UUID id) throws IOException {
    try (var offline = new OfflineGroupState()) {
      RatisRecovery.replay(files.log(), id, offline.state());
      return false;
    } catch (EntryFailedException e) {
      return e.health().index() == index;
    }
  }

  private void requireBehind(NodeStatusClient.Standing peer) throws IOException {
    var standing = peer.reply().getRecovery();
    if (!standing.hasLastIndex()) {
      throw new IOException(
          peer.node()
              + " runs an earlier release, and may have applied the entry; recover from that node, or stop it. Nothing was changed");
    }
    if (standing.getLastIndex() >= index) {
      throw new IOException(
          "%s has applied entry %d, so the cut would lose acknowledged changes; install a fixed release instead. Nothing was changed"
              .formatted(peer.node(), index));
    }
  }

  private static void describe(long index, LogEntry entry, List<String> lines) {
    lines.add("dropped entry " + index + ": " + EntryText.of(entry));
    for (var setting : entry.getSettings().getSetList()) {
      if (setting.hasRevocation()) {
        lines.add(
            "warning: the revocation of "
                + setting.getRevocation().getSubject()
                + " is dropped; repeat it");
      }
    }
    for (var key : entry.getSettings().getRemoveList()) {
      lines.add("warning: the removal of " + EntryText.of(key) + " is dropped; repeat it");
    }
  }
}
