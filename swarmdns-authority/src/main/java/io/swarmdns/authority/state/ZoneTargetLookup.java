package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Looks up names, such as ALIAS targets, in one zone, following RFC 1034 §4.3.2. The caller must
/// hold a lease on the zone version. Not thread-safe.
public final class ZoneTargetLookup {
  public static final List<Integer> ADDRESS_TYPES = AliasFamilies.TYPES;

  private static final DomainName ASTERISK = DomainName.parse("*.");

  private final ZoneVersion zone;
  private final OwnerLookup nodes;

  public ZoneTargetLookup(ZoneVersion zone, NameHash hasher) {
    this.zone = zone;
    nodes = new OwnerLookup(hasher);
  }

  /// Returns empty if the zone delegates the name to other servers.
  ///
  /// @param name a name at or below the zone's apex
  public Optional<AliasStep> find(DomainName name) {
    if (Placeholders.isSuspended(zone)) {
      return Optional.of(
          new AliasStep.Failed("zone " + zone.origin() + " is suspended, or has no data yet"));
    }
    var match = match(name);
    return switch (match.kind()) {
      case CUT -> Optional.empty();
      case MISSING -> Optional.of(missing(name));
      case EXACT, WILDCARD -> Optional.of(step(match.owner()));
      case DNAME ->
          Optional.of(
              redirect(name, match)
                  .<AliasStep>map(target ->
                      new AliasStep.Redirect(
                          target, Reach.ANY, ttl(match.owner(), RrType.DNAME), Optional.empty()))
                  .orElseGet(() -> missing(name)));
    };
  }

  /// The owner of the records that decide the response for a name.
  public record Match(Kind kind, DomainName owner) {
    public enum Kind {
      EXACT,
      WILDCARD,
      DNAME,
      CUT,
      MISSING
    }

    /// Whether the owner's RRsets are the answers for the name.
    public boolean answers() {
      return kind == Kind.EXACT || kind == Kind.WILDCARD;
    }
  }

  /// Returns the source record that answers a name, which may be a wildcard's.
  public Optional<SourceRecord> source(DomainName name) {
    var match = match(name);
    return match.answers() ? SourceRecord.at(zone, match.owner()) : Optional.empty();
  }

  /// Returns the owner of the records that answer a name: the name itself, a wildcard, or an
  /// ancestor with a DNAME record.
  public Optional<DomainName> owner(DomainName name) {
    return Optional.of(match(name))
        .filter(match -> match.answers() || match.kind() == Match.Kind.DNAME)
        .map(Match::owner);
  }

  /// @param name a name at or below the zone's apex
  public Match match(DomainName name) {
    var encloser = zone.origin();
    var path = name.upwards().takeWhile(each -> each.isAtOrBelow(zone.origin())).toList();
    for (var each : path.reversed().stream().filter(this::exists).toList()) {
      encloser = each;
      long node = nodes.find(zone, each);
      if (node != 0 && OwnerNode.has(node, OwnerNode.CUT)) {
        return new Match(Match.Kind.CUT, each);
      }
      if (node != 0 && OwnerNode.rrset(node, RrType.DNAME) != 0 && !each.equals(name)) {
        return new Match(Match.Kind.DNAME, each);
      }
    }
    if (encloser.equals(name)) {
      return new Match(Match.Kind.EXACT, name);
    }
    return substitute(ASTERISK, DomainName.ROOT, encloser)
        .filter(this::exists)
        .map(wildcard -> new Match(Match.Kind.WILDCARD, wildcard))
        .orElse(new Match(Match.Kind.MISSING, name));
  }

  /// Returns the name to which a CNAME or DNAME record redirects a matched name.
  public Optional<DomainName> redirect(DomainName name, Match match) {
    return match.kind() == Match.Kind.DNAME
        ? target(match.owner(), RrType.DNAME)
            .flatMap(target -> substitute(name, match.owner(), target))
        : target(match.owner(), RrType.CNAME).filter(_ -> match.answers());
  }

