package io.swarmdns.bench.availability;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Plans the concurrent updates of one zone, so that the zone's final content reveals an update
/// that was lost or applied again. Thread-safe.
///
/// Each update adds a permanent name and a temporary name. Once it has been acknowledged, the next
/// update deletes the temporary name. A lost update therefore lacks its permanent name, and an
/// update that is applied after its acknowledgement restores its temporary name.
///
/// Each update also replaces the record at [#LATEST]. An update that is applied twice before its
/// acknowledgement thus changes the zone twice, and raises the serial once too often. The updates
/// have no prerequisites, which would reject such a repetition and hide it.
final class UpdateChain {
  static final String LATEST = "latest";

  /// One update.
  ///
  /// @param obsolete the numbers of the updates whose temporary names this update deletes
  record Step(int number, List<Integer> obsolete) {}

  /// The differences between a copy of the zone and the acknowledged updates.
  ///
  /// @param lost the number of acknowledged updates that are missing
  /// @param late the number of updates that were applied after their acknowledgement
  /// @param extraSerials the number of serial increments minus the number of applied updates
  /// @param unacknowledged the number of updates that were applied although they failed
  record Findings(int lost, int late, long extraSerials, int unacknowledged) {
    boolean isCorrect() {
      return lost == 0 && late == 0 && extraSerials == 0;
    }
  }

  private final Set<Integer> acknowledged = new HashSet<>();
  private final Set<Integer> deleted = new HashSet<>();
  private final List<Integer> deletable = new ArrayList<>();
  private int sent;

  static String permanentName(int number) {
    return "p" + number;
  }

  static String temporaryName(int number) {
    return "t" + number;
  }

  synchronized Step next() {
    var step = new Step(++sent, List.copyOf(deletable));
    deletable.clear();
    return step;
  }

  synchronized void acknowledge(Step step) {
    acknowledged.add(step.number());
    deletable.add(step.number());
    deleted.addAll(step.obsolete());
  }

  /// Checks a copy of the zone, after all updates have ended.
  ///
  /// @param names the first labels of the copy's owner names
  /// @param serialIncrease the increase of the serial since before the first update
  synchronized Findings check(Set<String> names, long serialIncrease) {
    int lost = 0;
    int late = 0;
    int applied = 0;
    int unacknowledged = 0;
    for (int number = 1; number <= sent; number++) {
      if (names.contains(permanentName(number))) {
        applied++;
        unacknowledged += acknowledged.contains(number) ? 0 : 1;
      } else if (acknowledged.contains(number)) {
        lost++;
      }
      if (deleted.contains(number) && names.contains(temporaryName(number))) {
        late++;
      }
    }
    return new Findings(lost, late, serialIncrease - applied, unacknowledged);
  }
}
