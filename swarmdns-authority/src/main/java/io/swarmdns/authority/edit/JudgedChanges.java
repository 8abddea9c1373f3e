package io.swarmdns.authority.edit;

import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Collects the changes that the guard in-use accepts while workers gather the evidence for other
/// requests. Changes that the guard has not judged cause no conflict, because they would also have
/// passed after those requests. Confined to the [Editor]'s serial executor.
final class JudgedChanges {

  /// Bounds the memory of a watch whose request has ended without a decision.
  private static final int WATCHED_MAX = 100_000;

  private final ZoneStore store;
  private final Set<Watch> watches = new HashSet<>();

  /// The accepted proposals that may not be published yet, oldest first.
  private final ArrayDeque<Proposal> recent = new ArrayDeque<>();

  /// The changes that one request's evidence may have missed.
  static final class Watch {
    final List<ZoneResult> results = new ArrayList<>();
    boolean isComplete = true;
  }

  JudgedChanges(ZoneStore store) {
    this.store = store;
  }

  Watch open() {
    forgetPublished();
    var watch = new Watch();
    recent.forEach(proposal -> watch.results.addAll(proposal.results()));
    watches.add(watch);
    return watch;
  }

  void close(Watch watch) {
    watches.remove(watch);
  }

  void add(Proposal proposal) {
    forgetPublished();
    recent.add(proposal);
    var results = proposal.results();
    for (var watch : watches) {
      watch.results.addAll(results);
      watch.isComplete = watch.results.size() <= WATCHED_MAX;
    }
    watches.removeIf(watch -> !watch.isComplete);
  }

  private void forgetPublished() {
    while (!recent.isEmpty() && !store.isPending(recent.getFirst())) {
      recent.removeFirst();
    }
  }

  /// Invalidates all evidence, because another leader may have accepted changes.
  void reset() {
    watches.forEach(watch -> watch.isComplete = false);
    watches.clear();
    recent.clear();
  }
}
