package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.LuaScript;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Validates source records, for edits and for zone files alike. The messages omit the owner name.
public final class SourceChecks {
  private static final Set<Integer> BESIDE_CNAME = Set.of(RrType.KEY, RrType.RRSIG, RrType.NSEC);

  private static final int HOPS_MAX = 32;

  private SourceChecks() {}

  /// Returns the first problem in the record's own data.
  public static Optional<String> contentError(SourceRecord source) {
    int records = source.data().records().size();
    var name = RecordTypes.name(source.type());
    if (source.type() != RrType.LUA && records > 1) {
      return Optional.of("a name can have only one " + name + " record");
    }
    try {
      if (source.type() == RrType.LUA) {
        if (source.scripts().size() < records) {
          return Optional.of("a name can have only one LUA record for each record type");
        }
        source.scripts().forEach(LuaScript::check);
      } else if (source.type() != RrType.ALIAS) {
        Pool.requireName(source.name());
      }
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of("invalid " + name + " record: " + e.getMessage());
    }
  }

  /// Returns the first conflict with other records at or above the record's name.
  ///
  /// @param rrsetsAt returns the RRsets at a name, including source records, but not derived data
  public static Optional<String> conflict(
      SourceRecord source,
      DomainName origin,
      Function<DomainName, Map<Integer, RRsetData>> rrsetsAt) {
    var record = "the " + RecordTypes.name(source.type()) + " record";
    var types = rrsetsAt.apply(source.owner()).keySet();
    boolean leavesFamily = source.type() == RrType.ALIAS && !types.containsAll(AliasFamilies.TYPES);
    for (int type : types) {
      boolean isOtherSource = RrType.isPseudo(type) && type != source.type();
      if (isOtherSource || type == RrType.CNAME || (source.covers(type) && !leavesFamily)) {
        return Optional.of(
            "%s cannot coexist with %s records at the same name; remove one of the two"
                .formatted(record, RecordTypes.name(type)));
      }
    }
    if (source.type() == RrType.LUA
        && source.covers(RrType.CNAME)
        && (source.data().records().size() > 1 || !allowsCname(types))) {
      return Optional.of("a LUA record of type CNAME cannot coexist with other records");
    }
    for (var name : source.owner().upwards().takeWhile(it -> it.isAtOrBelow(origin)).toList()) {
      var there = rrsetsAt.apply(name).keySet();
      if (there.contains(RrType.NS) && !name.equals(origin)) {
        return Optional.of(
            "%s is at or below the delegation of %s; put it into the child zone"
                .formatted(record, name));
      }
      if (there.contains(RrType.DNAME) && !name.equals(source.owner())) {
        return Optional.of("%s is hidden by the DNAME record at %s".formatted(record, name));
      }
    }
    return source.type() == RrType.ALIAS && isLoop(source, origin, rrsetsAt)
        ? Optional.of("the ALIAS record leads back to its own name; choose another target")
        : Optional.empty();
  }

  /// Follows the ALIAS and CNAME records within the zone. The leader also checks for loops through
  /// other zones.
  private static boolean isLoop(
      SourceRecord alias,
      DomainName origin,
      Function<DomainName, Map<Integer, RRsetData>> rrsetsAt) {
    var name = alias.target();
    for (int hops = 0; hops < HOPS_MAX && name.isAtOrBelow(origin); hops++) {
      if (name.equals(alias.owner())) {
        return true;
      }
      var rrsets = rrsetsAt.apply(name);
      var next = rrsets.getOrDefault(RrType.ALIAS, rrsets.get(RrType.CNAME));
      if (next == null) {
        return false;
      }
      byte[] target = next.records().getFirst();
      name = DomainName.ofWire(target, 0, target.length);
    }
    return false;
  }

  /// Returns whether a name with these types can also have a CNAME record (RFC 2181 §10.1).
  static boolean allowsCname(Collection<Integer> types) {
    return types.stream().allMatch(type -> NoteKind.isNote(type) || BESIDE_CNAME.contains(type));
  }
}
