package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.ctl.trail.PheromoneTable;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `swarmctl status` and `swarmctl watch`.
public final class StatusCommands {
  private StatusCommands() {}

  @Command(
      name = "status",
      description = "Shows the health of the cluster: what works, its problems and its nodes.",
      footer = {"", "Examples:", "  swarmctl status", "  swarmctl status -o json | jq .leader"})
  public static final class Status extends SwarmCommand {
    @Option(
        names = "--jobs",
        description = "Also list the node's background jobs, with their backlog and last success.")
    private boolean listsJobs;

    @Option(
        names = "--details",
        description =
            "Also show the cluster ID, the term and the log indexes, which a pipe always gets.")
    private boolean showsDetails;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request = StatusRequest.getDefaultInstance();
      SwarmStatus status = session.cluster().call(admin -> admin.getStatus(request));
      if (session.isJson()) {
        ClusterStatusView.write(session.json(), status);
      } else {
        var text = new StatusText(session.terminal(), status);
        if (showsDetails) {
          text.printWithDetails();
        } else {
          text.print();
        }
        if (listsJobs) {
          session.terminal().out().println();
          ClusterStatusView.JOBS.printTable(session.terminal(), status.getJobsList());
        }
      }
      return ExitCode.DONE;
    }
  }

  /// `swarmctl watch`: prints the cluster's status whenever it changes. If the contacted node stops
  /// responding, the command tries the next node instead of exiting, because operators need this
  /// command most during failures.
  @Command(
      name = "watch",
      description = "Shows the cluster's status continuously, until you press Ctrl-C.",
      footer = {
        "",
        "On a terminal, each update redraws the screen; otherwise the"
            + " updates are printed one after another. With -o json,"
            + " each update is one JSON object on its own line.",
        "",
        "Examples:",
        "  swarmctl watch",
        "  swarmctl watch -o json | jq -r .leader"
      })
  public static final class Watch extends SwarmCommand {
    /// How long to wait for the next update before reconnecting. A healthy node sends a status at
    /// least every five seconds.
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(12);

    private static final String CLEAR = "\u001b[H\u001b[2J";

    @Option(
        names = {"-n", "--count"},
        paramLabel = "N",
        defaultValue = "0",
        description = "Exit after this many updates. Default: no limit.")
    private long count;

    private long shown;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var backoff = session.cluster().backoff();
      while (true) {
        try {
          if (follow(session)) {
            return ExitCode.DONE;
          }
        } catch (CommandFailure e) {
          // Retry only if a node has responded before. If the first connection fails, waiting
          // rarely helps.
          if (shown == 0 || e.exitCode() != ExitCode.UNREACHABLE) {
            throw e;
          }
          session.terminal().printMessage("swarmctl: " + e.getMessage());
        }
        backoff.pause();
      }
    }

    /// Prints updates until the stream ends. Returns true if the command should exit, because
    /// `--count` updates were printed or standard output was closed.
    private boolean follow(CommandSession session) throws InterruptedException {
      var request = StatusRequest.getDefaultInstance();
      try (var states =
          session.cluster().stream(admin -> admin.watchStatus(request), IDLE_TIMEOUT)) {
        for (var status = states.next(); status != null; status = states.next()) {
          show(session, status);
          if (++shown == count || session.terminal().out().checkError()) {
            return true;
          }
        }
        return false;
      }
    }

    private static void show(CommandSession session, SwarmStatus status) {
      Terminal terminal = session.terminal();
      if (session.isJson()) {
        ClusterStatusView.write(session.json(), status);
        return;
      }
      if (terminal.isTerminal()) {
        terminal.out().print(CLEAR);
      }
      terminal.out().println("swarmctl watch, " + Columns.text(Instant.now()));
      new StatusText(terminal, status).print();
      if (status.getTrailsList().stream().anyMatch(trail -> trail.getAnswers() > 0)) {
        terminal.out().println();
        terminal.out().println("queries that " + status.getAskedNode() + " relays to other nodes:");
        PheromoneTable.write(terminal, status);
      }
      if (!terminal.isTerminal()) {
        terminal.out().println();
      }
    }
  }
}
