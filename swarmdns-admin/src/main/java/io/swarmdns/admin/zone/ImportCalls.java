package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.AccessControl;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.gossip.channel.Outlet;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.submit.ImportStage;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.authority.edit.EditOutcome;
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
public final class ImportCalls {
  /// Texts on their way in, and those that wait, at most; more are refused.
  static final int TEXTS_MAX = 1_000;

  /// Bytes of a small text at most. A thousand new zones need not wait for a large one.
  private static final long SMALL_BYTES_MAX = 1 << 20;

  private static final int SMALL_TOGETHER = 32;
  private static final int LARGE_TOGETHER = 4;

  private final CallExecutor calls;
  private final AccessControl access;
  private final GroupDesks desks;
  private final ZoneTextLoader loader;
  private final ImportText.Spool spool;
  private final ScheduledExecutorService timer;
  private final Semaphore places = new Semaphore(TEXTS_MAX);
  private final ImportTurns small = new ImportTurns(SMALL_TOGETHER);
  private final ImportTurns large = new ImportTurns(LARGE_TOGETHER);

  /// @param spool for texts on their way in; what a killed process left there is deleted
  public ImportCalls(
      CallExecutor calls,
      AccessControl access,
      GroupDesks desks,
      ZoneTextLoader loader,
      ImportText.Spool spool,
      ScheduledExecutorService timer) {
    this.calls = calls;
    this.access = access;
    this.desks = desks;
    this.loader = loader;
    this.spool = spool;
    this.timer = timer;
    ImportText.sweep(spool.directory());
  }

  /// @throws io.grpc.StatusRuntimeException when the caller may not, or the zone's placement group
  ///   is not here
  public StreamObserver<ImportRequest> importZone(Outlet<EditProgress> outlet) {
    var actor = access.require(Level.EDITOR);
    var desk = desks.current();
    var age = new ImportAge(desk.group().state());
    return inlet(
        outlet,
        new ImportInlet.Ends() {
          @Override
          public void check(ImportHeader header, DomainName origin) {
            actor.requireZone(origin);
            age.begin(header);
          }

          @Override
          public void run(
              ImportHeader header, DomainName origin, ImportText text, ImportStage stage)
              throws Exception {
            var outcome =
                desk.imports()
                    .run(
                        new ZoneImport.Order(
                            changeset -> actor.submission(changeset, header.getWait()),
                            age.now(),
                            origin,
                            source(text),
                            "",
                            stage));
            boolean warns = !stage.warning().isEmpty() || !stage.warnings().isEmpty();
            if (outcome instanceof EditOutcome.Committed && warns) {
              progress(stage.message()); // the last one may have been before the text was read
            }
            desk.edits().conclude(outcome, header.getWait(), header.getWaitMillis(), outlet);
          }

          @Override
          public void refuse(Refused refused) {
            outlet.end(Replies.of(refused));
          }

          @Override
          public void progress(ImportProgress progress) {
            age.look();
            outlet.send(Replies.of(progress));
          }
        });
  }

  /// @throws io.grpc.StatusRuntimeException when the caller may not, or the zone's placement group
  ///   is not here
  public StreamObserver<ImportRequest> plan(Outlet<PlanPiece> outlet) {
    var actor = access.require(Level.EDITOR);
    var desk = desks.current();
    return inlet(
        outlet,
        new ImportInlet.Ends() {
          @Override
          public void check(ImportHeader header, DomainName origin) {
            actor.requireZone(origin);
          }

          @Override
          public void run(
              ImportHeader header, DomainName origin, ImportText text, ImportStage stage)
              throws Exception {
            desk.plans().run(header, origin, source(text), stage, outlet);
          }

          @Override
          public void refuse(Refused refused) {
            outlet.end(PlanPiece.newBuilder().setRefused(refused).build());
          }

          @Override
          public void progress(ImportProgress progress) {
            // A plan's first message is its summary.
          }
        });
  }

  private ZoneSource source(ImportText text) {
    return (origin, progress, serial) -> loader.load(text.source(), origin, progress, serial);
  }

  private StreamObserver<ImportRequest> inlet(Outlet<?> outlet, ImportInlet.Ends ends) {
    if (!places.tryAcquire()) {
      ends.refuse(
          Refusals.of(
              Refused.Kind.OVERLOADED,
              DomainName.ROOT,
              "this node takes " + TEXTS_MAX + " texts of zones at once, and has them",
              "ask again, or another node"));
      return new Ignored();
    }
    return new ImportInlet(calls, outlet, spool, places, this::turns, timer, ends);
  }

  /// Where a text waits.
  private ImportTurns turns(long bytes) {
    return bytes <= SMALL_BYTES_MAX ? small : large;
  }

  /// Takes what is still on its way of a call that has ended.
  public static final class Ignored implements StreamObserver<ImportRequest> {
    @Override
    public void onNext(ImportRequest request) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
