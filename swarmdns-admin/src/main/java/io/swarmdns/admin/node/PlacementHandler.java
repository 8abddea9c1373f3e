package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.GroupInfo;
import io.swarmdns.proto.ListGroupsReply;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.SetVotersRequest;
import io.swarmdns.proto.SpreadZonesRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists the placement groups, and sets the number of groups, and of copies and voters per group.
/// The leader then assigns nodes to the groups according to these settings.
public record PlacementHandler(AdminContext context) {
  private static final int COPIES_MAX = 9;

  public Done spread(Actor actor, SpreadZonesRequest request) throws InterruptedException {
    int groups = bounded(request.getGroups(), GroupPlacement.GROUPS_MAX, "groups");
    int copies = bounded(request.getCopies(), COPIES_MAX, "copies");
    var done =
        context.changeIfNeeded(
            actor,
            now ->
                SettingsChanges.policy(
                    now,
                    policy ->
                        policy
                            .setPlacedGroups(groups)
                            .setCopies(request.getKeepCopies() ? policy.getCopies() : copies)
                            .setBalanced(true)));
    var settings = context.clusterSettings();
    boolean hasGroups = groups > 0 || !settings.groups().isEmpty();
    return withWarning(done, hasGroups ? layoutWarning(settings) : Optional.empty());
  }

  /// Warns if the groups will depend on a single node once all moves have finished.
  private static Optional<String> layoutWarning(Settings settings) {
    if (settings.copies() == 1) {
      return Optional.of(
          "each placement group has one copy, so its zones depend on one node;"
              + " to tolerate a failure, use --copies 3 with three primary nodes");
    }
    if (GroupRoster.hasSingleVoter(settings)) {
      return Optional.of(
          "each placement group has one voter, so its zones cannot be changed while that node is"
              + " down; to tolerate a failure, use --copies 3 with three primary nodes, or two"
              + " copies and a witness");
    }
    return Optional.empty();
  }

  /// Sets the number of voters, and names the groups that have too few nodes.
  public Done setVoters(Actor actor, SetVotersRequest request) throws InterruptedException {
    int voters = request.getVoters();
    if (!BootstrapPlan.VOTER_COUNTS.contains(voters)) {
      throw Arguments.invalid("the number of voters must be 3 or 5, not " + voters);
    }
    var file = context.nodeInfo().bootstrap().flatMap(BootstrapPlan::votersFile);
    if (file.isPresent()) {
      throw Arguments.invalid(
          "the number of voters comes from "
              + file.get()
              + "; change that file, or the Helm value voters");
    }
    var done =
        context.changeIfNeeded(
            actor, now -> SettingsChanges.policy(now, policy -> policy.setWantedVoters(voters)));
    var small = GroupRoster.tooSmallFor(context.clusterSettings(), voters);
    return withWarning(done, VoterWarnings.ofSmallGroups(small, voters).map(Problem::text));
  }

  private static Done withWarning(Done done, Optional<String> warning) {
    return done.toBuilder()
        .addAllDiagnostics(warning.map(FindingCode.SETTINGS::of).stream().toList())
        .build();
  }

  private static int bounded(int asked, int max, String what) {
    if (asked < 0 || asked > max) {
      throw Arguments.invalid(
          "too many " + what + ": " + Integer.toUnsignedString(asked) + "; the limit is " + max);
    }
    return asked;
  }

  public ListGroupsReply list(Actor actor, ListGroupsRequest request) {
    var now = context.clusterSettings();
    Map<Integer, Long> zones = new HashMap<>();
    now.placedZones().values().forEach(zone -> zones.merge(zone.getGroup(), 1L, Long::sum));
    var reply =
        ListGroupsReply.newBuilder()
            .setGroupsForNewZones(now.placedGroups())
            .setCopies(now.copies());
    reply.addGroups(info(0, now.group(0), context.store().current().size()));
    now.groups()
        .forEach((number, group) ->
            reply.addGroups(info(number, group, zones.getOrDefault(number, 0L))));
    // The sums include the zones of all customers, like the statistics of the whole cluster.
    if (request.getUsage() && actor.scope().all()) {
      new GroupUsage(context).addTo(reply);
    }
    return reply.build();
  }

  private GroupInfo info(int number, PlacedGroup group, long zones) {
    var info =
        GroupInfo.newBuilder()
            .setGroup(number)
            .setZones(zones)
            .setFull(group.getFull())
            .setFounded(group.getFounded() && !group.hasRecovery());
    var quorum = GroupQuorum.of(context.clusterSettings(), number, context.nodes()::holder);
    var voters = number == 0 ? PeerIds.voters(context.log().status()) : quorum.possibleVoters();
    var ready = quorum.readyCopies().stream().map(GroupQuorum.Holder::name).toList();
    Stream.concat(group.getNodesList().stream(), group.getLeavingList().stream())
        .forEach(name ->
            info.addNodesBuilder()
                .setNode(name)
                .setReady(ready.contains(name))
                .setLeaving(group.getLeavingList().contains(name))
                .setVotes(voters.contains(name)));
    return info.build();
  }
}
