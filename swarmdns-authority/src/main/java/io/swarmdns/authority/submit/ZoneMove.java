package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.system.Sleeper;
import io.swarmdns.zone.name.ZoneId;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.IntFunction;

/// Moves a zone from one placement group to another. The progress is stored in the cluster-wide
/// settings, so any node can resume an interrupted move. A move has two phases:
///
/// 1. *copying* (`moves_to`): both groups reject all edits of the zone except those of the move.
///    The zone is copied to the new group. Once that group's nodes have the copy, the settings
///    record the new location.
/// 2. *clearing* (`moves_from`): the zone accepts edits again. Once every live node knows the new
///    location, the old copy is removed.
///
/// If copying fails, the move is aborted: the zone stays in the old group, and the new group's copy
/// is removed. Any step can safely be repeated, run on two nodes at once, or run late, because each
/// settings change is conditional on the value that was read, and a group rejects edits of a move
/// that has ended. Thread-safe; the methods block.
public final class ZoneMove {
  /// The maximum number of steps per call. This is more than a move needs, even if an earlier move
  /// must be aborted first.
  private static final int STEPS_MAX = 8;

  private final MoveContext context;
  private final SettingsWriter settings;
  private final ZoneMoveCopier copier;

  /// The components that are needed to move zones.
  ///
  /// @param rootGroup placement group 0
  /// @param groups returns a group that this node holds, by number
  /// @param leaders returns the client that sends edits to the leader of any group
  /// @param replicas queries nodes for their copies of a zone
  /// @param sleeper waits for the grace period before the old copy is removed
  public record MoveContext(
      GroupContext rootGroup,
      IntFunction<Optional<GroupContext>> groups,
      IntFunction<LeaderClient> leaders,
      ReplicaCheck replicas,
      Sleeper sleeper,
      SecureRandom random) {}

  /// Checks which nodes have a copy of a zone.
  @FunctionalInterface
  public interface ReplicaCheck {
    /// Returns how many of the group's live nodes have the zone with the given digest.
    Coverage coverage(int group, ZoneId zone, ByteString digest);
  }

  /// How many of the live nodes of a placement group have a copy of a zone.
  public enum Coverage {
    NONE,
    SOME,
    ALL
  }

  /// Creates a mover.
  ///
  /// @param settings the writer for the cluster-wide settings
  public ZoneMove(MoveContext context, SettingsWriter settings) {
    this.context = context;
    this.settings = settings;
    copier = new ZoneMoveCopier(context);
  }

  /// Moves a zone, or resumes an interrupted move. Must be called on a node that holds the zone's
  /// current placement group.
  ///
  /// @return the reason for the failure; empty if the zone is now in the target group
  public Optional<Refused> move(String author, ZoneId zone, int target)
      throws InterruptedException {
    Optional<Refused> failed = Optional.empty();
    for (int i = 0; i < STEPS_MAX; i++) {
      var now = placed(zone);
      Optional<Refused> rejection;
      if (now.hasMovesFrom()) {
        rejection = removeCopy(author, zone, now);
        if (rejection.isPresent() && now.getGroup() == target) {
          return Optional.empty(); // the zone has moved; the old copy is removed later
        }
      } else if (now.getGroup() == target) {
        return Optional.empty();
      } else if (failed.isPresent()) {
        return failed;
      } else if (now.hasMovesTo() && now.getMovesTo() == target) {
        failed = copier.copy(author, zone, now);
        rejection = change(author, zone, now, failed.isEmpty() ? arrived(now) : aborted(now));
      } else {
        rejection = begin(author, zone, now, target);
      }
      if (rejection.isPresent()) {
        return failed.isPresent() ? failed : rejection;
      }
    }
    return Optional.of(
        Refusals.of(
            Refused.Kind.STALE, zone, "another request is also moving the zone: retry later", ""));
  }

  /// Like [#move], but moves the zone's overlays afterwards. An overlay can only be moved to the
  /// group of its base zone.
  ///
  /// @param from the zone's current placement group
  public Optional<Refused> moveWithOverlays(
      String author, GroupContext from, ZoneId zone, int target) throws InterruptedException {
    var base = ZoneId.of(zone.origin());
    if (from.state().isOverlay(zone) && placed(base).getGroup() != target) {
      return Optional.of(
          Refusals.of(
              Refused.Kind.INVALID,
              zone,
              "an overlay stays in the placement group of its base zone",
              "move both with: swarmctl zone move " + ShellCommand.word(base)));
    }
    var refused = move(author, zone, target);
    for (var overlay : from.store().overlays().of(zone)) {
      if (refused.isEmpty() && from.state().isOverlay(overlay)) {
        refused = move(author, overlay, target);
      }
    }
    return refused;
  }

  /// Moves the overlays that an interrupted move of their base zones has left in a group.
  public void reuniteOverlays(String author, GroupContext group) throws InterruptedException {
    for (var overlay : group.store().overlays().all()) {
      var base = ZoneId.of(overlay.origin());
      int target = placed(base).getGroup();
      boolean hasBase = target != 0 || context.rootGroup().state().has(base);
      if (hasBase
          && target != group.number()
          && group.state().isOverlay(overlay)
          && placed(overlay).getGroup() == group.number()) {
        var _ = move(author, overlay, target); // After a failure, the next call tries again.
      }
    }
  }

  /// Resumes a move that appears to have been abandoned.
  public Optional<Refused> resume(String author, ZoneId zone) throws InterruptedException {
    var now = placed(zone);
    return move(author, zone, now.hasMovesTo() ? now.getMovesTo() : now.getGroup());
  }

