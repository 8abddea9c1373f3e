package io.swarmdns.ctl.secondary;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.IncludePrivateOption;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.RemoveSecondaryRequest;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondaryStatus;
import io.swarmdns.system.ShellCommand;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl secondary`: manages and monitors the secondary servers that receive NOTIFY.
@Command(
    name = "secondary",
    description = "Manages the secondary servers that receive a NOTIFY when a zone changes.",
    footer = {
      "",
      "Examples:",
      "  swarmctl secondary add 192.0.2.53 --key transfer.example.org",
      "  swarmctl secondary list",
      "  swarmctl secondary show example.org"
    })
public final class SecondaryCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(Add.class, method("list"), method("show"), method("remove"));
  }

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the secondary servers and shows whether they are up to date.",
      footer = {
        "",
        "STATE is current, behind (the server is not known to have the latest"
            + " serial of some zones), ahead (the server has a higher serial than the"
            + " cluster, and does not transfer changes), unreachable (the server does not respond; silent in a pipe and in JSON),"
            + " or empty if"
            + " no NOTIFY has been sent to it yet. LAG (S) is how many seconds the server has"
            + " been behind, and EXAMPLE ZONES names some of the affected zones. ALSO-NOTIFY is the number of"
            + " zones that list the server in their metadata.",
        "",
        "Example:",
        "  swarmctl secondary list"
      })
  void list() throws InterruptedException {
    var columns =
        Columns.<SecondaryStatus>none()
            .with("SECONDARY", "address", status -> status.getSetting().getAddress())
            .with("STATE", "state", this::state)
            .with("ZONES BEHIND", "zones_behind", SecondaryStatus::getZonesBehind)
            .withDetail("ZONES AHEAD", "zones_ahead", SecondaryStatus::getZonesAhead)
            .with("LAG (S)", "behind_seconds", SecondaryCommand::behind)
            .with("EXAMPLE ZONES", "examples", status -> status.getExamplesList())
            .with("KEY", "key", status -> Cells.orNull(status.getSetting().getKey()))
            .withTableOnly("KEY OVERRIDES", status -> Cells.abbreviate(keyOverrides(status)))
            .withDetail("KEY OVERRIDES", "key_overrides", SecondaryCommand::keyOverrides)
            .withTableOnly("LIMITED TO", status -> zonesCell(status.getSetting()))
            .withDetail("LIMITED TO", "zones", SecondaryCommand::zones)
            .withDetail(
                "PRIVATE ZONES",
                "include_private",
                status -> status.getSetting().getIncludePrivate() ? true : null)
            .with("PROBLEM", "problem", status -> Cells.orNull(status.getProblem()))
            .with(
                "ALSO-NOTIFY",
                "also_notify_zones",
                status -> status.getAlsoNotifyZones() == 0 ? null : status.getAlsoNotifyZones())
            .withDetail("FROM NS RECORDS", "of_ns_records", SecondaryStatus::getOfNsRecords);
    var request = ListSecondariesRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listSecondaries(request));
    session.list(
        columns, "secondaries", "no secondary servers are configured", reply.getSecondariesList());
  }

  private @Nullable Object state(SecondaryStatus status) {
    return switch (status.getContact()) {
      case REACHED ->
          status.getZonesAhead() > 0 ? "ahead" : status.getZonesBehind() > 0 ? "behind" : "current";
      case SILENT_SECONDARY -> session.isForPerson() ? "unreachable" : "silent";
      case CONTACT_UNSPECIFIED, UNRECOGNIZED -> null;
    };
  }

  private static List<String> keyOverrides(SecondaryStatus status) {
    return status.getSetting().getKeyOverridesList().stream()
        .map(each -> each.getZone() + "=" + (each.getKey().isEmpty() ? "unsigned" : each.getKey()))
        .toList();
  }

  private static String zonesCell(SecondarySetting setting) {
    var zones = Cells.abbreviate(setting.getZonesList());
    return setting.getIncludePrivate() ? (zones + " (also private)").strip() : zones;
  }

  private static @Nullable Object behind(SecondaryStatus status) {
    return status.getZonesBehind() == 0 ? null : status.getBehindSeconds();
  }

  private static @Nullable Object zones(SecondaryStatus status) {
    var zones = status.getSetting().getZonesList();
    return zones.isEmpty() ? null : zones;
  }

  @Command(
      name = "show",
      description = "Queries the secondary servers of a zone for their SOA serial.",
      footer = {"", "Example:", "  swarmctl secondary show example.org"})
  void show(@Mixin ZoneArgument zone) throws InterruptedException {
    var request = zone.request();
    var reply = session.cluster().call(admin -> admin.getZoneAtSecondaries(request));
    session.print("the cluster has serial " + Integer.toUnsignedLong(reply.getSerial()));
    SecondarySerialTable.show(session, reply, each -> state(each.getSerial() - reply.getSerial()));
    if (reply.getSecondariesList().stream()
        .anyMatch(each -> each.hasSerial() && each.getSerial() - reply.getSerial() > 0)) {
      session.warn(
          "a server that is ahead does not transfer changes; raise the zone's serial"
              + " above that server's serial, or force a transfer on that server");
    }
  }

  private static String state(int lead) {
    return lead < 0 ? "behind" : lead > 0 ? "ahead" : "current";
  }

  @Command(
      name = "remove",
      aliases = "rm",
      description =
          "Stops sending NOTIFY to a secondary server. Its transfer grants are not revoked.",
      footer = {"", "Example:", "  swarmctl secondary remove 192.0.2.53"})
  void remove(@Mixin SecondaryArgument server) throws InterruptedException {
    var request = RemoveSecondaryRequest.newBuilder().setAddress(server.name()).build();
    session.cluster().callOnce(admin -> admin.removeSecondary(request));
    session.done("NOTIFY will no longer be sent to " + server.text());
  }

  @Command(
      name = "add",
      description =
          "Adds a secondary server, which then receives a NOTIFY whenever a zone changes.",
      footer = {
        "",
        "This command does not permit zone transfers (AXFR, IXFR);"
            + " use swarmctl grant transfer for that. Adding the same"
            + " address again replaces its TSIG keys and zones, unless you use --append.",
        "",
        "To print the configuration for the secondary server, run swarmctl zone show ZONE --peer PROGRAM.",
        "",
        "Without --view, the server is notified only of zones in the default view. A private zone"
            + " is announced only if --zone names exactly that zone or --include-private is given."
            + " A server that has views itself needs a different key for each view.",
        "",
        "A catalog zone that the cluster consumes is announced"
            + " only if --zone names exactly that zone.",
        "",
        "Examples:",
        "  swarmctl secondary add 192.0.2.53",
        "  swarmctl secondary add 192.0.2.53 --key transfer.example.org --zone example.org",
        "  swarmctl secondary add 192.0.2.53 --append --key other.key --zone example.net",
        "  swarmctl secondary add 192.0.2.53 --append --key office --view office",
        "  swarmctl secondary add --to-ns"
      })
  static final class Add extends SwarmCommand {
    @Mixin private SecondaryArgument server = new SecondaryArgument();

    @Option(
        names = "--key",
        paramLabel = "NAME",
        defaultValue = "",
        description = "TSIG key that signs the NOTIFY messages. Default: unsigned.")
    private String key = "";

    @Option(
        names = "--zone",
        paramLabel = "ZONE",
        description =
            "Send NOTIFY only for this zone and the zones below"
                + " it; may be repeated. Default: all zones.")
    private List<String> zones = List.of();

    @Option(
        names = "--append",
        description =
            "Add the zones to the server's existing zones. --key applies only to the added zones.")
    private boolean append;

    @Mixin private ViewOption view = new ViewOption();

    @Mixin private IncludePrivateOption includePrivate = new IncludePrivateOption();

    @Override
    protected void checkArguments() {
      if (append && view.zones(zones).isEmpty()) {
        throw CommandFailure.usage("--append requires --zone or --view");
      }
    }

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request =
          SecondarySetting.newBuilder()
              .setAddress(server.name())
              .setKey(key)
              .addAllZones(view.zones(zones))
              .setIncludePrivate(includePrivate.isGiven())
              .build();
      var reply =
          session
              .cluster()
              .call(admin -> append ? admin.appendSecondary(request) : admin.addSecondary(request));
      session.warn(reply.getAdvice());
      session.done(
          "NOTIFY will be sent to "
              + server.text()
              + " when a zone changes; see swarmctl secondary list");
      new TransferGrantCheck(session, request).run();
      var zone = request.getZonesCount() == 0 ? "ZONE" : request.getZones(0);
      session.print(
          "to print the server's configuration: "
              + ShellCommand.of("swarmctl zone show", zone, "--peer", "bind"));
      return ExitCode.DONE;
    }
  }

  /// The arguments that select either one secondary server by its address, or all servers in the
  /// zones' NS records.
  static final class SecondaryArgument {
    /// The placeholder address that means the servers in the NS records.
    static final String NAME_SERVERS = "ns";

    @ArgGroup(multiplicity = "1")
    private Target target = new Target();

    /// Requires either an address or `--to-ns`.
    static final class Target {
      @Parameters(
          index = "0",
          paramLabel = "ADDRESS[:PORT]",
          description = {
            "Address of the secondary server, optionally with a port.",
            "Examples: 192.0.2.53, 2001:db8::53, [2001:db8::53]:5353"
          })
      private String address = "";

      @Option(
          names = "--to-ns",
          description =
              "Instead of one address: the name servers in each zone's NS"
                  + " records, on port 53, except for the cluster's own nodes.")
      private boolean toNs;
    }

    String name() {
      return target.toNs ? NAME_SERVERS : target.address;
    }

    /// Describes the selected servers in a message.
    String text() {
      return target.toNs ? "the servers in each zone's NS records" : target.address;
    }
  }
}
