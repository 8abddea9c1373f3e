package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.LostZoneNames;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.RecoverGroupReply;
import io.swarmdns.proto.RecoverGroupRequest;
import io.swarmdns.proto.Role;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Gatherers;

/// Handles `swarmctl group recover`: replaces the log of a placement group that has lost its
/// quorum.

public record GroupRecoveryHandler(AdminContext context) {
  /// Keeps each settings change well below the size limit of a log entry.
  private static final int NAMES_PER_CHANGE_MAX = 500;

  /// The maximum time that the nodes of a placement group need to report the loss of their leader.
  private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  public RecoverGroupReply recover(Actor actor, RecoverGroupRequest request)
      throws InterruptedException {
    int group = request.getGroup();
    if (group == 0) {
      throw Arguments.invalid(
          "placement group 0 holds the cluster's settings and cannot be recovered"
              + " with this command; run swarmdnsd recover on a stopped node");
    }
    if (!context.clusterSettings().group(group).getFounded()) {
      throw GroupHandlerRegistry.noSuchGroup(group);
    }
    var quorum = awaitReports(group);
    if (quorum.hasLeader()) {
      throw Arguments.failedPrecondition(
          "placement group " + group + " has a leader, so it needs no recovery");
    }
    if (request.getCutBefore() > 0 && quorum.placed().hasRecovery()) {
      return addCut(actor, request, quorum);
    }
    boolean hasCopy = !request.getNode().isEmpty();
    var node = hasCopy ? request.getNode() : anyPrimary();
    var reply = hasCopy ? fromNode(quorum, node) : withoutCopy(quorum);
    new GroupCutCheck(context.clusterSettings(), quorum)
        .consequence(request)
        .ifPresent(reply::addConsequences);
    if (!request.getDryRun()) {
      int founding = quorum.placed().getFounding();
      context.change(
          actor,
          now -> {
            if (now.group(group).getFounding() != founding) {
              throw Arguments.failedPrecondition(
                  "placement group " + group + " has already been recovered by another request");
            }
            return GroupPlacement.recover(
                now,
                group,
                node,
                PlacedGroup.Recovery.newBuilder()
                    .setSourceFounding(hasCopy ? founding : 0)
                    .setCutBefore(request.getCutBefore())
                    .build());
          });
      releaseNames(actor, reply.getZonesList());
    }
    return reply.build();
  }

  /// Repeats a recovery that has itself stopped at a failing entry, with the same source log.
  private RecoverGroupReply addCut(Actor actor, RecoverGroupRequest request, GroupQuorum quorum)
      throws InterruptedException {
    var consequence =
        new GroupCutCheck(context.clusterSettings(), quorum).consequenceOfRepeat(request);
    if (!request.getDryRun()) {
      var recovery =
          quorum.placed().getRecovery().toBuilder().setCutBefore(request.getCutBefore()).build();
      context.change(
          actor,
          now -> {
            if (!now.group(quorum.group()).equals(quorum.placed())) {
              throw Arguments.failedPrecondition(
                  "the recovery has advanced in the meantime; see swarmctl status");
            }
            return GroupPlacement.recover(now, quorum.group(), request.getNode(), recovery);
          });
    }
    return RecoverGroupReply.newBuilder().addConsequences(consequence).build();
  }

  /// Waits until the group's nodes report that they have no leader, or until the timeout. The
  /// operator may run the command before these nodes have noticed the failure.
  private GroupQuorum awaitReports(int group) throws InterruptedException {
    long deadline = System.nanoTime() + REPORT_DELAY.toNanos();
    while (true) {
      var quorum = GroupQuorum.of(context.clusterSettings(), group, context.nodes()::holder);
      if (!quorum.hasLeader() || System.nanoTime() - deadline > 0) {
        return quorum;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private static RecoverGroupReply.Builder fromNode(GroupQuorum quorum, String node) {
    var sources = quorum.sources();
    var source =
        sources.stream()
            .filter(holder -> holder.name().equals(node))
            .findFirst()
            .orElseThrow(() ->
                Arguments.failedPrecondition(
                    Arguments.printable(node)
                        + " is not a running, upgraded primary node with a usable copy of placement group "
                        + quorum.group()
                        + "; run instead: "
                        + quorum.recoveryCommand(node)));
    var own = quorum.report(source).orElseThrow();
    var reply =
        RecoverGroupReply.newBuilder()
            .addConsequences(
                own.getLastTimeMillis() == 0
                    ? "The copy on " + node + " contains no changes."
                    : "The last change in the copy on "
                        + node
                        + " is from "
                        + Instant.ofEpochMilli(own.getLastTimeMillis())
                            .truncatedTo(ChronoUnit.SECONDS)
                        + ". Later changes that did not reach "
                        + node
                        + " will be lost.");
    var newest = sources.getFirst();
    if (quorum.report(newest).orElseThrow().getLastIndex() > own.getLastIndex()) {
      reply.addConsequences(
          newest.name() + " has newer changes; use --from " + newest.name() + " to keep them.");
    }
    var fenced =
        quorum.holders().stream()
            .map(GroupQuorum.Holder::name)
            .filter(name -> !name.equals(node))
            .toList();
    if (!fenced.isEmpty()) {
      reply.addConsequences(
          "The copies on "
              + String.join(", ", fenced)
              + " will no longer be used. Any changes that a"
              + " disconnected voter still accepts will also be lost.");
    }
    return reply;
  }

  private RecoverGroupReply.Builder withoutCopy(GroupQuorum quorum) {
    if (!quorum.sources().isEmpty()) {
      throw Arguments.failedPrecondition(
          "a running node still has a copy of placement group "
              + quorum.group()
              + "; recover from that copy with: "
              + quorum.recoveryCommand(""));
    }
    var zones =
        context.clusterSettings().placedZones().entrySet().stream()
            .filter(zone -> zone.getValue().getGroup() == quorum.group())
            .map(zone -> zone.getKey().toString())
            .sorted()
            .toList();
    return RecoverGroupReply.newBuilder()
        .addAllZones(zones)
        .addConsequences(
            "No running node has a copy of placement group "
                + quorum.group()
                + ". Its zones will lose their history and all changes made after the last"
                + " backup. Copies on nodes that return later will not be used.");
  }

  private String anyPrimary() {
    var now = context.clusterSettings();
    return context.nodes().alive(now, Role.PRIMARY).stream()
        .map(NodeMetadata::getName)
        .findFirst()
        .orElseThrow(() -> Arguments.failedPrecondition("no primary node is running; start one"));
  }

  /// Releases the names of the lost zones, so that the zones can be created again.
  private void releaseNames(Actor actor, List<String> zones) throws InterruptedException {
    for (var batch : zones.stream().gather(Gatherers.windowFixed(NAMES_PER_CHANGE_MAX)).toList()) {
      context.change(actor, now -> new LostZoneNames(now, batch).release());
    }
  }
}
