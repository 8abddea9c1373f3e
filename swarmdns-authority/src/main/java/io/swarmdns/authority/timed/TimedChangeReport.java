package io.swarmdns.authority.timed;

import io.swarmdns.authority.timed.TimedChange.Step;
import io.swarmdns.proto.DiffEntry;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.proto.TimedChangeInfo.State;
import io.swarmdns.proto.TimetableEntry;
import io.swarmdns.proto.TimetableEntry.Event;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Describes a timed change for clients.
public record TimedChangeReport(ZoneId zone, TimedChange change) {

  public TimedChangeInfo.Builder info() {
    var header = change.header();
    var info =
        TimedChangeInfo.newBuilder()
            .setOrigin(zone.toString())
            .setId(change.id())
            .setState(state())
            .setStarted(change.isStarted())
            .setSummary(change.summary())
            .setAuthor(header.getAuthor())
            .setComment(header.getComment())
            .setProblem(header.getStopReason());
    for (var rrset : change.rrsets()) {
      info.addRrsetsBuilder()
          .setOwner(rrset.owner().toString())
          .setType(RecordTypes.name(rrset.type()));
      addRecords(info, '-', rrset, rrset.before());
      addRecords(info, '+', rrset, rrset.after());
    }
    return change.isStopped() ? info : info.addAllTimetable(timetable());
  }

  private State state() {
    if (change.isStopped()) {
      return State.STOPPED;
    }
    return switch (change.nextStep()) {
      case LOWER_TTL, SWITCH -> State.SCHEDULED;
      case REVERT -> State.TEMPORARY;
      case RESTORE_TTL -> State.SWITCHED;
    };
  }

  private static void addRecords(
      TimedChangeInfo.Builder info, char sign, TimedRRset rrset, @Nullable RRsetData data) {
    if (data == null) {
      return;
    }
    for (byte[] record : data.records()) {
      var entry =
          DiffEntry.newBuilder()
              .setKind(DiffEntry.Kind.RECORD)
              .setSign(String.valueOf(sign))
              .setOwner(rrset.owner().toString())
              .setType(RecordTypes.name(rrset.type()))
              .setTtlSeconds(data.ttlSeconds())
              .setData(RdataText.of(rrset.type(), record));
      info.addEntries(entry)
          .addLines(
              "%c%s %d IN %s %s"
                  .formatted(
                      sign, rrset.owner(), data.ttlSeconds(), entry.getType(), entry.getData()));
    }
  }

  private List<TimetableEntry> timetable() {
    var entries = new ArrayList<TimetableEntry>();
    var stage = Optional.of(change);
    while (stage.isPresent()) {
      entries.add(entry(stage.get().nextStep()));
      stage = stage.get().advanced();
    }
    long cachedMillis = change.header().getCachedUntilMillis();
    if (!change.isTemporary() || cachedMillis < change.dueMillis(Step.REVERT)) {
      entries.add(entry(Event.OLD_ANSWERS_EXPIRE, cachedMillis, expiry()));
    }
    entries.sort(Comparator.comparingLong(TimetableEntry::getTimeMillis));
    return entries;
  }

  /// Resolvers also cache the NS records of the delegation, which belong to the parent zone.
  private String expiry() {
    boolean changesApexServers =
        change.rrsets().stream()
            .anyMatch(it -> it.type() == RrType.NS && it.owner().equals(zone.origin()));
    return changesApexServers
        ? "the last old answer of this zone expires from caches; the TTL of the delegation in the parent zone is unknown"
        : "the last old answer expires from caches";
  }

  private TimetableEntry entry(Step step) {
    long millis = change.dueMillis(step);
    return switch (step) {
      case LOWER_TTL ->
          entry(
              Event.LOWER_TTL,
              millis,
              "the TTL is lowered to " + change.header().getLowerTtlSeconds() + " s");
      case SWITCH -> entry(Event.SWITCH, millis, "the records are switched");
      case REVERT -> entry(Event.REVERT, millis, "the change is reverted, unless it is confirmed");
      case RESTORE_TTL -> entry(Event.RESTORE_TTL, millis, "the TTL is restored");
    };
  }

  private static TimetableEntry entry(Event event, long millis, String text) {
    return TimetableEntry.newBuilder().setEvent(event).setTimeMillis(millis).setText(text).build();
  }
}
