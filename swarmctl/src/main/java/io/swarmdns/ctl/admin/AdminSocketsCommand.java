package io.swarmdns.ctl.admin;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.GetSocketsRequest;
import io.swarmdns.proto.Sockets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `swarmctl admin sockets`.
@Command(
    name = "sockets",
    description = {
      "Shows or changes what people may do at witnesses and backup nodes.",
      "Whoever may open the socket of a primary is always an owner of the swarm."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Examples:", "  swarmctl admin sockets", "  swarmctl admin sockets guarded"})
final class AdminSocketsCommand extends SwarmCommand {
  /// What the sockets of witnesses and backup nodes are.
  enum State {
    guarded("witnesses and backup nodes change nothing beyond themselves"),
    open("who may open the socket of any node is an owner of the swarm");

    private final String meaning;

    State(String meaning) {
      this.meaning = meaning;
    }

    private static State of(Sockets sockets) {
      return sockets.getGuarded() ? guarded : open;
    }
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "guarded|open",
      description = {
        "guarded: these nodes change nothing beyond themselves, whoever asks there;",
        "open: who may open the socket of any node is an owner. Default: only show it."
      })
  private @Nullable State newState;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var next = newState;
    if (next != null) {
      var request = Sockets.newBuilder().setGuarded(next == State.guarded).build();
      session.cluster().call(admin -> admin.setSockets(request));
      session.done(next + ": " + next.meaning);
      return ExitCode.DONE;
    }
    var request = GetSocketsRequest.getDefaultInstance();
    var now = State.of(session.cluster().call(admin -> admin.getSockets(request)));
    if (session.isJson()) {
      session.json().object().field("sockets", now.name()).endObject().end();
    } else {
      session.print(now + ": " + now.meaning);
    }
    return ExitCode.DONE;
  }
}
