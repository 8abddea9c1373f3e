package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.connect.ZoneListPager;
import io.swarmdns.ctl.dnssec.DnssecStatusView;
import io.swarmdns.ctl.edit.OverrideOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.peer.PeerConfigPrinter;
import io.swarmdns.ctl.peer.PeerSoftware;
import io.swarmdns.ctl.secondary.SecondarySerialTable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.FollowRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.PendingStep;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.proto.ZoneRequest;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl zone`: commands for whole zones.
@Command(
    name = "zone",
    description = "Creates, lists, edits, transfers, signs and deletes zones.",
    footer = {
      "",
      "Examples:",
      "  swarmctl zone list",
      "  swarmctl zone edit example.org",
      "  swarmctl zone history example.org"
    })
public final class ZoneCommand extends CommandGroup {
  private static final int PAGE_SIZE = 1000;

  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        ListZones.class,
        ZoneCreateCommand.class,
        ZoneCopyCommand.class,
        ZoneDefaultsCommand.class,
        Show.class,
        ZoneSetCommand.class,
        ZoneCheckCommand.class,
        ZoneImportCommand.class,
        ZoneExportCommand.class,
        ZoneEditCommand.class,
        ZoneHistoryCommands.History.class,
        ZoneHistoryCommands.Diff.class,
        ZoneHistoryCommands.Undo.class,
        ZoneHistoryCommands.Rollback.class,
        ZoneDeletionCommands.Delete.class,
        ZoneDeletionCommands.Undelete.class,
        ZoneMoveCommand.class,
        ZonePtrCommand.class,
        method("notifySecondaries"),
        ZoneCompareCommand.class,
        ZoneReleaseCommand.class,
        ZoneUnreserveCommand.class,
        ZoneSignCommand.class,
        method("unsign"),
        Follow.class,
        method("refresh"),
        method("transfer"));
  }

  @Command(
      name = "notify",
      description = "Sends a NOTIFY for a zone to its secondary servers now.",
      footer = {
        "",
        "The cluster sends NOTIFY automatically after each change. This command sends"
            + " it again and shows the response of each secondary server. The exit code"
            + " is 1 if any server rejects the NOTIFY or does not respond.",
        "",
        "Example:",
        "  swarmctl zone notify example.org"
      })
  ExitCode notifySecondaries(@Mixin ZoneArgument zone) throws InterruptedException {
    var request = zone.request();
    var reply = session.cluster().call(admin -> admin.notifyZone(request));
    SecondarySerialTable.show(session, reply, _ -> session.isForPerson() ? "notified" : "told");
    boolean isDone =
        reply.getSecondariesList().stream().allMatch(each -> each.getProblem().isEmpty());
    return isDone ? ExitCode.DONE : ExitCode.FAILED;
  }

  @Command(
      name = "unsign",
      description =
          "Disables DNSSEC for a zone after its DS records are removed from the parent zone.",
      footer = {
        "",
        "Remove the DS records at your registrar. Then confirm the removal with"
            + " swarmctl dnssec ds ZONE --published, unless the signing policy"
            + " lists the parent zone's name servers. The signatures are removed"
            + " after the DS records have expired from resolver caches. For a zone"
            + " with --delegate, the cluster removes the DS records by itself.",
        "",
        "Example:",
        "  swarmctl zone unsign example.org"
      })
  void unsign(
      @Mixin ZoneArgument zone,
      @Option(
              names = "--now",
              description =
                  "Remove the signatures immediately. Validating resolvers reject"
                      + " the zone as long as they find a DS record for it.")
          boolean now)
      throws InterruptedException {
    var request = EndSigningRequest.newBuilder().setOrigin(zone.id()).setAtOnce(now).build();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.endSigning(request)));
  }

  @Command(
      name = "refresh",
      description =
          "Checks a secondary zone's primary servers now,"
              + " and transfers the zone if it is newer.",
      footer = {
        "",
        "The cluster sends an SOA query and, if the serial has increased, requests an"
            + " IXFR or AXFR. The command waits for the result and reports any failure.",
        "",
        "Example:",
        "  swarmctl zone refresh example.org"
      })
  ExitCode refresh(@Mixin ZoneArgument zone) throws InterruptedException {
    var request = zone.request();
    return new ZoneRefreshWaiter(session)
        .await(session.cluster().call(admin -> admin.refreshZone(request)));
  }

  @Command(
      name = "transfer",
      description = {
        "Forces a full transfer (AXFR) of a secondary zone, regardless of its serial.",
        "To transfer the zone only if it is newer, use swarmctl zone refresh."
      },
      footer = {"", "Example:", "  swarmctl zone transfer example.org"})
  ExitCode transfer(
      @Mixin ZoneArgument zone,
      @Option(
              names = "--override",
              paramLabel = "mass-deletion",
              converter = OverrideOption.GuardConverter.class,
              description = "Accept the zone although this guard refuses it.")
          @Nullable String guard)
      throws InterruptedException {
    var request =
        ZoneRequest.newBuilder()
            .setOrigin(zone.id())
            .setWhole(true)
            .addAllOverride(Stream.ofNullable(guard).toList())
            .build();
    return new ZoneRefreshWaiter(session)
        .awaitAnySerial(session.cluster().call(admin -> admin.refreshZone(request)));
  }

  @Command(
      name = "follow",
      description = {"Makes a zone follow a primary server (as a secondary zone) or a zone file."},
      footer = {
        "",
        "With --from, the zone is replaced immediately by a transfer from the primary server."
            + " Without --from, the zone follows its file on a node that has swarm.follow enabled,"
            + " and is replaced at that node's next reload. In both cases you cannot edit the zone"
            + " with swarmctl until you run swarmctl zone release.",
        "",
        "Examples:",
        "  swarmctl zone follow example.org --from 192.0.2.1",
        "  swarmctl zone follow example.org --node n1"
      })
  static final class Follow extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();

    @Option(
        names = "--node",
        paramLabel = "NODE",
        defaultValue = "",
        description = "Node that has the zone file. Default: the node that swarmctl connects to.")
    private String node = "";

    @Mixin private PrimaryOptions primaries = new PrimaryOptions();

    @Override
    protected void checkArguments() {
      primaries.check();
      if (primaries.areGiven() && !node.isEmpty()) {
        throw CommandFailure.usage(
            "--from and --node cannot be used together: a zone"
                + " follows either primary servers or a zone file");
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      if (primaries.areGiven()) {
        var given = primaries.request(session, zone.id()).build();
        return new ZoneRefreshWaiter(session)
            .awaitAnySerial(session.cluster().call(admin -> admin.followPrimaries(given)));
      }
      var request = FollowRequest.newBuilder().setOrigin(zone.id()).setNode(node).build();
      session.cluster().call(admin -> admin.followZone(request));
      session.done(
          "%s now follows its zone file%s; reload the node to apply the file"
              .formatted(zone.id(), node.isEmpty() ? "" : " on node " + node));
      return ExitCode.DONE;
    }
  }

  /// `swarmctl zone list`: fetches the list page by page, so memory use does not depend on the
  /// number of zones.
  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the zones of all views, or of one view, in canonical order.",
      footer = {
        "",
        "RECORDS omits the DNSSEC records that a signer generates. The JSON output includes them.",
        "",
        "Examples:",
        "  swarmctl zone list",
        "  swarmctl zone list --deleted",
        "  swarmctl zone list --pending",
        "  swarmctl zone list --view office",
        "  swarmctl zone list customer -o json | jq -r '.zones[].origin'"
      })
  static final class ListZones extends SwarmCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "TEXT",
        defaultValue = "",
        description = "List only zones whose name contains this text.")
    private String contains = "";

    @Option(
        names = "--deleted",
        description =
            "List deleted zones, most recent first, with who deleted them and when. A"
                + " zone that shows a record count can be restored with swarmctl zone"
                + " undelete; for the other zones, only the history remains.")
    private boolean deleted;

    @Option(
        names = "--pending",
        description =
            "List only zones with a step that waits for a person, such as a DS record for the"
                + " registrar. swarmctl dnssec status ZONE shows the details.")
    private boolean pending;

    @Mixin private ViewOption view = new ViewOption();

    @Override
    protected void checkArguments() {
      if (deleted && pending) {
        throw CommandFailure.usage(
            "--deleted and --pending cannot be used together: a deleted zone has no pending steps");
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      if (deleted) {
        var zones =
            DeletedZoneLookup.all(session, contains).stream()
                .filter(zone -> view.lists(zone.getOrigin()))
                .toList();
        session.list(DeletedZoneLookup.COLUMNS, "deleted_zones", "no deleted zones", zones);
        return ExitCode.DONE;
      }
      var listing =
          pending
              ? session.listing(ZoneColumns.PENDING, "zones", "no zone has a pending step")
              : session.listing(ZoneColumns.COLUMNS, "zones", "no zones");
      var request =
          ListZonesRequest.newBuilder()
              .setPageSize(PAGE_SIZE)
              .setContains(contains)
              .setWithoutDnssec(!session.isJson())
              .setPending(pending);
      if (view.isGiven()) {
        request.setView(view.name());
      }
      ZoneListPager.read(
          session.cluster(),
          request,
          page -> {
            page.forEach(listing::add);
            // Stop if the output was closed, for example by a pipe into head.
            return !session.terminal().out().checkError();
          });
      listing.end();
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "show",
      aliases = "get",
      description = {
        "Shows the status of a zone, or prints the transfer configuration for another server.",
        "To see the zone's records, use swarmctl zone export or swarmctl record list."
      },
      footer = {
        "",
        "Examples:",
        "  swarmctl zone show example.org",
        "  swarmctl zone show example.org --peer bind"
      })
  static final class Show extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();

    @Option(
        names = "--peer",
        paramLabel = "PROGRAM",
        description = {
          "Print the configuration for the other end of the zone's transfers,"
              + " in the syntax of this software: ${COMPLETION-CANDIDATES}. The"
              + " TSIG key is included if you may read its secret."
        })
    private @Nullable PeerSoftware peer;

    @Option(
        names = "--secondary",
        description = {
          "With --peer: print the configuration for a secondary server that transfers the"
              + " zone from this cluster. This is the default, except for a secondary zone,"
              + " where the default is the configuration for its primary server."
        })
    private boolean isForSecondary;

    @Option(
        names = "--key",
        paramLabel = "NAME",
        defaultValue = "",
        description =
            "With --peer: the TSIG key for the secondary server, if several"
                + " keys may transfer the zone. Implies --secondary.")
    private String key = "";

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      if (peer != null) {
        var keyName = Optional.of(key).filter(name -> !name.isEmpty()).map(ZoneOrigins::absolute);
        new PeerConfigPrinter(session, peer, zone.id(), isForSecondary || !key.isEmpty(), keyName)
            .show();
        return ExitCode.DONE;
      }
      var request = zone.request().toBuilder().setWarnings(true).build();
      var info = session.cluster().call(admin -> admin.getZone(request));
      session.show(ZoneColumns.DETAILS, info);
      info.getWarningsList().forEach(warning -> session.warn(warning.getText()));
      return ExitCode.DONE;
    }
  }

  /// The columns that display a zone.
  private static final class ZoneColumns {
    static final Columns<ZoneInfo> COLUMNS =
        Columns.<ZoneInfo>none()
            .with("ZONE", "origin", ZoneInfo::getOrigin)
            .with(
                "SERIAL",
                "serial",
                zone -> ifAvailable(zone, Integer.toUnsignedLong(zone.getSerial())))
            .withTableOnly("RECORDS", zone -> ifAvailable(zone, zone.getRecords()))
            .withDetailOnly(
                "RECORDS",
                zone ->
                    ifAvailable(
                        zone, zone.getRecords() + (zone.getIsSigned() ? " including DNSSEC" : "")))
            .withJson("records", zone -> ifAvailable(zone, zone.getRecords()))
            .with("SIGNED", "signed", zone -> ifAvailable(zone, zone.getIsSigned()))
            .with("GROUP", "group", zone -> Integer.toUnsignedLong(zone.getGroup()))
            .with("CHANGED", "changed", zone -> Cells.time(zone.getChangedMillis()))
            .with("CHANGED BY", "changed_by", zone -> Cells.orNull(zone.getChangedBy()))
            .withOptional("GROUP", "CHANGED BY")
            .with("FILE ON NODE", "follows_node", zone -> Cells.orNull(zone.getFollowsNode()))
            .withTableOnly("PRIMARY", ZoneColumns::primary)
            .withDetail("PRIMARY", "primaries", zone -> Cells.orNull(primaries(zone)))
            .withDetail("LAST REFRESH", "confirmed", zone -> Cells.time(zone.getConfirmedMillis()))
            .withDetail("FAILURE", "failure", zone -> Cells.orNull(zone.getFailure()))
            .withTableOnly("FLAGS", ZoneColumns::flags)
            .withDetail("VIEW", "view", zone -> Cells.orNull(ZoneOrigins.view(zone.getOrigin())))
            .withDetail("PRIVATE", "private", zone -> zone.getPrivate() ? true : null)
            .withDetail("OVERLAY", "overlay", zone -> zone.getOverlay() ? true : null)
            .withDetail(
                "PROTECTED", "protected", zone -> protection(zone).getProtect() ? true : null)
            .withDetail(
                "PENDING",
                "pending",
                zone -> ifAny(zone.getPendingList().stream().map(PendingStep::getCode).toList()));

    static final Columns<ZoneInfo> PENDING =
        COLUMNS.withTableOnly(
            "PENDING STEP",
            zone -> zone.getPendingList().stream().map(PendingStep::getTitle).toList());

    /// The columns of the detail view. Zone lists omit the values that require a scan of the zone.
    static final Columns<ZoneInfo> DETAILS =
        COLUMNS
            .withDetail(
                "PTR SOURCES",
                "ptr_sources",
                zone -> Cells.orNull(String.join(",", zone.getPtrSourcesList())))
            .withDetail("PTR NETWORK", "ptr_network", zone -> Cells.orNull(zone.getPtrNetwork()))
            .withDetail("DELEGATED IN", "delegated_in", zone -> Cells.orNull(zone.getDelegatedIn()))
            .withDetail(
                "IN-USE SECONDS",
                "in_use_seconds",
                zone -> protection(zone).getProtect() ? protection(zone).getInUseSeconds() : null)
            .withDetail(
                "EXEMPT KEYS", "exempt_keys", zone -> ifAny(protection(zone).getExemptKeysList()))
            .withDetail(
                "EXEMPT API KEYS",
                "exempt_api_keys",
                zone -> ifAny(protection(zone).getExemptApiKeysList()))
            .withDetail(
                "CONTROLLER KEYS",
                "controller_keys",
                zone -> ifAny(protection(zone).getControllerKeysList()))
            .withDetail(
                "API CONTROLLERS",
                "controller_api_keys",
                zone -> ifAny(protection(zone).getControllerApiKeysList()))
            .withDetail("LOCKS", "locks", zone -> ifAny(protection(zone).getLocksList()))
            .withDetail("DIGEST", "digest", zone -> digest(zone))
            .withDetail(
                "PRESIGNED UNTIL",
                "presigned_until",
                zone -> Cells.time(zone.getPresignedUntilMillis()));

    private ZoneColumns() {}

    private static String flags(ZoneInfo zone) {
      return Stream.of(
              zone.getPrivate() ? "private" : "",
              zone.getOverlay() ? "overlay" : "",
              protection(zone).getProtect() ? "protected" : "",
              zone.getPendingCount() > 0 ? "pending" : "")
          .filter(flag -> !flag.isEmpty())
          .collect(Collectors.joining(","));
    }

    private static ZoneProtection protection(ZoneInfo zone) {
      return zone.getGuards().getProtection();
    }

    private static @Nullable List<String> ifAny(List<String> items) {
      return items.isEmpty() ? null : items;
    }

    private static String primaries(ZoneInfo zone) {
      return String.join(",", zone.getPrimariesList());
    }

    /// Returns the zone's primary servers, with a mark if the last refresh failed.
    private static @Nullable Object primary(ZoneInfo zone) {
      return zone.getFailure().isEmpty()
          ? Cells.orNull(primaries(zone))
          : primaries(zone) + " (failing)";
    }

    private static @Nullable Object digest(ZoneInfo zone) {
      return zone.getDigest().isEmpty() ? null : Cells.hex(zone.getDigest());
    }

    /// Returns `value`, or null if the zone's content is unavailable. The content is unavailable if
    /// no node that holds the zone is reachable, or if the first transfer is still pending.
    private static @Nullable Object ifAvailable(ZoneInfo zone, Object value) {
      return zone.getUnreachable() || zone.getAwaited() ? null : value;
    }
  }
}
