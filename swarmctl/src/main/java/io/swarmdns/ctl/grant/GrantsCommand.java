package io.swarmdns.ctl.grant;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListGrantsRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/// `swarmctl grants`.
@Command(
    name = "grants",
    description = "Lists what others may do by DNS itself. Nobody may do anything else.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl grants"})
public final class GrantsCommand extends SwarmCommand {
  static final Columns<GrantInfo> COLUMNS =
      Columns.<GrantInfo>none()
          .with("NUMBER", "number", GrantInfo::getNumber)
          .with("MAY", "may", grant -> !grant.getGrant().getException())
          .with(
              "DO",
              "verbs",
              grant -> grant.getGrant().getVerbsList().stream().map(Cells::enumText).toList())
          .withTableOnly("ZONES", grant -> orAll(grant.getGrant().getZonesList(), "all"))
          .withTableOnly("KEYS", grant -> keys(grant.getGrant()))
          .withTableOnly("FROM", grant -> orAll(grant.getGrant().getNetworksList(), "anywhere"))
          .withDetail("ZONES", "zones", grant -> List.copyOf(grant.getGrant().getZonesList()))
          .withDetail("KEYS", "keys", grant -> List.copyOf(grant.getGrant().getKeysList()))
          .withDetail("FROM", "networks", grant -> List.copyOf(grant.getGrant().getNetworksList()))
          .withTableOnly("NAMES", grant -> names(grant.getGrant()))
          .withTableOnly("TYPES", grant -> types(grant.getGrant()))
          .withDetail("NAMES", "names", grant -> List.copyOf(grant.getGrant().getNamesList()))
          .withDetail(
              "NAMES AND BELOW", "below", grant -> List.copyOf(grant.getGrant().getTreesList()))
          .withDetail("KEY'S NAME", "self", grant -> orNull(grant.getGrant().getKeyName()))
          .withDetail(
              "KEY'S AND BELOW", "self_below", grant -> orNull(grant.getGrant().getKeyTree()))
          .withDetail("TYPES", "types", grant -> List.copyOf(grant.getGrant().getTypesList()))
          .withDetail("CREATED", "created", g -> Cells.time(g.getGrant().getCreatedMillis()));

  /// Nothing is said of what somebody has not asked for.
  private static @Nullable Boolean orNull(boolean isSo) {
    return isSo ? true : null;
  }

  private static String keys(Grant grant) {
    boolean isByKey = grant.getKeyName() || grant.getKeyTree();
    return orAll(grant.getKeysList(), isByKey ? "any" : "any or none");
  }

  private static String names(Grant grant) {
    var names = new ArrayList<String>(grant.getNamesList());
    grant.getTreesList().forEach(name -> names.add(name + " and below"));
    if (grant.getKeyName()) {
      names.add("the key's own");
    }
    if (grant.getKeyTree()) {
      names.add("the key's own and below");
    }
    return orAll(names, "all");
  }

  private static String types(Grant grant) {
    boolean isForAll = grant.getException() || names(grant).equals("all");
    return orAll(grant.getTypesList(), isForAll ? "all" : "all but NS, SOA...");
  }

  private static String orAll(List<String> conditions, String all) {
    return conditions.isEmpty() ? all : Cells.abbreviate(conditions);
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ListGrantsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listGrants(request));
    var listing = session.listing(COLUMNS, "grants", "no grants: nobody may do anything");
    reply.getGrantsList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
