package io.swarmdns.cluster.relay;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.NameListPiece;
import io.swarmdns.proto.NameListRequest;
import io.swarmdns.proto.NameListsGrpc;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.zone.limit.NameList;
import io.swarmdns.zone.limit.NameList.Descendants;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/// Sends the [NameList] of a local zone to a node that relays a flood. It sends one list at a time,
/// and pauses after each, which bounds its CPU time however many nodes are flooded. Thread-safe.
public final class NameListService extends NameListsGrpc.NameListsImplBase {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(NameListService.class));

  /// Limits the average rate to 500,000 names per second.
  private static final long PAUSE_NANOS_PER_NAME = 2_000;

  /// The cost of a call, expressed in names.
  private static final int CALL_NAMES = 2_000;

  private static final int PIECE_NAMES = 8_192;
  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  /// A requester that reads nothing for this time loses its turn until it reads again.
  private static final Duration STALL_MAX = Duration.ofMillis(500);

  private final ServedZones served;
  private final Semaphore sending = new Semaphore(1, /* fair= */ true);

  /// Guarded by [#sending].
  private long resumeNanos = System.nanoTime();

  public NameListService(ServedZones served) {
    this.served = served;
  }

  @Override
  public void list(NameListRequest request, StreamObserver<NameListPiece> observer) {
    var pieces = new ResponseStream<>(observer);
    Thread.ofVirtual().name("name list").start(() -> sendInTurn(request, pieces));
  }

  private void sendInTurn(NameListRequest request, ResponseStream<NameListPiece> pieces) {
    try {
      var zone = ZoneId.parse(request.getZone());
      if (sending.tryAcquire(WAIT_MAX.toNanos(), TimeUnit.NANOSECONDS)) {
        try {
          TimeUnit.NANOSECONDS.sleep(resumeNanos - System.nanoTime());
          send(zone, request, pieces);
        } finally {
          sending.release();
        }
      } else {
        pieces.fail(Status.RESOURCE_EXHAUSTED.withDescription("busy with other name lists"));
      }
    } catch (IllegalArgumentException e) {
      pieces.fail(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
    } catch (StatusRuntimeException e) {
      pieces.fail(e.getStatus());
    } catch (RuntimeException e) {
      LOG.warn("cannot list the names of {}", request.getZone(), e);
      pieces.fail(Status.INTERNAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      pieces.fail(Status.CANCELLED);
    }
  }

  private void send(ZoneId id, NameListRequest request, ResponseStream<NameListPiece> pieces)
      throws InterruptedException {
    int names = 0;
    try (var lease = served.lease(id).orElse(null)) {
      if (lease == null) {
        pieces.fail(Status.NOT_FOUND.withDescription("this node does not hold the zone"));
        return;
      }
      var zone = lease.get();
      if (!request.hasKnownSerial() || request.getKnownSerial() != zone.serial()) {
        names = count(zone, request.getNamesMax());
        if (names > request.getNamesMax()) {
          pieces.fail(Status.OUT_OF_RANGE.withDescription("the zone has too many names"));
          return;
        }
        sendEntries(zone, names, new NameHash(request.getSeed()), pieces);
      }
      pieces.complete();
    } finally {
      // Another list may have started a pause while this requester was stalled.
      long nowNanos = System.nanoTime();
      long unusedPauseNanos = Math.max(0, resumeNanos - nowNanos);
      resumeNanos = nowNanos + unusedPauseNanos + (CALL_NAMES + names) * PAUSE_NANOS_PER_NAME;
    }
  }

  /// Counts the names, but stops once there are more than `max`.
  private static int count(ZoneVersion zone, int max) {
    int names = 0;
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0 && names <= max; node = nodes.next()) {
      names += isListed(node) ? 1 : 0;
    }
    return names;
  }

  /// Glue gets the referral of its zone cut, and an NSEC3 hash counts as nonexistent.
  private static boolean isListed(long node) {
    return !OwnerNode.has(node, OwnerNode.OCCLUDED | OwnerNode.NSEC3_ONLY);
  }

  private void sendEntries(
      ZoneVersion zone, int names, NameHash hasher, ResponseStream<NameListPiece> pieces)
      throws InterruptedException {
    byte[] origin = zone.origin().wire();
    var piece = NameListPiece.newBuilder().setSerial(zone.serial()).setNames(names);
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      if (isListed(node)) {
        piece.addEntries(entry(node, origin, hasher));
      }
      if (piece.getEntriesCount() == PIECE_NAMES) {
        sendPiece(piece.build(), pieces);
        piece.clear();
      }
    }
    sendPiece(piece.build(), pieces);
  }

  /// The caller has a permit of [#sending], and has it again when this method ends.
  private void sendPiece(NameListPiece piece, ResponseStream<NameListPiece> pieces)
      throws InterruptedException {
    if (pieces.trySend(piece, STALL_MAX)) {
      return;
    }
    sending.release();
    try {
      pieces.sendBlocking(piece);
    } finally {
      sending.acquireUninterruptibly();
    }
  }

  private static long entry(long node, byte[] origin, NameHash hasher) {
    int relativeLength = OwnerNode.nameLength(node);
    byte[] name = Arrays.copyOf(OwnerNode.nameBytes(node), relativeLength + origin.length);
    System.arraycopy(origin, 0, name, relativeLength, origin.length);
    boolean isAlias = OwnerNode.has(node, OwnerNode.CNAME);
    return NameList.entry(
        hasher.hash(name), descendants(node), type -> isAlias || OwnerNode.rrset(node, type) != 0);
  }

  private static Descendants descendants(long node) {
    if (OwnerNode.has(node, OwnerNode.CUT)) {
      return Descendants.DELEGATED;
    }
    return OwnerNode.has(node, OwnerNode.WILDCARD_BELOW | OwnerNode.DNAME)
        ? Descendants.SYNTHESIZED
        : Descendants.NONEXISTENT;
  }
}
