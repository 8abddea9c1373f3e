package io.swarmdns.admin.zone.imports;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.admin.zone.edit.EditPlan;
import io.swarmdns.admin.zone.edit.EditReplies;
import io.swarmdns.admin.zone.edit.PlanBuilder;
import io.swarmdns.admin.zone.imports.ImportRequestStream.Limiter;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.Refusals;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.LongFunction;

/// Imports zone files of any size, or compares them with the current zone. Uploads are written to
/// temporary files as they arrive. Only a few are processed concurrently, because each needs
/// memory; the others wait.
public final class ImportHandler {
  /// The maximum number of imports that are uploading, waiting or running. Further imports are
  /// rejected.
  static final int IMPORTS_MAX = 1_000;

  /// Zone files up to this size have their own queue, so that many small zones need not wait for a
  /// large one.
  private static final long SMALL_BYTES_MAX = 1 << 20;

  private static final int SMALL_CONCURRENT_MAX = 32;
  private static final int LARGE_CONCURRENT_MAX = 4;

  private final AdminContext context;
  private final CallExecutor calls;
  private final BindableService service;
  private final GroupHandlerRegistry groupHandlers;
  private final ImportFile.Spool spool;
  private final Semaphore permits = new Semaphore(IMPORTS_MAX);
  private final Limiter small = new Limiter(SMALL_CONCURRENT_MAX);
  private final Limiter large = new Limiter(LARGE_CONCURRENT_MAX);

  /// Also deletes the temporary files that a killed process has left behind.
  public ImportHandler(
      AdminContext context,
      GroupHandlerRegistry groupHandlers,
      CallExecutor calls,
      BindableService service) {
    this.service = service;
    this.context = context;
    this.groupHandlers = groupHandlers;
    this.calls = calls;
    spool =
        ImportFile.Spool.in(
            context.nodeInfo().dataDirectory(), context.nodeInfo().diskReserveBytes());
    ImportFile.deleteLeftovers(spool.directory());
  }

  /// Starts an import, and returns the observer for the upload; empty if the call has been
  /// rejected.
  public Optional<StreamObserver<ImportRequest>> importZone(
      Actor actor, ResponseStream<EditProgress> responses) {
    GroupHandlers handlers;
    try {
      handlers = groupHandlers.current();
    } catch (StatusRuntimeException e) {
      EditReplies.fail(responses, e.getStatus());
      return Optional.empty();
    }
    var age = new ImportAge(handlers.group().state());
    return requestStream(
        actor,
        responses,
        new ImportRequestStream.Callbacks() {
          @Override
          public void begin(ImportHeader header) {
            age.begin(header);
          }

          @Override
          public void run(ImportHeader header, ZoneId zone, ImportFile text, ImportTracker tracker)
              throws Exception {
            // The checks compare with this version if the import replaces the whole zone.
            var store = handlers.group().store();
            try (var old = header.getReportWarnings() ? store.lease(zone).orElse(null) : null) {
              var outcome = commit(header, zone, text, tracker);
              handlers
                  .edits()
                  .sendOutcome(
                      outcome, header, Optional.ofNullable(old).map(Lease::get), responses);
            }
          }

          private EditOutcome commit(
              ImportHeader header, ZoneId zone, ImportFile text, ImportTracker tracker)
              throws Exception {
            var job =
                new ZoneImport.Job(
                    handlers.edits().creation(actor).author(header.getWait(), tracker),
                    age.currentHeader(),
                    zone,
                    source(actor, handlers, header, text, tracker),
                    "",
                    tracker);
            var asEdit =
                header.hasFields()
                    ? new FieldsAsEdit(handlers, actor, job.header(), tracker).commit()
                    : Optional.<EditOutcome>empty();
            var steering = new CopiedSteering(context, service, header, zone, tracker);
            var commented =
                Context.current().withValue(SettingsWriter.COMMENT, header.getComment());
            var outcome =
                asEdit.isPresent()
                    ? asEdit.get()
                    : commented.call(() -> steering.commit(() -> handlers.imports().run(job)));
            if (asEdit.isEmpty()) {
              tracker.addZoneWarnings(handlers.edits().warningsAfter(outcome, header));
            }
            if (outcome instanceof EditOutcome.Committed && tracker.hasWarnings()) {
              // Send the warnings, because the last progress message may have been sent before
              // parsing.
              progress(tracker.message());
            }
            return outcome;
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

  /// Starts a dry run of an import. Sends no progress messages, because the first message of a plan
  /// must be its summary.
  public Optional<StreamObserver<ImportRequest>> plan(
      Actor actor, ResponseStream<PlanPiece> responses) {
    if (!actor.scope().all()) {
      actor.require(Level.EDITOR);
    }
    var handlers = groupHandlers.current();
    return requestStream(
        actor,
        responses,
        new ImportRequestStream.Callbacks() {

          @Override
          public void run(ImportHeader header, ZoneId zone, ImportFile text, ImportTracker tracker)
              throws Exception {
            var source = source(actor, handlers, header, text, tracker);
            var asEdit =
                header.hasFields()
                    ? new FieldsAsEdit(handlers, actor, header, tracker).plan()
                    : Optional.<EditPlan>empty();
            if (asEdit.isPresent()) {
              asEdit.get().send(responses);
            } else {
              var planned = new CopiedSteering(context, service, header, zone, tracker).plan();
              handlers.importPlans().plan(actor, planned, zone, source, tracker, responses);
            }
          }

          @Override
          public void reject(Refused refused) {
            responses.complete(PlanBuilder.refusal(refused));
          }
        });
  }

  private ZoneSource source(
      Actor actor,
      GroupHandlers handlers,
      ImportHeader header,
      ImportFile text,
      ImportTracker tracker) {
    if (GeneratedZoneText.isRequested(header)) {
      if (text.bytes() > 0
          || header.getZoneStream()
          || header.getLost()
          || header.getOverlay()
          || (header.hasFields() && header.getPrivate())
          || header.getMustBeNew() != header.hasCopyOf()) {
        throw Arguments.invalid(
            "'copy_of' and 'fields' allow no upload and no overlay, and only a copy is new or made private");
      }
      return new GeneratedZoneText(context, service, spool, actor.scope(), header, tracker);
    }
    if (header.getZoneStream()) {
      actor.require(header.getLost() ? Level.OWNER : Level.EDITOR);
      if (header.getOverlay()) {
        throw Arguments.invalid("the field 'overlay' does not apply to a zone stream");
      }
      if (header.getPrivate()) {
        throw Arguments.invalid(
            "the field 'private' does not apply to a zone stream, which has its own privacy");
      }
      return new SavedZoneSource(text, actor, handlers.group().state(), context.clock().instant());
    }
    if (header.getLost()) {
      throw Arguments.invalid("the field 'lost' requires 'zone_stream'");
    }
    return new UploadedZoneText(context, actor.scope(), header, text.source());
  }

  private Optional<StreamObserver<ImportRequest>> requestStream(
      Actor actor, ResponseStream<?> responses, ImportRequestStream.Callbacks callbacks) {
    if (!permits.tryAcquire()) {
      callbacks.reject(
          Refusals.of(
              Refused.Kind.OVERLOADED,
              ZoneId.of(DomainName.ROOT),
              "this node has reached its limit of " + IMPORTS_MAX + " concurrent imports",
              "retry later, or use another node"));
      return Optional.empty();
    }
    LongFunction<Limiter> limiters = bytes -> bytes <= SMALL_BYTES_MAX ? small : large;
    return Optional.of(
        new ImportRequestStream(
            actor, calls, responses, spool, permits, limiters, context.timer(), callbacks));
  }
}
