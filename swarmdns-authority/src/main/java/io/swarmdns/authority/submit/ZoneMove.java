package io.swarmdns.authority.submit;

import static io.swarmdns.authority.submit.ZoneMoveCopier.refused;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.system.Sleeper;
import io.swarmdns.zone.name.ZoneId;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/// Moves a zone from one placement group to another. A request only begins the move. The progress
/// is stored in the cluster-wide settings, and the leader of the zone's group performs each phase:
///
/// 1. *copying* (`moves_to`): both groups reject all edits of the zone except those of the move.
///    The zone and the outcomes of its recent requests are copied to the new group. Once that
///    group's nodes have the copy, the settings record the new location, and the moves of the
///    overlays begin.
/// 2. *clearing* (`moves_from`): the zone accepts edits again, but cannot be deleted yet. Once
///    every live node knows the new location, the old copy is removed.
///
/// If copying fails, the move is cancelled: the zone stays in the old group, and the new group's
/// copy is removed. Any step can safely be repeated, run on two nodes at once, or run late, because
/// each settings change is conditional on the value that was read, and a group rejects edits of a
/// move that has ended. Thread-safe; the methods block, and return the reason for a failure.
public final class ZoneMove {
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
      SecureRandom random) {
    Settings cluster() {
      return rootGroup.state().settings();
    }
  }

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

  /// Begins a move. Must be called on a node that holds the zone's current placement group.
  public Optional<Refused> begin(String author, ZoneId zone, int target)
      throws InterruptedException {
    var now = placed(zone);
    var here = context.groups().apply(now.getGroup());
    if (!now.getMove().isEmpty() || here.isEmpty() || !now.getMaker().isEmpty()) {
      return refused(
          Refused.Kind.MOVING, zone, "the zone is currently being created or moved", "retry later");
    }
    var rejection = rejection(zone, here.get(), target);
    if (rejection.isEmpty()) { // Otherwise the move would lock the zone, and then be cancelled.
      rejection = copier.probe(zone, target);
    }
    return rejection.isPresent()
        ? rejection
        : change(author, zone, now, begun(author, here.get(), zone, target));
  }

  /// Performs the current phase of a zone's move, if there is one. The copying phase requires a
  /// node that holds the zone.
  ///
  /// @param substitute the author of the steps, if the move does not record its author
  public Optional<Refused> advance(String substitute, ZoneId zone) throws InterruptedException {
    var now = placed(zone);
    var author = now.getDetails().getAuthor().isEmpty() ? substitute : now.getDetails().getAuthor();
    var here = context.groups().apply(now.getGroup());
    if (now.hasMovesFrom()) {
      return clear(author, zone, now, here);
    }
    return now.hasMovesTo() && here.isPresent()
        ? copy(author, zone, now, here.get())
        : Optional.empty();
  }

  private Optional<Refused> copy(String author, ZoneId zone, PlacedZone now, GroupContext source)
      throws InterruptedException {
    var rejection = copier.lock(author, zone, now, source);
    if (rejection.isPresent()) {
      return rejection;
    }
    return switch (presence(source, zone)) {
      case PRESENT -> copyOrCancel(author, zone, now, source);
      case DELETED -> release(author, zone, now, source);
      case LOST -> keepOtherCopy(author, zone, now, now.getMovesTo());
      case UNKNOWN -> ZoneMoveCopier.lagging(zone);
    };
  }

  private Optional<Refused> copyOrCancel(
      String author, ZoneId zone, PlacedZone now, GroupContext source) throws InterruptedException {
    var failure = copier.copy(author, zone, now, source);
    if (failure.isEmpty()) {
      return change(author, zone, now, cluster -> arrival(author, cluster, zone, source));
    }
    var cancelled = now.toBuilder().setMovesFrom(now.getMovesTo()).clearMovesTo();
    if (now.hasDetails()) {
      cancelled.getDetailsBuilder().setFailure(failure.get());
    }
    var _ = change(author, zone, now, cancelled.build());
    return failure;
  }

  /// Builds the change that records the new location, and begins the moves of the overlays.
  private SettingsChange.Builder arrival(
      String author, Settings cluster, ZoneId zone, GroupContext source) {
    var now = cluster.placedZone(zone);
    int target = now.getMovesTo();
    var arrived = now.toBuilder().setGroup(target).setMovesFrom(now.getGroup()).clearMovesTo();
    var change = change(cluster, zone, arrived.build());
    for (var overlay : source.store().overlays().of(zone)) {
      if (isLeftIn(source, overlay)) {
        change.mergeFrom(change(cluster, overlay, begun(author, source, overlay, target)).build());
      }
    }
    return change;
  }

  /// @param here the zone's group, if this node holds it
  private Optional<Refused> clear(
      String author, ZoneId zone, PlacedZone now, Optional<GroupContext> here)
      throws InterruptedException {
    var rejection = copier.unlock(author, zone, now);
    if (rejection.isPresent()) {
      return rejection;
    }
    var presence = here.map(group -> presence(group, zone)).orElse(Presence.PRESENT);
    if (presence == Presence.UNKNOWN) {
      return ZoneMoveCopier.lagging(zone);
    }
    if (presence == Presence.LOST) {
      return keepOtherCopy(author, zone, now, now.getMovesFrom());
    }
    if (here.isPresent()) {
      new ZonePrivacy(here.get(), settings).completeAfterMove(author, zone);
    }
    rejection = copier.removeOldCopy(author, zone, now);
    if (rejection.isPresent()) {
      return rejection;
    }
    return presence == Presence.DELETED
        ? release(author, zone, now, here.orElseThrow())
        : change(author, zone, now, atRest(now.getGroup()));
  }

  /// Whether a moving zone is in the group that its placement names.
  private enum Presence {
    PRESENT,
    /// The group's leader accepted a deletion before it had learned of the move.
    DELETED,
    /// A recovery has reverted the zone's group or group 0.
    LOST,
    UNKNOWN
  }

  private static Presence presence(GroupContext group, ZoneId zone) {
    if (!group.state().has(zone) && !group.tryCatchUp()) {
      return Presence.UNKNOWN;
    }
    if (group.state().has(zone)) {
      return Presence.PRESENT;
    }
    return group.state().deletedZone(zone).isPresent() ? Presence.DELETED : Presence.LOST;
  }

  /// Ends the move in the other group, which may have the only copy.
  private Optional<Refused> keepOtherCopy(String author, ZoneId zone, PlacedZone now, int other)
      throws InterruptedException {
    return change(author, zone, now, atRest(other));
  }

  private static PlacedZone atRest(int group) {
    return PlacedZone.newBuilder().setGroup(group).build();
  }

  /// Ends the move of a zone that no longer exists, and completes the deletion.
  private Optional<Refused> release(String author, ZoneId zone, PlacedZone seen, GroupContext group)
      throws InterruptedException {
    var names = new ZoneNameRegistry(group, context.rootGroup(), settings);
    var outcome = names.release(author, List.of(zone), (_, it) -> it.equals(seen));
    return outcome instanceof SettingsWriter.Outcome.Failed failed
        ? Optional.of(failed.retryable(zone, "cannot release the name of the deleted zone"))
        : names.lifetimes().reconcile(author, zone);
  }

  /// Unlocks a zone in a group, if a late step has locked it for a move that has ended.
  public Optional<Refused> removeStaleMark(String author, ZoneId zone, GroupContext group)
      throws InterruptedException {
    return copier.removeStaleMark(author, zone, group);
  }

  /// Begins to move the overlays whose base zones have left a group without them.
  public void reuniteOverlays(String author, GroupContext group) throws InterruptedException {
    for (var overlay : group.store().overlays().all()) {
      var base = ZoneId.of(overlay.origin());
      int target = placed(base).getGroup();
      boolean hasBase = target != 0 || context.rootGroup().state().has(base);
      if (hasBase && target != group.number() && isLeftIn(group, overlay)) {
        var _ = begin(author, overlay, target); // After a failure, the next call tries again.
      }
    }
  }

  /// Whether a zone is an overlay of this group that is neither being created nor moved.
  private boolean isLeftIn(GroupContext group, ZoneId overlay) {
    return group.state().isOverlay(overlay) && placed(overlay).equals(atRest(group.number()));
  }

  /// Has a group's leftover copy of a zone removed, by recording that the zone has just moved out
  /// of that group.
  void removeCopy(String author, ZoneId zone, int group) throws InterruptedException {
    var now = placed(zone);
    if (now.getGroup() != group && now.getMove().isEmpty()) {
      var move = now.toBuilder().setMovesFrom(group).setMove(EditRequest.newId(context.random()));
      var _ = change(author, zone, now, move.build());
    }
  }

  /// Returns the placement of a zone according to this node's copy of the settings.
  private PlacedZone placed(ZoneId zone) {
    return context.cluster().placedZone(zone);
  }

  private PlacedZone begun(String author, GroupContext source, ZoneId zone, int target) {
    var move =
        PlacedZone.newBuilder()
            .setGroup(source.number())
            .setMovesTo(target)
            .setMove(EditRequest.newId(context.random()));
    if (context.cluster().supports(Feature.DRIVEN_MOVES)) {
      move.getDetailsBuilder().setAuthor(author).setImageBytes(source.state().imageBytes(zone));
    }
    return move.build();
  }

  /// Returns the reason why the move cannot begin, or empty if it can.
  private Optional<Refused> rejection(ZoneId zone, GroupContext source, int target) {
    var cluster = context.cluster();
    var base = ZoneId.of(zone.origin());
    if (source.store().current().get(zone) == null) {
      return refused(
          Refused.Kind.NO_SUCH_ZONE,
          zone,
          "zone " + zone + " does not exist",
          "see swarmctl zone list");
    }
    if (source.state().isOverlay(zone) && placed(base).getGroup() != target) {
      return Optional.of(
          Refusals.of(
              Refused.Kind.INVALID,
              zone,
              "an overlay stays in the placement group of its base zone",
              "move both with: swarmctl zone move " + ShellCommand.word(base)));
    }
    if (!cluster.group(target).getFounded()) {
      return refused(
          Refused.Kind.OTHER_GROUP,
          zone,
          "placement group "
              + Integer.toUnsignedString(target)
              + " does not exist; see swarmctl group list");
    }
    if (cluster.zoneFileNode(zone.toString()).isPresent() || source.state().isFromFile(zone)) {
      return refused(
          Refused.Kind.FOLLOWS_FILE,
          zone,
          "the zone follows a zone file, which is possible only in group 0",
          "to move the zone, first run: swarmctl zone release " + ShellCommand.word(zone));
    }
    return Optional.empty();
  }

  private Optional<Refused> change(String author, ZoneId zone, PlacedZone seen, PlacedZone next)
      throws InterruptedException {
    return change(author, zone, seen, cluster -> change(cluster, zone, next));
  }

  /// Records the next phase of a move. If the placement no longer equals `seen`, another node has
  /// advanced the move, and nothing is changed.
  private Optional<Refused> change(
      String author,
      ZoneId zone,
      PlacedZone seen,
      Function<Settings, SettingsChange.Builder> decide)
      throws InterruptedException {
    var outcome =
        settings.tryChange(
            author,
            now ->
                now.placedZone(zone).equals(seen)
                    ? Optional.of(decide.apply(now))
                    : Optional.empty());
    return outcome instanceof SettingsWriter.Outcome.Failed(var kind, var reason)
        ? refused(kind, zone, reason)
        : Optional.empty();
  }

  /// Builds the settings change to a zone's next placement. A zone in group 0 has a placement
  /// setting only while it is being moved.
  private static SettingsChange.Builder change(Settings now, ZoneId zone, PlacedZone next) {
    var key = Settings.key(Kind.PLACED_ZONE, zone.toString());
    var change = SettingsChange.newBuilder();
    var seen = now.get(Kind.PLACED_ZONE, zone);
    if (seen.isPresent()) {
      change.addExpected(seen.get());
    } else {
      // If the zone has started to follow a file in the meantime, it must stay in group 0.
      change.addAbsent(key).addAbsent(Settings.key(Kind.FOLLOWED_ZONE, zone.toString()));
    }
    if (next.getGroup() == 0 && next.getMove().isEmpty()) {
      change.addRemove(key);
    } else {
      change.addSet(ZoneNameRegistry.setting(zone, next));
    }
    return withPrimarySource(change, now, zone, next.getGroup());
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
}
