package io.swarmdns.ctl.grant;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.RightRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl may`: reads as a question.
@Command(
    name = "may",
    description = "Tells whether somebody may do something by DNS, and why. Nothing is done.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Ends with 0 when they may, else with 3.",
      "",
      "Examples:",
      "  swarmctl may 192.0.2.53 transfer example.org",
      "  swarmctl may 192.0.2.53 transfer example.org --key transfer.example.org",
      "  swarmctl may 192.0.2.9 update _acme-challenge.www.example.org TXT --key acme"
    })
public final class MayCommand extends SwarmCommand {
  @Parameters(index = "0", paramLabel = "ADDRESS", description = "Who asks.")
  private String address = "";

  @Parameters(index = "1", paramLabel = "transfer|notify|update", description = "What they do.")
  private GrantVerb verb = GrantVerb.transfer;

  @Parameters(
      index = "2",
      paramLabel = "ZONE|NAME",
      description = "To which zone; with update: to records of which name, in full.")
  private String name = "";

  @Parameters(
      index = "3",
      arity = "0..1",
      paramLabel = "TYPE",
      description = "With update: to records of which type; ANY: all, whatever they are.")
  private String type = "";

  @Option(names = "--key", paramLabel = "NAME", description = "That signs. Default: not signed.")
  private String key = "";

  @Override
  protected void checkArguments() {
    if (!type.isEmpty() && verb != GrantVerb.update) {
      throw CommandFailure.usage("a type is for update: the others are about whole zones");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request =
        RightRequest.newBuilder()
            .setAddress(address)
            .setVerb(verb.verb())
            .setKey(key.isEmpty() ? "" : ZoneOrigins.absolute(key))
            .setType(type);
    if (verb == GrantVerb.update) {
      request.setName(ZoneOrigins.absolute(name));
    } else {
      request.setZone(ZoneOrigins.absolute(name));
    }
    var decision = session.cluster().call(admin -> admin.decideRight(request.build()));
    if (session.isJson()) {
      session
          .json()
          .object()
          .field("allowed", decision.getAllowed())
          .field("why", decision.getWhy())
          .field("almost", List.copyOf(decision.getAlmostList()))
          .endObject()
          .end();
    } else {
      session.print((decision.getAllowed() ? "yes: " : "no: ") + Printable.of(decision.getWhy()));
      decision.getAlmostList().forEach(grant -> session.print("  " + Printable.of(grant)));
    }
    return decision.getAllowed() ? ExitCode.DONE : ExitCode.REFUSED;
  }
}
