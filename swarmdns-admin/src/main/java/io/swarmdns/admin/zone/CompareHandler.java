package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.zone.edit.CommentDiff;
import io.swarmdns.admin.zone.edit.PlanBuilder;
import io.swarmdns.authority.catalog.CatalogReader;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.RrsigLookup;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.authority.xfrin.ZoneComparer;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.CompareZoneRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Handles the admin call that compares a zone with another server. The comparison runs on a node,
/// because that server usually allows transfers only to the nodes and with one of the cluster's
/// TSIG keys.
///
/// @param sources validates the primary servers of a request
public record CompareHandler(
    AdminContext context,
    GroupHandlerRegistry groups,
    Supplier<ZoneComparer> comparer,
    Function<FollowPrimariesRequest, PrimarySource.Builder> sources) {
  public void compare(Actor actor, CompareZoneRequest request, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    var id = actor.requireZone(request.getOrigin());
    var server = server(actor, id, request);
    var group = groups.current().group();
    group.catchUp();
    var comparison = new Comparison(comparer.get(), group, server, request, responses);
    try {
      if (request.hasSource()) {
        actor.require(Level.OWNER);
        var source = sources.apply(request.getSource()).build();
        comparison.ofSource(id, TargetServer.primaries(source, key(source.getKey())));
      } else {
        try (var zone = group.store().lease(id).orElseThrow(() -> missing(id))) {
          comparison.send(zone.get(), comparison.of(zone.get()));
        }
      }
      responses.complete();
    } catch (TransferFailed e) {
      throw Arguments.failedPrecondition(
          "node %s cannot compare %s with %s: %s"
              .formatted(context.node(), id, server, e.reason()));
    }
  }

  private record Comparison(
      ZoneComparer comparer,
      GroupContext group,
      TargetServer server,
      CompareZoneRequest request,
      ResponseStream<PlanPiece> responses) {
    ZoneComparer.Result of(ZoneVersion zone) throws TransferFailed, InterruptedException {
      return request.getAxfrOnly()
          ? comparer.byAxfr(group, zone, server, responses::isClosed)
          : comparer.byAxfrOrQueries(group, zone, server, responses::isClosed);
    }

    void send(ZoneVersion zone, ZoneComparer.Result result) throws InterruptedException {
      PlanBuilder.of(
              result.changes(),
              CommentDiff.WITHOUT_RECORDS,
              names -> RrsigLookup.rrsetsAt(zone, names))
          .send(summary(zone, result), responses);
    }

    /// Compares zones that the cluster does not serve yet, and sends the first difference.
    void ofSource(ZoneId id, List<TargetServer> primaries)
        throws TransferFailed, InterruptedException {
      for (var zones = (request.getMembers() ? members(id, primaries) : Set.of(id)).iterator();
          zones.hasNext() && !responses.isClosed(); ) {
        var zone = comparer.fetch(group, zones.next(), primaries);
        try {
          var result = of(zone);
          if (!result.changes().isEmpty() || !zones.hasNext()) {
            send(zone, result);
            return;
          }
        } finally {
          zone.release();
        }
      }
    }

    private Set<ZoneId> members(ZoneId id, List<TargetServer> primaries)
        throws TransferFailed, InterruptedException {
      var catalog = comparer.fetch(group, id, primaries);
      try {
        return CatalogReader.memberZones(catalog);
      } finally {
        catalog.release();
      }
    }
  }

  private RuntimeException missing(ZoneId zone) {
    return ZoneInfoHandler.pending(context, zone).isPresent()
        ? Arguments.failedPrecondition(
            zone
                + " has never been transferred; for the reason, run swarmctl zone show "
                + ShellCommand.word(zone))
        : ZoneNotFound.failure(context.locator(), zone);
  }

  private static PlanSummary.Builder summary(ZoneVersion zone, ZoneComparer.Result result) {
    var summary =
        PlanSummary.newBuilder()
            .setOrigin(zone.id().toString())
            .setFromSerial(result.serial())
            .setToSerial(zone.serial())
            .setLinesLeftOut(result.changes().size() >= ZoneComparer.CHANGES_MAX);
    result
        .axfrFailure()
        .map(reason ->
            "compared by queries, which do not cover glue, delegations to the server's own zones or"
                + " names that only the server has (except www, _dmarc and *), because the AXFR failed: "
                + reason)
        .map(FindingCode.ZONE::of)
        .ifPresent(summary::addDiagnostics);
    return summary;
  }

  /// Returns the server to compare with. A primary server of the zone is contacted with the zone's
  /// TSIG key and TLS settings. Only an owner may make a node contact another address or use
  /// another key, as when configuring a secondary zone.
  private TargetServer server(Actor actor, ZoneId zone, CompareZoneRequest request) {
    var source = context.clusterSettings().primarySource(zone);
    var primary =
        source.filter(each -> each.getAddressesList().contains(address(request, each).toString()));
    var settings = primary.orElse(PrimarySource.getDefaultInstance());
    var address = address(request, settings);
    if (primary.isEmpty() || !request.getKey().isEmpty()) {
      actor.require(Level.OWNER);
    }
    if (context.secondaries().isClusterAddress(address)) {
      throw Arguments.failedPrecondition(
          address + " is a node of this cluster; specify the address of the other server");
    }
    var key = request.getKey().isEmpty() ? settings.getKey() : request.getKey();
    var single = settings.toBuilder().clearAddresses().addAddresses(address.toString());
    return TargetServer.primaries(single.build(), key(key)).getFirst();
  }

  private static ServerAddress address(CompareZoneRequest request, PrimarySource source) {
    try {
      return ServerAddress.parse(
          request.getAddress(),
          source.hasTrust() ? ServerAddress.TLS_PORT : ServerAddress.DNS_PORT);
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid(
          "'" + Arguments.printable(request.getAddress()) + "': " + e.getMessage());
    }
  }

  private Optional<TsigSharedKey> key(String text) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    var name = Arguments.origin(text);
    return Optional.of(
        TsigSharedKey.of(context.clusterSettings(), name)
            .orElseThrow(() ->
                Arguments.notFound("TSIG key " + name + " not found; see swarmctl key list")));
  }
}
