package io.swarmdns.authority.placement;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.QuorumReport;
import io.swarmdns.proto.Role;
import io.swarmdns.system.ShellCommand;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The quorum status of a placement group other than group 0, derived from the gossip reports of
/// the nodes that hold the group. Any node can compute this status, including nodes that do not
/// hold the group.
///
/// @param holders the enrolled nodes that are assigned to the group, sorted by name
/// @param ports the TCP ports of the group's log, as text for messages; usually a single port
public record GroupQuorum(int group, PlacedGroup placed, List<Holder> holders, String ports) {
  /// A node that is assigned to the group.
  ///
  /// @param metadata the node's latest gossip metadata; empty if none has arrived since the local
  ///   node started
  public record Holder(String name, Role role, boolean alive, Optional<NodeMetadata> metadata) {}

  /// Looks up a node's liveness and metadata in gossip.
  @FunctionalInterface
  public interface Gossip {
    Holder find(String node, Role role);
  }

  public static GroupQuorum of(Settings settings, int group, Gossip gossip) {
    var holders =
        new TreeMap<>(GroupRoster.of(settings, group).nodes())
            .entrySet().stream()
                .map(node -> gossip.find(node.getKey(), node.getValue().getRole()))
                .toList();
    // If there is no metadata from any holder, derive the port from the other nodes of the cluster.
    var heard =
        holders.stream().anyMatch(holder -> holder.metadata().isPresent())
            ? holders.stream()
            : settings.nodes().entrySet().stream()
                .map(node -> gossip.find(node.getKey(), node.getValue().getRole()));
    var ports =
        heard
            .flatMap(holder -> holder.metadata().stream())
            .map(metadata -> metadata.getLogPort() + group)
            .distinct()
            .sorted()
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
    return new GroupQuorum(group, settings.group(group), holders, ports);
  }

  /// Returns the quorum status of every placement group except group 0.
  public static List<GroupQuorum> all(Settings settings, Gossip gossip) {
    return settings.groups().keySet().stream().map(group -> of(settings, group, gossip)).toList();
  }

  /// Returns a holder's latest quorum report. Empty if the holder has not opened the group's log.
  public Optional<QuorumReport> report(Holder holder) {
    return holder
        .metadata()
        .flatMap(metadata -> GossipGroups.part(metadata, group))
        .filter(GroupPart::hasQuorum)
        .map(GroupPart::getQuorum);
  }

  /// Returns the holders that are alive and have caught up with the group, including leaving nodes.
  /// Moves, drains, removals and problems all count copies with this method.
  public List<Holder> readyCopies() {
    return holders.stream().filter(this::isReadyCopy).toList();
  }

  private boolean isReadyCopy(Holder holder) {
    return holder.alive()
        && holder
            .metadata()
            .filter(node -> GossipGroups.serves(node, group))
            .filter(node -> !GossipGroups.hasObsoleteLog(node, group, placed))
            .isPresent();
  }

  /// Returns the names of the ready copies on primary nodes, to which [Settings#copies] refers.
  public List<String> readyPrimaries() {
    return readyCopies().stream()
        .filter(holder -> holder.role() == Role.PRIMARY)
        .map(Holder::name)
        .toList();
  }

  private List<Holder> alive(Predicate<QuorumReport> reporting) {
    return holders.stream()
        .filter(holder -> holder.alive() && report(holder).filter(reporting).isPresent())
        .toList();
  }

  /// Whether at least one live member of the placement group's log reports that the group has a
  /// leader, or had one moments ago.
  public boolean hasLeader() {
    return !alive(report -> report.getVoters() > 0 && !report.getLeaderless()).isEmpty();
  }

  /// Whether the group is known to have no leader, so that its zones cannot be changed.
  public boolean isLeaderless() {
    return placed.getFounded()
        && !placed.hasRecovery()
        && !hasLeader()
        && (!alive(QuorumReport::getLeaderless).isEmpty()
            || holders.stream().noneMatch(Holder::alive));
  }

  /// Returns the live primary nodes from which the group can be recovered, starting with the most
  /// recent copy.
  public List<Holder> sources() {
    return alive(report -> report.getVoters() > 0 || report.getHaltedIndex() > 0).stream()
        .filter(holder -> holder.role() == Role.PRIMARY)
        .sorted(
            Comparator.comparingLong(
                (Holder holder) -> -report(holder).orElseThrow().getLastIndex()))
        .toList();
  }

  /// Returns the live holders that cannot apply an entry because of a software defect.
  public List<Holder> halted() {
    return alive(report -> report.getHaltedIndex() > 0);
  }

  /// Whether the live voters other than the given node form a majority. Returns true if this cannot
  /// be determined.
  public boolean hasMajorityWithout(String node) {
    return hasMajorityAmong(other -> !other.equals(node));
  }

  /// Returns whether the live nodes that match a condition have a majority of the votes.
  public boolean hasMajorityAmong(Predicate<String> counts) {
    var others =
        holders.stream().filter(holder -> holder.alive() && counts.test(holder.name())).toList();
    // A node that has sent no report is assumed to be a voter.
    long votes =
        others.stream()
            .filter(holder -> report(holder).map(QuorumReport::getVotes).orElse(true))
            .count();
    return votes > voterCount() / 2;
  }

  /// Returns the number of voters that the holders report, or 0 if no holder has reported.
  public int voterCount() {
    var live = alive(report -> report.getVoters() > 0);
    return (live.isEmpty() ? holders : live)
        .stream()
            .flatMap(holder -> report(holder).stream())
            .mapToInt(QuorumReport::getVoters)
            .max()
            .orElse(0);
  }

