package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.GroupInfo;
import io.swarmdns.proto.GroupNode;
import io.swarmdns.proto.ListGroupsReply;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SpreadZonesRequest;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.zone.store.ZoneStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Placement groups: how many there are, and who holds them. Which nodes those are the leader
/// decides from the settings.
///
/// @param rootStore the zones of group 0
public record PlacementHandler(
    ZoneStore rootStore, GroupState state, SettingsWriter settings, NodeTable nodes) {
  private static final int COPIES_MAX = 9;

  public Done spread(Actor actor, SpreadZonesRequest request) throws InterruptedException {
    int groups = bounded(request.getGroups(), GroupPlacement.GROUPS_MAX, "groups");
    int copies = bounded(request.getCopies(), COPIES_MAX, "copies");
    settings.change(
        actor.author(),
        now ->
            policyChange(
                now, policy -> policy.toBuilder().setPlacedGroups(groups).setCopies(copies)));
    return Done.getDefaultInstance();
  }

  private static int bounded(int asked, int max, String what) {
    if (asked < 0 || asked > max) {
      throw Arguments.invalid(
          Integer.toUnsignedString(asked) + " " + what + "; at most " + max + " can be");
    }
    return asked;
  }

  /// Changes the swarm's policy; empty where it is as it should be.
  public static Optional<SettingsChange.Builder> policyChange(
      Settings now, Function<SwarmPolicy, SwarmPolicy.Builder> wanted) {
    var seen = now.get(Kind.SWARM, Settings.SINGLETON);
    var policy = seen.map(Setting::getSwarm).orElse(SwarmPolicy.getDefaultInstance());
    var next = wanted.apply(policy).build();
    if (next.equals(policy)) {
      return Optional.empty();
    }
    var key = Settings.key(Kind.SWARM, Settings.SINGLETON);
    var change =
        SettingsChange.newBuilder().addSet(Setting.newBuilder().setKey(key).setSwarm(next));
    seen.ifPresentOrElse(change::addExpected, () -> change.addAbsent(key));
    return Optional.of(change);
  }

  public ListGroupsReply list() {
    var now = state.settings();
    Map<Integer, Long> zones = new HashMap<>();
    now.placedZones().values().forEach(zone -> zones.merge(zone.getGroup(), 1L, Long::sum));
    var reply =
        ListGroupsReply.newBuilder()
            .setGroupsForNewZones(now.placedGroups())
            .setCopies(now.copies());
    reply.addGroups(info(0, now.group(0), rootStore.current().size()));
    now.groups()
        .forEach((number, group) ->
            reply.addGroups(info(number, group, zones.getOrDefault(number, 0L))));
    return reply.build();
  }

  private GroupInfo info(int number, PlacedGroup group, long zones) {
    var info =
        GroupInfo.newBuilder()
            .setGroup(number)
            .setZones(zones)
            .setFounded(group.getFounded() && !group.hasRecovery());
    addNodes(info, number, group.getNodesList(), false);
    addNodes(info, number, group.getLeavingList(), true);
    return info.build();
  }

  private void addNodes(GroupInfo.Builder info, int number, List<String> names, boolean leaving) {
    for (var name : names) {
      info.addNodes(
          GroupNode.newBuilder()
              .setNode(name)
              .setReady(nodes.servesGroup(name, number))
              .setLeaving(leaving));
    }
  }
}
