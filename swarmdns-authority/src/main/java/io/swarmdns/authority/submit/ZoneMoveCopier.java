package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Performs the steps of a [ZoneMove] in the source and target placement groups. Each of the two
/// groups gets a mark in its own settings. The mark names the move, and makes the group reject all
/// other edits of the zone. Group 0 needs no mark, because its settings are the cluster-wide
/// settings, which already record the move. The methods block, and return the reason for a failure.
record ZoneMoveCopier(ZoneMove.MoveContext context) {
  /// How long to wait for lagging nodes.
  private static final long LAG_MAX_MILLIS = 10_000;

  private static final long POLL_MILLIS = 20;

  /// The maximum size of the history that is moved with a zone.
  private static final int HISTORY_BYTES_MAX = 128 << 10;

  /// How long the old copy is kept after every node knows the new location, so that queries already
  /// in flight can be answered.
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  private static Setting mark(ZoneId zone, PlacedZone move) {
    return ZoneNameRegistry.setting(zone, PlacedZone.newBuilder().setMove(move.getMove()).build());
  }

  /// Marks the zone in a group, and then confirms that the move is still in its phase. An existing
  /// mark is never overwritten, so a late step cannot unlock the zone during a later move.
  private Optional<Refused> claim(String author, ZoneId zone, PlacedZone move, int group)
      throws InterruptedException {
    var mark = mark(zone, move);
    var first = SettingsChange.newBuilder().addAbsent(mark.getKey()).addSet(mark);
    var rejection = changeMark(author, zone, group, first);
    if (rejection.isPresent() && rejection.get().getKind() == Refused.Kind.PRECONDITION) {
      rejection = changeMark(author, zone, group, SettingsChange.newBuilder().addExpected(mark));
    }
    if (rejection.isPresent()) {
      return rejection;
    }
    return context.rootGroup().tryCatchUp() && context.cluster().placedZone(zone).equals(move)
        ? Optional.empty()
        : refused(Refused.Kind.NO_LEADER, zone, "cannot confirm that the move is in progress");
  }

  private Optional<Refused> unmark(String author, ZoneId zone, PlacedZone move, int group)
      throws InterruptedException {
    var mark = mark(zone, move);
    var removal = SettingsChange.newBuilder().addExpected(mark).addRemove(mark.getKey());
    return changeMark(author, zone, group, removal)
        .filter(reason -> reason.getKind() != Refused.Kind.PRECONDITION); // already removed
  }

  Optional<Refused> removeStaleMark(String author, ZoneId zone, GroupContext group)
      throws InterruptedException {
    var mark = group.state().settings().placedZone(zone);
    if (mark.getMove().isEmpty() || isInProgress(zone, mark)) {
      return Optional.empty();
    }
    // A move begins before its marks are set, but this node may not have learned of it yet.
    if (!context.rootGroup().tryCatchUp()) {
      return refused(Refused.Kind.NO_LEADER, zone, "cannot confirm that the move has ended");
    }
    return isInProgress(zone, mark) ? Optional.empty() : unmark(author, zone, mark, group.number());
  }

  private boolean isInProgress(ZoneId zone, PlacedZone mark) {
    return context.cluster().placedZone(zone).getMove().equals(mark.getMove());
  }

  /// Checks that a group has a leader.
  Optional<Refused> probe(ZoneId zone, int group) throws InterruptedException {
    return refusal(zone, Submissions.await(context.leaders().apply(group).readIndex()));
  }

  /// Makes the zone's group reject edits, and waits until this node's copy of the zone is final.
  Optional<Refused> lock(String author, ZoneId zone, PlacedZone move, GroupContext source)
      throws InterruptedException {
    var rejection = claim(author, zone, move, source.number());
    return rejection.isPresent() || await(() -> isMarked(source, zone, move))
        ? rejection
        : lagging(zone);
  }

  static Optional<Refused> lagging(ZoneId zone) {
    return refused(
        Refused.Kind.NO_LEADER,
        zone,
        "this node has not caught up with the zone's placement group",
        "retry later");
  }

  /// Copies the locked zone and the outcomes of its requests to the target group.
  Optional<Refused> copy(String author, ZoneId zone, PlacedZone move, GroupContext source)
      throws InterruptedException {
    var rejection = claim(author, zone, move, move.getMovesTo());
    if (rejection.isEmpty()) {
      rejection = copyContent(author, zone, move, source);
    }
    for (var part : source.state().outcomesOf(List.of(zone))) {
      if (rejection.isEmpty()) {
        var change = SettingsChange.newBuilder().addMovedOutcomes(part);
        rejection = change(author, zone, move.getMovesTo(), change);
      }
    }
    return rejection;
  }

  private Optional<Refused> copyContent(
      String author, ZoneId zone, PlacedZone move, GroupContext source)
      throws InterruptedException {
    int from = move.getGroup();
    int to = move.getMovesTo();
    var lease = source.store().lease(zone);
    if (lease.isEmpty()) {
      return refused(Refused.Kind.NO_SUCH_ZONE, zone, "zone " + zone + " does not exist");
    }
    try (var held = lease.get();
        var stream = SpooledZone.of(held.get(), source.state())) {
      var creation = ZoneEdit.newBuilder().setCreate(ZoneText.getDefaultInstance());
      var edit = edit(author, zone, move, creation, "moved here from placement group " + from);
      edit.addAllHistory(recentHistory(source.state().history(zone).orElse(List.of())));
      var refused = refusal(zone, stream.submit(edit, context.leaders().apply(to)));
      if (refused.isPresent() && refused.get().getKind() != Refused.Kind.ZONE_EXISTS) {
        return refused;
      }
      // If the zone already exists in the target group, it should be the copy from an earlier
      // attempt of this move. The digest verifies that.
      var digest = ByteString.copyFrom(held.get().digest().bytes());
      boolean all =
          await(() -> context.replicas().coverage(to, zone, digest) == ZoneMove.Coverage.ALL);
      return all || context.replicas().coverage(to, zone, digest) != ZoneMove.Coverage.NONE
          ? Optional.empty()
          : refused(
              Refused.Kind.NO_LEADER,
              zone,
              "no node of the target placement group has a copy of the zone yet",
              "retry later");
    } catch (IOException e) {
      return refused(
          Refused.Kind.DISK_FULL,
          zone,
          "cannot write the zone to a temporary file on this node: " + ExceptionText.of(e));
    }
  }

