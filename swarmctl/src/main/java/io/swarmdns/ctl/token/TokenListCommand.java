package io.swarmdns.ctl.token;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ListTokensRequest;
import io.swarmdns.proto.TokenInfo;
import picocli.CommandLine.Command;

/// `swarmctl token list`.
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists tokens; not their secrets, which nobody knows any more.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl token list"})
final class TokenListCommand extends SwarmCommand {
  private static final Columns<TokenInfo> COLUMNS =
      Columns.<TokenInfo>none()
          .with("ID", "id", TokenInfo::getId)
          .with("ROLE", "role", token -> Cells.enumText(token.getRole()))
          .with("NODE", "node", token -> Cells.orNull(token.getNode()))
          .with("EXPIRES", "expires", token -> Cells.time(token.getExpiresMillis()))
          .with("CREATED BY", "created_by", TokenInfo::getCreatedBy)
          .with("USED BY", "used_by_node", token -> Cells.orNull(token.getUsedByNode()));

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ListTokensRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listTokens(request));
    var listing = session.listing(COLUMNS, "tokens", "no tokens");
    reply.getTokensList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
