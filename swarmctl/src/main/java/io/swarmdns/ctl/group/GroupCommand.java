package io.swarmdns.ctl.group;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.connect.Backoff;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.GroupInfo;
import io.swarmdns.proto.GroupNode;
import io.swarmdns.proto.ListGroupsReply;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.SpreadZonesRequest;
import io.swarmdns.system.Plural;
import java.lang.reflect.AnnotatedElement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl group`: manages the placement groups, which determine the nodes that hold a zone.
@Command(
    name = "group",
    description = "Manages placement groups, which determine the nodes that hold each zone.",
    footer = {
      "",
      "Every node holds the zones of group 0. A cluster with many zones or nodes can"
          + " have additional groups, each held by a few nodes. Every node still answers"
          + " queries for every zone, by relaying them to a node that holds the zone.",
      "",
      "Examples:",
      "  swarmctl group spread 8 --copies 3",
      "  swarmctl group list"
    })
public final class GroupCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(method("list"), Spread.class, GroupRecoverCommand.class);
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the placement groups and the nodes that hold them.",
      footer = {
        "",
        "BYTES is the memory that the zones use on each holder. QUERIES covers about the last hour.",
        "",
        "Example:",
        "  swarmctl group list"
      })
  void list() throws InterruptedException {
    var columns =
        Columns.<GroupInfo>none()
            .with("GROUP", "group", GroupInfo::getGroup)
            .with("ZONES", "zones", GroupInfo::getZones)
            .with("NODES", "nodes", group -> names(group, GroupNode::getReady))
            .with("NOT READY", "not_ready", group -> names(group, node -> !node.getReady()))
            .with("LEAVING", "leaving", group -> names(group, GroupNode::getLeaving))
            .with("VOTERS", "voters", group -> names(group, GroupNode::getVotes))
            .with("BYTES", "bytes", group -> group.hasBytes() ? group.getBytes() : null)
            .with("QUERIES", "queries", group -> group.hasQueries() ? group.getQueries() : null)
            .withDetail("FULL", "full", GroupInfo::getFull);
    var request = ListGroupsRequest.newBuilder().setUsage(true).build();
    var reply = session.cluster().call(admin -> admin.listGroups(request));
    session.list(columns, "groups", "no groups", reply.getGroupsList());
    session.print(
        switch (reply.getGroupsForNewZones()) {
          case 0 -> "new zones are placed on every node";
          case 1 -> "new zones are placed in group 1";
          default -> "new zones are placed in groups 1 to " + reply.getGroupsForNewZones();
        });
    if (reply.getUncountedNodesCount() > 0) {
      session.print(
          "QUERIES omits the nodes that reported no statistics: "
              + String.join(", ", reply.getUncountedNodesList()));
    }
    for (var group : reply.getGroupsList()) {
      if (group.getFull()) {
        session.print(
            "new zones avoid group "
                + group.getGroup()
                + ", because one of its nodes lacks memory or disk space; see swarmctl status");
      }
    }
  }

  private static List<String> names(GroupInfo group, Predicate<GroupNode> which) {
    return group.getNodesList().stream().filter(which).map(GroupNode::getNode).toList();
  }

  @Command(
      name = "spread",
      description = {
        "Distributes new zones over this number of placement groups, and creates the groups.",
        "The command waits until all groups are available. Existing zones are not moved; see"
            + " swarmctl zone move. With 0 groups, new zones are placed on every node."
      },
      footer = {"", "Example:", "  swarmctl group spread 8 --copies 3 && swarmctl group list"})
  static final class Spread extends SwarmCommand {
    private static final Duration WAIT_MAX = Duration.ofMinutes(3);

    @Parameters(
        paramLabel = "GROUPS",
        description = "Number of placement groups for new zones, from 0 to 64.")
    private int groups;

    @Option(
        names = "--copies",
        paramLabel = "N",
        description =
            "Number of primary nodes that hold each group, spread"
                + " over as many regions as possible. Default: unchanged, initially 3.")
    private @Nullable Integer wantedCopies;

    @Option(
        names = "--no-wait",
        description =
            "Return without waiting for the groups. A group"
                + " accepts zones as soon as it has been created.")
    private boolean noWait;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      int copies = wantedCopies != null ? wantedCopies : listGroups(session).getCopies();
      var request =
          SpreadZonesRequest.newBuilder()
              .setGroups(groups)
              .setCopies(copies)
              .setKeepCopies(wantedCopies == null)
              .build();
      session.warn(session.cluster().call(admin -> admin.spreadZones(request)).getAdvice());
      if (!noWait) {
        awaitGroups(session);
      }
      session.done(
          groups == 0
              ? "new zones are placed on every node"
              : "new zones are placed in %s, with %s per group; see swarmctl group list"
                  .formatted(Plural.of(groups, "group"), Plural.of(copies, "primary node")));
      return ExitCode.DONE;
    }

    private static ListGroupsReply listGroups(CommandSession session) throws InterruptedException {
      return session
          .cluster()
          .call(admin -> admin.listGroups(ListGroupsRequest.getDefaultInstance()));
    }

    /// Waits until all groups accept edits, and reports each group as it becomes available.
    private void awaitGroups(CommandSession session) throws InterruptedException {
      var reported = new HashSet<Integer>();
      if (new Backoff(WAIT_MAX)
              .await(() -> reportAvailable(session, reported), count -> count >= groups)
          < groups) {
        throw CommandFailure.failed(
            Plural.of(groups - reported.size(), "placement group is", "placement groups are")
                + " still not available after "
                + WAIT_MAX.toMinutes()
                + " minutes; see swarmctl group list and swarmctl status");
      }
    }

    private int reportAvailable(CommandSession session, Set<Integer> reported)
        throws InterruptedException {
      listGroups(session).getGroupsList().stream()
          .filter(group -> group.getGroup() > 0 && group.getGroup() <= groups)
          .filter(GroupInfo::getFounded)
          // Calls are routed to a group only after gossip has reported one of its nodes.
          .filter(group -> group.getNodesList().stream().anyMatch(GroupNode::getReady))
          .filter(group -> reported.add(group.getGroup()))
          .forEach(group -> session.print("group " + group.getGroup() + " is available"));
      return reported.size();
    }
  }
}
