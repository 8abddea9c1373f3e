package io.swarmdns.cluster.request;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.update.UpdateMessage;
import io.swarmdns.authority.update.UpdateRefused;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.UpdateFence;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Applies dynamic updates (RFC 2136) to the zones that this node holds. The response is sent once
/// every live node serves the change, or when the [ResponseBudget] has ended, so that the client
/// sees the change at whichever node it queries. Blocks. Thread-safe.
///
/// @param settings supplies the cluster's settings
/// @param groups returns the placement groups that this node holds, by number
public record UpdateHandler(
    Supplier<Settings> settings, IntFunction<Optional<GroupContext>> groups) {
  /// The maximum number of owner names in the comment that is stored in the zone's history.
  private static final int COMMENT_NAMES_MAX = 3;

  /// The maximum total length of the names in the comment. A single escaped name can have 1,000
  /// characters.
  private static final int COMMENT_CHARS_MAX = 300;

  private static final String NOTHING_CHANGED =
      "the zone already has the requested content, or the change was ignored"
          + " as invalid, such as a CNAME at a name with other records";

  private static final String SIGNED =
      "the zone is presigned, and no node has its private keys. Use"
          + " swarmctl zone follow to transfer the zone from the server that"
          + " signs it; updates are then forwarded to that server";

  /// An UPDATE message and its sender.
  ///
  /// @param withoutTsig the message without its TSIG record
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  record UpdateRequest(byte[] withoutTsig, ClientMessage asReceived, Requester requester) {}

  /// The result of an UPDATE.
  ///
  /// @param reason the explanation for the log; empty if the zone was changed
  /// @param mayBeMoving whether a move of the zone to another placement group or an outdated fence
  ///   can explain the failure
  /// @param commit the position of a committed UPDATE in the log
  record Result(int rcode, String reason, boolean mayBeMoving, Optional<UpdateFence> commit) {
    Result(int rcode, String reason) {
      this(rcode, reason, false, Optional.empty());
    }

    private Result duringMove() {
      return new Result(rcode, reason, true, commit);
    }

    private Result committedAt(int group, long index) {
      var position = UpdateFence.newBuilder().setGroup(group).setLogIndex(index).build();
      return new Result(rcode, reason, mayBeMoving, Optional.of(position));
    }
  }

  /// The leader had newer settings, which this node has applied by now. The caller selects the zone
  /// again.
  static final Result OUTDATED =
      new Result(Rcode.SERVFAIL, "the views or grants have changed meanwhile");

  Result handle(UpdateRequest updateRequest, RequestedZone zone) throws InterruptedException {
    UpdateMessage update;
    try {
      update = UpdateMessage.of(updateRequest.withoutTsig, zone.id().view());
      // Check the ACL first, so that an unauthorized client cannot learn whether the zone exists.
      checkAcl(update, updateRequest.requester, zone);
    } catch (UpdateRefused e) {
      return new Result(e.rcode(), String.valueOf(e.getMessage()));
    }
    if (!zone.exists()) {
      return noSuchZone(zone.id());
    }
    // Even if the zone has left the fence's group, only that group knows whether it applied a copy.
    var fence = updateRequest.asReceived.fence();
    var group = fence.isPresent() ? Optional.of(groupOf(fence.get())) : localGroup(zone.id());
    return group.isEmpty()
        ? notHeld(zone.id()).duringMove()
        : submit(updateRequest, update, group.get(), zone.resolver().settings().order().applied());
  }

  /// Returns a fence with the current position of this node.
  UpdateFence renewed(UpdateFence fence) {
    return UpdateFence.newBuilder()
        .setGroup(fence.getGroup())
        .setLogIndex(groupOf(fence).state().visibleIndex())
        .build();
  }

  private GroupContext groupOf(UpdateFence fence) {
    return groups
        .apply(fence.getGroup())
        .orElseThrow(() ->
            GrpcError.of(
                Status.UNAVAILABLE, "this node does not hold placement group " + fence.getGroup()));
  }

  /// Returns the result for a zone that this node does not hold. If the zone exists in another
  /// placement group, the failure is temporary, and SERVFAIL makes the client try another server
  /// (RFC 2136 §4.6).
  Result notHeld(ZoneId zone) {
    int group = settings.get().placedZone(zone).getGroup();
    return group != 0
        ? new Result(
            Rcode.SERVFAIL,
            "no node that holds placement group "
                + group
                + " is reachable; a holder that has already received the request may still apply it")
        : noSuchZone(zone);
  }

  private Result noSuchZone(ZoneId zone) {
    return new Result(
        Rcode.NOTAUTH,
        "no such zone on this server"
            + enclosing(zone).map(it -> ", but the name is in zone " + it).orElse(""));
  }

  /// Finds the zone that contains a name, to help diagnose clients that are configured with a host
  /// name instead of the zone.
  private Optional<ZoneId> enclosing(ZoneId zone) {
    return zone.origin()
        .upwards()
        .skip(1)
        .map(zone::withOrigin)
        .filter(above -> localGroup(above).isPresent())
        .findFirst();
  }

  /// Returns the placement group that contains the zone, if this node holds the zone.
  private Optional<GroupContext> localGroup(ZoneId zone) {
    return groups
        .apply(settings.get().placedZone(zone).getGroup())
        .filter(group -> group.store().current().get(zone) != null);
  }

  void checkAcl(UpdateMessage update, Requester requester, RequestedZone zone)
      throws UpdateRefused {
    var group = localGroup(zone.id()).filter(_ -> zone.exists());
    new UpdateAclCheck(
            zone.acl(),
            owner -> group.map(it -> it.store().types(zone.id(), owner)).orElse(List.of()))
        .check(update, requester);
    var obstacle = new UpdateTarget(zone).obstacle(update);
    if (obstacle.isPresent()) {
      throw new UpdateRefused(Rcode.REFUSED, obstacle.get());
    }
  }

  private Result submit(
      UpdateRequest updateRequest, UpdateMessage update, GroupContext group, long settingsIndex)
      throws InterruptedException {
    ByteString requestId;
    try {
      requestId =
          UpdateRequestId.of(
              updateRequest.asReceived, () -> lastChange(group, update.zone()), group::catchUp);
    } catch (StatusRuntimeException e) {
      return new Result(Rcode.SERVFAIL, ExceptionText.of(e));
    }
    var request =
        SubmitRequest.newBuilder()
            .setChangeset(
                Changeset.newBuilder()
                    .setRequestId(requestId)
                    .setComment(comment(update))
                    .addZones(ZoneEdit.newBuilder().setOrigin(update.zone().toString())))
            .setUpdate(UnsafeByteOperations.unsafeWrap(updateRequest.withoutTsig))
            .setAuthor("update from " + updateRequest.requester)
            .addZonesAllowed(update.zone().toString())
            .setIncludePrivate(true)
            .setTsigKey(updateRequest.requester.key().map(DomainName::toString).orElse(""))
            .setLive(true)
            .setResolvedIndex(settingsIndex);
    var fence = updateRequest.asReceived.fence();
    fence.ifPresent(it -> addFence(request, it, updateRequest));
    EditOutcome outcome;
    try {
      outcome = group.leader().submit(request.build()).get();
      if (outcome instanceof EditOutcome.Rejected(var refused)
          && refused.getKind() == Refused.Kind.STALE) {
        groups.apply(0).orElseThrow().catchUp();
        return OUTDATED;
      }
      if (outcome instanceof EditOutcome.Rejected(var refused)
          && refused.getKind() == Refused.Kind.EXPIRED) {
        group.catchUp(); // The renewed fence must not be outdated too.
      }
    } catch (StatusRuntimeException | ExecutionException | CompletionException e) {
      return new Result(Rcode.SERVFAIL, ExceptionText.of(e));
    }
    return switch (outcome) {
      case EditOutcome.Committed committed -> {
        group.waits().awaitWithin(committed.index(), updateRequest.asReceived.budget());
        yield new Result(Rcode.NOERROR, committed.zones().isEmpty() ? NOTHING_CHANGED : "")
            .committedAt(group.number(), committed.index());
      }
      case EditOutcome.Rejected(var refused) when needsRepetition(refused, fence) ->
          new Result(Rcode.SERVFAIL, Refusals.text(refused)).duringMove();
      case EditOutcome.Rejected(var refused) ->
          new Result(
              rcode(refused),
              isPresignedZoneRefusal(refused, update, group) ? SIGNED : Refusals.text(refused));
      case EditOutcome.NotLeader _ ->
          new Result(Rcode.SERVFAIL, "the zone's placement group currently has no leader");
      case EditOutcome.Unknown(var reason) -> new Result(Rcode.SERVFAIL, reason);
    };
  }

  /// A move of the zone does not count as a change, so a retransmission is recognized after it.
  private static Optional<HistoryRecord> lastChange(GroupContext group, ZoneId zone) {
    Predicate<HistoryRecord> isEdit = step -> step.getSource() != HistoryRecord.Source.MOVE;
    var newest = group.state().lastChange(zone);
    return newest.isEmpty() || isEdit.test(newest.get())
        ? newest
        : group.state().history(zone).orElse(List.of()).stream().filter(isEdit).findFirst();
  }

  private static boolean needsRepetition(Refused refused, Optional<UpdateFence> fence) {
    return switch (refused.getKind()) {
      case MOVING, EXPIRED -> true;
      // The zone exists, but not in the fence's group.
      case NO_SUCH_ZONE -> fence.isPresent();
      default -> false;
    };
  }

  /// Makes the leader reject this copy if its outcome may have been discarded.
  private static void addFence(
      SubmitRequest.Builder request, UpdateFence fence, UpdateRequest updateRequest) {
    request.setFenceIndex(fence.getLogIndex());
    var ownId = UpdateRequestId.ownId(updateRequest.asReceived);
    if (!ownId.equals(request.getChangeset().getRequestId())) {
      // A retransmission is recognized only until the zone's next change, so its copies need a
      // separate outcome.
      request.getChangesetBuilder().setRequestId(ownId);
      request.setUpdate(ByteString.copyFrom(DnsRequest.emptyUpdate(updateRequest.withoutTsig)));
    }
  }

  private static boolean isPresignedZoneRefusal(
      Refused refused, UpdateMessage update, GroupContext group) {
    return refused.getKind() == Refused.Kind.INVALID
        && group.store().types(update.zone(), update.zone().origin()).contains(RrType.RRSIG);
  }

  /// Builds the comment for the zone's history from the changed owner names.
  private static String comment(UpdateMessage update) {
    var names = update.operations().stream().map(EditOperation::owner).distinct().toList();
    var text =
        names.stream()
            .limit(COMMENT_NAMES_MAX)
            .map(DomainName::toString)
            .collect(Collectors.joining(", "));
    int others = names.size() - COMMENT_NAMES_MAX;
    return (text.length() > COMMENT_CHARS_MAX ? text.substring(0, COMMENT_CHARS_MAX) + "…" : text)
        + (others > 0 ? " and " + others + " others" : "");
  }

  private static int rcode(Refused refused) {
    return switch (refused.getKind()) {
      case PRECONDITION -> refused.getRcode() == 0 ? Rcode.SERVFAIL : refused.getRcode();
      case NO_SUCH_ZONE -> Rcode.NOTAUTH;
      case INVALID, MALFORMED, SERIAL, NOT_ALLOWED, FOLLOWS_FILE, HAS_PRIMARY, GUARDED, TOO_LARGE ->
          Rcode.REFUSED;
      default -> Rcode.SERVFAIL;
    };
  }
}
