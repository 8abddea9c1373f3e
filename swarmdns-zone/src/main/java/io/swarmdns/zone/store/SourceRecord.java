package io.swarmdns.zone.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.LuaScript;
import io.swarmdns.zone.steer.SteeringPlan;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The POOL, STEER, ALIAS or LUA RRset of a name. A source record is stored as a note and is never
/// served. The name's A, AAAA and CNAME records are derived from it ([Derivation]).
///
/// @param reach `PUBLIC_ONLY` if the record's author had a credential limited to certain zones
public record SourceRecord(DomainName owner, int type, RRsetData data, Reach reach) {
  /// The types of source records.
  public static final List<Integer> TYPES =
      List.of(RrType.POOL, RrType.STEER, RrType.ALIAS, RrType.LUA);

  /// The record types that can be derived from a source record.
  public static final List<Integer> DERIVED_TYPES = List.of(RrType.A, RrType.CNAME, RrType.AAAA);

  /// The content of a [NoteKind#RESTRICTED] note.
  public static final RRsetData RESTRICTED = new RRsetData(0, List.of(new byte[] {1}));

  /// The reason why a zone that is signed by another server cannot have source records.
  public static final String SIGNED_EXTERNALLY =
      "a zone that is signed externally cannot have POOL, STEER, ALIAS or LUA records, because the"
          + " cluster could not sign their answers (import the zone without signatures, and sign it"
          + " with swarmctl zone sign)";

  /// Finds the source record among the notes of a name.
  static Optional<SourceRecord> of(DomainName owner, Map<Integer, RRsetData> notes) {
    for (int type : TYPES) {
      var data = notes.get(type);
      if (data != null) {
        boolean isRestricted = notes.containsKey(NoteKind.RESTRICTED.on(type));
        return Optional.of(
            new SourceRecord(owner, type, data, isRestricted ? Reach.PUBLIC_ONLY : Reach.ANY));
      }
    }
    return Optional.empty();
  }

  public static Optional<SourceRecord> at(ZoneVersion zone, DomainName owner) {
    return of(owner, zone.notes().at(owner));
  }

  /// Returns the zone's source records in canonical order. Reads only the zone's notes.
  public static List<SourceRecord> in(ZoneVersion zone) {
    var sources = new ArrayList<SourceRecord>();
    zone.notes().byOwner().forEach((owner, notes) -> of(owner, notes).ifPresent(sources::add));
    return sources;
  }

  /// Like [#in], but without the records that an overlay inherits together with their derived data.
  public static List<SourceRecord> ownIn(ZoneVersion zone) {
    return in(zone).stream()
        .filter(source -> Ownership.of(zone, source.owner(), source.type()) != Ownership.BASE_ZONE)
        .toList();
  }

  public static boolean anyIn(ZoneVersion zone) {
    for (var name : zone.notes().byOwner().entrySet()) {
      if (of(name.getKey(), name.getValue()).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /// Returns the source records at or below a name. Their names have no nodes until their records
  /// are derived.
  public static Stream<SourceRecord> atOrBelow(ZoneVersion zone, DomainName top) {
    return zone.notes().byOwner().tailMap(top, true).entrySet().stream()
        .takeWhile(each -> each.getKey().isAtOrBelow(top))
        .flatMap(each -> of(each.getKey(), each.getValue()).stream());
  }

  /// Returns whether an RRset or note is maintained by the cluster on behalf of a source record.
  public static boolean isDerived(ZoneVersion zone, DomainName owner, int type) {
    return NoteKind.isDerived(type) || Ownership.of(zone, owner, type) == Ownership.SOURCE_RECORD;
  }

  /// Returns whether the name's records of this type are derived from this record. A LUA record
  /// covers only the type that it names.
  public boolean covers(int recordType) {
    return type == RrType.LUA
        ? data.records().stream().anyMatch(rdata -> RRsetData.covered(rdata) == recordType)
        : DERIVED_TYPES.contains(recordType);
  }

  /// Like [#covers(int)], but an ALIAS record spares the address family of the name's own records.
  boolean covers(int recordType, Map<Integer, RRsetData> notes) {
    return covers(recordType)
        && !(type == RrType.ALIAS && AliasFamilies.isFixed(notes, recordType));
  }

  public int ttlSeconds() {
    return data.ttlSeconds();
  }

  /// Returns the name of the pool or policy in a POOL or STEER record.
  public String name() {
    return strings(data.records().getFirst(), 0);
  }

  /// Returns the target of an ALIAS record.
  public DomainName target() {
    byte[] rdata = data.records().getFirst();
    return DomainName.ofWire(rdata, 0, rdata.length);
  }

  /// Returns the scripts of a LUA RRset, by the record type that each script produces.
  public Map<Integer, String> scripts() {
    var scripts = new TreeMap<Integer, String>();
    data.records().forEach(rdata -> scripts.put(RRsetData.covered(rdata), strings(rdata, 2)));
    return scripts;
  }

  /// Translates the scripts of a LUA record. Other records have none.
  ///
  /// @param notesAt returns the notes in which `include()` finds other LUA records
  /// @throws IllegalArgumentException if a script cannot be translated
  public List<SteeringPlan> luaPlans(
      DomainName origin, Function<DomainName, Map<Integer, RRsetData>> notesAt) {
    // As in PowerDNS, an included name is relative to the zone.
    UnaryOperator<String> includes =
        name -> included(DomainName.parse(name + "." + origin), notesAt);
    return type != RrType.LUA
        ? List.of()
        : scripts().entrySet().stream()
            .filter(script -> script.getKey() != RrType.POWERDNS_LUA)
            .map(script ->
                LuaScript.translate(script.getKey(), script.getValue(), includes).withReach(reach))
            .toList();
  }

  private String included(DomainName name, Function<DomainName, Map<Integer, RRsetData>> notesAt) {
    var other = of(name, notesAt.apply(name)).filter(source -> source.type == RrType.LUA);
    if (reach == Reach.ANY && other.filter(source -> source.reach != Reach.ANY).isPresent()) {
      throw new IllegalArgumentException(
          "a restricted credential wrote the included record at "
              + name
              + "; review that record, and set it again");
    }
    return other
        .map(source -> source.scripts().get(RrType.POWERDNS_LUA))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "include() needs a LUA record of type LUA at " + name + "; add that record first"));
  }

  private static String strings(byte[] rdata, int from) {
    var text = new ByteArrayOutputStream();
    for (int at = from; at < rdata.length; at += 1 + (rdata[at] & 0xff)) {
      text.write(rdata, at + 1, rdata[at] & 0xff);
    }
    return text.toString(UTF_8);
  }
}
