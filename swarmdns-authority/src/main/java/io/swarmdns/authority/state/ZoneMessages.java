package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.proto.RRsetChanges;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneState;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Refusal;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneDigest;
import io.swarmdns.zone.store.ZoneResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Converts between the zone store's types and protobuf messages. The methods are safe for
/// untrusted messages: an invalid message causes an [IllegalArgumentException] that describes the
/// problem.
public final class ZoneMessages {

  private static final int RDATA_LENGTH_MAX = 65_535;

  private ZoneMessages() {}

  public static ByteString name(DomainName name) {
    return UnsafeByteOperations.unsafeWrap(name.wire());
  }

  public static DomainName name(ByteString wire) {
    return DomainName.ofWire(wire.toByteArray(), 0, wire.size());
  }

  public static ByteString zone(ZoneId zone) {
    return UnsafeByteOperations.unsafeWrap(zone.encode());
  }

  public static ZoneId zone(ByteString encoded) {
    return ZoneId.decode(encoded.toByteArray());
  }

  public static ZoneState state(VersionStamp stamp) {
    return ZoneState.newBuilder()
        .setSerial(stamp.serial())
        .setDigest(UnsafeByteOperations.unsafeWrap(stamp.digest().bytes()))
        .build();
  }

  public static VersionStamp stamp(ZoneState state) {
    return new VersionStamp(state.getSerial(), ZoneDigest.of(state.getDigest().toByteArray()));
  }

  /// Converts the result of a zone change to a protobuf message. If the whole zone was created or
  /// replaced, the message does not include the zone's content.
  public static io.swarmdns.proto.ZoneResult.Builder message(ZoneResult result) {
    var message = io.swarmdns.proto.ZoneResult.newBuilder().setOrigin(zone(result.zone()));
    var predecessor = result.predecessor();
    if (predecessor != null) {
      message.setBefore(state(predecessor));
    }
    var successor = result.successor();
    if (successor != null) {
      message.setAfter(state(successor));
    }
    if (result instanceof ZoneResult.Edited edited) {
      message.setChanges(message(edited.changes()));
    }
    return message;
  }

  public static RRsetChanges message(List<RRsetChange> changes) {
    var message = RRsetChanges.newBuilder();
    changes.forEach(change -> message.addChanges(message(change)));
    return message.build();
  }

  public static io.swarmdns.proto.RRsetChange message(RRsetChange change) {
    var message =
        io.swarmdns.proto.RRsetChange.newBuilder()
            .setOwner(name(change.owner()))
            .setType(change.type())
            .setByUpdate(change.byUpdate());
    var before = change.before();
    if (before != null) {
      message.setBefore(message(before));
    }
    var after = change.after();
    if (after != null) {
      message.setAfter(message(after));
    }
    return message.build();
  }

  private static io.swarmdns.proto.RRsetData message(RRsetData data) {
    var message = io.swarmdns.proto.RRsetData.newBuilder().setTtlSeconds(data.ttlSeconds());
    data.records().forEach(rdata -> message.addRecords(UnsafeByteOperations.unsafeWrap(rdata)));
    return message.build();
  }

  /// Converts a protobuf message to the result of an incremental zone edit.
  static ZoneResult.Edited edited(io.swarmdns.proto.ZoneResult message) {
    if (!message.hasBefore() || !message.hasAfter()) {
      throw new IllegalArgumentException(
          "the edit lacks the zone's state before or after the change");
    }
    return new ZoneResult.Edited(
        zone(message.getOrigin()),
        stamp(message.getBefore()),
        stamp(message.getAfter()),
        changes(message.getChanges().getChangesList()));
  }

  /// Converts RRset changes from protobuf messages to the zone store's type.
  public static List<RRsetChange> changes(List<io.swarmdns.proto.RRsetChange> messages) {
    var changes = new ArrayList<RRsetChange>(messages.size());
    for (var message : messages) {
      if (message.getType() < 0
          || (message.getType() > 0xffff && !NoteKind.isNote(message.getType()))) {
        throw new IllegalArgumentException("record type " + message.getType() + " is out of range");
      }
      changes.add(
          new RRsetChange(
              name(message.getOwner()),
              message.getType(),
              message.hasBefore() ? data(message.getBefore()) : null,
              message.hasAfter() ? data(message.getAfter()) : null,
              message.getByUpdate()));
    }
    return changes;
  }

  private static RRsetData data(io.swarmdns.proto.RRsetData message) {
    if (message.getTtlSeconds() < 0) {
      throw new IllegalArgumentException("a TTL exceeds the maximum of 2147483647");
    }
    if (message.getRecordsCount() == 0) {
      throw new IllegalArgumentException("an RRset has no records");
    }
    var records = new ArrayList<byte[]>(message.getRecordsCount());
    for (var rdata : message.getRecordsList()) {
      if (rdata.size() > RDATA_LENGTH_MAX) {
        throw new IllegalArgumentException(
            "a record has "
                + rdata.size()
                + " bytes of data, but the limit is "
                + RDATA_LENGTH_MAX);
      }
      records.add(rdata.toByteArray());
    }
    return new RRsetData(message.getTtlSeconds(), records);
  }

  /// Converts a rejection by the zone store to the message that the client receives.
  public static Refused refused(Refusal refusal) {
    var kind =
        switch (refusal.kind()) {
          case NO_SUCH_ZONE -> Refused.Kind.NO_SUCH_ZONE;
          case ZONE_EXISTS -> Refused.Kind.ZONE_EXISTS;
          case PRECONDITION -> Refused.Kind.PRECONDITION;
          case SERIAL -> Refused.Kind.SERIAL;
          case MALFORMED -> Refused.Kind.MALFORMED;
          case INVALID -> Refused.Kind.INVALID;
          case BUSY -> Refused.Kind.OVERLOADED;
          case PREDECESSOR, SUCCESSOR -> Refused.Kind.STALE;
        };
    var refused = Refused.newBuilder().setKind(kind).setOrigin(refusal.zone().toString());
    refusal.errors().forEach(error -> refused.addProblems(FindingMessages.of(error)));
    return refused.setRcode(refusal.rcode()).build();
  }

  public static Refused refused(Refused.Kind kind, ZoneId zone, EditError error) {
    return Refused.newBuilder()
        .setKind(kind)
        .setOrigin(zone.toString())
        .addProblems(FindingMessages.of(error))
        .build();
  }

  public static Refused refused(Refused.Kind kind, Optional<ZoneId> zone, String problem) {
    return refused(kind, zone.map(ZoneId::toString).orElse(""), problem, "");
  }

  /// Builds a rejection with one problem.
  ///
  /// @param zone the zone's name; empty if the rejection does not concern a single zone
  /// @param advice how to resolve the problem; can be empty
  public static Refused refused(Refused.Kind kind, String zone, String problem, String advice) {
    return Refused.newBuilder()
        .setKind(kind)
        .setOrigin(zone)
        .addProblems(TextProblem.newBuilder().setMessage(problem).setAdvice(advice))
        .build();
  }

  /// Returns the rejection of a request that has met a move of its zone.
  public static Refused moving(ZoneId zone) {
    return refused(
        Refused.Kind.MOVING,
        zone.toString(),
        "the zone is being moved to another placement group",
        "retry in a moment");
  }
}
