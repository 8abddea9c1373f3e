package io.swarmdns.authority.timed;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Refused.Kind;
import io.swarmdns.proto.StoredTimedChange;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.Timing;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Computes the timetable of a new timed change, checks it against the zone's other timed changes,
/// and finds likely mistakes. The caller must hold a lease on the zone version.
///
/// @param nowMillis the cluster's time
/// @param cachedSeconds how long caches may still hold the answers that have been given so far
public record NewTimedChange(
    ZoneVersion zone,
    NameHash hasher,
    List<TimedRRset> rrsets,
    Timing timing,
    long nowMillis,
    int cachedSeconds) {

  public static final int PER_ZONE_MAX = 1_000;

  /// The limit for the stored form of one change, and for all changes of one RRset. Every later
  /// step must fit into a log entry, with the records and their signatures.
  static final int BYTES_MAX = 60_000;

  public static final Duration LEAD_TIME_MAX = Duration.ofDays(3_653);

  /// Allows for an election, and for secondary servers that have to transfer the lowered TTL.
  private static final Duration LOWERING_MARGIN = Duration.ofMinutes(5);

  /// Checks a timing independently of the records.
  public static void check(ZoneId zone, Timing timing, long nowMillis) throws TimedChangeRefused {
    if (!timing.hasAtMillis() && !timing.hasForSeconds()) {
      throw malformed(zone, "a timed change needs a time, a period or both");
    }
    if (timing.hasForSeconds()
        && (timing.getForSeconds() <= 0 || timing.getForSeconds() > LEAD_TIME_MAX.toSeconds())) {
      throw malformed(zone, "the period must be between one second and ten years");
    }
    if (timing.hasLowerTtlSeconds() && !timing.hasAtMillis()) {
      throw malformed(zone, "a TTL can be lowered in advance only for a scheduled change");
    }
    if (timing.getLowerTtlSeconds() < 0) {
      throw malformed(zone, "the lowered TTL exceeds the maximum of " + Integer.MAX_VALUE);
    }
    long atMillis = timing.getAtMillis();
    if (atMillis < 0 || atMillis > nowMillis + LEAD_TIME_MAX.toMillis()) {
      throw malformed(zone, "the time is more than ten years in the future");
    }
    if (timing.hasAtMillis() && atMillis <= nowMillis) {
      throw new TimedChangeRefused(
          Kind.INVALID,
          zone,
          "the time %s is in the past; the cluster's time is %s"
              .formatted(TimedChange.time(atMillis), TimedChange.time(nowMillis)),
          "");
    }
  }

  private static TimedChangeRefused malformed(ZoneId zone, String problem) {
    return new TimedChangeRefused(Kind.MALFORMED, zone, problem, "");
  }

  /// Returns the change before its first step.
  ///
  /// @param author the ID, the comment, the overrides and the fields that describe the author
  public TimedChange build(StoredTimedChange author) throws TimedChangeRefused {
    var header =
        author.toBuilder().setStartMillis(startMillis()).setCachedUntilMillis(cachedUntilMillis());
    if (timing.hasForSeconds()) {
      header.setEndMillis(startMillis() + timing.getForSeconds() * 1_000L);
    }
    if (lowers(TimedRRset::before) || lowers(TimedRRset::after)) {
      header.setLowerTtlSeconds(timing.getLowerTtlSeconds());
    }
    if (lowers(TimedRRset::before)) {
      header.setLowerMillis(lowerMillis());
    }
    var change = new TimedChange(header.build(), rrsets);
    checkRecords();
    checkOtherChanges();
    checkSize(change);
    return change;
  }

  private long startMillis() {
    return timing.hasAtMillis() ? timing.getAtMillis() : nowMillis;
  }

  private long lowerMillis() {
    long leadMillis = longestTtl(TimedRRset::before) * 1_000L + LOWERING_MARGIN.toMillis();
    return Math.max(nowMillis, startMillis() - leadMillis);
  }

  private boolean lowers(Function<TimedRRset, @Nullable RRsetData> state) {
    return timing.hasLowerTtlSeconds() && longestTtl(state) > timing.getLowerTtlSeconds();
  }

  private int longestTtl(Function<TimedRRset, @Nullable RRsetData> state) {
    int longest = 0;
    for (var rrset : rrsets) {
      var data = state.apply(rrset);
      longest = data == null ? longest : Math.max(longest, data.ttlSeconds());
    }
    return longest;
  }

  /// Returns the longest TTL with which the records of one state are served around the switch.
  private int servedTtl(Function<TimedRRset, @Nullable RRsetData> state) {
    return lowers(state) ? timing.getLowerTtlSeconds() : longestTtl(state);
  }

  /// Returns how long caches can hold the answers after the switch, including negative ones.
  private int newAnswerSeconds() {
    boolean hasNegativeAnswer =
        OldAnswers.unanswered(rrsets, TimedRRset::after).findAny().isPresent();
    return Math.max(
        servedTtl(TimedRRset::after), hasNegativeAnswer ? zone.negativeTtlSeconds() : 0);
  }

  private OldAnswers oldAnswers() {
    return new OldAnswers(zone, hasher, rrsets);
  }

  private long cachedUntilMillis() {
    int seconds = Math.max(servedTtl(TimedRRset::before), oldAnswers().seconds());
    return Math.max(startMillis() + seconds * 1_000L, earlierAnswersExpireMillis());
  }

  /// Returns when the answers with the former, higher TTLs will have expired.
  private long earlierAnswersExpireMillis() {
    long ofRecords =
        lowers(TimedRRset::before) ? lowerMillis() + longestTtl(TimedRRset::before) * 1_000L : 0;
    return Math.max(ofRecords, nowMillis + cachedSeconds * 1_000L);
  }

  private void checkRecords() throws TimedChangeRefused {
    if (rrsets.isEmpty()) {
      throw refused(
          Kind.INVALID,
          "the change has no effect on the present records, so it cannot be timed",
          "for pending changes, see swarmctl change list " + ShellCommand.word(zone.id()));
    }
    if (rrsets.stream().anyMatch(rrset -> rrset.type() == RrType.SOA)) {
      throw refused(Kind.INVALID, "a timed change cannot change the SOA record", "");
    }
    if (rrsets.stream()
        .anyMatch(rrset -> rrset.type() == RrType.ZONEMD && rrset.owner().equals(zone.origin()))) {
      throw refused(Kind.INVALID, "a timed change cannot change the ZONEMD record at the apex", "");
    }
  }

  private void checkOtherChanges() throws TimedChangeRefused {
    for (var rrset : rrsets) {
      for (var other : TimedNotes.parts(zone.notes(), rrset.owner(), rrset.type())) {
        if (!rrset.isCompatible(other.rrsets().getFirst())) {
          throw occupied(other);
        }
      }
    }
    if (TimedNotes.changes(zone.notes()).size() >= PER_ZONE_MAX) {
      throw refused(
          Kind.TOO_LARGE,
          "the zone has reached the limit of %,d timed changes".formatted(PER_ZONE_MAX),
          "combine changes with swarmctl record batch, or cancel some");
    }
  }

  /// Rejects an operation that may be without effect only until another timed change continues.
  ///
  /// @param skipped the RRsets for which this change stores less than its operations request
  public void checkSkipped(Set<UpdatedRRsets.Key> skipped) throws TimedChangeRefused {
    for (var key : skipped) {
      var others = TimedNotes.parts(zone.notes(), key);
      if (!others.isEmpty()) {
        throw occupied(others.getFirst());
      }
    }
  }

  private TimedChangeRefused occupied(TimedChange other) {
    var rrset = other.rrsets().getFirst();
    var advice =
        "confirm or cancel that change first, for example with: swarmctl change cancel %s %s"
            .formatted(ShellCommand.word(zone.id()), ShellCommand.word(other.id()));
    var problem =
        TimedWarnings.about(zone, rrset, rrset + " already has " + other).setAdvice(advice);
    return new TimedChangeRefused(
        Refused.newBuilder()
            .setKind(Kind.INVALID)
            .setOrigin(zone.id().toString())
            .addProblems(problem)
            .build());
  }

  private void checkSize(TimedChange change) throws TimedChangeRefused {
    long totalBytes = 0;
    for (var rrset : rrsets) {
      int bytes = rrset.encode(change.header()).length;
      totalBytes += bytes;
      var others = zone.notes().at(rrset.owner()).get(NoteKind.TIMED.on(rrset.type()));
      if (others != null
          && bytes + others.records().stream().mapToInt(it -> it.length).sum() > BYTES_MAX) {
        throw refused(
            Kind.TOO_LARGE,
            "the timed changes of %s exceed the limit of %,d bytes".formatted(rrset, BYTES_MAX),
            "wait until some have ended, or cancel some");
      }
    }
    if (totalBytes > BYTES_MAX) {
      throw refused(
          Kind.TOO_LARGE,
          "the timed change is too large to store: it has %,d bytes including the data that it replaces, but the limit is %,d"
              .formatted(totalBytes, BYTES_MAX),
          "split it into several timed changes");
    }
  }

  private TimedChangeRefused refused(Kind kind, String problem, String advice) {
    return new TimedChangeRefused(kind, zone.id(), problem, advice);
  }

  public List<TextProblem> warnings() {
    var warnings = new ArrayList<TextProblem>();
    long lateMillis =
        earlierAnswersExpireMillis() - startMillis() - timing.getLowerTtlSeconds() * 1_000L;
    var displaced =
        oldAnswers()
            .longestDisplaced()
            .filter(
                it -> timing.hasLowerTtlSeconds() && it.ttlSeconds() > timing.getLowerTtlSeconds());
    if (displaced.isPresent()) {
      warnings.add(
          warning(
              FindingCode.TTL_NOT_LOWERED,
              "some old answers come from %s, whose TTL of %d s this change cannot lower: caches can hold them until %s"
                  .formatted(
                      displaced.get(),
                      displaced.get().ttlSeconds(),
                      TimedChange.time(cachedUntilMillis())),
              "lower that TTL with swarmctl record set --ttl, and then schedule the change"));
    } else if (timing.hasLowerTtlSeconds() && lateMillis > 0) {
      warnings.add(
          warning(
              FindingCode.TIME_TOO_CLOSE,
              "the time is too close for the lowered TTL to take effect: caches can hold old answers until "
                  + TimedChange.time(cachedUntilMillis()),
              "to avoid that, schedule the change after "
                  + TimedChange.time(startMillis() + lateMillis)));
    } else if (timing.hasLowerTtlSeconds()
        && !lowers(TimedRRset::before)
        && !lowers(TimedRRset::after)) {
      warnings.add(
          warning(
              FindingCode.TTL_NOT_LOWERED,
              "no TTL is lowered, because none of the affected records has a TTL above "
                  + timing.getLowerTtlSeconds(),
              ""));
    }
    int newSeconds = newAnswerSeconds();
    if (timing.hasForSeconds() && newSeconds > timing.getForSeconds()) {
      warnings.add(
          warning(
              FindingCode.TTL_OUTLASTS_PERIOD,
              "caches can hold the temporary answers for %d s, which is longer than the period of %d s"
                  .formatted(newSeconds, timing.getForSeconds()),
              newSeconds == longestTtl(TimedRRset::after)
                  ? "give the temporary records a lower TTL"
                  : ""));
    }
    return warnings;
  }

  private TextProblem warning(FindingCode code, String message, String advice) {
    return code.about(zone.id(), message).setAdvice(advice).build();
  }
}
