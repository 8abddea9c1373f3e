package io.swarmdns.ctl.admin;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.RevokeAdminRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl admin revoke`.
@Command(
    name = "revoke",
    description = "Lets every node refuse an administrator from now on.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl admin revoke alice"})
final class AdminRevokeCommand extends SwarmCommand {
  @Parameters(paramLabel = "NAME", description = "Of admin list.")
  private String name = "";

  @Option(names = "--force", description = "Although it is the last owner.")
  private boolean force;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = RevokeAdminRequest.newBuilder().setName(name).setForce(force).build();
    session.cluster().call(admin -> admin.revokeAdmin(request));
    session.done(name + " is revoked");
    return ExitCode.DONE;
  }
}
