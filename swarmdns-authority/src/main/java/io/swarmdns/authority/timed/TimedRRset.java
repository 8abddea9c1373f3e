package io.swarmdns.authority.timed;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.StoredTimedChange;
import io.swarmdns.proto.StoredTimedRRset;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.CanonicalRdata;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.text.RecordTypes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The part of a [TimedChange] that concerns one RRset. It either replaces the whole RRset, or is
/// *partial*: it then only adds or only removes its own records, so that several changes and other
/// writers can share the RRset. Null data stands for a missing RRset. Immutable.
///
/// @param stored the note's record, without the header of the change
public record TimedRRset(DomainName owner, int type, StoredTimedRRset stored) {

  public UpdatedRRsets.Key key() {
    return new UpdatedRRsets.Key(owner, type);
  }

  public boolean isPartial() {
    return stored.getPartial();
  }

  /// The former data. In a partial change, it has only the removed records, and may have none.
  public @Nullable RRsetData before() {
    return stored.hasBefore() ? data(stored.getBefore()) : null;
  }

  /// The new data. In a partial change, it has only the added records, and may have none.
  public @Nullable RRsetData after() {
    return stored.hasAfter() ? data(stored.getAfter()) : null;
  }

  /// Whether records of this type give a name its addresses, directly or as an alias.
  public static boolean isHostType(int type) {
    return SourceRecord.DERIVED_TYPES.contains(type) || RrType.isPseudo(type);
  }

  boolean isAddition() {
    return stored.getBefore().getRecordsCount() == 0;
  }

  private static RRsetData data(io.swarmdns.proto.RRsetData message) {
    var records = message.getRecordsList().stream().map(ByteString::toByteArray).toList();
    return new RRsetData(message.getTtlSeconds(), records);
  }

  static io.swarmdns.proto.RRsetData message(int ttlSeconds, List<byte[]> records) {
    var message = io.swarmdns.proto.RRsetData.newBuilder().setTtlSeconds(ttlSeconds);
    records.forEach(record -> message.addRecords(ByteString.copyFrom(record)));
    return message.build();
  }

  byte[] encode(StoredTimedChange header) {
    return stored.toBuilder().setChange(header).build().toByteArray();
  }

  /// Returns the RRset that results if the current one goes from one state of the change to
  /// another. A partial change keeps the records of others, and a TTL that others have set.
  @Nullable RRsetData transition(
      @Nullable RRsetData current, @Nullable RRsetData from, @Nullable RRsetData to) {
    if (!isPartial()) {
      return to;
    }
    var records = new ArrayList<>(without(current, from));
    if (to != null) {
      records.addAll(to.records());
    }
    if (records.isEmpty()) {
      return null;
    }
    if (current == null) {
      return to == null ? null : RRsetData.of(type, to.ttlSeconds(), records);
    }
    if (to != null && from != null && current.ttlSeconds() == from.ttlSeconds()) {
      return RRsetData.of(type, to.ttlSeconds(), records);
    }
    return RRsetData.of(type, current.ttlSeconds(), records);
  }

  /// Returns the records that a partial change adds or removes.
  public RRsetData ownRecords() {
    var records = new ArrayList<>(without(before(), null));
    records.addAll(without(after(), null));
    return new RRsetData(0, records);
  }

  /// Returns this addition as one that has joined an existing RRset, and has left its TTL alone.
  TimedRRset joined(int ttlSeconds) {
    var next = stored.toBuilder().setBefore(message(ttlSeconds, List.of()));
    next.getAfterBuilder().setTtlSeconds(ttlSeconds);
    return new TimedRRset(owner, type, next.build());
  }

  /// Returns the new records that the former data lacks.
  public RRsetData added() {
    return new RRsetData(0, without(after(), before()));
  }

  /// Returns the records of the data that are among the [#ownRecords].
  public List<byte[]> ownRecordsIn(@Nullable RRsetData data) {
    return without(data, new RRsetData(0, without(data, ownRecords())));
  }

  /// Returns the records of `data` that `other` lacks.
  List<byte[]> without(@Nullable RRsetData data, @Nullable RRsetData other) {
    var excluded = canonical(other);
    return data == null
        ? List.of()
        : data.records().stream().filter(record -> !excluded.contains(canonical(record))).toList();
  }

  /// Whether the two have a record in common.
  public boolean overlap(@Nullable RRsetData one, @Nullable RRsetData other) {
    return one != null && without(one, other).size() < one.records().size();
  }

  boolean isSame(@Nullable RRsetData one, @Nullable RRsetData other) {
    return one == null ? other == null : other != null && one.isSame(type, other);
  }

  private Set<ByteBuffer> canonical(@Nullable RRsetData data) {
    var all = new HashSet<ByteBuffer>();
    if (data != null) {
      data.records().forEach(record -> all.add(canonical(record)));
    }
    return all;
  }

  private ByteBuffer canonical(byte[] record) {
    byte[] folded = record.clone();
    CanonicalRdata.fold(type, folded, 0, folded.length);
    return ByteBuffer.wrap(folded);
  }

  boolean changesTtl() {
    return stored.hasBefore()
        && stored.hasAfter()
        && stored.getBefore().getTtlSeconds() != stored.getAfter().getTtlSeconds();
  }

  /// Whether two changes of this RRset leave each other's records and TTL alone.
  boolean isCompatible(TimedRRset other) {
    return isPartial()
        && other.isPartial()
        && !(changesTtl() && other.changesTtl())
        && !overlap(before(), other.before())
        && !overlap(before(), other.after())
        && !overlap(after(), other.before())
        && !overlap(after(), other.after());
  }

  @Override
  public String toString() {
    return owner + " " + RecordTypes.name(type);
  }
}
