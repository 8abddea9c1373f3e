package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.peer.PeerParameters.PeerRole;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.RightDecision;
import io.swarmdns.proto.RightRequest;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a grant that allows another server to transfer a zone from the cluster.
///
/// @param origin the zone's ID
/// @param role the role of the other server
/// @param requestedKey the TSIG key for the other server; if empty, the key of the most specific
///   grant is chosen
record TransferGrantLookup(
    CommandSession session,
    String origin,
    boolean isPrivate,
    PeerRole role,
    Optional<String> requestedKey) {
  /// The source address with which to test a grant that is not limited to any network.
  private static final String SAMPLE_ADDRESS = "192.0.2.1";

  /// A sample client that matches a grant.
  ///
  /// @param key the TSIG key; empty for unsigned requests
  private record Requester(String key, String address) {}

  /// Returns the TSIG key of a grant that allows the transfer. The result is empty if that grant
  /// needs no key.
  ///
  /// @throws CommandFailure if no grant allows the transfer; the message shows how to add one
  Optional<String> key() throws InterruptedException {
    var request = ListGrantsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listGrants(request));
    var ofMetadata =
        reply.getMetadataGrantsList().stream()
            .filter(it -> it.getGrant().getZonesList().contains(origin));
    var requesters =
        Stream.concat(reply.getGrantsList().stream(), ofMetadata)
            .map(GrantInfo::getGrant)
            .filter(this::applies)
            .sorted(Comparator.comparing(grant -> grant.getZonesCount() == 0))
            .flatMap(TransferGrantLookup::requesters)
            .filter(
                requester -> requestedKey.isEmpty() || requester.key().equals(requestedKey.get()))
            .sorted(Comparator.comparing(requester -> requester.key().isEmpty()))
            .toList();
    Optional<Requester> chosen = Optional.empty();
    for (var requester : requesters) {
      // A key that selects another view would give the server that view's zone, now or later.
      var decision = decide(Verb.TRANSFER, requester);
      if (decision.getAllowed()
          && !decision.getOtherZone()
          && (chosen.isEmpty() || !decision.getOtherView())) {
        chosen = Optional.of(requester);
        if (!decision.getOtherView()) {
          break;
        }
      }
    }
    if (chosen.isEmpty()) {
      throw noGrantFailure(requestedKey.isPresent() ? requestedKey : notifyKey());
    }
    warnUnlessMayQuery(chosen.get());
    return chosen.map(Requester::key).filter(key -> !key.isEmpty());
  }

  private void warnUnlessMayQuery(Requester requester) throws InterruptedException {
    if (isPrivate && !decide(Verb.QUERY, requester).getAllowed()) {
      session.warn(
          "the zone is private, so the server also needs a grant for its SOA queries:"
              + " swarmctl grant query "
              + ShellCommand.word(origin)
              + (requester.key().isEmpty()
                  ? " --from ADDRESS"
                  : " --key " + ShellCommand.word(requester.key())));
    }
  }

  private boolean applies(Grant grant) {
    return grant.getVerbsList().contains(Verb.TRANSFER)
        && !grant.getException()
        && covers(grant.getZonesList(), origin);
  }

  /// Returns whether a list of zone IDs covers a zone, regardless of its privacy.
  static boolean covers(List<String> listed, String zone) {
    return (listed.isEmpty() ? List.of(".") : listed)
        .stream()
            .map(ZoneId::parse)
            .anyMatch(above ->
                above.view().equals(ZoneOrigins.view(zone))
                    && ZoneId.parse(zone).origin().isAtOrBelow(above.origin()));
  }

  private static Stream<Requester> requesters(Grant grant) {
    var address =
        grant.getNetworksList().stream()
            .filter(network -> !network.equals("AUTO-NS"))
            .findFirst()
            .map(network -> network.replaceFirst("/.*", ""))
            .orElse(SAMPLE_ADDRESS);
    var keys = grant.getKeysCount() == 0 ? List.of("") : grant.getKeysList();
    return keys.stream().map(key -> new Requester(key, address));
  }

  /// Returns whether the cluster would allow this client's request. A matching grant is not enough,
  /// because an exception can override the grant.
  private RightDecision decide(Verb verb, Requester requester) throws InterruptedException {
    var request =
        RightRequest.newBuilder()
            .setVerb(verb)
            .setZone(origin)
            .setKey(requester.key())
            .setAddress(requester.address())
            .build();
    return session.cluster().call(admin -> admin.decideRight(request));
  }

  /// Returns the TSIG key of a secondary server that receives NOTIFY for the zone.
  private Optional<String> notifyKey() throws InterruptedException {
    var request = ListSecondariesRequest.getDefaultInstance();
    for (var status :
        session.cluster().call(admin -> admin.listSecondaries(request)).getSecondariesList()) {
      var server = status.getSetting();
      var key = covers(server.getZonesList(), origin) ? notifyKey(server, origin) : "";
      if (!key.isEmpty()) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /// Returns the TSIG key that signs a zone's NOTIFY messages to a server, or an empty string. Of
  /// the overrides that cover the zone, the one with the longest name applies.
  static String notifyKey(SecondarySetting server, String origin) {
    return server.getKeyOverridesList().stream()
        .filter(override -> covers(List.of(override.getZone()), origin))
        .max(Comparator.comparingInt(override -> override.getZone().length()))
        .map(override -> override.getKey())
        .orElse(server.getKey());
  }

  private CommandFailure noGrantFailure(Optional<String> existingKey) {
    var zone = ZoneOrigins.origin(origin).replaceFirst("(?<=.)\\.$", "");
    var view = ZoneOrigins.view(origin);
    var key = existingKey.orElse("transfer." + zone + (view.isEmpty() ? "" : "." + view));
    // a catalog's member zones need the grant too
    var zones = role == PeerRole.CONSUMER ? "--all-zones" : zone;
    var grant =
        ShellCommand.of("swarmctl grant transfer", zones)
            .withOption("--view", view.isEmpty() ? List.of() : List.of(view))
            .with("--key", key);
    if (existingKey.isPresent()) {
      return CommandFailure.failed(
          "no grant allows transfers of %s with TSIG key %s; allow them with: %s"
              .formatted(origin, key, grant));
    }
    return new CommandFailure(
        ExitCode.FAILED,
        List.of(
            "no grant allows transfers of "
                + origin
                + " (see swarmctl grants). Run these commands first:",
            "  swarmctl key create " + ShellCommand.word(key),
            "  " + grant));
  }
}
