package io.swarmdns.admin.declare;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.AdminGrpc.AdminBlockingStub;
import io.swarmdns.proto.CompareZoneRequest;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PtrSources;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// The changes of zones that take several calls. One instance serves one request, and limits its
/// waiting time. Blocks.
final class ZoneCalls {
  private static final Duration WAIT_MAX = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  private final AdminContext context;

  /// The time that was spent in vain since the last success.
  private Duration wasted = Duration.ZERO;

  ZoneCalls(AdminContext context) {
    this.context = context;
  }

  /// Creates a secondary zone.
  void follow(AdminBlockingStub admin, DeclaredZone zone) {
    var primaries = zone.getPrimaries();
    var source =
        primaries.getSource().toBuilder()
            .setOrigin(zone.getName())
            .setPrivate(zone.getPrivate())
            .setSetup(ZoneSetup.newBuilder().setPublic(true)) // The draft has judged the privacy.
            .setMustBeNew(true)
            .build();
    if (!primaries.getCompareWith().isEmpty()) {
      requireSame(
          admin,
          CompareZoneRequest.newBuilder()
              .setOrigin(zone.getName())
              .setSource(source)
              .setMembers(primaries.getCatalog())
              .setAddress(primaries.getCompareWith())
              .setKey(primaries.getCompareKey())
              .build());
    }
    if (primaries.getCatalog()) {
      admin.followCatalog(FollowCatalogRequest.newBuilder().setSource(source).build());
    } else {
      admin.followPrimaries(source);
    }
  }

  /// A primary server may have views, and give the nodes other data than the server that they
  /// replace.
  private void requireSame(AdminBlockingStub admin, CompareZoneRequest request) {
    if (wasted.compareTo(WAIT_MAX) > 0) {
      throw Arguments.failedPrecondition(
          "not imported: the comparisons of the earlier zones have failed");
    }
    var start = context.clock().monotonic().instant();
    var pieces = new ArrayList<PlanPiece>();
    try {
      admin.compareZone(request).forEachRemaining(pieces::add);
      wasted = Duration.ZERO;
    } catch (StatusRuntimeException e) {
      wasted = wasted.plus(Duration.between(start, context.clock().monotonic().instant()));
      throw Arguments.failedPrecondition(
          "not imported: "
              + e.getStatus().getDescription()
              + "; allow the nodes on both servers and repeat the import, or use --no-compare (remove compare-with) if the primary server has no views");
    }
    if (pieces.stream()
        .map(PlanPiece::getSummary)
        .anyMatch(summary -> summary.getRecordsAdded() + summary.getRecordsRemoved() > 0)) {
      var example =
          pieces.stream().flatMap(piece -> piece.getLines().lines()).findFirst().orElse("");
      throw Arguments.failedPrecondition(
          ("not imported: the primary server gives the nodes other records than the old server has (%s), perhaps from another view;"
                  + " select the right view with a TSIG key, or refresh the old server, and repeat the import")
              .formatted(example.replaceAll(" +", " ")));
    }
  }

  /// Waits for a zone that a transfer or a catalog is about to create, and returns the stub.
  AdminBlockingStub whenPresent(AdminBlockingStub admin, ZoneId id) {
    while (!isPresent(id)) {
      if (wasted.compareTo(WAIT_MAX) > 0 || Context.current().isCancelled()) {
        throw Arguments.failedPrecondition(
            "the zone has not been transferred yet; see swarmctl zone list");
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      wasted = wasted.plus(POLL_INTERVAL);
    }
    return admin;
  }

  /// The name of a zone is reserved before the zone is created, and this node may apply the
  /// creation later than the leader.
  private boolean isPresent(ZoneId id) {
    var placed = context.clusterSettings().placedZone(id);
    return placed.getMaker().isEmpty()
        && context
            .groups()
            .apply(placed.getGroup())
            .map(group -> group.store().current().get(id) != null)
            .orElse(true);
  }

  /// Repeats a publication that is refused, because a job removes the private names of a reverse
  /// zone only shortly after its sources have changed.
  List<TextProblem> whenPtrRecordsArePublic(Supplier<List<TextProblem>> publish) {
    while (true) {
      try {
        return publish.get();
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.FAILED_PRECONDITION
            || wasted.compareTo(WAIT_MAX) > 0) {
          throw e;
        }
      }
      LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
      wasted = wasted.plus(RETRY_INTERVAL);
    }
  }

  List<TextProblem> setPtr(AdminBlockingStub admin, ZoneId id, PtrSources sources) {
    var request = EditRequest.newBuilder();
    request
        .getChangesetBuilder()
        .setRequestId(io.swarmdns.authority.edit.EditRequest.newId(context.random()))
        .addZonesBuilder()
        .setOrigin(id.toString())
        .getOperationsBuilder()
        .addOperationsBuilder()
        .setPtrSources(sources);
    admin
        .edit(request.build())
        .forEachRemaining(progress -> {
          if (progress.hasRefused()) {
            throw SettingsWriter.failure(progress.getRefused());
          }
          if (progress.hasUnknown()) {
            throw GrpcError.of(Status.UNAVAILABLE, progress.getUnknown());
          }
        });
    return List.of();
  }
}
