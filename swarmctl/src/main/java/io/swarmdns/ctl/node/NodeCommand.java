package io.swarmdns.ctl.node;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.SetVotersRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.system.ShellCommand;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl node`: manages the nodes of the cluster.
@Command(
    name = "node",
    description = "Lists, shows, drains and removes the nodes of the cluster.",
    footer = {"", "Examples:", "  swarmctl node list", "  swarmctl node drain ns3"})
public final class NodeCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        method("list"),
        method("show"),
        Drain.class,
        method("undrain"),
        Remove.class,
        method("voters"));
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists all nodes of the cluster, including unreachable ones.",
      footer = {
        "",
        "APPLIED is the index of the last entry of the replicated log that the node has"
            + " applied, and LAG is the number of committed entries that it has not"
            + " applied yet. LAST CONTACT is the time since the last contact with the node.",
        "",
        "Example:",
        "  swarmctl node list"
      })
  void list() throws InterruptedException {
    var request = StatusRequest.getDefaultInstance();
    var status = session.cluster().call(admin -> admin.getStatus(request));
    session.list(NodeColumns.COLUMNS, "nodes", "no nodes", NodeColumns.rows(status));
  }

  @Command(
      name = "show",
      description = "Shows the details of a node.",
      footer = {"", "Example:", "  swarmctl node show ns1"})
  void show(@Parameters(paramLabel = "NODE", description = "Node name.") String node)
      throws InterruptedException {
    var request = StatusRequest.getDefaultInstance();
    var status = session.cluster().call(admin -> admin.getStatus(request));
    session.show(
        NodeColumns.COLUMNS,
        NodeColumns.row(status, node)
            .orElseThrow(
                () -> CommandFailure.refused(node + ": no such node; see swarmctl node list")));
  }

  @Command(
      name = "undrain",
      description =
          "Returns a drained node to service: it may vote and"
              + " lead again, and reports itself ready.",
      footer = {"", "Example:", "  swarmctl node undrain ns3 && swarmctl watch"})
  void undrain(@Parameters(paramLabel = "NODE", description = "Node name.") String node)
      throws InterruptedException {
    var request = NodeRequest.newBuilder().setNode(node).build();
    session.cluster().call(admin -> admin.undrainNode(request));
    session.done(node + " is in service again; see swarmctl node show " + ShellCommand.word(node));
  }

  @Command(
      name = "voters",
      description = "Sets the number of voters in every placement group that has enough nodes.",
      footer = {
        "",
        "Three voters tolerate one failure, and five tolerate two. The votes move in the background.",
        "",
        "Example:",
        "  swarmctl node voters 5"
      })
  void voters(@Parameters(paramLabel = "COUNT", description = "3 or 5.") int count)
      throws InterruptedException {
    var request = SetVotersRequest.newBuilder().setVoters(count).build();
    var done = session.cluster().call(admin -> admin.setVoters(request));
    session.done("the wanted number of voters is " + count + "; see swarmctl status");
    session.warn(done.getAdvice());
  }

  @Command(
      name = "drain",
      description =
          "Moves a node's leadership and vote to other nodes,"
              + " and waits until it is safe to stop.",
      footer = {
        "",
        "A drained node still answers queries, but its /ready endpoint returns 503. If the node is still needed when --timeout expires, the command fails and names the remedy. The node stays drained until you run swarmctl node undrain.",
        "",
        "Example:",
        "  swarmctl node drain ns3 && swarmctl watch"
      })
  static final class Drain extends SwarmCommand {

    @Parameters(paramLabel = "NODE", description = "Node name.")
    private String node = "";

    @Option(
        names = "--force",
        description = "Drain the node even if it is the last primary node in service.")
    private boolean force;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var done =
          session.cluster().backoff().await(() -> drain(session), now -> now.getNeeded().isEmpty());
      if (!done.getNeeded().isEmpty()) {
        throw CommandFailure.failed(
            node
                + " is draining, but must not be stopped yet: "
                + done.getNeeded()
                + ". "
                + (done.getAdvice().isEmpty()
                    ? "Repeat the command to check again"
                    : done.getAdvice()));
      }
      session.done(
          node
              + " is draining"
              + (done.hasNeeded()
                  ? " and can be stopped now"
                  : "; see swarmctl node show " + ShellCommand.word(node)));
      return ExitCode.DONE;
    }

    private Done drain(CommandSession session) throws InterruptedException {
      var request = NodeRequest.newBuilder().setNode(node).setForce(force).build();
      return session.cluster().call(admin -> admin.drainNode(request));
    }
  }

  @Command(
      name = "remove",
      description = "Permanently removes a node and revokes its certificates, after confirmation.",
      footer = {
        "",
        "To rejoin the cluster, the machine needs an empty"
            + " data directory and a new join token.",
        "",
        "Example:",
        "  swarmctl node remove ns3"
      })
  static final class Remove extends SwarmCommand {
    @Parameters(paramLabel = "NODE", description = "Node name.")
    private String node = "";

    @Option(
        names = "--force",
        description =
            "Remove the node even if it is running, is the last primary"
                + " node, or has a vote that a placement group needs.")
    private boolean force;

    @Mixin private YesOption yes = new YesOption();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      if (!session.confirmed("Permanently remove node " + node + "?", yes)) {
        return ExitCode.FAILED;
      }
      var request = NodeRequest.newBuilder().setNode(node).setForce(force).build();
      var done = session.cluster().call(admin -> admin.removeNode(request));
      session.done(node + " is removed");
      session.warn(done.getAdvice());
      return ExitCode.DONE;
    }
  }
}
