package io.swarmdns.admin.model;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/// The operations that the model test draws, with their relative frequencies.
@SuppressWarnings("ImmutableEnumChecker") // The actions are static methods.
enum ModelOperation {
  EDIT(6, RecordOperations::edit),
  PATCH(6, RecordOperations::patch),
  PATCH_ALL(2, RecordOperations::patchAll),
  UPDATE(4, RecordOperations::update),
  MERGE(2, RecordOperations::merge),
  DELETE_NAME(2, RecordOperations::deleteName),
  STEER(4, RecordOperations::steer),
  RENAME(3, RecordOperations::rename),
  RESET_OVERRIDES(1, RecordOperations::resetOverrides),
  SET_PTR_SOURCES(2, RecordOperations::setPtrSources),
  ROLL_BACK(4, RecordOperations::rollBack),
  UNDO(1, RecordOperations::undo),
  REVERT_LAST(2, HistoryOperations::revertLast),
  TOGGLE_DYNAMIC(3, HistoryOperations::toggleDynamic),
  CREATE_TIMED(5, TimedOperations::create),
  OVERWRITE_TIMED(2, TimedOperations::overwrite),
  END_TIMED(2, TimedOperations::end),
  PASS_TIME(6, TimedOperations::passTime),

  CREATE(2, ZoneOperations::create),
  IMPORT_FILE(4, ZoneOperations::importFile),
  EXPORT_AND_IMPORT(1, ZoneOperations::exportAndImport),
  /// These two depend only on the features of a zone, so they end the runs instead of being drawn.
  SET_TTLS(0, ZoneOperations::setTtls),
  PREVIEW_COPY(0, ZoneOperations::previewCopy),
  EXPORT_VIEW(3, ViewOperations::export),
  IMPORT_VIEW(4, ViewOperations::importExport),
  CONVERT_TO_OVERLAY(2, ViewOperations::convertToOverlay),
  DRAW_GRANTS(2, ViewOperations::drawGrants),
  MARKED_UPDATE(5, ViewOperations::update),
  UPDATE_IN_CHILD(1, ViewOperations::updateInChild),
  TRANSFER(2, ZoneOperations::transfer),
  RELEASE(2, ZoneOperations::release),
  DELETE(2, ZoneOperations::delete),
  UNDELETE(3, ZoneOperations::undelete),
  DELETE_AND_UNDELETE(2, ZoneOperations::deleteAndUndelete),
  MOVE(3, ZoneOperations::move),
  TOGGLE_PRIVACY(3, ZoneOperations::togglePrivacy),
  TOGGLE_SIGNING(3, ZoneOperations::toggleSigning),
  ADD_OWN_SETTINGS(1, ZoneOperations::addOwnSettings),
  TOGGLE_PROTECTION(3, GuardOperations::toggleProtection),
  TOGGLE_LOCK(3, GuardOperations::toggleLock),
  TOGGLE_SUSPENSION(1, GuardOperations::toggleSuspension),
  CHANGE_POOL(1, ClusterOperations::changePool),
  FAIL_TARGET(1, ClusterOperations::failTarget),
  TOGGLE_DRAIN(3, ClusterOperations::toggleDrain),
  TOGGLE_SETTINGS(2, ClusterOperations::toggleSettings),
  OFFER_CATALOG(1, ClusterOperations::offerCatalog),
  FOLLOW_CATALOG(1, ClusterOperations::followCatalog),
  /// Needs a second cluster, so it is not drawn, but ends some runs.
  EXPORT_CLUSTER(0, FileOperations::exportAndApply),
  SNAPSHOT(2, ClusterOperations::snapshot),
  COMPACT(1, ClusterOperations::compact),
  RESTART(2, ClusterOperations::restart),
  CHANGE_LEADER(2, ClusterOperations::changeLeader),
  CLEAN_UP(1, ClusterOperations::cleanUp),
  EXPIRE_DELETED(1, ClusterOperations::expireDeleted),
  RELEASE_WITH_LAG(1, ClusterOperations::releaseWithLag),
  BACK_UP(3, RestoreOperations::backUp),
  RESTORE_ZONE(4, RestoreOperations::restoreZone),
  RESTORE_LOST_GROUP(1, RestoreOperations::restoreLostGroup),
  RESTORE_CLUSTER(2, RestoreOperations::restoreCluster);

  /// The steps that give the new zones some features before the drawn operations begin.
  static final List<ModelOperation> PREAMBLE =
      List.of(
          CREATE,
          CREATE,
          CREATE,
          CREATE,
          PATCH_ALL,
          PATCH_ALL,
          PATCH_ALL,
          CONVERT_TO_OVERLAY,
          TOGGLE_SIGNING,
          DRAW_GRANTS,
          ADD_OWN_SETTINGS,
          TOGGLE_PROTECTION,
          TOGGLE_LOCK,
          CREATE_TIMED,
          CREATE_TIMED,
          CREATE_TIMED);

  private final int weight;
  final Action action;

  @FunctionalInterface
  interface Action {
    void run(Step step) throws Exception;
  }

  ModelOperation(int weight, Action action) {
    this.weight = weight;
    this.action = action;
  }

  /// Lists each operation according to its frequency, but omits some at random, so that the others
  /// meet more often (swarm testing, Groce et al. 2012).
  static List<ModelOperation> mixture(RandomGenerator random) {
    return Arrays.stream(values())
        .filter(each -> each.weight > 0 && random.nextInt(3) > 0)
        .flatMap(each -> Collections.nCopies(each.weight, each).stream())
        .toList();
  }
}
