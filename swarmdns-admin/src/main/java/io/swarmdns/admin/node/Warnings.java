package io.swarmdns.admin.node;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.gossip.identity.NodeClocks;
import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.NodeStatus.Liveness;
import io.swarmdns.proto.NodeStatus.Vote;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SwarmStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// What needs somebody's attention, and what to do about it: one sentence or two each, the most
/// urgent first. Pure.
final class Warnings {
  private static final Duration ADMINISTRATOR_LEFT_MIN = Duration.ofDays(30);

  /// The root key may have to be fetched from where it was put away.
  static final Duration ISSUER_LEFT_MIN = Duration.ofDays(365);

  /// A backup takes its time.
  private static final Duration BACKUP_LATE_MIN = Duration.ofMinutes(10);

  private static final int COUNT_MAX = 100;

  private final List<String> warnings = new ArrayList<>();
  private final Facts facts;

  /// What is looked at.
  ///
  /// @param status without warnings
  /// @param health of this node's part in the log
  /// @param issuerEnd when the swarm's issuing certificate expires
  /// @param clocks of the nodes that were asked
  /// @param settings the swarm's
  /// @param isAlone whether this node listens for no others
  /// @param others what is wrong with the device for keys, with catalogs that are followed, and
  ///   with signatures
  record Facts(
      SwarmStatus status,
      LogHealth health,
      boolean upgradeNeeded,
      Instant issuerEnd,
      NodeClocks clocks,
      Settings settings,
      boolean isAlone,
      List<String> others,
      Instant now) {}

  private Warnings(Facts facts) {
    this.facts = facts;
  }

  static List<String> of(Facts facts) {
    var found = new Warnings(facts);
    facts.clocks().complaint().ifPresent(found.warnings::add);
    found.leader();
    found.here();
    found.nodes();
    found.troubles();
    found.votes();
    found.issuer();
    found.administrators();
    found.backups();
    found.warnings.addAll(facts.others());
    return found.warnings.stream().limit(COUNT_MAX).toList();
  }

  private void leader() {
    if (facts.status().getLeader().isEmpty()) {
      warnings.add(
          "no node leads, as far as "
              + facts.status().getAskedNode()
              + " can tell, so that no edits can be made there; queries are answered. "
              + leaderAdvice());
    }
  }

  private String leaderAdvice() {
    if (!facts.health().follows()) {
      return "The log of this node is not running";
    }
    var ports =
        facts.status().getNodesList().stream()
            .map(node -> node.getMetadata().getLogPort())
            .filter(port -> port > 0)
            .distinct()
            .map(String::valueOf)
            .toList();
    var voters = voters().stream().map(node -> node.getMetadata().getName()).toList();
    return "A majority of the voters"
        + (voters.isEmpty() ? "" : " (" + String.join(", ", voters) + ")")
        + " must run and reach each other"
        + (ports.isEmpty() ? "" : " on TCP port " + String.join(", ", ports))
        + ": start those that are silent, or repair the network. If they are lost for good, see swarmdnsd recover --help";
  }

  private List<NodeStatus> voters() {
    return facts.status().getNodesList().stream()
        .filter(node -> node.getVote() == Vote.VOTER || node.getVote() == Vote.LEADER)
        .toList();
  }

  private void here() {
    var node = facts.status().getAskedNode();
    if (facts.status().getLeaderSilentSeconds() > 0) {
      warnings.add(
          node
              + " has heard no leader for "
              + facts.status().getLeaderSilentSeconds()
              + " s, or is still catching up, and "
              + facts.status().getExpiredZones()
              + " of its zones have expired: they are answered with SERVFAIL, the others until"
              + " their SOA EXPIRE has passed");
    }
    if (facts.upgradeNeeded()) {
      warnings.add(
          node
              + " met an entry of a newer version of the program and has stopped to follow: upgrade"
              + " it");
    }
    if (facts.health() instanceof LogHealth.Removed) {
      warnings.add(
          node + " was removed from the swarm: stop it, or let it join again with a token");
    }
  }

  /// What living nodes say of themselves; once where several say the same.
  private void troubles() {
    var nodes = new LinkedHashMap<String, List<String>>();
    var sinceMillis = new HashMap<String, Long>();
    for (var node : facts.status().getNodesList()) {
      if (node.getLiveness() != Liveness.SILENT) {
        for (var trouble : node.getMetadata().getTroublesList()) {
          nodes
              .computeIfAbsent(trouble.getText(), _ -> new ArrayList<>())
              .add(node.getMetadata().getName());
          sinceMillis.merge(trouble.getText(), trouble.getSinceMillis(), Math::min);
        }
      }
    }
    nodes.forEach((text, names) ->
        warnings.add(at(String.join(", ", names), sinceMillis.getOrDefault(text, 0L)) + text));
  }

  private static String at(String nodes, long sinceMillis) {
    return "at "
        + nodes
        + " since "
        + Instant.ofEpochMilli(sinceMillis).truncatedTo(ChronoUnit.SECONDS)
        + ": ";
  }

