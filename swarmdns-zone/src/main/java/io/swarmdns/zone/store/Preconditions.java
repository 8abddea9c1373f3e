package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.store.Refusal.Kind;
import io.swarmdns.zone.text.RecordTypes;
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

  private @Nullable String error(Precondition precondition, ZoneVersion version) {
    return switch (precondition) {
      case Precondition.SerialIs(var zone, int serial) ->
          version.serial() == serial
              ? null
              : "zone "
                  + zone.origin()
                  + " has serial "
                  + Integer.toUnsignedString(version.serial())
                  + ", but serial "
                  + Integer.toUnsignedString(serial)
                  + " was expected";
      case Precondition.ZoneExists _ -> null;
      case Precondition.ZoneAbsent(var zone) -> "zone " + zone.origin() + " already exists";
      case Precondition.RRsetExists(var _, var owner, int type) ->
          data(version, owner, type) != null ? null : text(owner, type) + " does not exist";
      case Precondition.RRsetAbsent(var _, var owner, int type) ->
          data(version, owner, type) == null ? null : text(owner, type) + " already exists";
      case Precondition.RRsetEquals equals -> equalsError(equals, version);
      case Precondition.NameExists(var _, var owner) ->
          isInUse(version, owner) ? null : owner + " does not exist";
      case Precondition.NameAbsent(var _, var owner) ->
          isInUse(version, owner) ? owner + " already exists" : null;
    };
  }

  private @Nullable String equalsError(Precondition.RRsetEquals wanted, ZoneVersion version) {
    var text = text(wanted.owner(), wanted.type());
    var data = data(version, wanted.owner(), wanted.type());
    if (data == null) {
      return text + " does not exist";
    }
    var records = RRsetData.of(wanted.type(), data.ttlSeconds(), wanted.records());
    if (!data.isSame(wanted.type(), records)) {
      return text + " does not have the expected records";
    }
    return wanted.ttlSeconds() == Precondition.RRsetEquals.ANY_TTL
            || wanted.ttlSeconds() == data.ttlSeconds()
        ? null
        : text
            + " has TTL "
            + data.ttlSeconds()
            + ", but TTL "
            + wanted.ttlSeconds()
            + " was expected";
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

  private static String text(DomainName owner, int type) {
    return owner + " " + RecordTypes.name(type);
  }
}
