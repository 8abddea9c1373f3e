package io.swarmdns.ctl.key;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.PutKeysRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl key create`.
@Command(
    name = "create",
    description = "Makes a key, and prints it for the configuration of the other server.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl key create transfer.example.org",
      "  swarmctl key create transfer.example.org --format knot"
    })
final class TsigKeyCreateCommand extends SwarmCommand {
  @Parameters(paramLabel = "NAME", description = "As a domain name; the same on both sides.")
  private String name = "";

  @Option(
      names = "--algorithm",
      paramLabel = "NAME",
      defaultValue = "hmac-sha256",
      description = "Default: ${DEFAULT-VALUE}.")
  private String algorithm = "hmac-sha256";

  @Mixin private TsigKeyFormat.FormatOption format = new TsigKeyFormat.FormatOption();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var key =
        PutKeysRequest.NewKey.newBuilder()
            .setName(ZoneOrigins.absolute(name))
            .setAlgorithm(algorithm);
    var request = PutKeysRequest.newBuilder().addKeys(key).build();
    var made = session.cluster().callOnce(admin -> admin.putKeys(request)).getOutcomes(0);
    if (!made.getRefused().isEmpty()) {
      throw CommandFailure.refused(made.getKey().getName() + ": " + made.getRefused());
    }
    format.show(session, made.getKey());
    return ExitCode.DONE;
  }
}
