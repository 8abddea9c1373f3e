package io.swarmdns.ctl.group;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.GroupInfo;
import io.swarmdns.proto.GroupNode;
import io.swarmdns.proto.ListGroupsRequest;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine.Command;

/// `swarmctl group list`.
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists the placement groups, with the nodes that hold them.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl group list"})
final class GroupListCommand extends SwarmCommand {
  private static final Columns<GroupInfo> COLUMNS =
      Columns.<GroupInfo>none()
          .with("GROUP", "group", GroupInfo::getGroup)
          .with("ZONES", "zones", GroupInfo::getZones)
          .with("NODES", "nodes", group -> names(group, GroupNode::getReady))
          .with("NOT READY", "not_ready", group -> names(group, node -> !node.getReady()))
          .with("LEAVING", "leaving", group -> names(group, GroupNode::getLeaving));

  private static List<String> names(GroupInfo group, Predicate<GroupNode> which) {
    return group.getNodesList().stream().filter(which).map(GroupNode::getNode).toList();
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ListGroupsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listGroups(request));
    var listing = session.listing(COLUMNS, "groups", "no groups");
    reply.getGroupsList().forEach(listing::add);
    listing.end();
    session.print(
        reply.getGroupsForNewZones() == 0
            ? "new zones are on every node"
            : "new zones go into groups 1 to " + reply.getGroupsForNewZones());
    return ExitCode.DONE;
  }
}
