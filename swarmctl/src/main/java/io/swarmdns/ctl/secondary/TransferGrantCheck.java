package io.swarmdns.ctl.secondary;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.RightRequest;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Warns if a secondary server that receives NOTIFY cannot transfer its zones.
record TransferGrantCheck(CommandSession session, SecondarySetting server) {
  private static final Pattern WITH_PORT = Pattern.compile("\\[(.*)](?::\\d+)?|([^:]*):\\d+");

  /// The server has been added by now, so a failure of the check does not fail the command.
  void run() throws InterruptedException {
    try {
      var zones = server.getZonesList();
      if (zones.isEmpty() || isNameServers()) {
        if (!hasGrantForKey()) {
          warn(zones);
        }
      } else {
        var denied = deniedZones();
        if (!denied.isEmpty()) {
          warn(denied);
        }
      }
    } catch (CommandFailure e) {
      session.note("the transfer grants were not checked: " + e.lines().getLast().strip());
    }
  }

  /// Without a zone or an address, the cluster cannot evaluate a request.
  private boolean hasGrantForKey() throws InterruptedException {
    var reply =
        session.cluster().call(admin -> admin.listGrants(ListGrantsRequest.getDefaultInstance()));
    return Stream.concat(reply.getGrantsList().stream(), reply.getMetadataGrantsList().stream())
        .map(GrantInfo::getGrant)
        .filter(grant -> grant.getVerbsList().contains(Verb.TRANSFER) && !grant.getException())
        .anyMatch(this::acceptsKey);
  }

  /// A server without a key for NOTIFY may still have one for transfers.
  private boolean acceptsKey(Grant grant) {
    return server.getKey().isEmpty()
        || grant.getKeysCount() == 0
        || grant.getKeysList().stream()
            .map(DomainName::parse)
            .anyMatch(DomainName.parse(server.getKey())::equals);
  }

  /// Each zone takes one call. The node has already limited the number of zones.
  private List<String> deniedZones() throws InterruptedException {
    var denied = new ArrayList<String>();
    for (var zone : server.getZonesList()) {
      var request =
          RightRequest.newBuilder()
              .setVerb(Verb.TRANSFER)
              .setZone(zone)
              .setAddress(ip())
              .setKey(server.getKey())
              .build();
      if (!session.cluster().call(admin -> admin.decideRight(request)).getAllowed()) {
        denied.add(zone);
      }
    }
    return denied;
  }

  private void warn(List<String> zones) {
    var command =
        ShellCommand.of("swarmctl grant transfer")
            .withAll(zones.isEmpty() ? List.of("--all-zones") : zones);
    if (server.getIncludePrivate()) {
      command = command.with("--include-private");
    }
    command =
        server.getKey().isEmpty()
            ? command.with("--from", isNameServers() ? "ADDRESS" : ip())
            : command.with("--key", server.getKey());
    session.warn(
        "no grant allows the server to transfer %s%s; allow it with: %s"
            .formatted(
                zones.isEmpty() ? "zones" : Cells.abbreviate(zones),
                server.getKey().isEmpty() ? " without a TSIG key" : " with this TSIG key",
                command));
  }

  private boolean isNameServers() {
    return server.getAddress().equals(SecondaryCommand.SecondaryArgument.NAME_SERVERS);
  }

  private String ip() {
    var address = WITH_PORT.matcher(server.getAddress());
    return address.matches() ? address.replaceFirst("$1$2") : server.getAddress();
  }
}
