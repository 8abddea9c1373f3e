package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.RecordFilter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.proto.DeletedZone;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryReply;
import io.swarmdns.proto.HistoryRequest;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl zone history`.
@Command(
    name = "history",
    description = "Who changed a zone, when and why; the newest first. Of a deleted zone, too.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl zone history example.org",
      "  swarmctl zone history example.org www A",
      "  swarmctl zone history example.org --limit 5 -o json"
    })
final class ZoneHistoryCommand extends SwarmCommand {
  private static final int LIMIT = 100;
  private static final int PAGE_MAX = 1000;

  @Mixin private RecordFilter filter = new RecordFilter();

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "N",
      defaultValue = "" + LIMIT,
      description = "At most so many. Default: ${DEFAULT-VALUE}.")
  private int limit = LIMIT;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var listing = session.listing(HistoryColumns.COLUMNS, "history", "no history");
    int left = Math.max(1, limit);
    int before = 0;
    boolean more = true;
    var names = new NameArguments(filter.origin(), new NamePrompt(session));
    var request =
        HistoryRequest.newBuilder()
            .setOrigin(filter.origin())
            .setOwner(filter.owner(names))
            .setType(filter.type());
    while (more && left > 0) {
      request.setBeforeSerial(before).setPageSize(Math.min(left, PAGE_MAX));
      HistoryReply page = page(session, request);
      if (!request.getOwner().isEmpty() && !page.getSelected()) {
        throw CommandFailure.failed(
            "the node is of an older version, and knows no history of a name");
      }
      for (HistoryEntry entry : page.getEntriesList()) {
        if (left-- > 0) {
          listing.add(entry);
        }
      }
      more = page.getMore() && page.getEntriesCount() > 0;
      if (more) {
        before = page.getEntries(page.getEntriesCount() - 1).getSerial();
      }
    }
    listing.end();
    return ExitCode.DONE;
  }

  private HistoryReply page(CommandSession session, HistoryRequest.Builder request)
      throws InterruptedException {
    try {
      return session.cluster().call(admin -> admin.getHistory(request.build()));
    } catch (CommandFailure e) {
      if (e.exitCode() != ExitCode.REFUSED || request.hasGroup()) {
        throw e;
      }
      request.setGroup(groupOfDeleted(session).orElseThrow(() -> e));
      return page(session, request);
    }
  }

  /// A deleted zone's history is where the zone was, which may be in another placement group than
  /// would be looked in.
  private Optional<Integer> groupOfDeleted(CommandSession session) throws InterruptedException {
    try {
      return DeletedZoneLookup.find(session, filter.origin()).map(DeletedZone::getGroup);
    } catch (CommandFailure _) {
      return Optional.empty(); // an older node, which keeps none
    }
  }
}
