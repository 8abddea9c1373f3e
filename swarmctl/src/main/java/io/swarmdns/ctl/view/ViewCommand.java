package io.swarmdns.ctl.view;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.MatchText;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.DeleteViewRequest;
import io.swarmdns.proto.ListViewsRequest;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewInfo;
import io.swarmdns.proto.ViewMatch;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl view`: the sets of clients that see their own zones.
@Command(
    name = "view",
    description = "Manages views, which serve different zones to different clients.",
    footer = {
      "",
      "Examples:",
      "  swarmctl view create office --from 10.0.0.0/8",
      "  swarmctl zone import example.net internal.zone --view office",
      "  swarmctl explain www.example.net --client 10.1.2.3"
    })
public final class ViewCommand extends CommandGroup {
  private static final Columns<ViewInfo> VIEW =
      Columns.<ViewInfo>none()
          .with("VIEW", "name", info -> info.getView().getName())
          .withTableOnly("CLIENTS", info -> Cells.abbreviate(clients(info)))
          .withDetail("CLIENTS", "clients", ViewCommand::clients)
          .with(
              "LOCAL ADDRESSES",
              "local",
              info -> MatchText.format(info.getView().getLocalAddressesList()))
          .with("INHERIT", "inherit", info -> !info.getView().getNoInherit())
          .with("ZONES", "zones", ViewInfo::getZones)
          .withTableOnly("REFERENCES", info -> Cells.abbreviate(info.getView().getReferencesList()))
          .withDetail(
              "REFERENCES", "references", info -> List.copyOf(info.getView().getReferencesList()));

  @Override
  public List<AnnotatedElement> commands() {
    return List.of(Create.class, method("list"), method("show"), Change.class, method("delete"));
  }

  private static List<String> clients(ViewInfo info) {
    return MatchText.format(info.getView().getClientsList());
  }

  @Command(
      name = "create",
      description = "Creates a view.",
      footer = {
        "",
        "A request belongs to the first view that matches it, or else to the default view. A new view comes last.",
        "",
        "--from, --not-from, --key, --not-key and --from-file form one list in the order given,"
            + " like match-clients in BIND. The first element that matches decides, so list"
            + " exclusions first. Unlike in a grant, either --from or --key is sufficient."
            + " With only --local, all clients match.",
        "",
        "Examples:",
        "  swarmctl view create office --not-from 10.1.0.0/16 --from 10.0.0.0/8",
        "  swarmctl view create lab --from '192.0.2.0/24 key lab' --before office",
        "  swarmctl view create dmz --local 192.0.2.53 --no-inherit \\",
        "    --reference example.net..office"
      })
  static final class Create extends SwarmCommand {
    @Parameters(
        paramLabel = "NAME",
        description = "Name of the view: lower-case letters, digits, - and _.")
    private String name = "";

    @Mixin private ViewDefinitionOptions options = new ViewDefinitionOptions();

    @Override
    protected ExitCode run(CommandSession session) throws IOException, InterruptedException {
      var request = options.applyTo(View.newBuilder().setName(name)).setMustBeNew(true);
      if (request.getView().getClientsCount() == 0) {
        if (request.getView().getLocalAddressesCount() == 0) {
          throw CommandFailure.usage(
              "specify the view's clients with --from, --from-file, --key or --local");
        }
        request.getViewBuilder().addClients(ViewMatch.getDefaultInstance());
      }
      print(session, session.cluster().callOnce(admin -> admin.putView(request.build())));
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the views in the order in which they are matched.",
      footer = {"", "Example:", "  swarmctl view list"})
  void list() throws InterruptedException {
    var views = fetch(session);
    session.list(VIEW, "views", "no views; create one with swarmctl view create", views);
    views.forEach(info -> info.getWarningsList().forEach(session::warn));
  }

  @Command(
      name = "show",
      description = "Shows a view with all its clients and references.",
      footer = {"", "Example:", "  swarmctl view show office"})
  void show(@Parameters(paramLabel = "NAME", description = "Name of the view.") String name)
      throws InterruptedException {
    print(session, fetch(session, name));
  }

  @Command(
      name = "set",
      description = "Changes a view. Settings that are not given stay unchanged.",
      footer = {
        "",
        "--from, --not-from, --key, --not-key and --from-file replace the whole list of clients,"
            + " and --local replaces the local addresses. --reference adds a zone.",
        "",
        "Examples:",
        "  swarmctl view set office --from-file networks.txt",
        "  swarmctl view set lab --after office --no-inherit"
      })
  static final class Change extends SwarmCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the view.")
    private String name = "";

    @Mixin private ViewDefinitionOptions options = new ViewDefinitionOptions();

    @Option(
        names = "--remove-reference",
        paramLabel = "ZONE..VIEW",
        description = "Stop serving this zone of another view.")
    private List<String> removed = new ArrayList<>();

    @Override
    protected ExitCode run(CommandSession session) throws IOException, InterruptedException {
      var before = fetch(session, name).getView();
      var references = new ArrayList<>(before.getReferencesList());
      for (var zone : removed) {
        if (!references.removeIf(ZoneOrigins.id(zone)::equalsIgnoreCase)) {
          throw CommandFailure.refused("view " + name + " does not refer to " + Printable.of(zone));
        }
      }
      var view = before.toBuilder().clearReferences().addAllReferences(references);
      var request = options.applyTo(view).setExpected(before).build();
      var info = session.cluster().call(admin -> admin.putView(request));
      print(session, info);
      if (info.getView().equals(before)) {
        session.warn("the options do not change the view");
      }
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "delete",
      aliases = "rm",
      description = "Deletes a view that holds no zones.",
      footer = {"", "Example:", "  swarmctl view delete office"})
  void delete(
      @Parameters(paramLabel = "NAME", description = "Name of the view.") String name,
      @Option(
              names = "--force",
              description =
                  "Delete the view even if grants, secondaries, catalogs or credentials name it.")
          boolean force)
      throws InterruptedException {
    var request = DeleteViewRequest.newBuilder().setName(name).setForce(force).build();
    session.cluster().callOnce(admin -> admin.deleteView(request));
    session.done("view " + name + " deleted");
  }

  private static List<ViewInfo> fetch(CommandSession session) throws InterruptedException {
    var request = ListViewsRequest.getDefaultInstance();
    return session.cluster().call(admin -> admin.listViews(request)).getViewsList();
  }

  private static ViewInfo fetch(CommandSession session, String name) throws InterruptedException {
    return fetch(session).stream()
        .filter(info -> info.getView().getName().equals(name))
        .findFirst()
        .orElseThrow(() ->
            CommandFailure.refused(
                "view " + Printable.of(name) + " not found; see swarmctl view list"));
  }

  private static void print(CommandSession session, ViewInfo info) {
    session.show(VIEW, info);
    info.getWarningsList().forEach(session::warn);
  }
}