  /// Returns the newest history records that fit into one log entry together with the zone, oldest
  /// first.
  private static List<HistoryRecord> recentHistory(List<HistoryRecord> all) {
    long size = all.stream().mapToLong(HistoryRecord::getSerializedSize).sum();
    var newestFirst = size > HISTORY_BYTES_MAX ? AutomaticChanges.abridgeAll(all) : all;
    int count = 0;
    for (int bytes = 0; count < newestFirst.size(); count++) {
      bytes += newestFirst.get(count).getSerializedSize();
      if (bytes > HISTORY_BYTES_MAX) {
        break;
      }
    }
    return newestFirst.subList(0, count).reversed();
  }

  private static boolean isMarked(GroupContext group, ZoneId zone, PlacedZone move) {
    var known = group.state().settings().placedZones().get(zone);
    return known != null && known.getMove().equals(move.getMove());
  }

  /// Allows edits of the zone in its current group, and waits until no node uses the other copy.
  Optional<Refused> unlock(String author, ZoneId zone, PlacedZone move)
      throws InterruptedException {
    var rejection = unmark(author, zone, move, move.getGroup());
    if (rejection.isPresent()) {
      return rejection;
    }
    if (!awaitSettingsLive()) {
      return refused(
          Refused.Kind.STALE,
          zone,
          "not all live nodes have learned the zone's new placement group yet");
    }
    context.sleeper().sleep(GRACE_PERIOD);
    return Optional.empty();
  }

  Optional<Refused> removeOldCopy(String author, ZoneId zone, PlacedZone move)
      throws InterruptedException {
    var rejection = submitRemoval(author, zone, move);
    if (rejection.isPresent() && rejection.get().getKind() == Refused.Kind.STALE) {
      // The group has no mark, for example because its copy is left over from an earlier move.
      rejection = claim(author, zone, move, move.getMovesFrom());
      if (rejection.isEmpty()) {
        rejection = submitRemoval(author, zone, move);
      }
    }
    return rejection.isPresent() ? rejection : unmark(author, zone, move, move.getMovesFrom());
  }

  private Optional<Refused> submitRemoval(String author, ZoneId zone, PlacedZone move)
      throws InterruptedException {
    var removal = ZoneEdit.newBuilder().setRemove(true);
    var edit = edit(author, zone, move, removal, "moved to placement group " + move.getGroup());
    var leader = context.leaders().apply(move.getMovesFrom());
    return refusal(zone, Submissions.await(leader.submit(edit.build())))
        .filter(reason -> reason.getKind() != Refused.Kind.NO_SUCH_ZONE);
  }

  /// Waits until all live nodes have applied this node's version of the cluster-wide settings.
  /// Returns false on timeout.
  private boolean awaitSettingsLive() throws InterruptedException {
    var rootGroup = context.rootGroup();
    return rootGroup.waits().awaitAll(rootGroup.state().position().index(), LAG_MAX_MILLIS);
  }

  private static boolean await(BooleanSupplier condition) throws InterruptedException {
    long begunNanos = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - begunNanos > TimeUnit.MILLISECONDS.toNanos(LAG_MAX_MILLIS)) {
        return false;
      }
      Thread.sleep(POLL_MILLIS);
    }
    return true;
  }

  /// Does nothing for group 0, where the cluster-wide settings are sufficient.
  private Optional<Refused> changeMark(
      String author, ZoneId zone, int group, SettingsChange.Builder change)
      throws InterruptedException {
    return group == 0 ? Optional.empty() : change(author, zone, group, change);
  }

  private Optional<Refused> change(
      String author, ZoneId zone, int group, SettingsChange.Builder change)
      throws InterruptedException {
    change.setAuthor(author).setRequestId(EditRequest.newId(context.random()));
    return refusal(zone, Submissions.await(context.leaders().apply(group).change(change.build())));
  }

  private SubmitRequest.Builder edit(
      String author, ZoneId zone, PlacedZone move, ZoneEdit.Builder edit, String comment) {
    return Submissions.request(author, comment, zone, edit, context.random())
        .setMove(move.getMove())
        .setLive(true)
        .setBulk(true);
  }

  private static Optional<Refused> refusal(ZoneId zone, EditOutcome outcome) {
    return switch (outcome) {
      case EditOutcome.Committed _ -> Optional.empty();
      case EditOutcome.Rejected(var refused) -> Optional.of(refused);
      case EditOutcome.NotLeader _ ->
          refused(
              Refused.Kind.NO_LEADER, zone, "the zone's placement group currently has no leader");
      case EditOutcome.Unknown(String reason) -> refused(Refused.Kind.NO_LEADER, zone, reason);
    };
  }

  static Optional<Refused> refused(Refused.Kind kind, ZoneId zone, String reason) {
    return refused(kind, zone, reason, "");
  }

  static Optional<Refused> refused(Refused.Kind kind, ZoneId zone, String reason, String advice) {
    return Optional.of(Refusals.of(kind, zone, reason, advice));
  }
}
