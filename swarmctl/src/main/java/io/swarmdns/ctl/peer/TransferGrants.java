package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.peer.Terms.Task;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.RightRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What lets others transfer a zone from here.
///
/// @param origin the zone's name
/// @param task of the server that transfers it
/// @param wanted the key that the server is to use; empty: that of the grant that says most
record TransferGrants(CommandSession session, String origin, Task task, Optional<String> wanted) {
  /// Somebody of whom nothing else is known.
  private static final String ANYBODY = "192.0.2.1";

  /// Somebody who may, as a grant has it.
  ///
  /// @param key empty: without one
  private record Asker(String key, String address) {}

  /// The key that a grant names; empty where requests need none.
  ///
  /// @throws Failure with what to do, where nobody may
  Optional<String> key() throws InterruptedException {
    var request = ListGrantsRequest.getDefaultInstance();
    var askers =
        session.cluster().call(admin -> admin.listGrants(request)).getGrantsList().stream()
            .map(GrantInfo::getGrant)
            .filter(this::fits)
            .sorted(Comparator.comparing(grant -> grant.getZonesCount() == 0))
            .flatMap(TransferGrants::askers)
            .filter(asker -> wanted.isEmpty() || asker.key().equals(wanted.get()))
            .sorted(Comparator.comparing(asker -> asker.key().isEmpty()))
            .toList();
    for (var asker : askers) {
      if (may(asker)) {
        return Optional.of(asker.key()).filter(key -> !key.isEmpty());
      }
    }
    throw nobody();
  }

  private boolean fits(Grant grant) {
    return grant.getVerbsList().contains(Verb.TRANSFER)
        && !grant.getException()
        && (grant.getZonesCount() == 0
            || grant.getZonesList().stream().anyMatch(zone -> isBelow(origin, zone)));
  }

  /// Whether a name is this one or below it.
  static boolean isBelow(String name, String above) {
    return above.equals(".") || ("." + name).endsWith("." + above);
  }

  private static Stream<Asker> askers(Grant grant) {
    var address =
        grant.getNetworksCount() == 0 ? ANYBODY : grant.getNetworks(0).replaceFirst("/.*", "");
    var keys = grant.getKeysCount() == 0 ? List.of("") : grant.getKeysList();
    return keys.stream().map(key -> new Asker(key, address));
  }

  /// There may be exceptions.
  private boolean may(Asker asker) throws InterruptedException {
    var request =
        RightRequest.newBuilder()
            .setVerb(Verb.TRANSFER)
            .setZone(origin)
            .setKey(asker.key())
            .setAddress(asker.address())
            .build();
    return session.cluster().call(admin -> admin.decideRight(request)).getAllowed();
  }

  private CommandFailure nobody() {
    var zone = origin.replaceFirst("(?<=.)\\.$", "");
    var zones = task == Task.CONSUMER ? "--all-zones" : zone; // also those that it lists
    return new CommandFailure(
        ExitCode.FAILED,
        List.of(
            "nobody may transfer " + origin + " yet (swarmctl grants). First:",
            "  swarmctl key create transfer." + zone,
            "  swarmctl grant transfer " + zones + " --key transfer." + zone));
  }
}
