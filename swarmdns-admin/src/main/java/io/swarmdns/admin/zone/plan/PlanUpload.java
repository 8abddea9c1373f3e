package io.swarmdns.admin.zone.plan;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.PlanPart;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.ZoneDifference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Collects the parts of a plan in memory, and then starts its [PlanCheck].
public final class PlanUpload implements StreamObserver<PlanPart> {
  private static final int PLAN_BYTES_MAX = 8 << 20;

  /// The limit on all plans that a node is receiving or checking.
  private static final int TOTAL_BYTES_MAX = 2 * PLAN_BYTES_MAX;

  private static final long UPLOAD_TIMEOUT_SECONDS = 60;

  private final Handler handler;
  private final Actor actor;
  private final ResponseStream<PlanPiece> responses;
  private final ScheduledFuture<?> timeout;

  // Guarded by this object, because the timeout and a cancellation arrive on other threads.
  private final List<ZoneDifference> zones = new ArrayList<>();
  private final List<Setting> planned = new ArrayList<>();
  private int bytes;
  private boolean isOpen = true;

  /// Starts the calls of one node. Thread-safe.
  public static final class Handler {
    private final AdminContext context;
    private final GroupHandlerRegistry groups;
    private final CallExecutor calls;
    private final Semaphore freeBytes = new Semaphore(TOTAL_BYTES_MAX);

    public Handler(AdminContext context, GroupHandlerRegistry groups, CallExecutor calls) {
      this.context = context;
      this.groups = groups;
      this.calls = calls;
    }

    public Optional<StreamObserver<PlanPart>> start(
        Actor actor, ResponseStream<PlanPiece> responses) {
      if (!actor.scope().all()) {
        actor.require(Level.EDITOR);
      }
      var _ = groups.current(); // Fails unless this node holds the requested group.
      var upload = new PlanUpload(this, actor, responses);
      responses.onCancel(upload::abandon);
      return Optional.of(upload);
    }
  }

  private PlanUpload(Handler handler, Actor actor, ResponseStream<PlanPiece> responses) {
    this.handler = handler;
    this.actor = actor;
    this.responses = responses;
    var late = Status.DEADLINE_EXCEEDED.withDescription("the upload of the plan timed out");
    timeout =
        handler
            .context
            .timer()
            .schedule(() -> fail(late), UPLOAD_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void onNext(PlanPart part) {
    add(part).ifPresent(this::fail);
  }

  private synchronized Optional<Status> add(PlanPart part) {
    int size = part.getSerializedSize();
    if (!isOpen) {
      return Optional.empty();
    }
    if (bytes + size > PLAN_BYTES_MAX) {
      return Optional.of(
          Status.INVALID_ARGUMENT.withDescription(
              "a plan can have at most " + PLAN_BYTES_MAX + " bytes"));
    }
    if (!handler.freeBytes.tryAcquire(size)) {
      return Optional.of(CallExecutor.tooBusy());
    }
    bytes += size;
    zones.addAll(part.getZonesList());
    planned.addAll(part.getPlannedSettingsList());
    return Optional.empty();
  }

  @Override
  public void onError(Throwable failure) {
    abandon();
  }

  @Override
  public void onCompleted() {
    if (!close()) {
      return;
    }
    CallExecutor.Work check =
        () -> {
          try {
            new PlanCheck(handler.context, handler.groups, actor).run(zones, planned, responses);
          } finally {
            release();
          }
        };
    if (!handler.calls.run(responses, check)) {
      release();
    }
  }

  private void fail(Status status) {
    if (close()) {
      release();
      responses.fail(status);
    }
  }

  private void abandon() {
    if (close()) {
      release();
    }
  }

  /// Returns whether the upload was still open.
  private synchronized boolean close() {
    boolean wasOpen = isOpen;
    isOpen = false;
    return wasOpen;
  }

  private synchronized void release() {
    timeout.cancel(false);
    handler.freeBytes.release(bytes);
    bytes = 0;
  }
}
