package io.swarmdns.admin.acme;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.proto.ManagedCertificate.Challenge;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.TlsCertificateRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// Finds the zones and owners at which a CA queries the challenges of a request. Blocks.
record ChallengeLocator(ClusterRecords records, TlsCertificateRequest request) {
  private static final int HOPS_MAX = 8;

  /// Checks that the challenges can be answered, and that the request publishes no private name by
  /// accident.
  void check() {
    for (var name : request.getNamesList()) {
      var host = name.replace("*.", "");
      if (!request.getAllowPrivate() && isPrivate(DomainName.parse(host + "."))) {
        throw Arguments.invalid(
            name
                + " belongs to a private zone or a view, but CAs publish the names of all certificates; to accept that, add --allow-private");
      }
      var _ = locate(host, _ -> {});
    }
  }

  private boolean isPrivate(DomainName host) {
    var context = records.context();
    boolean hasViews =
        context.clusterSettings().views().stream()
            .anyMatch(view ->
                host.upwards()
                    .anyMatch(
                        origin -> context.locator().isKnown(new ZoneId(origin, view.getName()))));
    return records.isInternal(host)
        || (hasViews
            && records
                .publicZone(host)
                .filter(zone -> !records.at(zone, host).isEmpty())
                .isEmpty());
  }

  /// Returns at least one location, without a digest. The view of an internal CA is unknown, so
  /// `allow_private` adds all views.
  ///
  /// @param obstacles receives the reasons why some clients will not find the challenge
  List<Challenge> locate(String host, Consumer<String> obstacles) {
    var found = new ArrayList<Challenge>();
    var errors = new LinkedHashSet<String>();
    for (var view : views()) {
      try {
        var location = follow(host, view);
        if (!found.contains(location) && !isInherited(location, found)) {
          found.add(location);
        }
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
          throw e;
        }
        errors.add(String.valueOf(e.getStatus().getDescription()));
      }
    }
    if (found.isEmpty()) {
      throw Arguments.invalid(String.join("; ", errors));
    }
    errors.forEach(obstacles);
    return found;
  }

  /// Returns the lookups of the closest zone: for public clients, for the default view, and for
  /// each other view.
  private List<Function<DomainName, Optional<ZoneId>>> views() {
    var lookups = new ArrayList<Function<DomainName, Optional<ZoneId>>>();
    lookups.add(records::publicZone);
    if (request.getAllowPrivate()) {
      lookups.add(records.context().locator()::zoneOf);
      for (var view : records.context().clusterSettings().views()) {
        lookups.add(name -> records.zoneInView(view.getName(), name));
      }
    }
    return lookups;
  }

  private Challenge follow(String host, Function<DomainName, Optional<ZoneId>> view) {
    var name = DomainName.parse("_acme-challenge." + host + ".");
    for (int hops = 0; hops < HOPS_MAX; hops++) {
      var owner = name;
      var zone =
          view.apply(owner)
              .filter(it -> records.lookUp(it, owner) != Kind.DELEGATED)
              .orElseThrow(() -> unanswered(owner));
      var alias = records.at(zone, owner).get("CNAME");
      if (alias == null) {
        requireWritable(zone, owner);
        return Challenge.newBuilder().setZone(zone.toString()).setOwner(owner.toString()).build();
      }
      name = DomainName.parse(alias.getFirst());
    }
    throw Arguments.invalid("the CNAME records of _acme-challenge." + host + " form a loop");
  }

  private StatusRuntimeException unanswered(DomainName owner) {
    boolean isPublic =
        records
            .publicZone(owner)
            .filter(zone -> records.lookUp(zone, owner) != Kind.DELEGATED)
            .isPresent();
    return Arguments.invalid(
        (isPublic ? "in some views, no zone" : "no public zone")
            + " of this cluster answers for "
            + owner);
  }

  /// Whether the location is in an overlay that gets the challenge from its base zone.
  private boolean isInherited(Challenge location, List<Challenge> others) {
    var zone = ZoneId.parse(location.getZone());
    var base = ZoneId.of(zone.origin());
    var owner = DomainName.parse(location.getOwner());
    return others.contains(location.toBuilder().setZone(base.toString()).build())
        && records.info(zone).getOverlay()
        && records.at(zone, owner).equals(records.at(base, owner));
  }

  private void requireWritable(ZoneId zone, DomainName owner) {
    var info = records.info(zone);
    if (info.getPrimariesCount() > 0 || !info.getFollowsNode().isEmpty()) {
      throw Arguments.invalid(
          "zone %s comes from a file or a primary server; make %s a CNAME record into a zone that this cluster can change"
              .formatted(zone, owner));
    }
    // RFC 4592 §2.2.2: an empty non-terminal does not match a wildcard.
    for (var host :
        owner.upwards().skip(1).takeWhile(name -> name.isAtOrBelow(zone.origin())).toList()) {
      if (records.at(zone, host).isEmpty()
          && Set.of(Kind.ADDRESS, Kind.CNAME, Kind.ALIAS).contains(records.lookUp(zone, host))) {
        throw Arguments.invalid(
            "the challenge would hide "
                + host
                + " from the wildcard that answers for it; give that name its own records, or request the wildcard");
      }
    }
  }
}
