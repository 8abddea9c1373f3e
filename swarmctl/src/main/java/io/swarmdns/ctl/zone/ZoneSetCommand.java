package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.DelegationChange;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.system.ShellCommand;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "set",
    description =
        "Sets the TTLs or the contact of a zone, protects or delegates it, or makes it private or public.",
    footer = {
      "",
      "A protected zone refuses to remove an answer that was queried recently (in-use), and to delete more than 10 RRsets and 30 percent of the zone within ten minutes (mass-deletion).",
      "",
      "A private zone answers only clients with a query grant. Other clients are answered as if"
          + " the zone did not exist. Grants, secondary servers, catalogs and API keys cover a"
          + " private zone only if they name it exactly or have --include-private. The serial does"
          + " not change.",
      "",
      "Examples:",
      "  swarmctl zone set example.org --ttl 5m --negative-ttl 1m",
      "  swarmctl zone set example.org --contact dns@example.org",
      "  swarmctl zone set example.org --protect --exempt-key dhcp",
      "  swarmctl zone set example.org --suspend mass-deletion --for 5m",
      "  swarmctl zone set team.example.org --delegate",
      "  swarmctl zone set corp.example --private",
      "  swarmctl zone set corp.example --public"
    })
final class ZoneSetCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Option(names = "--private", description = "Answer only clients with a query grant.")
  private boolean isPrivate;

  @Option(names = "--public", description = "Answer all clients.")
  private boolean isPublic;

  @Option(
      names = "--delegate",
      negatable = true,
      description =
          "Keep the NS, glue and DS records in the parent zone, which must be in this cluster, equal to this zone's. After --no-delegate, they stay as ordinary records.")
  private @Nullable Boolean delegate;

  @Mixin private ProtectionOptions protection = new ProtectionOptions();
  @Mixin private ZoneRecordOptions records = new ZoneRecordOptions();
  @Mixin private EditOptions edit = new EditOptions();

  @Override
  protected void checkArguments() {
    if (Collections.frequency(
            List.of(
                isPrivate, isPublic, delegate != null, protection.areGiven(), records.areGiven()),
            true)
        != 1) {
      throw CommandFailure.usage(
          "specify either --private, --public, --delegate, or --protect and its options, or any of --ttl, --negative-ttl and --contact; to change records, use swarmctl record set");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var id = zone.id();
    if (records.areGiven()) {
      return records.apply(session, edit, id);
    }
    if (delegate != null) {
      return changeDelegation(session, DelegationChange.newBuilder().setDelegate(delegate));
    }
    edit.checkUnsupported("applies only to --ttl, --negative-ttl and --contact")
        .forEach(session::warn);
    if (protection.areGiven()) {
      protection.apply(session, id);
      return ExitCode.DONE;
    }
    var request = ZonePrivacyRequest.newBuilder().setOrigin(id).setPrivate(isPrivate).build();
    var reply = session.cluster().call(admin -> admin.setZonePrivacy(request));
    session.printJson(json ->
        json.field("origin", id)
            .field("private", isPrivate)
            .field("changed", reply.getChanged())
            .field("secondaries", reply.getSecondariesList())
            .field("warnings", reply.getWarningsList()));
    session.print(
        Printable.of(id)
            + (reply.getChanged() ? " is now " : " is already ")
            + (isPrivate ? "private" : "public"));
    if (isPrivate) {
      session.print(
          "to allow queries: swarmctl grant query " + ShellCommand.word(id) + " --from NETWORK");
    }
    if (reply.getSecondariesCount() > 0) {
      session.warn(
          "these secondary servers may hold a copy of the zone, and serve it until it expires;"
              + " delete or restrict the zone there: "
              + String.join(", ", reply.getSecondariesList()));
    }
    reply.getWarningsList().forEach(session::warn);
    return ExitCode.DONE;
  }

  private ExitCode changeDelegation(CommandSession session, DelegationChange.Builder request)
      throws InterruptedException {
    edit.checkUnsupportedExceptDryRun("does not apply to --delegate").forEach(session::warn);
    var reply = new DelegationCall(session, zone.id()).run(request.setDryRun(edit.dryRun()));
    session.printJson(json ->
        json.field("origin", zone.id())
            .field("delegate", request.getDelegate())
            .field("parent", reply.getParent())
            .field("changed", reply.getChanged())
            .field("removed", reply.getRemovedList())
            .field("added", reply.getAddedList())
            .field("warnings", reply.getWarningsList()));
    return ExitCode.DONE;
  }
}
