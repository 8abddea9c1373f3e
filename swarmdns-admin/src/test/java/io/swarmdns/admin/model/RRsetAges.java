package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Tells which RRsets are certainly not additions of the last hour, which the guard in-use lets any
/// change remove. All copies of a [Model] share one instance.
final class RRsetAges {
  /// Exceeds the hour by the time that the steps themselves can take.
  private static final Duration OLD = Duration.ofMinutes(90);

  /// The time since which each RRset has had records in every observed state.
  private final Map<Place, Long> sinceMillis = new HashMap<>();

  private record Place(String zone, RRsetKey key) {}

  /// @param model a state that the cluster has committed
  void observe(Model model, long nowMillis) {
    for (var id : Model.ZONES) {
      for (var key : Model.keys(id)) {
        if (model.zones.containsKey(id) && model.get(id, key).exists()) {
          sinceMillis.putIfAbsent(new Place(id, key), nowMillis);
        } else {
          sinceMillis.remove(new Place(id, key));
        }
      }
    }
  }

  /// Observes the result of an operation.
  void observe(ModelOperation operation, Step step) {
    if (operation == ModelOperation.RESTORE_CLUSTER
        || operation == ModelOperation.RESTORE_LOST_GROUP) {
      sinceMillis.clear(); // The zones have other histories.
    }
    observe(step.model, step.at.context.clock().millis());
    if (operation == ModelOperation.CREATE) {
      // The first records of a zone count as old.
      sinceMillis.replaceAll(
          (place, millis) -> step.before.zones.containsKey(place.zone()) ? millis : 0);
    }
  }

  boolean isOld(String id, RRsetKey key, long nowMillis) {
    return nowMillis - sinceMillis.getOrDefault(new Place(id, key), nowMillis) > OLD.toMillis();
  }
}
