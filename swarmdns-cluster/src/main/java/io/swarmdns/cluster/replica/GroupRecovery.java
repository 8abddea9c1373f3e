package io.swarmdns.cluster.replica;

import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.IncarnationFile;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.OfflineGroupState;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.raft.log.EntryFailedException;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.ratis.LogCut;
import io.swarmdns.raft.ratis.LogSeeder;
import io.swarmdns.raft.ratis.RatisRecovery;
import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The local steps in the recovery of placement groups that have lost their quorum.
///
/// A recovery is a change of the cluster's settings ([GroupPlacement#recover]). Every holder then
/// fences its copy of the old log: the copy is moved out of use, but not deleted. The chosen node
/// starts the new log from the state of its fenced copy, with raised serials ([RecoverySerials]).
public final class GroupRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(GroupRecovery.class);
  private static final Pattern DIRECTORY_NAME = Pattern.compile("([0-9]{1,3})\\.([0-9]{1,9})");

  /// The name of the marker file with which `swarmdnsd recover` requests the recovery of a group.
  private static final String REQUEST = "recover";

  /// The prefix of the directory in which a recovered log is prepared.
  private static final String PARTIAL = "partial";

  private GroupRecovery() {}

  /// A group's directory on this node.
  public record Copy(int group, int founding, Path directory) {
    public Path log() {
      return directory.resolve("log");
    }

    public UUID logId(String cluster) {
      return LogLocation.id(cluster, group, founding);
    }
  }

  /// Returns the groups that this node has on disk, except group 0.
  public static List<Copy> copies(ClusterFiles files) throws IOException {
    if (!Files.isDirectory(files.groups())) {
      return List.of();
    }
    try (var directories = Files.list(files.groups())) {
      return directories
          .flatMap(directory -> parse(directory).stream())
          .sorted(Comparator.comparingInt(Copy::group))
          .toList();
    }
  }

  /// Returns whether this node created the entry in the directory of groups.
  static boolean isOwn(Path entry) {
    return parse(entry).isPresent() || entry.getFileName().toString().matches(PARTIAL + "[0-9]+");
  }

  static Optional<Copy> parse(Path directory) {
    var name = DIRECTORY_NAME.matcher(directory.getFileName().toString());
    return name.matches()
        ? Optional.of(
            new Copy(Integer.parseInt(name.group(1)), Integer.parseInt(name.group(2)), directory))
        : Optional.empty();
  }

  /// Moves the local copies of replaced logs to the directory of fenced groups. These logs must be
  /// closed.
  static void fence(ClusterFiles files, Settings settings) throws IOException {
    for (var copy : copies(files)) {
      if (copy.founding < settings.group(copy.group).getFounding()) {
        setAside(files, copy, "has a new log");
      }
    }
  }

  /// Moves a closed copy to the directory of fenced groups.
  static void setAside(ClusterFiles files, Copy copy, String reason) throws IOException {
    PrivateFiles.makeDirectory(files.fencedGroups());
    var target = files.fencedGroups().resolve(copy.directory.getFileName());
    ClusterFiles.vacate(target);
    DurableFiles.rename(copy.directory, target);
    LOG.warn(
        "placement group {} {}. This node's copy of the old log was moved to"
            + " {}; delete the copy once you have verified that no changes are missing",
        copy.group,
        reason,
        target);
  }

  /// Creates the group's new log if this node was chosen for the recovery and the log does not
  /// exist yet.
  static void startLog(LocalGroup.Context context, LogLocation place, PlacedGroup placed)
      throws IOException {
    var node = context.shared().name();
    if (!placed.hasRecovery()
        || !placed.getNodes(0).equals(node)
        || Files.exists(place.directory())) {
      return;
    }
    int source = placed.getRecovery().getSourceFounding();

    var serials = new RecoverySerials(context.settings().get(), context.shared().clock().instant());
    long seedIndex = Lineages.recoveredLogIndex(placed.getFounding());
    try (var offline = new OfflineGroupState()) {
      if (source > 0) {
        var copy =
            new Copy(
                place.group(),
                source,
                context.files().fencedGroups().resolve(place.group() + "." + source));
        replay(context, copy, placed.getRecovery().getCutBefore(), offline);
        raiseSerials(offline.state(), serials);
      }
      offline.state().apply(LogSeeder.TERM, seedIndex, serials.marker());
      seed(
          place,
          context.admission().predecessors(),
          incarnation ->
              new LogMember(
                  PeerIds.of(node, incarnation),
                  context.options().host(),
                  place.port(),
                  Vote.VOTER),
          offline.state().snapshotWithoutUploads());
      LOG.warn(
          "recovered placement group {} with {} zones",
          place.group(),
          offline.store().current().size());
    }
  }

  /// Creates the directory of a recovered group, which is either complete or absent after a crash.
  ///
  /// @param self returns this node as a member with the given incarnation
  static void seed(
      LogLocation place, int predecessors, IntFunction<LogMember> self, LogSnapshot state)
      throws IOException {
    var directory = Objects.requireNonNull(place.directory().getParent());
    var groups = Objects.requireNonNull(directory.getParent());
    DurableFiles.createDirectories(groups);
    var partial = Files.createTempDirectory(groups, PARTIAL);
    var log = partial.resolve(place.directory().getFileName());
    int incarnation =
        new IncarnationFile(partial.resolve(place.incarnationFile().getFileName()), log, place.id())
            .next(predecessors);
    LogSeeder.seed(
        log,
        place.id(),
        self.apply(incarnation),
        state,
        Lineages.recoveredLogIndex(place.founding()));
    DurableFiles.rename(partial, directory, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void replay(
      LocalGroup.Context context, Copy copy, long cutBefore, OfflineGroupState into)
      throws IOException {
    var id = copy.logId(context.trust().identity().subject().cluster());
    if (cutBefore == 0) {
      try {
        RatisRecovery.replay(copy.log(), id, into.state());
      } catch (EntryFailedException e) {
        throw new IOException(
            e.getMessage()
                + "; install a fixed release, or run "
                + GroupQuorum.cutCommand(copy.group(), context.shared().name(), e.health().index()),
            e);
      }
    } else {
      var cut = new LogCut(copy.log(), id, cutBefore);
      cut.replayKept(into.state());
      LostChangesReport.exportDropped(context.files().lostChanges(), copy.group(), into, cut);
    }
  }

  private static void raiseSerials(GroupState state, RecoverySerials serials) {
    for (byte[] entry : serials.entries(state)) {
      state.apply(state.position().term(), state.position().index() + 1, entry);
    }
  }

  /// Requests that the node recover a group at its next start, unless the group still has a quorum.
  public static void request(Copy copy) throws IOException {
    PrivateFiles.write(copy.directory.resolve(REQUEST), "");
  }

  /// Whether [#request] was called for the group in this directory.
  static boolean isRequested(Path directory) {
    return Files.exists(directory.resolve(REQUEST));
  }

  /// Executes a recovery request once gossip shows that the group has no leader. If the surviving
  /// nodes form a quorum, the group is not recovered, because these nodes may have newer changes.
  /// Blocks.
  ///
  /// @return true if the group was recovered or needs no recovery; false if the call must be
  ///   repeated
  static boolean execute(
      Path directory, GroupQuorum quorum, LogStatus log, String node, SettingsWriter settingsWriter)
      throws IOException, InterruptedException {
    // After a defect, only the operator may decide to drop entries.
    if (log.hasLeaderContact() || !quorum.halted().isEmpty()) {
      DurableFiles.delete(directory.resolve(REQUEST));
      return true;
    }
    if (!quorum.isLeaderless() || quorum.hasMajorityWithout("")) {
      return false;
    }
    var source = quorum.sources().stream().findFirst().map(GroupQuorum.Holder::name).orElse(node);
    int founding = quorum.placed().getFounding();
    return settingsWriter.tryChange(
            "node " + node,
            settings ->
                settings.group(quorum.group()).getFounding() == founding
                    ? Optional.of(
                        GroupPlacement.recover(settings, quorum.group(), source, founding))
                    : Optional.empty())
        instanceof SettingsWriter.Outcome.Committed;
  }
}
