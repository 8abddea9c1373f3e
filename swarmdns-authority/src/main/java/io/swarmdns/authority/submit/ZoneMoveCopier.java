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
/// settings, which already record the move. The methods block.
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

  private Optional<Refused> mark(String author, ZoneId zone, PlacedZone move, int group)
      throws InterruptedException {
    return change(author, zone, group, SettingsChange.newBuilder().addSet(mark(zone, move)));
  }

  /// Marks a leftover copy as belonging to the move that will remove it. Returns the reason for a
  /// failure, or empty on success.
  Optional<Refused> claim(String author, ZoneId zone, PlacedZone move) throws InterruptedException {
    return mark(author, zone, move, move.getMovesFrom());
  }

  /// Copies the zone to the target group. Returns the reason for a failure, or empty on success.
  Optional<Refused> copy(String author, ZoneId zone, PlacedZone move) throws InterruptedException {
    int from = move.getGroup();
    int to = move.getMovesTo();
    var here = context.groups().apply(from);
    for (int group : new int[] {from, to}) {
      var rejection = mark(author, zone, move, group);
      if (rejection.isPresent()) {
        return rejection;
      }
    }
    // Once this node has applied the move's mark, the zone accepts no further edits, so this node's
    // copy of the zone is final.
    if (here.isEmpty() || !await(() -> isMarked(here.get(), zone, move))) {
      return refused(
          Refused.Kind.NO_LEADER,
          zone,
          "this node has not caught up with the zone's placement group: retry later");
    }
    var lease = here.get().store().lease(zone);
    if (lease.isEmpty()) {
      return refused(Refused.Kind.NO_SUCH_ZONE, zone, "zone " + zone + " does not exist");
    }
    try (var held = lease.get();
        var stream = SpooledZone.of(held.get(), here.get().state())) {
      var creation = ZoneEdit.newBuilder().setCreate(ZoneText.getDefaultInstance());
      var edit = edit(author, zone, move, creation, "moved here from placement group " + from);
      edit.addAllHistory(recentHistory(here.get().state().history(zone).orElse(List.of())));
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
              "no node of the target placement group has a copy of the zone yet: retry later");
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

  /// Allows edits of the zone in its current group, and removes the other group's copy once every
  /// live node knows the zone's location. Returns the reason if this cannot be completed yet.
  Optional<Refused> removeOldCopy(String author, ZoneId zone, PlacedZone move)
      throws InterruptedException {
    int from = move.getMovesFrom();
    var free = SettingsChange.newBuilder();
    free.addExpected(mark(zone, move)).addRemove(mark(zone, move).getKey());
    var rejection = ignoreIfDone(change(author, zone, move.getGroup(), free));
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
    var removal = ZoneEdit.newBuilder().setRemove(true);
    var edit = edit(author, zone, move, removal, "moved to placement group " + move.getGroup());
    var outcome = Submissions.await(context.leaders().apply(from).submit(edit.build()));
    rejection = ignoreIfDone(refusal(zone, outcome));
    return rejection.isPresent() ? rejection : ignoreIfDone(change(author, zone, from, free));
  }

  /// Ignores a rejection if it shows that this step of the zone move was already performed, because
  /// the move has ended or the move's mark has been removed.
  private static Optional<Refused> ignoreIfDone(Optional<Refused> refused) {
    return refused.filter(reason ->
        reason.getKind() != Refused.Kind.STALE && reason.getKind() != Refused.Kind.PRECONDITION);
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

  /// Changes a placement group's own settings. Does nothing for group 0, where the cluster-wide
  /// settings are sufficient.
  private Optional<Refused> change(
      String author, ZoneId zone, int group, SettingsChange.Builder change)
      throws InterruptedException {
    if (group == 0) {
      return Optional.empty();
    }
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

  private static Optional<Refused> refused(Refused.Kind kind, ZoneId zone, String reason) {
    return Optional.of(Refusals.of(kind, zone, reason, ""));
  }
}