  private void administrators() {
    facts
        .settings()
        .administratorEnds()
        .forEach((name, end) -> {
          if (!facts.isAlone() && end.isBefore(facts.now().plus(ADMINISTRATOR_LEFT_MIN))) {
            warnings.add(
                "the certificate of administrator "
                    + name
                    + (end.isBefore(facts.now()) ? " has ended on " : " ends on ")
                    + LocalDate.ofInstant(end, ZoneOffset.UTC)
                    + ": make another with swarmctl admin create, then swarmctl admin revoke "
                    + name);
          }
        });
  }

  private void issuer() {
    if (Duration.between(facts.now(), facts.issuerEnd()).compareTo(ISSUER_LEFT_MIN) < 0) {
      warnings.add(
          "the swarm's issuing certificate ends on "
              + LocalDate.ofInstant(facts.issuerEnd(), ZoneOffset.UTC)
              + ", and then no node trusts another: make a new one with swarmctl issuer replace,"
              + " which takes the root key");
    }
  }

  private void nodes() {
    for (var node : facts.status().getNodesList()) {
      var name = node.getMetadata().getName();
      if (node.getLiveness() == Liveness.SILENT) {
        warnings.add(name + " is silent: " + silentAdvice(name));
      }
      if (node.getMetadata().getDiskFull()
          && node.getLiveness() != Liveness.SILENT
          && node.getMetadata().getTroublesCount() == 0) { // older versions tell no troubles
        warnings.add("the disk of " + name + " is full, and it takes no edits: free space there");
      }
      if (node.getMetadata().getNoBackupRoom() && node.getLiveness() != Liveness.SILENT) {
        warnings.add(
            name
                + " has no room for more backups: free space on its disk, or raise its"
                + " backup.quota");
      }
      long lag = facts.status().getCommittedIndex() - node.getAppliedIndex();
      if (node.getLiveness() != Liveness.SILENT
          && node.getMetadata().getPhase() == Phase.INITIALIZE
          && lag > 0) {
        warnings.add(
            name
                + " is behind, and passes queries on while it catches up. If its LAG does not fall, see its log, its disk, and that the leader reaches its port "
                + node.getMetadata().getLogPort());
      }
      if (node.getDigestDiffers()) {
        warnings.add(
            name
                + " answers with other zones than "
                + facts.status().getAskedNode()
                + ": the one that differs from the leader gets its zones again by itself");
      }
    }
  }

  /// A node that misses the leader, or half of the others, is perhaps itself the one that is cut
  /// off, and the others are well.
  private String silentAdvice(String name) {
    if (facts.clocks().wrong().containsKey(name)) {
      return "set its clock";
    }
    long silent =
        facts.status().getNodesList().stream()
            .filter(node -> node.getLiveness() == Liveness.SILENT)
            .count();
    var leader = facts.status().getLeader();
    boolean mayBeCutOff =
        leader.isEmpty()
            || leader.equals(name)
            || !leader.equals(facts.status().getAskedNode())
                && 2 * silent >= facts.status().getNodesCount();
    return mayBeCutOff
        ? "start it, or mend what is between it and " + facts.status().getAskedNode()
        : "start it, or mend the network; if it is gone for good, swarmctl node remove " + name;
  }

  private void votes() {
    var voters = voters();
    // Without a running log this node does not know who votes, and without space it can add nobody.
    if (voters.isEmpty()
        || !facts.health().follows()
        || facts.health() instanceof LogHealth.NoRoom) {
      return;
    }
    int wanted = facts.status().getWantedVoters();
    if (voters.size() < wanted) {
      warnings.add(
          voters.size()
              + " of "
              + wanted
              + " wanted nodes vote: let primaries or witnesses join (swarmctl token create)");
    }
    if (voters.size() % 2 == 0) {
      warnings.add(
          voters.size()
              + " nodes vote, and no more of them may fail than of "
              + (voters.size() - 1)
              + ": add a primary or a witness");
    }
    region(voters);
  }

  private void backups() {
    if (!facts.isAlone() && facts.settings().all(Kind.BACKUP_RECIPIENT).isEmpty()) {
      warnings.add(
          "no backups are made: swarmctl backup keygen, then swarmctl backup recipients add");
    }
    for (var unsaved : facts.settings().unsaved()) {
      warnings.add(
          at(unsaved.getNode(), unsaved.getSinceMillis())
              + unsaved.getWhat()
              + " is not backed up ("
              + unsaved.getWhy()
              + "). Mend that, then swarmctl backup now");
    }
    facts
        .settings()
        .backupLate(facts.now())
        .filter(late -> late.compareTo(BACKUP_LATE_MIN) > 0)
        .ifPresent(late ->
            warnings.add(
                "a backup should have been made "
                    + late.toMinutes()
                    + " minutes ago: swarmctl backup list shows of which group, and why it was not"));
  }

  private void region(List<NodeStatus> voters) {
    var regions =
        voters.stream().map(node -> node.getMetadata().getRegion()).collect(Collectors.toSet());
    if (voters.size() > 1 && regions.size() == 1) {
      warnings.add(
          "all nodes that vote are in one region ("
              + regions.iterator().next()
              + "): edits stop when it fails. Let a primary or a witness join elsewhere");
    }
  }
}
