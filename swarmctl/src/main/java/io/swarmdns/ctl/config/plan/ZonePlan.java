package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.config.LegacyZone;
import io.swarmdns.ctl.config.RemoteServer;
import io.swarmdns.ctl.config.ImportNotes;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Where zones come from: from the old server where that has the original, else from its primaries.
///
/// @param old the old server's address; not there: it has no original
record ZonePlan(
    CommandSession session, SwarmNow now, Optional<RemoteServer> old, OldAccess access, ImportNotes remarks) {
  /// For each source what comes from there.
  List<Step> steps(List<LegacyZone> zones) throws InterruptedException {
    var bySource = new LinkedHashMap<Source, List<LegacyZone>>();
    var catalogs = new ArrayList<Step>();
    for (var zone : zones) {
      var source = source(zone);
      if (zone.isCatalog() && !now.catalogs().contains(zone.origin())) {
        catalogs.add(catalog(zone, source));
      } else if (!zone.isCatalog() && isMissing(zone, source)) {
        bySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(zone);
      }
    }
    var steps = new ArrayList<Step>();
    bySource.forEach((source, theirs) -> steps.add(step(source, theirs)));
    steps.addAll(catalogs);
    return steps;
  }

  private Source source(LegacyZone zone) {
    if (zone.primaries().isEmpty()) {
      var key = access.keyFor(zone).orElse(access.key());
      return new Source(List.of(old.orElseThrow().address()), key, Optional.empty());
    }
    var peers = zone.primaries();
    remarks.add(
        zone.place(),
        "zones of other primaries need these to let the nodes have them, too, and to tell them of"
            + " changes: swarmctl zone show ZONE --peer bind (or knot, nsd, pdns) prints what to add"
            + " there");
    if (!peers.stream().allMatch(peer -> Source.isLike(peers.getFirst(), peer))) {
      remarks.add(
          zone.place(),
          "primaries of one zone have one key here: those with another than the first are left out");
    }
    return Source.of(peers);
  }

  private boolean isMissing(LegacyZone zone, Source source) throws InterruptedException {
    var there = now.zones().get(zone.origin());
    if (there == null) {
      return !SwarmNow.isExpected(session, zone.origin());
    }
    if (!there.getPrimariesList().containsAll(source.addresses())) {
      remarks.add(
          zone.place(),
          "zones that are here already stay as they are; to have one from elsewhere:"
              + " swarmctl zone follow ZONE --from ADDRESS");
    }
    return false;
  }

  private static Step step(Source source, List<LegacyZone> zones) {
    var names = zones.stream().map(LegacyZone::origin).toList();
    var tasks =
        names.stream()
            .map(name ->
                new Step.Task(
                    name,
                    admin -> {
                      admin.followPrimaries(source.request(name));
                      return "";
                    }))
            .toList();
    return new Step("get from " + source.text() + ": " + Names.list(names), tasks);
  }

  private static Step catalog(LegacyZone zone, Source source) {
    var request =
        FollowCatalogRequest.newBuilder()
            .setSource(
                FollowPrimariesRequest.newBuilder(source.request(zone.origin()))
                    .setMustBeNew(false))
            .build();
    return Step.of(
        "get all zones that the catalog " + zone.origin() + " lists, from " + source.text(),
        admin -> {
          admin.followCatalog(request);
          return "";
        });
  }

  /// Zones that the old server must still let nodes have, or tell them of.
  List<String> closed(List<LegacyZone> zones) {
    return zones.stream()
        .filter(zone -> zone.primaries().isEmpty())
        .filter(zone -> access.keyFor(zone).isEmpty() || !access.isTold(zone))
        .map(LegacyZone::origin)
        .toList();
  }
}
