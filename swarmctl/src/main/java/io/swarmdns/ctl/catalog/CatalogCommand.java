package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.IncludePrivateOption;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.PrivateOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.zone.PrimaryOptions;
import io.swarmdns.ctl.zone.ZoneRefreshWaiter;
import io.swarmdns.proto.CatalogInfo;
import io.swarmdns.proto.CatalogTemplate;
import io.swarmdns.proto.CatalogTemplateSetting;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.OfferCatalogRequest;
import io.swarmdns.system.ShellCommand;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl catalog`: consumes and produces catalog zones (RFC 9432).
@Command(
    name = "catalog",
    description =
        "Manages catalog zones (RFC 9432), which list the"
            + " zones that secondary servers should serve.",
    footer = {
      "",
      "Examples:",
      "  swarmctl catalog follow catalog.example --from 192.0.2.1 --key transfer.example.org",
      "  swarmctl catalog create catalog.example.net",
      "  swarmctl catalog list"
    })
public final class CatalogCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        Follow.class,
        Create.class,
        method("list"),
        method("show"),
        method("confirm"),
        Template.class,
        method("release"));
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the catalog zones that the cluster consumes or produces.",
      footer = {
        "",
        "ROLE shows whether the cluster is the producer or a consumer of the catalog."
            + " PENDING REMOVALS is the number of member zones that were removed from"
            + " the catalog and will be deleted only after swarmctl catalog confirm.",
        "",
        "Example:",
        "  swarmctl catalog list"
      })
  void list() throws InterruptedException {
    var request = ListCatalogsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listCatalogs(request));
    session.list(CatalogColumns.COLUMNS, "catalogs", "no catalog zones", reply.getCatalogsList());
  }

  @Command(
      name = "show",
      description =
          "Shows the status of a catalog zone, including member zones that could not be added.",
      footer = {
        "",
        "SERIAL is the serial of the catalog version that the status refers"
            + " to. WARNINGS lists the first few warnings about member zones, and"
            + " TOTAL WARNINGS counts all of them. LIMITED TO lists"
            + " the zones to which a produced catalog is restricted.",
        "",
        "Example:",
        "  swarmctl catalog show catalog.example"
      })
  void show(@Mixin ZoneArgument zone) throws InterruptedException {
    var request = ListCatalogsRequest.getDefaultInstance();
    var catalog =
        session.cluster().call(admin -> admin.listCatalogs(request)).getCatalogsList().stream()
            .filter(info -> info.getOrigin().equalsIgnoreCase(zone.id()))
            .findFirst()
            .orElseThrow(() ->
                CommandFailure.failed(
                    zone.id()
                        + " is not a catalog zone of this cluster; see swarmctl catalog list"));
    session.show(CatalogColumns.COLUMNS, catalog);
  }

  @Command(
      name = "confirm",
      description = {
        "Confirms the deletion of member zones that were removed from a catalog zone.",
        "Confirmation is required if more than ten zones, and more than a"
            + " tenth of the catalog's zones, would be deleted at once."
      },
      footer = {
        "",
        "Only the last 1,000 deleted zones can be restored with swarmctl zone undelete."
            + " To keep all of the zones, use swarmctl catalog release instead.",
        "",
        "Example:",
        "  swarmctl catalog confirm catalog.example"
      })
  void confirm(@Mixin ZoneArgument zone) throws InterruptedException {
    var request = zone.request();
    session.cluster().callOnce(admin -> admin.allowCatalogRemovals(request));
    session.done("deleting the zones that were removed from catalog " + zone.id());
  }

  @Command(
      name = "release",
      description = {
        "Stops consuming or producing a catalog zone.",
        "The catalog zone becomes an ordinary zone, and its member zones are kept."
      },
      footer = {"", "Example:", "  swarmctl catalog release catalog.example"})
  void release(@Mixin ZoneArgument zone) throws InterruptedException {
    var request = zone.request();
    var advice = session.cluster().callOnce(admin -> admin.forgetCatalog(request)).getAdvice();
    session.done(zone.id() + " is now an ordinary zone" + (advice.isEmpty() ? "" : "; " + advice));
  }

  @Command(
      name = "follow",
      description = {
        "Consumes a catalog zone: the cluster serves its member zones as secondary zones.",
        "Member zones are transferred from the catalog's primary servers with the"
            + " catalog's TSIG key, and are deleted when they are removed from the catalog."
      },
      footer = {
        "",
        "You can omit --from if the catalog zone is already a secondary zone in this cluster."
            + " The member zones are in the catalog's view, and are private if it is.",
        "",
        "Examples:",
        "  swarmctl catalog follow catalog.example --from 192.0.2.1 --key transfer.example.org",
        "  swarmctl catalog follow catalog.example"
      })
  static final class Follow extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();
    @Mixin private PrimaryOptions primaries = new PrimaryOptions();
    @Mixin private PrivateOption privacy = new PrivateOption();

    @Override
    protected void checkArguments() {
      primaries.check();
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var source =
          primaries
              .request(session, zone.id())
              .setPrivate(privacy.isGiven())
              .setSetup(privacy.setup());
      var request = FollowCatalogRequest.newBuilder().setSource(source).build();
      session.cluster().call(admin -> admin.followCatalog(request));
      var catalog = zone.request();
      var code =
          new ZoneRefreshWaiter(session)
              .await(session.cluster().call(admin -> admin.getPrimaries(catalog)));
      session.print(
          "the member zones are being transferred; see swarmctl catalog show "
              + ShellCommand.word(zone.id()));
      return code;
    }
  }

  @Command(
      name = "create",
      description = {
        "Produces a catalog zone that lists this cluster's zones for secondary servers.",
        "The cluster updates the catalog whenever a zone is created or deleted."
      },
      footer = {
        "",
        "Running the command again for the same catalog replaces its selection of zones."
            + " A catalog lists only zones of its own view, and a private zone only if --zone"
            + " names exactly that zone or --include-private is given. Grants and secondary"
            + " servers cover a catalog of private zones as they cover a private zone.",
        "",
        "Examples:",
        "  swarmctl catalog create catalog.example.net",
        "  swarmctl catalog create catalog.example.net --zone example.org --zone example.com"
      })
  static final class Create extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();

    @Option(
        names = "--zone",
        paramLabel = "ZONE",
        description =
            "List only this zone and the zones below it; may be repeated. Default: all zones.")
    private List<String> zones = List.of();

    @Mixin private IncludePrivateOption includePrivate = new IncludePrivateOption();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request =
          OfferCatalogRequest.newBuilder()
              .setOrigin(zone.id())
              .addAllZones(zones.stream().map(zone.view()::zone).toList())
              .setIncludePrivate(includePrivate.isGiven())
              .build();
      session.cluster().call(admin -> admin.offerCatalog(request));
      session.done(
          "catalog "
              + zone.id()
              + " will list "
              + (zones.isEmpty() ? "all zones" : "the selected zones")
              + " shortly");
      session.print(
          "queries and transfers of the catalog require a transfer"
              + " grant: swarmctl grant transfer ZONE --key KEY");
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "template",
      description = {
        "Sets the primary servers and placement group for a group of catalog member zones.",
        "Without NAME, lists the templates."
      },
      footer = {
        "",
        "A template applies to the member zones whose group"
            + " property in the catalog (RFC 9432) equals NAME.",
        "",
        "Examples:",
        "  swarmctl catalog template customers --from 192.0.2.9 --key transfer.example.org",
        "  swarmctl catalog template everywhere --group 0",
        "  swarmctl catalog template dnssec-policy-standard --policy default",
        "  swarmctl catalog template customers --delete"
      })
  static final class Template extends SwarmCommand {
    private static final Columns<CatalogTemplateSetting> COLUMNS =
        Columns.<CatalogTemplateSetting>none()
            .with("TEMPLATE", "name", CatalogTemplateSetting::getName)
            .with("PRIMARY", "from", Template::from)
            .with("KEY", "key", setting -> Cells.orNull(setting.getTemplate().getKey()))
            .with("GROUP", "group", Template::group)
            .with(
                "DNSSEC POLICY",
                "signing_policy",
                setting -> Cells.orNull(setting.getTemplate().getSigningPolicy()));

    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "NAME",
        defaultValue = "",
        description = "Value of the group property in the catalog.")
    private String name = "";

    @Mixin private PrimaryOptions primaries = new PrimaryOptions();

    @Option(
        names = "--group",
        paramLabel = "N",
        description = "Placement group for the member zones; group 0 is on every node.")
    private @Nullable Integer group;

    @Option(
        names = "--policy",
        paramLabel = "POLICY",
        description =
            "Sign new member zones that arrive unsigned with this DNSSEC policy, such as default."
                + " Existing members do not change.")
    private String policy = "";

    @Option(names = "--delete", description = "Delete the template.")
    private boolean delete;

    private static @Nullable Object from(CatalogTemplateSetting setting) {
      var addresses = setting.getTemplate().getAddressesList();
      return addresses.isEmpty() ? null : addresses;
    }

    private static @Nullable Object group(CatalogTemplateSetting setting) {
      return setting.getTemplate().hasGroup() ? setting.getTemplate().getGroup() : null;
    }

    @Override
    protected void checkArguments() {
      primaries.check();
      boolean says = primaries.areGiven() || group != null || !policy.isEmpty();
      if (name.isEmpty() ? says || delete : says == delete) {
        throw CommandFailure.usage(
            "specify NAME with --from, --group or --policy to set a template, NAME with"
                + " --delete to delete one, or no arguments to list the templates");
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      if (name.isEmpty()) {
        return list(session);
      }
      var request = CatalogTemplateSetting.newBuilder().setName(name);
      if (!delete) {
        var given = primaries.request(session, "");
        if (given.getUpdateKeysCount() > 0) {
          throw CommandFailure.usage(
              "--forward-updates does not apply to a template; use it with swarmctl catalog follow");
        }
        var template =
            CatalogTemplate.newBuilder()
                .setSigningPolicy(policy)
                .addAllAddresses(given.getAddressesList())
                .setKey(given.getKey())
                .setZonemd(given.getZonemd())
                .setValidateDnssec(given.getValidateDnssec());
        if (given.hasTrust()) {
          template.setTrust(given.getTrust());
        }
        request.setTemplate(group == null ? template : template.setGroup(group));
      }
      session.cluster().callOnce(admin -> admin.setCatalogTemplate(request.build()));
      session.done("template " + name + (delete ? " deleted" : " saved"));
      return ExitCode.DONE;
    }

    private static ExitCode list(CommandSession session) throws InterruptedException {
      var request = ListCatalogsRequest.getDefaultInstance();
      var reply = session.cluster().call(admin -> admin.listCatalogs(request));
      session.list(COLUMNS, "templates", "no templates", reply.getTemplatesList());
      return ExitCode.DONE;
    }
  }

  /// The columns that display a catalog zone.
  private static final class CatalogColumns {
    static final Columns<CatalogInfo> COLUMNS =
        Columns.<CatalogInfo>none()
            .with("CATALOG", "catalog", CatalogInfo::getOrigin)
            .withText("ROLE", info -> info.hasOffered() ? "producer" : "consumer")
            .withJson("lists", info -> info.hasOffered() ? "zones from here" : "zones for here")
            .with("PRIMARY", "from", info -> orNull(info.getSource().getAddressesList()))
            .with("ZONES", "zones", CatalogColumns::zones)
            .with("PENDING REMOVALS", "removals_waiting", CatalogColumns::waiting)
            .with("PROBLEM", "problem", CatalogColumns::problem)
            .withDetail("KEY", "key", info -> Cells.orNull(info.getSource().getKey()))
            .withDetail(
                "LIMITED TO", "only_below", info -> orNull(info.getOffered().getZonesList()))
            .withDetail(
                "ONLY BY METADATA",
                "by_metadata",
                info -> info.getOffered().getByMetadata() ? true : null)
            .withDetail(
                "PRIVATE ZONES",
                "include_private",
                info -> info.getOffered().getIncludePrivate() ? true : null)
            .withDetail("SERIAL", "serial", CatalogColumns::serial)
            .withDetail(
                "WARNINGS", "warnings", info -> orNull(info.getStanding().getWarningsList()))
            .withDetail("TOTAL WARNINGS", "warning_count", CatalogColumns::warningCount);

    private CatalogColumns() {}

    private static @Nullable Object orNull(List<?> list) {
      return list.isEmpty() ? null : list;
    }

    private static @Nullable Object zones(CatalogInfo info) {
      return info.hasStanding() ? info.getStanding().getMembers() : null;
    }

    private static @Nullable Object waiting(CatalogInfo info) {
      int waiting = info.getStanding().getRemovalsWaiting();
      return waiting == 0 ? null : waiting;
    }

    private static @Nullable Object problem(CatalogInfo info) {
      var problem = info.getStanding().getProblem();
      return Cells.orNull(problem.isEmpty() ? info.getContact().getFailure() : problem);
    }

    private static @Nullable Object serial(CatalogInfo info) {
      return info.hasStanding() ? Integer.toUnsignedLong(info.getStanding().getSerial()) : null;
    }

    private static @Nullable Object warningCount(CatalogInfo info) {
      int count = info.getStanding().getWarningCount();
      return count == 0 ? null : count;
    }
  }
}
