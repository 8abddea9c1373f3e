package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.gossip.log.ReplicatedLog;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Makes a zone what a text says. Where the zone is there and not too much differs, the difference
/// is an edit of exactly the version that was compared; else the whole zone goes to the leader.
/// When the zone moves meanwhile, it is compared anew, unless the client named the version. Blocks.
public final class ZoneImport {
  /// How often a zone that moves is compared.
  private static final int ATTEMPTS_MAX = 4;

  private static final long SETTLE_MILLIS = 50;

  private final ZoneStore store;
  private final GroupState state;
  private final ReplicatedLog log;
  private final LeaderClient leader;
  private final SettingsDoor settings;
  private final ZoneNames names;

  /// @param group that the zones are in
  /// @param settings the group's own
  /// @param names the group's
  public ZoneImport(GroupParts group, SettingsDoor settings, ZoneNames names) {
    store = group.store();
    state = group.state();
    log = group.log();
    leader = group.leader();
    this.settings = settings;
    this.names = names;
  }

  /// Who imports: makes what the leader is asked for.
  @FunctionalInterface
  public interface Author {
    SubmitRequest.Builder submission(Changeset changeset);
  }

  /// One import.
  ///
  /// @param header the zone, the request and its conditions
  /// @param fileAt the node whose file the text is, if the zone follows that; else empty
  /// @param stage is told how far it is
  public record Order(
      Author author,
      ImportHeader header,
      DomainName origin,
      ZoneSource source,
      String fileAt,
      ImportStage stage) {}

  /// Imports, and tells what became of it.
  ///
  /// @throws IOException when the text cannot be had
  public EditOutcome run(Order order) throws IOException, InterruptedException {
    EditOutcome outcome = new EditOutcome.Unknown("not tried");
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      settings.awaitApplied(log.status().committedIndex());
      try (var base = ImportBase.of(order.origin(), store, state)) {
        var known = known(order);
        if (known.isPresent()) {
          return known.get();
        }
        outcome = attempt(order, base);
      }
      if (!hasMoved(order, outcome)) {
        return outcome;
      }
      // A signed zone may only have other signatures: the next attempt sees that.
      if (order.header().hasExpectedSerial() && !state.isSignedHere(order.origin())) {
        return notMade(
            Refused.Kind.SERIAL, order, "the zone was changed while the text was read", "");
      }
    }
    return outcome instanceof EditOutcome.Rejected(var refused)
            && refused.getKind() == Refused.Kind.ZONE_EXISTS
        ? notMade(
            Refused.Kind.MOVING, order, "somebody else makes the zone at this moment", "try again")
        : outcome;
  }

  /// What an earlier attempt of the same request came to: the answer was lost.
  private Optional<EditOutcome> known(Order order) {
    return state
        .outcome(order.header().getRequestId())
        .map(applied ->
            switch (applied) {
              case ApplyResult.Done(long index, var zones) ->
                  new EditOutcome.Committed(index, zones, true);
              case ApplyResult.Denied(long _, var refused) -> new EditOutcome.Rejected(refused);
            });
  }

  private static boolean hasMoved(Order order, EditOutcome outcome) {
    return outcome instanceof EditOutcome.Rejected(var refused)
        && switch (refused.getKind()) {
          case PRECONDITION, STALE -> true;
          case ZONE_EXISTS -> !order.header().getMustBeNew(); // by now, or in a moment
          default -> false;
        };
  }

  private EditOutcome attempt(Order order, ImportBase base)
      throws IOException, InterruptedException {
    var obstacle = base.obstacle(order.header()).or(() -> follows(order));
    if (obstacle.isPresent()) {
      // An earlier attempt of this very request may be visible a moment before it is remembered.
      Thread.sleep(SETTLE_MILLIS);
      return known(order).orElse(new EditOutcome.Rejected(obstacle.get()));
    }
    try (var loaded = LoadedText.load(order.source(), order.origin(), base, order.stage())) {
      if (loaded.refused().isPresent()) {
        return new EditOutcome.Rejected(loaded.refused().get());
      }
      return base.isNew() ? create(order, loaded) : change(order, base, loaded);
    }
  }

  /// A zone that follows a file is edited by that file alone, and a file edits no other zone.
  private Optional<Refused> follows(Order order) {
    return FollowedZones.obstacle(state, order.origin(), order.fileAt());
  }

  private EditOutcome create(Order order, LoadedText loaded) throws InterruptedException {
    var zone = ZoneEdit.newBuilder().setOrigin(order.origin().toString());
    var absent =
        Precondition.newBuilder().setOrigin(order.origin().toString()).setZoneExists(false);
    zone.setCreate(ZoneText.getDefaultInstance());
    var submission = submission(order, absent, zone);
    return names.during(submission.build(), () -> send(order, submission, loaded));
  }

  private EditOutcome change(Order order, ImportBase base, LoadedText loaded)
      throws InterruptedException {
    var changes = ImportDifference.between(base, loaded.version(), ChangesetParser.DIFFERENCE_MAX);
    if (changes.isPresent() && isNothing(changes.get(), loaded)) {
      return new EditOutcome.Committed(state.position().index(), List.of(), false);
    }
    var broken = loaded.brokenSignature(base);
    if (broken.isPresent()) {
      return new EditOutcome.Rejected(broken.get());
    }
    var zone = ZoneEdit.newBuilder().setOrigin(order.origin().toString());
    var unmoved =
        Precondition.newBuilder().setOrigin(order.origin().toString()).setSerialIs(base.serial());
    var difference = changes.flatMap(ImportDifference::message);
    if (difference.isPresent()) {
      return Outcomes.of(
          leader.submit(
              submission(order, unmoved, zone)
                  .addAllDifference(difference.get().getChangesList())
                  .build()));
    }
    zone.setReplace(ZoneText.getDefaultInstance());
    return send(order, submission(order, unmoved, zone), loaded);
  }

  private static boolean isNothing(List<RRsetChange> changes, LoadedText loaded) {
    return changes.stream().allMatch(change -> isNothing(change, loaded));
  }

  /// A change that leaves an RRset as it is only keeps signatures.
  private static boolean isNothing(RRsetChange change, LoadedText loaded) {
    return loaded.isSerialOnly(change)
        || (change.before() != null && change.before().equals(change.after()));
  }

  private static SubmitRequest.Builder submission(
      Order order, Precondition.Builder precondition, ZoneEdit.Builder zone) {
    return order
        .author()
        .submission(
            Changeset.newBuilder()
                .setRequestId(order.header().getRequestId())
                .setMadeMillis(order.header().getMadeMillis())
                .setComment(order.header().getComment())
                .addPreconditions(precondition)
                .addZones(zone)
                .build())
        .setFileAt(order.fileAt());
  }

  private EditOutcome send(Order order, SubmitRequest.Builder edit, LoadedText loaded)
      throws InterruptedException {
    try (var stream = ZoneStream.of(loaded.version(), state.uploadDirectory())) {
      if (!stream.isSmall()) {
        var request = order.header().getRequestId();
        order.stage().replicating(stream.bytes(), () -> state.uploadedBytes(request));
      }
      return stream.submit(edit, leader);
    } catch (IOException e) {
      return notMade(
          Refused.Kind.DISK_FULL,
          order,
          "this node's disk does not take the zone on its way: " + e.getMessage(),
          "free space there, or ask another node");
    }
  }

  private static EditOutcome notMade(
      Refused.Kind kind, Order order, String problem, String advice) {
    return new EditOutcome.Rejected(Refusals.of(kind, order.origin(), problem, advice));
  }
}