  /// Returns the names of the voters. If the reports do not identify all voters, holders that have
  /// not reported are included too.
  public List<String> voters() {
    var known =
        holders.stream()
            .filter(holder -> report(holder).filter(QuorumReport::getVotes).isPresent())
            .toList();
    boolean complete = !known.isEmpty() && known.size() >= voterCount();
    return holders.stream()
        .filter(holder ->
            known.contains(holder)
                || (!complete
                    && holder.role() != Role.BACKUP
                    && report(holder)
                        .filter(report -> report.getVoters() > 0 || !isFull(holder))
                        .isEmpty()))
        .map(Holder::name)
        .toList();
  }

  /// Returns the command that makes the placement group writable again after a permanent loss of
  /// quorum.
  ///
  /// @param lost a node that is about to be removed, so the group must not be recovered from that
  ///   node; empty for none
  public ShellCommand recoveryCommand(String lost) {
    return sources().stream()
        .map(Holder::name)
        .filter(name -> !name.equals(lost))
        .findFirst()
        .map(name -> ShellCommand.of("swarmctl group recover", group, "--from", name))
        .orElseGet(() -> restoreCommand(group));
  }

  /// Returns the command that restores a group from a backup when no node has a copy.
  public static ShellCommand restoreCommand(int group) {
    return ShellCommand.of("swarmctl group recover", group, "--from-backup", "--key", "FILE");
  }

  public static ShellCommand cutCommand(int group, String node, long index) {
    return ShellCommand.of("swarmctl group recover", group, "--from", node, "--cut-before", index);
  }

  /// Returns a warning if the group cannot accept changes, if the leader cannot reach a member, or
  /// if the group is waiting for a placement step.
  public Optional<Problem> warning() {
    var subject = "placement group " + group;
    var port = "TCP port " + ports;
    if (isLeaderless()) {
      return Optional.of(
          problem(
              ProblemKind.GROUP_WITHOUT_LEADER,
              "%s has no leader, so its zones cannot be changed. Its voters (%s) use %s"
                  .formatted(subject, describe(voters()), port),
              leaderRemedy()));
    }
    var cutOff =
        alive(report -> report.getLeaderless() && report.getHaltedIndex() == 0).stream()
            .map(Holder::name)
            .toList();
    if (hasLeader() && !cutOff.isEmpty()) {
      return Optional.of(
          problem(
              ProblemKind.PLACEMENT_GROUP,
              "the leader of " + subject + " cannot reach " + describe(cutOff),
              Remedy.of(
                  "Check the disk of each affected node, and check that the voters (%s) can connect to %s"
                      .formatted(describe(voters()), port))));
    }
    return pendingStep()
        .map(what ->
            problem(
                ProblemKind.PLACEMENT_GROUP,
                subject + " is waiting for " + what,
                Remedy.of(
                    "If this persists, check the log messages of the named node, and see swarmctl group list")));
  }

  private Problem problem(ProblemKind kind, String message, Remedy remedy) {
    return new Problem(kind, message, remedy).about("group " + group);
  }

  private static boolean isFull(Holder holder) {
    return holder.alive() && holder.metadata().filter(NodeMetadata::getDiskFull).isPresent();
  }

  private Remedy leaderRemedy() {
    if (!halted().isEmpty()) {
      return Remedy.of("See the warning about a software defect");
    }
    // A node whose log is not running reports no vote, although its copy may be intact.
    var full = holders.stream().filter(GroupQuorum::isFull).map(Holder::name).toList();
    if (!full.isEmpty()) {
      return Remedy.of("Free disk space on ", describe(full));
    }
    return hasMajorityWithout("")
        ? Remedy.of("Check that they reach each other on that port and have free disk space")
        : Remedy.of(
            "Start the silent voters. If they are permanently lost, run: ", recoveryCommand(""));
  }

  private Optional<String> pendingStep() {
    if (!placed.getFounded() || placed.hasRecovery()) {
      return placed.getNodesList().stream()
          .findFirst()
          .map(first -> describe(List.of(first)) + " to start the group's replicated log");
    }
    if (placed.getLeavingCount() == 0) {
      return Optional.empty();
    }
    var behind =
        holders.stream()
            .filter(holder -> placed.getNodesList().contains(holder.name()))
            .filter(holder -> !isReadyCopy(holder))
            .map(Holder::name)
            .toList();
    return Optional.of(
        (behind.isEmpty()
                ? "its leader to change the set of voters"
                : describe(behind) + " to catch up")
            + " before "
            + String.join(", ", placed.getLeavingList())
            + " can leave the group. At most "
            + GroupPlacement.MOVES_MAX
            + " groups are moved at a time");
  }

  private String describe(List<String> nodes) {
    return nodes.isEmpty()
        ? "all removed"
        : nodes.stream()
            .map(node ->
                holders.stream().anyMatch(holder -> holder.name().equals(node) && holder.alive())
                    ? node
                    : node + " [silent]")
            .collect(Collectors.joining(", "));
  }

  /// Returns the holders that may have a vote. The last report of a node that is down is ignored if
  /// the live voters are complete.
  public List<String> possibleVoters() {
    var live = alive(QuorumReport::getVotes).stream().map(Holder::name).toList();
    return !live.isEmpty() && live.size() >= voterCount() ? live : voters();
  }
}
