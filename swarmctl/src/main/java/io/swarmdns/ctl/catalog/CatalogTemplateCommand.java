package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.zone.PrimaryOptions;
import io.swarmdns.proto.CatalogTemplate;
import io.swarmdns.proto.CatalogTemplateSetting;
import io.swarmdns.proto.ListCatalogsRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl catalog template`.
@Command(
    name = "template",
    description = {
      "Says where zones come from, and are put, that a catalog lists in a group.",
      "Without a name it lists the templates."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "The name is the value of the property group in the catalog (RFC 9432).",
      "",
      "Examples:",
      "  swarmctl catalog template customers --from 192.0.2.9 --key transfer.example.org",
      "  swarmctl catalog template everywhere --group 0",
      "  swarmctl catalog template customers --delete"
    })
final class CatalogTemplateCommand extends SwarmCommand {
  private static final Columns<CatalogTemplateSetting> COLUMNS =
      Columns.<CatalogTemplateSetting>none()
          .with("TEMPLATE", "name", CatalogTemplateSetting::getName)
          .with("FROM", "from", CatalogTemplateCommand::from)
          .with("KEY", "key", setting -> Cells.orNull(setting.getTemplate().getKey()))
          .with("GROUP", "group", CatalogTemplateCommand::group);

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      defaultValue = "",
      description = "The group's name.")
  private String name = "";

  @Mixin private PrimaryOptions primaries = new PrimaryOptions();

  @Option(
      names = "--group",
      paramLabel = "N",
      description = "Placement group that the zones are put in; 0: on every node.")
  private @Nullable Integer group;

  @Option(names = "--delete", description = "Forgets the template.")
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
    boolean says = primaries.areGiven() || group != null;
    if (name.isEmpty() ? says || delete : says == delete) {
      throw CommandFailure.usage(
          "say NAME with --from or --group, or with --delete; or nothing at all");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    if (name.isEmpty()) {
      return list(session);
    }
    var request = CatalogTemplateSetting.newBuilder().setName(name);
    if (!delete) {
      var given = primaries.request("");
      var template =
          CatalogTemplate.newBuilder()
              .addAllAddresses(given.getAddressesList())
              .setKey(given.getKey())
              .setZonemd(given.getZonemd());
      if (given.hasTrust()) {
        template.setTrust(given.getTrust());
      }
      request.setTemplate(group == null ? template : template.setGroup(group));
    }
    session.cluster().callOnce(admin -> admin.setCatalogTemplate(request.build()));
    session.done("template " + name + (delete ? " is forgotten" : " is set"));
    return ExitCode.DONE;
  }

  private static ExitCode list(CommandSession session) throws InterruptedException {
    var request = ListCatalogsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listCatalogs(request));
    var listing = session.listing(COLUMNS, "templates", "no templates");
    reply.getTemplatesList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
