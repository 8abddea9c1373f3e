package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// A timed change of one RRset.
///
/// @param before with `isPartial`, only the removed records
/// @param after with `isPartial`, only the added records
/// @param endMillis 0 for a permanent change
/// @param joinsRecords whether the switch has added the records to lasting ones
record ModelTimedChange(
    RRsetKey key,
    Data before,
    Data after,
    boolean isPartial,
    long startMillis,
    long endMillis,
    boolean lowersTtl,
    Stage stage,
    boolean isStopped,
    boolean joinsRecords) {

  static final int TTL = 3_600;
  static final int LOW_TTL = 30;
  static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  enum Stage {
    WAITING,
    LOWERED,
    STARTED
  }

  /// The content of an RRset.
  record Data(int ttl, Set<String> records) {
    static final Data NONE = new Data(0, Set.of());

    Data {
      records = new TreeSet<>(records);
      ttl = records.isEmpty() ? 0 : ttl;
    }

    Data withTtl(int next) {
      return new Data(next, records);
    }

    Data plus(Data other) {
      var all = new TreeSet<>(records);
      all.addAll(other.records);
      return new Data(records.isEmpty() ? other.ttl : ttl, all);
    }

    Data minus(Data other) {
      var rest = new TreeSet<>(records);
      rest.removeAll(other.records);
      return new Data(ttl, rest);
    }
  }

  /// The result of a step.
  ///
  /// @param event the word by which the zone's history names the step
  /// @param change empty if the change has ended
  record Result(String event, Optional<ModelTimedChange> change, Data data) {}

  boolean isTemporary() {
    return endMillis != 0;
  }

  boolean isInEffect() {
    return !isStopped && stage != Stage.WAITING;
  }

  Data low(Data data) {
    return lowersTtl && data.ttl > LOW_TTL ? data.withTtl(LOW_TTL) : data;
  }

  /// The content that the steps so far have produced, unless the change is partial.
  Data expected() {
    return switch (stage) {
      case WAITING -> before;
      case LOWERED -> low(before);
      case STARTED -> low(after);
    };
  }

  private boolean lowersNext() {
    return stage == Stage.WAITING && !low(before).equals(before);
  }

  long dueMillis() {
    if (stage == Stage.STARTED) {
      return isTemporary() ? endMillis : startMillis + HOUR_MILLIS;
    }
    return lowersNext()
        ? startMillis - Duration.ofSeconds(before.ttl).plusMinutes(5).toMillis()
        : startMillis;
  }

  private Optional<ModelTimedChange> at(Stage next, boolean joins) {
    return Optional.of(
        new ModelTimedChange(
            key, before, after, isPartial, startMillis, endMillis, lowersTtl, next, false, joins));
  }

  /// Returns the change after the records of another one in its RRset were confirmed.
  ModelTimedChange joined() {
    return with(isStopped, stage == Stage.STARTED);
  }

  /// Returns the change after it was stopped without a change of the TTL.
  ModelTimedChange held() {
    return with(true, joinsRecords);
  }

  private ModelTimedChange with(boolean stops, boolean joins) {
    return new ModelTimedChange(
        key, before, after, isPartial, startMillis, endMillis, lowersTtl, stage, stops, joins);
  }

  /// Runs the next step, or stops the change.
  ///
  /// @param all the timed changes of the zone
  Result step(Data now, long nowMillis, Collection<ModelTimedChange> all) {
    if (stage == Stage.STARTED) {
      boolean isEmptied =
          joinsRecords && !now.equals(Data.NONE) && now.minus(after).equals(Data.NONE);
      return isTemporary()
          ? revert(now).filter(_ -> !isEmptied).orElseGet(() -> stop(now))
          : restoreTtl(now);
    }
    boolean isLate =
        nowMillis > startMillis + HOUR_MILLIS || (isTemporary() && nowMillis >= endMillis);
    if (isLate || !maySwitch(now)) {
      return stop(now);
    }
    if (lowersNext()) {
      return new Result("lowers", at(Stage.LOWERED, false), low(now));
    }
    return new Result(
        "switches",
        at(Stage.STARTED, isPartial && hasLastingRecords(now, all))
            .filter(_ -> isTemporary() || !low(after).equals(after)),
        isPartial ? now.minus(before).plus(after) : low(after));
  }

  private boolean hasLastingRecords(Data now, Collection<ModelTimedChange> all) {
    var lasting = now;
    for (var other : all) {
      if (other.key.equals(key) && other.stage == Stage.STARTED && !other.joinsRecords) {
        lasting = lasting.minus(other.after);
      }
    }
    return !lasting.equals(Data.NONE);
  }

  /// Returns the records that remain if a file has the given ones.
  Set<String> afterImport(Set<String> inFile, Set<String> served) {
    var own = before.plus(after).records;
    var records = new TreeSet<>(inFile);
    records.removeIf(record -> !isPartial || own.contains(record));
    served.stream().filter(record -> !isPartial || own.contains(record)).forEach(records::add);
    return records;
  }

  private boolean maySwitch(Data now) {
    if (isPartial) {
      return !isTemporary()
          || (now.minus(after).equals(now) && now.records.containsAll(before.records));
    }
    return now.equals(expected())
        || (!isTemporary() && (now.equals(after) || now.equals(low(after))));
  }

  /// Returns empty if the revert would overwrite a later change.
  Optional<Result> revert(Data now) {
    if (isPartial) {
      return Optional.of(new Result("reverted", Optional.empty(), now.minus(after).plus(before)));
    }
    return Optional.of(new Result("reverted", Optional.empty(), before))
        .filter(_ -> now.equals(expected()) || now.equals(before) || now.equals(low(before)));
  }

  private Result restoreTtl(Data now) {
    return now.ttl == LOW_TTL || now.ttl == after.ttl
        ? new Result("restores", Optional.empty(), withOriginalTtl(now))
        : stop(now);
  }

  Data withOriginalTtl(Data now) {
    var original = stage == Stage.STARTED ? after : before;
    return now.ttl == expected().ttl && !original.equals(Data.NONE)
        ? now.withTtl(original.ttl)
        : now;
  }

  Result stop(Data now) {
    var stopped =
        new ModelTimedChange(
            key,
            before,
            after,
            isPartial,
            startMillis,
            endMillis,
            false,
            stage,
            true,
            joinsRecords);
    return new Result("stopped", Optional.of(stopped), withOriginalTtl(now));
  }

  /// The state that `ListTimedChanges` reports.
  String state() {
    if (isStopped) {
      return "STOPPED";
    }
    if (stage != Stage.STARTED) {
      return "SCHEDULED";
    }
    return isTemporary() ? "TEMPORARY" : "SWITCHED";
  }
}