  private AliasStep missing(DomainName name) {
    return new AliasStep.Failed(name + " does not exist in zone " + zone.origin(), true);
  }

  /// A name with an unresolved ALIAS record has no node yet, and its parents may have none.
  public boolean exists(DomainName name) {
    long node = nodes.find(zone, name);
    return (node != 0 && !OwnerNode.has(node, OwnerNode.NSEC3_ONLY))
        || zone.notes().byOwner().tailMap(name, true).keySet().stream()
            .takeWhile(owner -> owner.isAtOrBelow(name))
            .anyMatch(this::awaitsDerivedRecords);
  }

  /// An overlay can delete the fixed addresses beside an inherited ALIAS record. If the other
  /// family has no addresses either, the name has no records to wait for.
  private boolean awaitsDerivedRecords(DomainName owner) {
    return SourceRecord.at(zone, owner).isPresent()
        && !(zone.notes().at(owner).containsKey(AliasFamilies.FIXED)
            && AliasFamilies.unresolved(zone, owner, nodes).isEmpty());
  }

  /// Replaces the suffix of a name (RFC 6672 §2.2). Returns empty if the result is too long.
  private static Optional<DomainName> substitute(
      DomainName name, DomainName suffix, DomainName replacement) {
    int kept = name.wireLength() - suffix.wireLength();
    int length = kept + replacement.wireLength();
    byte[] wire =
        ByteBuffer.allocate(length).put(name.wire(), 0, kept).put(replacement.wire()).array();
    return length > DomainName.LENGTH_MAX
        ? Optional.empty()
        : Optional.of(DomainName.ofWire(wire, 0, length));
  }

  /// An ALIAS record beside a fixed record ends the chain, because the two families have different
  /// sources.
  private AliasStep step(DomainName owner) {
    var notes = zone.notes().at(owner);
    var hosts = Optional.ofNullable(SteeredRRset.read(notes, RrType.CNAME)).map(SteeredRRset::plan);
    return SourceRecord.at(zone, owner)
        .filter(source -> source.type() == RrType.ALIAS && !notes.containsKey(AliasFamilies.FIXED))
        .<AliasStep>map(alias ->
            new AliasStep.Redirect(
                alias.target(), alias.reach(), alias.ttlSeconds(), Optional.empty()))
        .or(() ->
            target(owner, RrType.CNAME)
                .map(to -> new AliasStep.Redirect(to, Reach.ANY, ttl(owner, RrType.CNAME), hosts)))
        .orElseGet(() -> found(owner));
  }

  private int ttl(DomainName owner, int type) {
    long node = nodes.find(zone, owner);
    long rrset = node == 0 ? 0 : OwnerNode.rrset(node, type);
    return rrset == 0 ? AliasStep.NO_TTL : RRset.ttl(rrset);
  }

  private AliasStep found(DomainName owner) {
    var addresses = new HashSet<ByteString>();
    var plans = new ArrayList<SteeringPlan>();
    for (int type : ADDRESS_TYPES) {
      var steered = SteeredRRset.read(zone.notes().at(owner), type);
      if (steered == null) {
        records(owner, type).forEach(rdata -> addresses.add(ByteString.copyFrom(rdata)));
      } else {
        plans.add(steered.plan());
      }
    }
    return new AliasStep.Found(addresses, plans)
        .withTtl(Math.min(ttl(owner, RrType.A), ttl(owner, RrType.AAAA)));
  }

  private Optional<DomainName> target(DomainName owner, int type) {
    return records(owner, type).stream()
        .findFirst()
        .map(rdata -> DomainName.ofWire(rdata, 0, rdata.length));
  }

  /// Returns the RDATA of an RRset; empty if the RRset does not exist.
  public List<byte[]> records(DomainName owner, int type) {
    long node = nodes.find(zone, owner);
    if (node == 0 || OwnerNode.rrset(node, type) == 0) {
      return List.of();
    }
    var rrsets = new NodeRRsets(zone.origin());
    rrsets.read(node);
    var rrset = rrsets.ofType(type);
    return rrset == null ? List.of() : rrset.records();
  }
}
