package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Changes that have passed validation and are waiting to be published or discarded.
/// [ZoneStore#propose] creates proposals, and they must be published in the order of their
/// creation.
public final class Proposal implements Proposed {
  private final List<ZoneStep> steps;
  private final List<ZoneResult> results;

  /// The overlays that may differ from their base zones after this proposal.
  private final List<ZoneId> outdated;

  Proposal(List<ZoneStep> steps, List<ZoneId> outdated) {
    this.outdated = List.copyOf(outdated);
    this.steps = List.copyOf(steps);
    results = steps.stream().map(ZoneStep::result).toList();
  }

  /// Returns the computed result for each changed zone, in the form that followers apply. The list
  /// is empty if the changes have no effect.
  public List<ZoneResult> results() {
    return results;
  }

  /// Returns the proposed version of a zone. Returns null if this proposal removes the zone or does
  /// not affect the zone. The version is valid only until the proposal is published or discarded.
  public @Nullable ZoneVersion version(ZoneId zone) {
    return steps.stream()
        .filter(step -> step.zone().equals(zone))
        .findFirst()
        .map(ZoneStep::next)
        .orElse(null);
  }

  /// Returns the dynamic RRsets that a zone has before this proposal changes it.
  public UpdatedRRsets updatedBefore(ZoneId zone) {
    for (var step : steps) {
      if (step.zone().equals(zone)) {
        return step.updatedBefore();
      }
    }
    return UpdatedRRsets.NONE;
  }

  /// Returns the existing zones that this proposal makes private or public.
  public List<ZoneId> privacyChanges() {
    return steps.stream().filter(ZoneStep::changesPrivacy).map(ZoneStep::zone).toList();
  }

  /// Returns the overlays that change only because they follow their base zones.
  public List<ZoneId> derivedZones() {
    return steps.stream().filter(ZoneStep::isDerived).map(ZoneStep::zone).toList();
  }

  List<ZoneId> outdated() {
    return outdated;
  }

  List<ZoneStep> steps() {
    return steps;
  }
}
