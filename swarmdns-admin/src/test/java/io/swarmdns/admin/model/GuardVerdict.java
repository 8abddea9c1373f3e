package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The guards that the model expects to refuse a change of one zone. Every answer counts as in use.
final class GuardVerdict {
  private static final int DELETIONS_ALLOWED = 10;

  /// The SOA and NS RRsets, which the model omits.
  private static final int APEX_RRSETS = 2;

  private final Model before;
  private final Model after;
  private final String id;
  private final Set<String> certain = new TreeSet<>();
  private final Set<String> possible = new TreeSet<>();
  private final Set<RRsetKey> lostAnswers = new TreeSet<>();
  private int deletions;

  GuardVerdict(Model before, Model after, String id) {
    this.before = before;
    this.after = after;
    this.id = id;
    if (hidesBaseZone()) {
      Stream.of(ModelProtection.IN_USE, ModelProtection.LOCKED)
          .filter(before.zone(Model.BASE).protection::applies)
          .forEach(possible::add);
    }
    if (!before.zones.containsKey(id)) {
      return;
    }
    if (!after.zones.containsKey(id)) {
      deletions = APEX_RRSETS;
      certain.add(ModelProtection.IN_USE);
    }
    for (var key : Model.keys(id)) {
      compareRecords(key);
      if (!key.isSource() && after.zones.containsKey(id)) {
        compareAnswers(key);
      }
    }
    int deletionsMax = deletions + before.timedRRsets;
    if (deletionsMax > 0 && before.guardedDeletions + deletionsMax > DELETIONS_ALLOWED) {
      possible.add(ModelProtection.MASS_DELETION);
    }
    var protection = before.zone(id).protection;
    certain.removeIf(guard -> !protection.applies(guard));
    possible.removeIf(guard -> !protection.applies(guard));
    possible.addAll(certain);
    if (!protection.applies(ModelProtection.MASS_DELETION)) {
      deletions = 0;
    }
  }

  private void compareRecords(RRsetKey key) {
    var old = before.get(id, key);
    var next = after.zones.containsKey(id) ? after.get(id, key) : ModelRRset.NONE;
    if (old.exists() && !next.exists()) {
      deletions++;
    }
    if (before.zone(id).protection.locks().contains(key) && !old.records().equals(next.records())) {
      certain.add(ModelProtection.LOCKED);
    }
  }

  private void compareAnswers(RRsetKey key) {
    boolean isDerived = before.isDerivedLater(id, key) || after.isDerivedLater(id, key);
    if (isDerived && !key.type().equals("TXT")) {
      // The guard judges the version before the jobs have run, which the model does not have.
      if (changesTheInputsOf(key)) {
        possible.add(ModelProtection.IN_USE);
      }
    } else if (hasAnswer(before, key) && !hasAnswer(after, key)) {
      lostAnswers.add(key);
      certain.add(ModelProtection.IN_USE);
    }
  }

  private boolean changesTheInputsOf(RRsetKey derived) {
    for (var key : Model.keys(id)) {
      boolean isInput =
          !key.type().equals("TXT") && List.of(derived.owner(), Model.TARGET).contains(key.owner());
      if (isInput && !before.get(id, key).equals(after.get(id, key))) {
        return true;
      }
    }
    return !before.zone(id).ptrSources.equals(after.zone(id).ptrSources);
  }

  private boolean hasAnswer(Model model, RRsetKey key) {
    return !model.answer(id, key, Model.Client.trustedFor(id)).orElseThrow().isEmpty();
  }

  /// Whether the change creates a zone in the view, which the guards of the default view's zone
  /// judge.
  boolean hidesBaseZone() {
    return id.equals(Model.IN_VIEW)
        && !before.zones.containsKey(id)
        && before.zones.containsKey(Model.BASE)
        && after.zones.containsKey(id);
  }

  /// Only the deletion of the zone, or of an RRset that is known to be old, must be refused.
  void allowRecentAdditions(long nowMillis) {
    if (after.zones.containsKey(id)
        && lostAnswers.stream().noneMatch(key -> before.ages.isOld(id, key, nowMillis))) {
      certain.remove(ModelProtection.IN_USE);
    }
  }

  /// The number of deleted RRsets that the guard mass-deletion may add to its sum.
  int deletions() {
    return deletions;
  }

  boolean mayRefuse(String guard) {
    return possible.contains(guard);
  }

  /// @param actual the guards that have refused the change; empty if the change was accepted
  void check(Set<String> actual) {
    assertTrue(
        actual.containsAll(certain) && possible.containsAll(actual),
        () ->
            "the change of %s was refused by the guards %s; expected at least %s and at most %s"
                .formatted(id, actual, certain, possible));
  }

  /// The guards that may have refused an UPDATE, whose response does not name them.
  Set<String> possible() {
    return possible;
  }
}
