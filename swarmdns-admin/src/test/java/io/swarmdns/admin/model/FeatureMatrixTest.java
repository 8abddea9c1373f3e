package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.zone.store.NoteKind;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Sends each [FeaturedZone] through every [ModelOperation], so that no pair of a feature and an
/// operation depends on the luck of a seed. An operation must take effect, unless this class lists
/// it as impossible for the zone.
@Tag("slow")
class FeatureMatrixTest {
  /// An operation may draw a request that is skipped or refused, and then gets the next seed.
  private static final int ATTEMPTS_MAX = 16;

  @ParameterizedTest
  @EnumSource
  void aZoneWithEveryFeatureMeetsEveryOperation(FeaturedZone zone, @TempDir Path directory)
      throws Exception {
    var authority = ClusterCa.found(InstantSource.system()).authority();
    var remaining = new ArrayDeque<>(List.of(ModelOperation.values()));
    var withoutEffect = EnumSet.noneOf(ModelOperation.class);
    while (!remaining.isEmpty()) {
      var trace = new StringBuilder();
      try (var session = new ModelSession(directory, authority, SizeThresholds.DEFAULT, trace)) {
        zone.create(session);
        var complete = features(session.model());
        // The next operation needs a new cluster only if this one has changed the zones.
        while (!remaining.isEmpty() && features(session.model()).equals(complete)) {
          var operation = remaining.remove();
          prepareFor(session, operation, zone);
          if (!takesEffect(session, operation, zone)) {
            withoutEffect.add(operation);
          }
        }
      } catch (Exception | AssertionError e) {
        throw new AssertionError(zone + ":" + trace + "\n" + e, e);
      }
    }
    var impossible = EnumSet.allOf(ModelOperation.class);
    impossible.removeIf(operation -> isPossible(operation, zone));
    assertEquals(impossible, withoutEffect, "the operations without an effect on " + zone);
  }

  @Test
  void theZonesHaveEveryKindOfNote(@TempDir Path directory) throws Exception {
    var authority = ClusterCa.found(InstantSource.system()).authority();
    var missing = EnumSet.allOf(NoteKind.class);
    for (var zone : FeaturedZone.values()) {
      try (var session =
          new ModelSession(directory, authority, SizeThresholds.DEFAULT, new StringBuilder())) {
        zone.create(session);
        missing.removeIf(session.seen()::contains);
      }
    }
    assertEquals(Set.of(), missing, "add these features to FeaturedZone");
  }

  private static List<List<Object>> features(Model model) {
    return model.zones.values().stream().map(ModelZone::features).toList();
  }

  private static boolean takesEffect(
      ModelSession session, ModelOperation operation, FeaturedZone zone) throws Exception {
    var seeds = new SplittableRandom((zone + " " + operation).hashCode());
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      if (session.run(operation, List.of(zone.id), seeds.nextLong())) {
        return true;
      }
    }
    return false;
  }

  private static void prepareFor(ModelSession session, ModelOperation operation, FeaturedZone zone)
      throws Exception {
    if (!isPossible(operation, zone)) {
      return;
    }
    if (operation == ModelOperation.RENAME) {
      zone.freeOneName(session);
    }
    for (var prerequisite : prerequisites(operation)) {
      takesEffect(session, prerequisite, zone);
    }
  }

  private static List<ModelOperation> prerequisites(ModelOperation operation) {
    return switch (operation) {
      case ROLL_BACK -> List.of(ModelOperation.PATCH_ALL);
      case CREATE_TIMED -> List.of(ModelOperation.END_TIMED);
      case CREATE, UNDELETE -> List.of(ModelOperation.DELETE);
      case IMPORT_VIEW -> List.of(ModelOperation.EXPORT_VIEW, ModelOperation.PATCH_ALL);
      case CONVERT_TO_OVERLAY -> List.of(ModelOperation.TOGGLE_SIGNING);
      case RESTORE_ZONE -> List.of(ModelOperation.BACK_UP, ModelOperation.PATCH_ALL);
      default -> List.of();
    };
  }

  private static boolean isPossible(ModelOperation operation, FeaturedZone zone) {
    boolean isPrimary = zone != FeaturedZone.SECONDARY;
    boolean hasOverlay = zone == FeaturedZone.OVERLAY || zone == FeaturedZone.BASE_OF_OVERLAY;
    return switch (operation) {
      case EDIT,
          PATCH,
          PATCH_ALL,
          UPDATE,
          MARKED_UPDATE,
          MERGE,
          DELETE_NAME,
          RENAME,
          ROLL_BACK,
          UNDO,
          REVERT_LAST,
          TOGGLE_DYNAMIC,
          CREATE_TIMED,
          OVERWRITE_TIMED,
          END_TIMED,
          IMPORT_FILE,
          EXPORT_AND_IMPORT,
          SET_TTLS ->
          isPrimary;
      case STEER -> isPrimary && zone != FeaturedZone.REVERSE;
      case CREATE, DELETE, UNDELETE, DELETE_AND_UNDELETE ->
          isPrimary && zone != FeaturedZone.BASE_OF_OVERLAY;
      case RELEASE, RELEASE_WITH_LAG -> !isPrimary;
      case TRANSFER -> !zone.id.equals(Model.IN_VIEW);
      case MOVE, TOGGLE_SIGNING -> zone != FeaturedZone.OVERLAY;
      case RESET_OVERRIDES -> zone == FeaturedZone.OVERLAY;
      case SET_PTR_SOURCES -> zone == FeaturedZone.REVERSE;
      case CONVERT_TO_OVERLAY -> zone == FeaturedZone.SEPARATE_IN_VIEW;
      case EXPORT_VIEW -> hasOverlay || zone == FeaturedZone.SEPARATE_IN_VIEW;
      case IMPORT_VIEW -> hasOverlay;
      default -> true;
    };
  }
}
