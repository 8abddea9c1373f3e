package io.swarmdns.bench.faults;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The counts of injected faults and failed checks, summed over rounds. The `RESULT` lines of
/// earlier runs can be added too.
public final class FaultTotals {
  private static final String GAP = "gap_max_ms";
  private static final String LINE = "RESULT faults ";

  private final Map<String, Long> sums = new LinkedHashMap<>();

  public FaultTotals() {
    sums.put("faults", 0L);
    for (NodeFault fault : NodeFault.values()) {
      sums.put(fault.label(), 0L);
    }
  }

  /// Adds the results of one round.
  void add(List<NodeFault> faults, FaultRound.Outcome outcome) {
    count(faults);
    add("operations", outcome.operations());
    add("edits", outcome.edits());
    add("lost_edits", outcome.lostEdits());
    add("doubled_edits", outcome.doubledEdits());
    add("queries", outcome.queries().sent());
    add("unanswered", outcome.queries().unanswered());
    add("wrong_answers", outcome.queries().wrong());
    add("older_serials", outcome.queries().serialRegressions());
    outcome.exactlyOnce().counts().forEach(this::add);
    add("wrong_faults", outcome.passed() ? 0 : 1);
    add("broken_swarms", 0);
    add(GAP, Math.round(outcome.gapMillis()));
  }

  private void count(List<NodeFault> faults) {
    add("faults", faults.size());
    add("overlapping", faults.size() > 1 ? faults.size() : 0);
    faults.forEach(fault -> add(fault.label(), 1));
  }

  /// Adds faults from which the cluster did not recover.
  void addBroken(List<NodeFault> faults) {
    count(faults);
    add("wrong_faults", 1);
    add("broken_swarms", 1);
  }

  /// Adds the totals that another run printed.
  ///
  /// @param line a line of output, which is ignored unless it has the format of [#toString]
  public void add(String line) {
    if (!line.startsWith(LINE)) {
      return;
    }
    for (String pair : line.substring(LINE.length()).strip().split(" ", -1)) {
      int equals = pair.indexOf('=');
      add(pair.substring(0, equals), Long.parseLong(pair.substring(equals + 1)));
    }
  }

  private void add(String key, long value) {
    sums.merge(key, value, key.equals(GAP) ? Math::max : Long::sum);
  }

  int faults() {
    return sums.getOrDefault("faults", 0L).intValue();
  }

  /// Returns whether all checks passed for every fault.
  public boolean passed() {
    return sums.getOrDefault("wrong_faults", 0L) == 0;
  }

  /// Formats the totals as one `RESULT` line of `key=value` pairs.
  @Override
  public String toString() {
    return sums.entrySet().stream()
        .map(sum -> String.format("%s=%d", sum.getKey(), sum.getValue()))
        .collect(Collectors.joining(" ", LINE, ""));
  }
}
