package io.swarmdns.zone.steer;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;

/// The [RuleTable]s of a node. Rule lists with equal conditions share one table, and a table is
/// forgotten when nothing refers to it.
///
/// A merged table with geographic conditions can take several megabytes. Such tables are therefore
/// merged in the background, and only within a memory budget. The other tables work without
/// merging. Thread-safe.
public final class RuleTables {
  /// No further table with geographic conditions is merged once such tables take this much memory.
  private static final long BUDGET_BYTES = 64 << 20;

  /// Each table counts as at least this share of the budget. That limits the number of passes over
  /// the location table, even if the results are small.
  private static final int GEOGRAPHIC_MERGES_MAX = 256;

  private final Executor merger;
  private final long budgetBytes;

  // The following fields are guarded by this.
  private final Map<List<ClientMatch>, WeakReference<RuleTable>> tables = new WeakHashMap<>();
  private LocationTable locations = LocationTable.EMPTY;
  private String region = "";
  private boolean isMergeDue;
  private boolean isMerging;

  /// @param merger runs the merging of tables, one task at a time
  public RuleTables(Executor merger) {
    this(merger, BUDGET_BYTES);
  }

  RuleTables(Executor merger, long budgetBytes) {
    this.merger = merger;
    this.budgetBytes = budgetBytes;
  }

  /// Returns the table for the rules of a [SteeringPlan]. The table follows later changes of the
  /// locations and the region. This method locks, so do not call it per query.
  public synchronized RuleTable tableFor(List<SteeringRule> rules) {
    var matches = rules.stream().map(SteeringRule::match).toList();
    var known = tables.remove(matches);
    var table = known == null ? null : known.get();
    if (table == null) {
      table = new RuleTable(matches, locations, region);
      isMergeDue = true;
    }
    tables.put(table.matches(), new WeakReference<>(table));
    startMerging();
    return table;
  }

  /// Returns whether any table has a geographic condition. A table that is no longer in use counts
  /// until the garbage collector has removed it.
  public boolean mayNeedLocations() {
    return liveTables().stream().anyMatch(RuleTable::needsLocations);
  }

  public synchronized LocationTable locations() {
    return locations;
  }

  public synchronized void setLocations(LocationTable locations) {
    this.locations = locations;
    resetTables();
  }

  /// Sets this node's region, for which the tables are merged.
  public synchronized void setRegion(String region) {
    if (!region.equals(this.region)) {
      this.region = region;
      resetTables();
    }
  }

  private void resetTables() {
    liveTables().forEach(table -> table.reset(locations, region));
    isMergeDue |= !tables.isEmpty();
    startMerging();
  }

  private synchronized List<RuleTable> liveTables() {
    return tables.values().stream().map(Reference::get).filter(Objects::nonNull).toList();
  }

  private void startMerging() {
    if (isMergeDue && !isMerging) {
      isMerging = true;
      merger.execute(() -> {
        while (beginPass()) {
          mergeWithinBudget(liveTables());
        }
      });
    }
  }

  private synchronized boolean beginPass() {
    isMerging = isMergeDue;
    isMergeDue = false;
    return isMerging;
  }

  private void mergeWithinBudget(List<RuleTable> live) {
    long usedBytes = live.stream().mapToLong(this::chargedBytes).sum();
    for (var table : live) {
      if (table.mergedBytes() == 0 && (usedBytes < budgetBytes || !table.needsLocations())) {
        table.merge();
        usedBytes += chargedBytes(table);
        Thread.yield(); // a virtual thread shares its carrier with more urgent work
      }
    }
  }

  private long chargedBytes(RuleTable table) {
    return table.needsLocations() && table.mergedBytes() > 0
        ? Math.max(table.mergedBytes(), budgetBytes / GEOGRAPHIC_MERGES_MAX)
        : 0;
  }
}
