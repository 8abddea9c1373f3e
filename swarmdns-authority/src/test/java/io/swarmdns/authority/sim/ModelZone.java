package io.swarmdns.authority.sim;

import com.google.protobuf.ByteString;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// An immutable model of a zone in plain collections, for comparison with the zone store.
///
/// @param rrsets all RRsets except the SOA
/// @param updated the RRsets that were last written by a dynamic update
record ModelZone(int serial, SortedMap<Key, RRset> rrsets, SortedSet<Key> updated) {
  static final int TTL_SECONDS = 300;

  private static final Comparator<ByteString> BYTES =
      ByteString.unsignedLexicographicalComparator();

  record Key(DomainName owner, int type) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      int byOwner = owner.compareTo(other.owner);
      return byOwner != 0 ? byOwner : Integer.compare(type, other.type);
    }
  }

  record RRset(int ttlSeconds, SortedSet<ByteString> records) {
    static RRset of(int ttlSeconds, Collection<byte[]> records) {
      var sorted = new TreeSet<>(BYTES);
      records.forEach(record -> sorted.add(ByteString.copyFrom(record)));
      return new RRset(ttlSeconds, sorted);
    }
  }

  /// Creates a zone without RRsets from dynamic updates.
  ModelZone(int serial, SortedMap<Key, RRset> rrsets) {
    this(serial, rrsets, new TreeSet<>());
  }

  ModelZone {
    rrsets = Collections.unmodifiableSortedMap(new TreeMap<>(rrsets));
    updated = Collections.unmodifiableSortedSet(new TreeSet<>(updated));
  }

  /// Creates a minimal zone, with only SOA and NS records.
  static ModelZone of(DomainName origin, int serial) {
    var rrsets = new TreeMap<Key, RRset>();
    rrsets.put(
        new Key(origin, RrType.NS),
        RRset.of(TTL_SECONDS, List.of(DomainName.parse("ns.other.").wire())));
    return new ModelZone(serial, rrsets);
  }

  ModelZone withSerial(int newSerial) {
    return new ModelZone(newSerial, rrsets, updated);
  }

  /// Whether the serial and the records are equal, ignoring which RRsets came from dynamic updates.
  boolean isSame(ModelZone other) {
    return serial == other.serial && rrsets.equals(other.rrsets);
  }

  /// Returns the zone with the given content. The serial increases by one if the content differs.
  ///
  /// @param byUpdate whether a dynamic update makes the change
  ModelZone withContent(SortedMap<Key, RRset> next, boolean byUpdate) {
    if (next.equals(rrsets)) {
      return this;
    }
    var owned = new TreeSet<>(updated);
    var all = new TreeSet<>(rrsets.keySet());
    all.addAll(next.keySet());
    for (var key : all) {
      var after = next.get(key);
      if (!Objects.equals(rrsets.get(key), after)) {
        owned.remove(key);
        if (byUpdate && after != null) {
          owned.add(key);
        }
      }
    }
    return new ModelZone(serial + 1, next, owned);
  }

  /// Applies a client's operations. A write changes the owner of an RRset even if the data stays
  /// the same, but a new TTL alone does not.
  ModelZone edited(DomainName origin, List<EditOperation> operations, boolean byUpdate) {
    var next = withContent(after(origin, operations), byUpdate);
    var owned = new TreeSet<>(next.updated);
    for (var operation : operations) {
      int type =
          switch (operation) {
            case EditOperation.SetRRset set -> set.type();
            case EditOperation.AddRecords add -> add.type();
            default -> RrType.ANY;
          };
      var key = new Key(operation.owner(), type);
      owned.remove(key);
      if (byUpdate && next.rrsets.containsKey(key)) {
        owned.add(key);
      }
    }
    updated.stream().filter(key -> differsOnlyInTtl(key, next)).forEach(owned::add);
    return owned.equals(next.updated) ? next : new ModelZone(serial + 1, next.rrsets, owned);
  }

  /// Returns the RRsets that result from applying the operations.
  SortedMap<Key, RRset> after(DomainName origin, List<EditOperation> operations) {
    var next = new TreeMap<>(rrsets);
    for (var operation : operations) {
      switch (operation) {
        case EditOperation.SetRRset(var owner, int type, int ttl, var records) ->
            next.put(new Key(owner, type), RRset.of(ttl, records));
        case EditOperation.AddRecords(var owner, int type, int ttl, var records) ->
            next.merge(
                new Key(owner, type),
                RRset.of(ttl, records),
                (old, added) -> {
                  added.records().addAll(old.records());
                  return added;
                });
        case EditOperation.RemoveRecords(var owner, int type, var records) ->
            next.computeIfPresent(
                new Key(owner, type),
                (_, old) -> {
                  var left = new TreeSet<>(old.records());
                  records.forEach(record -> left.remove(ByteString.copyFrom(record)));
                  return left.isEmpty() ? null : new RRset(old.ttlSeconds(), left);
                });
        case EditOperation.DeleteRRset(var owner, int type) -> next.remove(new Key(owner, type));
        case EditOperation.Derive _ -> throw new AssertionError("the model has no derived data");
        case EditOperation.DeleteName(var owner) ->
            next.keySet()
                .removeIf(key ->
                    key.owner().equals(owner)
                        && !(owner.equals(origin) && key.type() == RrType.NS));
      }
    }
    return next;
  }

  /// Builds a [ZoneVersion] with this content.
  ZoneVersion build(DomainName origin, NameHash hasher) {
    try (var builder = new ZoneBuilder(ZoneId.of(origin), hasher)) {
      add(builder, origin, RrType.SOA, TTL_SECONDS, soa());
      rrsets.forEach((key, rrset) ->
          rrset
              .records()
              .forEach(record ->
                  add(builder, key.owner(), key.type(), rrset.ttlSeconds(), record.toByteArray())));
      return builder.build();
    }
  }

  private byte[] soa() {
    byte[] rdata = new byte[2 + 20];
    for (int i = 0; i < 4; i++) {
      rdata[2 + i] = (byte) (serial >>> (24 - 8 * i));
    }
    return rdata;
  }

  private static void add(
      ZoneBuilder builder, DomainName owner, int type, int ttlSeconds, byte[] rdata) {
    byte[] wire = owner.wire();
    builder.record(wire, wire.length, type, ttlSeconds, rdata, 0, rdata.length, 1);
  }

  private boolean differsOnlyInTtl(Key key, ModelZone other) {
    var mine = rrsets.get(key);
    var theirs = other.rrsets.get(key);
    return mine != null
        && theirs != null
        && mine.records().equals(theirs.records())
        && !mine.equals(theirs);
  }

  /// Creates the model of a stored zone version.
  static ModelZone read(ZoneVersion version) {
    var rrsets = new TreeMap<Key, RRset>();
    var reader = new NodeRRsets(version.origin());
    var nodes = version.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      reader.read(node);
      var owner = DomainName.ofWire(reader.owner(), 0, reader.ownerLength());
      for (int i = 0; i < reader.count(); i++) {
        if (reader.type(i) != RrType.SOA) {
          var data = reader.data(i);
          rrsets.put(new Key(owner, reader.type(i)), RRset.of(data.ttlSeconds(), data.records()));
        }
      }
    }
    var updated = new TreeSet<Key>();
    version.updated().all().forEach(key -> updated.add(new Key(key.owner(), key.type())));
    return new ModelZone(version.serial(), rrsets, updated);
  }
}
