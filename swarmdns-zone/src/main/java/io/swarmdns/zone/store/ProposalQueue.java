package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The unpublished proposals of a [ZoneStore], oldest first. Each proposal builds on the earlier
/// ones. Guarded by the commit lock.
final class ProposalQueue {
  private final ArrayDeque<Proposal> proposals = new ArrayDeque<>();
  private final Map<ZoneId, ArrayDeque<ZoneStep>> stepsByZone = new HashMap<>();

  boolean isEmpty() {
    return proposals.isEmpty();
  }

  int size() {
    return proposals.size();
  }

  /// Returns the newest pending step for a zone, or null if there is none.
  @Nullable ZoneStep lastStep(ZoneId zone) {
    var steps = stepsByZone.get(zone);
    return steps == null ? null : steps.getLast();
  }

  /// Returns the pending steps for a zone, oldest first.
  List<ZoneStep> steps(ZoneId zone) {
    return List.copyOf(stepsByZone.getOrDefault(zone, new ArrayDeque<>()));
  }

  void add(Proposal proposal) {
    proposals.add(proposal);
    for (var step : proposal.steps()) {
      stepsByZone.computeIfAbsent(step.zone(), _ -> new ArrayDeque<>()).add(step);
    }
  }

  void requireOldest(Proposal proposal) {
    if (proposals.peekFirst() != proposal) {
      throw new IllegalStateException(
          "cannot publish a proposal that is not the oldest of the "
              + size()
              + " pending proposals");
    }
  }

  /// Removes the oldest proposal after it was published.
  void removeOldest() {
    removeSteps(proposals.removeFirst(), ArrayDeque::removeFirst);
  }

  /// Discards the newest pending proposal. See [ZoneStore#withdraw].
  void withdraw(Proposal proposal) {
    if (!proposals.contains(proposal)) {
      return;
    }
    if (proposals.peekLast() != proposal) {
      throw new IllegalStateException(
          "cannot withdraw a proposal that is not the newest pending proposal");
    }
    removeSteps(proposals.removeLast(), ArrayDeque::removeLast);
    ZoneStep.discardAll(proposal.steps());
  }

  /// See [ZoneStore#withoutDerivedSteps].
  Proposal withoutDerivedSteps(Proposal proposal) {
    if (proposals.peekLast() != proposal) {
      return proposal;
    }
    var outdated = new ArrayList<>(proposal.outdated());
    outdated.addAll(proposal.derivedZones());
    var rest =
        new Proposal(proposal.steps().stream().filter(it -> !it.isDerived()).toList(), outdated);
    removeSteps(proposals.removeLast(), ArrayDeque::removeLast);
    ZoneStep.discardAll(proposal.steps().stream().filter(ZoneStep::isDerived).toList());
    add(rest);
    return rest;
  }

  private void removeSteps(Proposal proposal, Consumer<ArrayDeque<ZoneStep>> removeOne) {
    for (var step : proposal.steps()) {
      var steps = Objects.requireNonNull(stepsByZone.get(step.zone()));
      removeOne.accept(steps);
      if (steps.isEmpty()) {
        stepsByZone.remove(step.zone());
      }
    }
  }

  void discardAll() {
    while (!proposals.isEmpty()) {
      ZoneStep.discardAll(proposals.removeLast().steps());
    }
    stepsByZone.clear();
  }

  /// Reapplies the pending edits of a zone on top of the zone's compacted image. Stops at the first
  /// pending step that replaces or removes the whole zone.
  void rebase(ZoneVersion before, ZoneVersion rebased, Workbench workbench) {
    var steps = steps(before.id());
    List<ZoneVersion> moved = new ArrayList<>();
    boolean done = false;
    try {
      var base = rebased;
      for (var step : steps) {
        var next = step.next();
        var changes = step.changes();
        if (next == null || changes == null || next.image() != before.image()) {
          break;
        }
        base = ZoneEditor.apply(base, changes, workbench);
        moved.add(base);
      }
      done = true;
    } finally {
      if (!done) {
        moved.reversed().forEach(ZoneVersion::discard);
        rebased.release();
      }
    }
    for (int i = 0; i < moved.size(); i++) {
      var step = steps.get(i);
      var old = step.next();
      step.moveTo(moved.get(i));
      if (old != null) {
        old.release();
      }
    }
  }

  boolean contains(Proposal proposal) {
    return proposals.contains(proposal);
  }

  boolean isNewest(Proposal proposal) {
    return proposals.peekLast() == proposal;
  }

  /// Returns the pending step that precedes a zone's newest one.
  Optional<ZoneStep> previousStep(ZoneId zone) {
    return Objects.requireNonNull(stepsByZone.get(zone)).reversed().stream().skip(1).findFirst();
  }
}
