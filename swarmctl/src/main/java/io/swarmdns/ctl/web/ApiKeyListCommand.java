package io.swarmdns.ctl.web;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.ListApiKeysRequest;
import java.util.ArrayList;
import picocli.CommandLine.Command;

/// `swarmctl api-key list`.
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists keys, and who is signed in to the page.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl api-key list"})
final class ApiKeyListCommand extends SwarmCommand {

  private static final Columns<ApiKey> COLUMNS =
      Columns.<ApiKey>none()
          .with("NAME", "name", ApiKey::getName)
          .with("LEVEL", "level", key -> Cells.enumText(key.getLevel()))
          .with("FOR", "scope", ApiKeyListCommand::scope)
          .with("CREATED BY", "created_by", ApiKey::getCreatedBy)
          .with("LAST USED", "last_used", key -> Cells.time(key.getUsedMillis()))
          .with("EXPIRES", "expires", key -> Cells.time(key.getExpiresMillis()));

  static String scope(ApiKey key) {
    var names = new ArrayList<>(key.getNamesList());
    key.getTreesList().forEach(tree -> names.add(tree + " and below"));
    var places = names.isEmpty() ? key.getZonesList() : names;
    return (key.getTypesCount() == 0 ? "" : String.join(", ", key.getTypesList()) + " of ")
        + (places.isEmpty() ? "every zone" : String.join(", ", places));
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var reply =
        session.cluster().call(admin -> admin.listApiKeys(ListApiKeysRequest.getDefaultInstance()));
    var listing = session.listing(COLUMNS, "keys", "no keys");
    reply.getKeysList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
