package io.swarmdns.cluster.stats;

import io.swarmdns.proto.Observation;
import io.swarmdns.system.TrustedTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/// Tracks since when this node has recorded its queries, and with which gaps. Thread-safe.
final class ObservationTracker {
  /// A longer stop is a gap, because no node, or a release without statistics, may have been
  /// running. So is a longer jump of the clock.
  private static final Duration PAUSE_MAX = Duration.ofHours(1);

  private static final int GAPS_MAX = 50;
  private static final int HANDED_OVER_MAX = 500;

  private final Observation.Builder observation = Observation.newBuilder();

  ObservationTracker(long nowMillis) {
    observation.setSinceMillis(nowMillis).setUntilMillis(nowMillis);
  }

  synchronized Observation get() {
    return observation.build();
  }

  synchronized void markFirstStart() {
    observation.setFromFirstStart(true);
  }

  synchronized void restore(Observation saved) {
    long nowMillis = observation.getUntilMillis();
    var gaps = get().getGapsList();
    observation.clear().mergeFrom(saved).addAllGaps(gaps);
    extend(nowMillis);
  }

  synchronized void extend(long nowMillis) {
    long last = observation.getUntilMillis();
    if (Math.abs(nowMillis - last) > PAUSE_MAX.toMillis()) {
      addGap(Math.min(last, nowMillis), Math.max(last, nowMillis));
    }
    observation.setUntilMillis(nowMillis);
  }

  /// Extends the observation by a period in which queries were not recorded.
  synchronized void skip(long nowMillis) {
    var gaps = observation.getGapsBuilderList();
    if (!gaps.isEmpty() && gaps.getLast().getUntilMillis() == observation.getUntilMillis()) {
      gaps.getLast().setUntilMillis(nowMillis);
    } else {
      addGap(observation.getUntilMillis(), nowMillis);
    }
    observation.setUntilMillis(nowMillis);
  }

  /// Moves the times that are in the future to the present.
  synchronized void limitTimes(TrustedTime now) {
    long nowMillis = now.millis();
    observation.setSinceMillis(Math.min(nowMillis, observation.getSinceMillis()));
    for (var gap : observation.getGapsBuilderList()) {
      gap.setFromMillis(Math.min(nowMillis, gap.getFromMillis()))
          .setUntilMillis(Math.min(nowMillis, gap.getUntilMillis()));
    }
  }

  synchronized void addGap(long fromMillis, long untilMillis) {
    var gap =
        Observation.Gap.newBuilder().setFromMillis(fromMillis).setUntilMillis(untilMillis).build();
    if (!observation.getGapsList().contains(gap)) {
      observation.addGaps(gap);
    }
    if (observation.getGapsCount() > GAPS_MAX) {
      forgetBefore(observation.getGaps(0).getUntilMillis());
      observation.removeGaps(0);
    }
  }

  synchronized void forgetBefore(long millis) {
    observation
        .setSinceMillis(Math.max(millis, observation.getSinceMillis()))
        .setFromFirstStart(false);
  }

  /// Records that this node has merged the last-query times of another node, which include those
  /// that the other node had merged.
  synchronized void addHandedOver(String enrolment, Observation other) {
    var all = new HashMap<>(observation.getHandedOverMap());
    var byEnd = Comparator.comparingLong(Observation::getUntilMillis);
    other
        .getHandedOverMap()
        .forEach((id, earlier) -> all.merge(id, earlier, BinaryOperator.maxBy(byEnd)));
    all.put(enrolment, other);
    observation.clearHandedOver();
    all.entrySet().stream()
        .filter(each -> each.getValue().getGapsCount() <= GAPS_MAX)
        .sorted(Map.Entry.comparingByValue(byEnd.reversed()))
        .limit(HANDED_OVER_MAX)
        .forEach(each ->
            observation.putHandedOver(
                each.getKey(), each.getValue().toBuilder().clearHandedOver().build()));
  }
}
