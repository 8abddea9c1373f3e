package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.CompareZoneRequest;
import io.swarmdns.proto.ZoneRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl zone compare`: if one comparison fails, the remaining comparisons are still made.
@Command(
    name = "compare",
    description = "Compares the records of zones with those on another DNS server.",
    footer = {
      "",
      "A node requests an AXFR, with the zone's TSIG key if the server is a primary server of the"
          + " zone. If the AXFR fails, the node queries the common types at every name of the"
          + " zone, and at www, _dmarc and a wildcard, but finds no other missing name. Serials and the contents of signatures may differ. If"
          + " the cluster signs the zone, DNSSEC records are not compared.",
      "",
      "The exit code is 1 if a zone differs, and 3 if a zone cannot be compared.",
      "",
      "To compare two versions of a zone, use swarmctl zone diff. To compare the cluster with a directory of files, use swarmctl diff.",
      "",
      "Example:",
      "  swarmctl zone compare example.org --with 192.0.2.1"
    })
final class ZoneCompareCommand extends SwarmCommand {
  @Parameters(arity = "1..*", paramLabel = "ZONE", description = "Zone names.")
  private List<String> zones = new ArrayList<>();

  @Option(
      names = "--with",
      split = ",",
      paramLabel = "ADDRESS",
      description =
          "Servers to compare with, such as 192.0.2.1 or [2001:db8::1]:5353. Default: the zone's"
              + " primary servers. Other servers require the level owner.")
  private List<String> servers = new ArrayList<>();

  @Option(
      names = "--key",
      paramLabel = "KEY",
      defaultValue = "",
      description = "TSIG key that signs the requests; requires the level owner.")
  private String key = "";

  @Mixin private ViewOption view = new ViewOption();

  private final List<ZoneComparison> comparisons = new ArrayList<>();
  private final List<CommandFailure> failures = new ArrayList<>();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    for (var origin : zones.stream().map(view::zone).toList()) {
      try {
        for (var server : servers.isEmpty() ? primaries(session, origin) : servers) {
          compare(session, origin, server);
        }
      } catch (CommandFailure e) {
        failures.add(e);
      }
    }
    session.printJson(json -> {
      json.array("comparisons");
      comparisons.forEach(each -> each.write(json));
      json.endArray()
          .field("problems", failures.stream().flatMap(each -> each.lines().stream()).toList());
    });
    CommandFailure.throwIfAny(failures);
    return comparisons.stream().allMatch(ZoneComparison::isSame) ? ExitCode.DONE : ExitCode.FAILED;
  }

  private void compare(CommandSession session, String origin, String server)
      throws InterruptedException {
    var request = CompareZoneRequest.newBuilder().setOrigin(origin).setAddress(server).setKey(key);
    try {
      var comparison = ZoneComparison.fetch(session, request.build());
      comparison.print(session);
      comparisons.add(comparison);
    } catch (CommandFailure e) {
      failures.add(e);
    }
  }

  private static List<String> primaries(CommandSession session, String origin)
      throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(origin).build();
    var primaries = session.cluster().call(admin -> admin.getZone(request)).getPrimariesList();
    if (primaries.isEmpty()) {
      throw CommandFailure.usage(
          origin + " has no primary server; specify the other server with --with ADDRESS");
    }
    return primaries;
  }
}
