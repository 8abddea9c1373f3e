package io.swarmdns.bench.change;

import io.swarmdns.bench.KeyValues;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.load.LoadGenerator.Outcome;
import io.swarmdns.bench.load.SteadyLoad.LoadResult;
import java.io.IOException;

/// The results of all rounds of `scripts/bench edit`.
final class EditBenchResults {
  private final Measurements visibleP50 = new Measurements();
  private final Measurements visibleP99 = new Measurements();
  private final Measurements seenP50 = new Measurements();
  private final Measurements seenP99 = new Measurements();
  private final Measurements editRate = new Measurements();
  private final Measurements baselineP99 = new Measurements();
  private final Measurements busyP99 = new Measurements();
  private final Measurements reloadSeconds = new Measurements();
  private final Measurements reloadP99 = new Measurements();
  private final Measurements foldP99 = new Measurements();
  private double foldSeconds;
  private long foldLost;
  private long baselineLost;
  private long editLost;
  private long reloadLost;
  private long wrong;
  private long stale;

  /// Records a round of queries without edits.
  void addBaseline(LoadResult result) {
    baselineP99.add(result.queries().p99());
    baselineLost += result.queries().lost();
    wrong += result.queries().wrong();
  }

  /// Records a round of queries with concurrent edits, and the edit figures that [EditServer]
  /// printed.
  void addEditRound(LoadResult result) throws IOException {
    Outcome queries = result.queries();
    busyP99.add(queries.p99());
    editLost += queries.lost();
    wrong += queries.wrong();
    var edits = KeyValues.parse(result.output());
    visibleP50.add(edits.decimal("p50_us"));
    visibleP99.add(edits.decimal("p99_us"));
    seenP50.add(edits.decimal("seen_p50_us"));
    seenP99.add(edits.decimal("seen_p99_us"));
    editRate.add(edits.decimal("edits_per_second"));
    stale += edits.number("stale");
    editLost += edits.number("unanswered");
  }

  /// Records queries that ran while the edits were compacted into a new zone image.
  void addFoldQueries(Outcome queries) {
    foldP99.add(queries.p99());
    foldLost += queries.lost();
    wrong += queries.wrong();
  }

  /// Records the compaction time that [EditServer] printed.
  void addFoldResult(String output) throws IOException {
    foldSeconds = KeyValues.parse(output).decimal("fold_s");
  }

  /// Records a round of queries during a zone reload, and the reload time that [EditServer]
  /// printed.
  void addReloadRound(LoadResult result) throws IOException {
    reloadP99.add(result.queries().p99());
    reloadLost += result.queries().lost();
    wrong += result.queries().wrong();
    reloadSeconds.add(KeyValues.parse(result.output()).decimal("reload_s"));
  }

  /// Returns whether all answers were correct, and no query sent after an edit returned the old
  /// data.
  boolean passed() {
    return wrong == 0 && stale == 0;
  }

  void print(String zone, double rate, int editsPerSecond, int reloadedZones) {
    double change = busyP99.median() / baselineP99.median();
    printText(editsPerSecond, reloadedZones);
    System.out.printf(
        "RESULT edit case=%s/%d p50_us=%.1f p99_us=%.1f seen_p50_us=%.1f seen_p99_us=%.1f"
            + " edits_per_second=%.0f query_rate=%.0f lost_queries=%d calm_lost=%d p99_change=%.2f"
            + " fold_s=%.2f fold_p99_us=%.0f fold_lost=%d reload_s=%.2f reload_lost=%d wrong=%d"
            + " stale=%d%n",
        zone,
        editsPerSecond,
        visibleP50.median(),
        visibleP99.median(),
        seenP50.median(),
        seenP99.median(),
        editRate.median(),
        rate,
        editLost,
        baselineLost,
        change,
        foldSeconds,
        foldP99.median(),
        foldLost,
        reloadSeconds.median(),
        reloadLost,
        wrong,
        stale);
  }

  private void printText(int editsPerSecond, int reloadedZones) {
    System.out.printf(
        """

        changes       visible after p50 %.1f us, p99 %.1f us; over UDP p50 %.0f us, p99 %.0f us
        query p99     %.0f us baseline, %.0f us with %d changes per second,
                      %.0f us while reloading %d zones,
                      %.0f us during compaction (which took %.1f s)
        lost queries  %d baseline, %d with changes, %d while reloading (which took %.2f s),
                      %d during compaction
        """,
        visibleP50.median(),
        visibleP99.median(),
        seenP50.median(),
        seenP99.median(),
        baselineP99.median(),
        busyP99.median(),
        editsPerSecond,
        reloadP99.median(),
        reloadedZones,
        foldP99.median(),
        foldSeconds,
        baselineLost,
        editLost,
        reloadLost,
        reloadSeconds.median(),
        foldLost);
    if (!passed()) {
      System.out.printf(
          "WRONG: %d incorrect answers, %d stale answers after a change%n", wrong, stale);
    }
  }
}
