package io.swarmdns.admin.zone;

import io.grpc.stub.StreamObserver;
import io.swarmdns.admin.rpc.AccessControl;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.gossip.channel.ResponseStream;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;

/// Zones of any size as text: imported, or compared with what is there. Their texts come as they
/// are sent, into files; few are worked on at once, because each takes memory, and the others wait.
public final class ImportHandler {
  /// Texts on their way in, and those that wait, at most; more are refused.
  static final int IMPORTS_MAX = 1_000;

  /// Bytes of a small text at most. A thousand new zones need not wait for a large one.
  private static final long SMALL_BYTES_MAX = 1 << 20;

  private static final int SMALL_CONCURRENT_MAX = 32;
  private static final int LARGE_CONCURRENT_MAX = 4;

  private final CallExecutor calls;
  private final AccessControl access;
  private final GroupHandlerRegistry groupHandlers;
  private final ZoneTextLoader loader;
  private final ImportFile.Spool spool;
  private final ScheduledExecutorService timer;
  private final Semaphore permits = new Semaphore(IMPORTS_MAX);
  private final ImportLimiter small = new ImportLimiter(SMALL_CONCURRENT_MAX);
  private final ImportLimiter large = new ImportLimiter(LARGE_CONCURRENT_MAX);

  /// @param spool for texts on their way in; what a killed process left there is deleted
  public ImportHandler(
      CallExecutor calls,
      AccessControl access,
      GroupHandlerRegistry groupHandlers,
      ZoneTextLoader loader,
      ImportFile.Spool spool,
      ScheduledExecutorService timer) {
    this.calls = calls;
    this.access = access;
    this.groupHandlers = groupHandlers;
    this.loader = loader;
    this.spool = spool;
    this.timer = timer;
    ImportFile.deleteLeftovers(spool.directory());
  }

  /// @throws io.grpc.StatusRuntimeException when the caller may not, or the zone's placement group
  ///   is not here
  public StreamObserver<ImportRequest> importZone(ResponseStream<EditProgress> responses) {
    var actor = access.require(Level.EDITOR);
    var handlers = groupHandlers.current();
    var age = new ImportAge(handlers.group().state());
    return requestStream(
        responses,
        new ImportRequestStream.Callbacks() {
          @Override
          public void check(ImportHeader header, DomainName origin) {
            actor.requireZone(origin);
            age.begin(header);
          }

          @Override
          public void run(
              ImportHeader header, DomainName origin, ImportFile text, ImportTracker stage)
              throws Exception {
            var outcome =
                handlers
                    .imports()
                    .run(
                        new ZoneImport.Job(
                            changeset -> actor.submission(changeset, header.getWait()),
                            age.currentHeader(),
                            origin,
                            source(text),
                            "",
                            stage));
            boolean warns = !stage.warning().isEmpty() || !stage.warnings().isEmpty();
            if (outcome instanceof EditOutcome.Committed && warns) {
              progress(stage.message()); // the last one may have been before the text was read
            }
            handlers
                .edits()
                .sendOutcome(outcome, header.getWait(), header.getWaitMillis(), responses);
          }

          @Override
          public void reject(Refused refused) {
            responses.complete(EditReplies.of(refused));
          }

          @Override
          public void progress(ImportProgress progress) {
            age.refresh();
            responses.send(EditReplies.of(progress));
          }
        });
  }

  /// @throws io.grpc.StatusRuntimeException when the caller may not, or the zone's placement group
  ///   is not here
  public StreamObserver<ImportRequest> plan(ResponseStream<PlanPiece> responses) {
    var actor = access.require(Level.EDITOR);
    var handlers = groupHandlers.current();
    return requestStream(
        responses,
        new ImportRequestStream.Callbacks() {
          @Override
          public void check(ImportHeader header, DomainName origin) {
            actor.requireZone(origin);
          }

          @Override
          public void run(
              ImportHeader header, DomainName origin, ImportFile text, ImportTracker stage)
              throws Exception {
            handlers.importPlan().run(header, origin, source(text), stage, responses);
          }

          @Override
          public void reject(Refused refused) {
            responses.complete(PlanPiece.newBuilder().setRefused(refused).build());
          }

          @Override
          public void progress(ImportProgress progress) {
            // A plan's first message is its summary.
          }
        });
  }

  private ZoneSource source(ImportFile text) {
    return (origin, progress, serial) -> loader.load(text.source(), origin, progress, serial);
  }

  private StreamObserver<ImportRequest> requestStream(
      ResponseStream<?> responses, ImportRequestStream.Callbacks callbacks) {
    if (!permits.tryAcquire()) {
      callbacks.reject(
          Refusals.of(
              Refused.Kind.OVERLOADED,
              DomainName.ROOT,
              "this node takes " + IMPORTS_MAX + " texts of zones at once, and has them",
              "ask again, or another node"));
      return new DiscardingObserver();
    }
    return new ImportRequestStream(
        calls, responses, spool, permits, this::limiterFor, timer, callbacks);
  }

  /// Where a text waits.
  private ImportLimiter limiterFor(long bytes) {
    return bytes <= SMALL_BYTES_MAX ? small : large;
  }

  /// Takes what is still on its way of a call that has ended.
  public static final class DiscardingObserver implements StreamObserver<ImportRequest> {
    @Override
    public void onNext(ImportRequest request) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
