package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.store.Refusal.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates preconditions against zone versions (RFC 2136 §3.2). Runs under the commit lock.
record Preconditions(OwnerLookup lookup) {

  /// Returns the reason why the precondition fails, or null if it holds.
  ///
  /// @param version the zone's newest version, or null if the zone does not exist
  @Nullable Refusal refusal(Precondition precondition, @Nullable ZoneVersion version) {
    var zone = precondition.zone();
    var origin = zone.origin();
    if (precondition instanceof Precondition.ZoneAbsent) {
      return version == null
          ? null
          : Refusal.of(Kind.PRECONDITION, zone, "zone " + origin + " already exists");
    }
    if (version == null) {
      return Refusal.of(Kind.NO_SUCH_ZONE, zone, "zone " + origin + " does not exist");
    }
    var error = error(precondition, version);
    return error == null
        ? null
        : new Refusal(Kind.PRECONDITION, zone, List.of(error), rcode(precondition));
  }

  private static int rcode(Precondition failed) {
    return switch (failed) {
      case Precondition.NameExists _ -> Rcode.NXDOMAIN;
      case Precondition.NameAbsent _ -> Rcode.YXDOMAIN;
      case Precondition.RRsetExists _, Precondition.RRsetEquals _ -> Rcode.NXRRSET;
      case Precondition.RRsetAbsent _ -> Rcode.YXRRSET;
      case Precondition.SerialIs _, Precondition.ZoneExists _, Precondition.ZoneAbsent _ ->
          Rcode.NOERROR; // these preconditions never come from a DNS UPDATE
    };
  }

  private @Nullable EditError error(Precondition precondition, ZoneVersion version) {
    return switch (precondition) {
      case Precondition.SerialIs(var zone, int serial) ->
          version.serial() == serial
              ? null
              : EditError.ofZone(
                  "zone %s has serial %s, but serial %s was expected"
                      .formatted(
                          zone.origin(),
                          Integer.toUnsignedString(version.serial()),
                          Integer.toUnsignedString(serial)));
      case Precondition.ZoneExists _ -> null;
      case Precondition.ZoneAbsent(var zone) ->
          EditError.ofZone("zone " + zone.origin() + " already exists");
      case Precondition.RRsetExists(var _, var owner, int type) ->
          data(version, owner, type) != null
              ? null
              : EditError.ofRRset(owner, type, " does not exist");
      case Precondition.RRsetAbsent(var _, var owner, int type) ->
          data(version, owner, type) == null
              ? null
              : EditError.ofRRset(owner, type, " already exists");
      case Precondition.RRsetEquals equals -> equalsError(equals, version);
      case Precondition.NameExists(var _, var owner) ->
          isInUse(version, owner) ? null : new EditError(owner, 0, owner + " does not exist", "");
      case Precondition.NameAbsent(var _, var owner) ->
          isInUse(version, owner) ? new EditError(owner, 0, owner + " already exists", "") : null;
    };
  }

  private @Nullable EditError equalsError(Precondition.RRsetEquals wanted, ZoneVersion version) {
    var data = data(version, wanted.owner(), wanted.type());
    if (data == null) {
      return EditError.ofRRset(wanted.owner(), wanted.type(), " does not exist");
    }
    var records = RRsetData.of(wanted.type(), data.ttlSeconds(), wanted.records());
    if (!data.isSame(wanted.type(), records)) {
      return EditError.ofRRset(
          wanted.owner(), wanted.type(), " does not have the expected records");
    }
    return wanted.ttlSeconds() == Precondition.RRsetEquals.ANY_TTL
            || wanted.ttlSeconds() == data.ttlSeconds()
        ? null
        : EditError.ofRRset(
            wanted.owner(),
            wanted.type(),
            " has TTL " + data.ttlSeconds() + ", but TTL " + wanted.ttlSeconds() + " was expected");
  }

  private @Nullable RRsetData data(ZoneVersion version, DomainName owner, int type) {
    var draft = new ZoneDraft(version, lookup, new NodeRRsets(version.origin()));
    return owner.isAtOrBelow(version.origin()) ? draft.get(owner, type) : null;
  }

  private boolean isInUse(ZoneVersion version, DomainName owner) {
    if (!owner.isAtOrBelow(version.origin())) {
      return false;
    }
    long node = lookup.find(version, owner);
    return node != 0 && OwnerNode.rrsetCount(node) > 0;
  }
}
