package io.swarmdns.authority.guard;

import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.authority.state.ZoneTargetLookup.Match;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Answers questions from a zone version that need not be published, and follows aliases within the
/// zone. The caller keeps the version alive. Not thread-safe.
final class ZoneAnswers {
  private static final int HOPS_MAX = 16;

  /// The types that can replace a CNAME record. At a name such as `_dmarc`, every type can.
  private static final Set<Integer> HOST_TYPES = Set.of(RrType.A, RrType.AAAA, RrType.PTR);

  final ZoneVersion zone;
  final ZoneTargetLookup names;
  private final OwnerLookup nodes;
  private final NodeRRsets reader;
  private final Predicate<DomainName> isInOtherZone;
  private final Predicate<DomainName> isMissingElsewhere;

  enum Result {
    DATA,
    NODATA,
    NXDOMAIN,
    REFERRAL,
    NO_ZONE
  }

  /// @param chain the RRsets of the answer or the referral
  /// @param end the last name of the CNAME chain
  record Answer(Result result, List<RRsetData> chain, DomainName end) {
    boolean isSame(Answer other) {
      return result == other.result && chain.equals(other.chain);
    }

    /// Returns the last RRset without its TTL.
    RRsetData data() {
      return new RRsetData(0, chain.getLast().records());
    }
  }

  ZoneAnswers(
      ZoneVersion zone,
      NameHash hasher,
      Predicate<DomainName> isInOtherZone,
      Predicate<DomainName> isMissingElsewhere) {
    this.isMissingElsewhere = isMissingElsewhere;
    this.zone = zone;
    this.isInOtherZone = isInOtherZone;
    names = new ZoneTargetLookup(zone, hasher);
    nodes = new OwnerLookup(hasher);
    reader = new NodeRRsets(zone.origin());
  }

  static boolean isUnderscored(DomainName name) {
    var text = name.toString();
    return text.startsWith("_") || text.contains("._");
  }

  /// Returns a name's own RRsets without DNSSEC records. A source record stands in for addresses
  /// that are not derived yet.
  Map<Integer, RRsetData> rrsets(DomainName owner) {
    var rrsets = new TreeMap<Integer, RRsetData>();
    long node = nodes.find(zone, owner);
    if (node != 0) {
      reader.read(node);
      for (int i = 0; i < reader.count(); i++) {
        if (!SigningPlan.isOurs(reader.type(i), node == zone.apex())) {
          rrsets.put(reader.type(i), reader.data(i));
        }
      }
    }
    SourceRecord.at(zone, owner)
        .filter(_ ->
            rrsets.keySet().stream().noneMatch(type -> SourceRecord.isDerived(zone, owner, type)))
        .ifPresent(source ->
            AliasFamilies.TYPES.stream()
                .filter(type -> source.covers(type) || source.covers(RrType.CNAME))
                .forEach(type -> rrsets.putIfAbsent(type, source.data())));
    return rrsets;
  }

  /// Whether an RRset is only the stand-in of [#rrsets].
  boolean isStandIn(DomainName owner, int type) {
    return SourceRecord.isDerived(zone, owner, type) && names.records(owner, type).isEmpty();
  }

  /// Returns the types for which a name has data, including a wildcard's, and glue.
  Set<Integer> types(DomainName name) {
    var match = names.match(name);
    return rrsets(match.answers() ? match.owner() : name).keySet();
  }

  /// Whether the name is below a zone cut, and is one of that delegation's name servers.
  boolean needsGlue(DomainName name) {
    var match = names.match(name);
    return match.kind() == Match.Kind.CUT
        && names.records(match.owner(), RrType.NS).stream()
            .anyMatch(target -> DomainName.ofWire(target, 0, target.length).equals(name));
  }

  /// @param type CNAME stands for the questions that follow the alias
  Answer answer(DomainName question, int type) {
    var chain = new ArrayList<RRsetData>();
    if (Placeholders.isSuspended(zone)) {
      return new Answer(Result.NO_ZONE, chain, question);
    }
    var name = question;
    while (chain.size() < HOPS_MAX) {
      var match = names.match(name);
      var rrsets = rrsets(match.owner());
      var next = names.redirect(name, match);
      // The derived RRset is only the default answer of a source record.
      var source =
          SourceRecord.at(zone, match.owner())
              .filter(_ -> match.answers() && SourceRecord.isDerived(zone, match.owner(), type));
      source.map(SourceRecord::data).ifPresent(chain::add);
      if (next.isPresent()) {
        chain.add(rrsets.get(match.answers() ? RrType.CNAME : RrType.DNAME));
      } else {
        next = source.filter(it -> it.type() == RrType.ALIAS).map(SourceRecord::target);
      }
      if (next.isEmpty()) {
        return new Answer(finish(name, type, match, rrsets, chain), chain, name);
      }
      name = next.get();
      if (!name.isAtOrBelow(zone.origin())
          || isInOtherZone.test(name)
          || names.match(name).kind() == Match.Kind.CUT) {
        return new Answer(
            isMissingElsewhere.test(name) ? Result.NXDOMAIN : Result.DATA, chain, name);
      }
    }
    return new Answer(Result.NODATA, chain, name); // The chain is a loop.
  }

  /// Appends the final RRset to the chain, if there is one.
  private static Result finish(
      DomainName name,
      int type,
      Match match,
      Map<Integer, RRsetData> rrsets,
      List<RRsetData> chain) {
    boolean isParentSide = type == RrType.DS && match.owner().equals(name);
    if (match.kind() == Match.Kind.CUT && !isParentSide) {
      chain.add(rrsets.get(RrType.NS));
      return Result.REFERRAL;
    }
    if (match.kind() == Match.Kind.MISSING || match.kind() == Match.Kind.DNAME) {
      return Result.NXDOMAIN;
    }
    var found =
        rrsets.keySet().stream()
            .filter(each ->
                type == RrType.CNAME
                    ? HOST_TYPES.contains(each) || !chain.isEmpty() || isUnderscored(name)
                    : each == type)
            .findFirst();
    found.map(rrsets::get).ifPresent(chain::add);
    return found.isPresent() ? Result.DATA : Result.NODATA;
  }

  void forEachAtOrBelow(DomainName top, Consumer<DomainName> visitor) {
    if (names.exists(top)) {
      nodes.forEachAtOrBelow(zone, top, visitor);
      // A name has no node while its only records are not derived, as in a copy from another node.
      SourceRecord.atOrBelow(zone, top)
          .map(SourceRecord::owner)
          .filter(owner -> nodes.find(zone, owner) == 0)
          .forEach(visitor);
    }
  }

  /// Whether a name leads to addresses or to a PTR record, as far as this zone shows.
  boolean isHost(DomainName name) {
    return !isUnderscored(name)
        && HOST_TYPES.stream().anyMatch(type -> answer(name, type).result() == Result.DATA);
  }
}