  /// Removes a placement group's leftover copy of a zone that belongs to another group.
  void removeCopy(String author, ZoneId zone, int group) throws InterruptedException {
    var now = placed(zone);
    if (now.getGroup() == group || !now.getMove().isEmpty()) {
      return; // a move has started in the meantime
    }
    // Record the zone as having just moved out of the group with the leftover copy, so that the
    // last phase of a move removes that copy.
    var move =
        now.toBuilder().setMovesFrom(group).setMove(EditRequest.newId(context.random())).build();
    if (change(author, zone, now, move).isEmpty()
        && placed(zone).equals(move)
        && copier.claim(author, zone, move).isEmpty()) {
      var _ = resume(author, zone);
    }
  }

  /// Returns the placement of a zone according to this node's copy of the settings.
  private PlacedZone placed(ZoneId zone) {
    return context.rootGroup().state().settings().placedZone(zone);
  }

  private Optional<Refused> begin(String author, ZoneId zone, PlacedZone now, int target)
      throws InterruptedException {
    var rejection = rejection(zone, now, target);
    return rejection.isPresent()
        ? rejection
        : change(
            author,
            zone,
            now,
            now.toBuilder()
                .setMovesTo(target)
                .setMove(EditRequest.newId(context.random()))
                .build());
  }

  private static PlacedZone arrived(PlacedZone now) {
    return now.toBuilder()
        .setGroup(now.getMovesTo())
        .setMovesFrom(now.getGroup())
        .clearMovesTo()
        .build();
  }

  private static PlacedZone aborted(PlacedZone now) {
    return now.toBuilder().setMovesFrom(now.getMovesTo()).clearMovesTo().build();
  }

  /// Returns the reason why the move cannot start, or empty if it can.
  private Optional<Refused> rejection(ZoneId zone, PlacedZone now, int target) {
    var cluster = context.rootGroup().state().settings();
    Refused.Kind kind;
    String reason;
    var here = context.groups().apply(now.getGroup());
    if (now.hasMovesTo() || here.isEmpty() || !now.getMaker().isEmpty()) {
      kind = Refused.Kind.MOVING;
      reason = "the zone is currently being created or moved: retry later";
    } else if (here.get().store().current().get(zone) == null) {
      kind = Refused.Kind.NO_SUCH_ZONE;
      reason = "zone " + zone + " does not exist; see swarmctl zone list";
    } else if (!cluster.group(target).getFounded()) {
      kind = Refused.Kind.OTHER_GROUP;
      reason =
          "placement group "
              + Integer.toUnsignedString(target)
              + " does not exist; see swarmctl group list";
    } else if (cluster.zoneFileNode(zone.toString()).isPresent()) {
      kind = Refused.Kind.FOLLOWS_FILE;
      reason =
          "the zone follows a zone file, which is possible only in group 0;"
              + " to move the zone, first run: swarmctl zone release "
              + ShellCommand.word(zone);
    } else {
      return Optional.empty();
    }
    return Optional.of(Refusals.of(kind, zone, reason, ""));
  }

  /// Records the next phase of a move. If the placement no longer equals `seen`, another caller has
  /// advanced the move, and nothing is changed.
  private Optional<Refused> change(String author, ZoneId zone, PlacedZone seen, PlacedZone next)
      throws InterruptedException {
    var outcome =
        settings.tryChange(
            author,
            now ->
                now.placedZone(zone).equals(seen)
                    ? Optional.of(
                        withPrimarySource(change(zone, seen, next), now, zone, next.getGroup()))
                    : Optional.empty());
    return outcome instanceof SettingsWriter.Outcome.Failed(var kind, var reason)
        ? Optional.of(Refusals.of(kind, zone, reason, ""))
        : Optional.empty();
  }

  /// If its placement group is lost, a secondary zone is transferred again into the group that its
  /// setting names.
  private static SettingsChange.Builder withPrimarySource(
      SettingsChange.Builder change, Settings now, ZoneId zone, int group) {
    now.get(Kind.PRIMARY_SOURCE, zone.toString())
        .filter(setting -> setting.getPrimarySource().getGroup() != group)
        .ifPresent(setting ->
            change
                .addExpected(setting)
                .addSet(
                    setting.toBuilder()
                        .setPrimarySource(setting.getPrimarySource().toBuilder().setGroup(group))));
    return change;
  }

  /// Builds the settings change from one placement to the next. A zone in group 0 has a placement
  /// setting only while it is being moved.
  private static SettingsChange.Builder change(ZoneId zone, PlacedZone seen, PlacedZone next) {
    var key = Settings.key(Kind.PLACED_ZONE, zone.toString());
    var change = SettingsChange.newBuilder();
    if (seen.equals(PlacedZone.getDefaultInstance())) {
      // If the zone has started to follow a file in the meantime, it must stay in group 0.
      change.addAbsent(key).addAbsent(Settings.key(Kind.FOLLOWED_ZONE, zone.toString()));
    } else {
      change.addExpected(ZoneNameRegistry.setting(zone, seen));
    }
    return next.getGroup() == 0 && next.getMove().isEmpty()
        ? change.addRemove(key)
        : change.addSet(ZoneNameRegistry.setting(zone, next));
  }

  /// Completes a move by removing the copy that is no longer needed.
  private Optional<Refused> removeCopy(String author, ZoneId zone, PlacedZone now)
      throws InterruptedException {
    var rejection = copier.removeOldCopy(author, zone, now);
    return rejection.isPresent()
        ? rejection
        : change(author, zone, now, now.toBuilder().clearMovesFrom().clearMove().build());
  }
}
