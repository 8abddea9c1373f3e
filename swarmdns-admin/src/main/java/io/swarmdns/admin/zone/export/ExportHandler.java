package io.swarmdns.admin.zone.export;

import io.grpc.Status;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.admin.zone.edit.ZoneContent;
import io.swarmdns.authority.settings.IgnorePatterns;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.RrsigLookup;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.timed.PermanentState;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.TextPiece;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments;
import io.swarmdns.zone.text.ExportComments.Form;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Streams a zone as a zone file, either the current version or an earlier serial from the history,
/// at the rate at which the client reads. The export holds a lease on the version and does not
/// block edits.
public record ExportHandler(ZoneStore store, GroupState state, ZoneLocator locator) {
  /// The maximum number of attempts to read a zone version and a matching history. A concurrent
  /// edit can make the two inconsistent.
  private static final int ATTEMPTS_MAX = 200;

  private static final long PAUSE_MILLIS = 5;

  public void export(ExportRequest request, ResponseStream<TextPiece> responses)
      throws InterruptedException, IOException {
    var zone = Arguments.zone(request.getOrigin());
    var wanted = filter(request, zone);
    if (request.getWithoutUpdates() && request.hasSerial()) {
      throw Arguments.invalid(
          "the records of dynamic updates can be omitted only from the current version");
    }
    if (request.getDeclared() && (request.hasSerial() || !wanted.isWholeZone())) {
      throw Arguments.invalid(
          "the field 'declared' applies only to the current version of a whole zone");
    }
    if ((request.hasNewOrigin() || request.hasFields()) && !request.getDeclared()) {
      throw Arguments.invalid("a rewrite requires the field 'declared'");
    }
    if (request.getDifferences() && !wanted.isWholeZone()) {
      throw Arguments.invalid("the differences of an overlay cannot be filtered by owner or type");
    }
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      try (var held = lease(zone)) {
        int serial = request.hasSerial() ? request.getSerial() : held.get().serial();
        var back = changesBackTo(zone, serial, held.get());
        if (back.isPresent()) {
          export(request, held.get(), back.get(), wanted, responses);
          return;
        }
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    throw GrpcError.of(
        Status.UNAVAILABLE,
        "cannot export "
            + zone
            + " at the requested serial, because the zone is changing too quickly; retry later");
  }

  /// @param back the changes that lead to the requested serial
  private void export(
      ExportRequest request,
      ZoneVersion zone,
      List<RRsetChange> back,
      RecordFilter wanted,
      ResponseStream<TextPiece> responses)
      throws InterruptedException, IOException {
    var changes = new ArrayList<>(back);
    var ignored =
        request.getWithoutUpdates() && request.getDeclared()
            ? IgnorePatterns.stored(state.clusterSettings(), zone.id())
            : IgnorePatterns.none(zone.id());
    if (request.getDeclared()) {
      PermanentState.changes(zone, store.hasher()).stream()
          .filter(change ->
              !request.getWithoutUpdates()
                  || !(change.byUpdate() || ignored.covers(change.owner(), change.type())))
          .forEach(changes::add);
    }
    if (request.hasNewOrigin() && zone.isOverlay()) {
      try (var base = lease(ZoneId.of(zone.origin()))) {
        PermanentState.changes(base.get(), store.hasher()).stream()
            .filter(
                it -> OverlayRules.isInherited(zone, it.owner(), NoteKind.recordType(it.type())))
            .forEach(changes::add);
      }
    }
    if (request.getWithoutUpdates()) {
      var omitted = new OmittedRRsets(zone, ignored, store.hasher());
      changes.addAll(omitted.removals());
      for (var remark : omitted.remarks()) {
        responses.sendBlocking(TextPiece.newBuilder().addRemarks(remark).build());
      }
    }
    if (request.getWithoutUpdates() && request.getDeclared() && !request.hasNewOrigin()) {
      changes.addAll(DeclaredExport.withoutManaged(zone, state));
    }
    if (request.getDeclared()) {
      DeclaredExport.constantSerial(zone, state).ifPresent(changes::add);
    }
    var content = ZoneContent.of(zone, changes);
    boolean isPrivate =
        zone.isPrivate() || ZoneVisibility.isPrivate(locator.settings().get(), zone.id());
    if (request.hasNewOrigin()) {
      var origin = Arguments.owner(request.getNewOrigin(), DomainName.ROOT);
      write(
          content.withOrigin(origin),
          new Heading("", isPrivate, Optional.empty()),
          new ZoneCopy(zone, state, origin),
          wanted,
          responses);
      responses.complete();
      return;
    }
    var form = request.getDifferences() ? Form.DIFFERENCES : Form.OVERLAY;
    var overlay =
        Optional.of(content)
            .filter(_ -> zone.isOverlay() && wanted.isWholeZone())
            .map(it -> OverlayExport.of(it, changes, form, new OwnerLookup(store.hasher())));
    var rewrite = ExportRewrite.NONE;
    if (request.hasFields()) {
      rewrite = FieldChange.of(zone, request.getFields(), state.clusterSettings());
    } else if (request.getDeclared()) {
      rewrite = () -> DeclaredExport.annotations(zone, overlay, ignored);
    }
    write(content, new Heading(zone.id().view(), isPrivate, overlay), rewrite, wanted, responses);
    if (wanted.isWholeZone() && !request.hasFields() && !request.hasSerial()) {
      for (var remark : OmittedTimedChanges.remarks(zone, request)) {
        responses.sendBlocking(TextPiece.newBuilder().addRemarks(remark).build());
      }
    }
    responses.complete();
  }

  /// Selects the records to export.
  ///
  /// @param owner the owner name; empty for all names
  /// @param type the record type; 0 for all types
  /// @param isSignedHere whether the cluster signs the zone; if so, the generated DNSSEC records
  ///   are exported only if their type is requested explicitly
  private record RecordFilter(Optional<Owner> owner, int type, boolean isSignedHere) {

    void forEach(ZoneContent content, ZoneContent.Visitor visitor) throws IOException {
      if (owner.isPresent()) {
        content.visitOwner(owner.get().name, owner.get().lookup, visitor);
      } else {
        content.forEach(visitor);
      }
    }

    boolean isWholeZone() {
      return owner.isEmpty() && type == 0;
    }

    boolean matches(int rrType, boolean atApex) {
      return type == 0 ? !isSignedHere || !SigningPlan.isOurs(rrType, atApex) : type == rrType;
    }
  }

  /// The lines that keep the restrictions of a zone when its export is imported.
  private record Heading(String view, boolean isPrivate, Optional<OverlayExport> overlay) {
    void write(ZoneTextWriter writer) throws IOException {
      if (isPrivate) {
        writer.privateZone();
      }
      if (!view.isEmpty()) {
        writer.comment(
            ExportComments.header(view, overlay.map(OverlayExport::form).orElse(Form.ZONE)));
      }
      if (overlay.isPresent()) {
        overlay.get().writeOverrides(writer);
      }
    }
  }

  private record Owner(DomainName name, OwnerLookup lookup) {}

  private RecordFilter filter(ExportRequest request, ZoneId zone) {
    int type = request.getType().isEmpty() ? 0 : Arguments.type(request.getType());
    if (request.getOwner().isEmpty()) {
      return new RecordFilter(Optional.empty(), type, state.ownsDnssecRecords(zone));
    }
    var name = Arguments.owner(request.getOwner(), zone.origin());
    if (!name.isAtOrBelow(zone.origin())) {
      throw Arguments.invalid(name + " is not in zone " + zone);
    }
    var owner = new Owner(name, new OwnerLookup(store.hasher()));
    return new RecordFilter(Optional.of(owner), type, state.ownsDnssecRecords(zone));
  }

  private Lease<ZoneVersion> lease(ZoneId zone) {
    return store.lease(zone).orElseThrow(() -> ZoneNotFound.failure(locator, zone));
  }

  /// Returns the changes that revert `version` to the given serial. Returns empty if a concurrent
  /// edit has made the zone's history inconsistent with `version`.
  private Optional<List<RRsetChange>> changesBackTo(ZoneId zone, int serial, ZoneVersion version) {
    if (serial == version.serial()) {
      return Optional.of(List.of());
    }
    Supplier<Optional<Integer>> newest =
        () -> state.lastChange(zone).map(HistoryRecord::getAfter).map(now -> now.getSerial());
    var before = newest.get();
    var access = HistoryAccess.ofCaller(locator.settings().get());
    var changes = state.changesBackTo(zone, serial).filter(_ -> !access.hides(state, zone, serial));
    if (!before.equals(newest.get()) || !before.equals(Optional.of(version.serial()))) {
      return Optional.empty();
    }
    if (changes.isEmpty()) {
      throw Arguments.notFound(
          "the history of "
              + zone
              + " does not reach back to serial "
              + Integer.toUnsignedString(serial)
              + "; see swarmctl zone history "
              + ShellCommand.word(zone));
    }
    return Optional.of(ZoneMessages.changes(changes.get()));
  }

  /// Sends a zone as a zone file, and completes the call.
  public static void write(ZoneContent content, String view, ResponseStream<TextPiece> responses)
      throws InterruptedException, IOException {
    // Only the cluster can have signed a zone with derived records, and it must sign them again.
    boolean isSignedHere =
        SourceRecord.anyIn(content.version()) || !AutomaticPtrs.owners(content.version()).isEmpty();
    write(
        content,
        new Heading(view, content.version().isPrivate(), Optional.empty()),
        ExportRewrite.NONE,
        new RecordFilter(Optional.empty(), 0, isSignedHere),
        responses);
    responses.complete();
  }

  private static void write(
      ZoneContent content,
      Heading heading,
      ExportRewrite rewrite,
      RecordFilter wanted,
      ResponseStream<TextPiece> responses)
      throws InterruptedException, IOException {
    var annotations = rewrite.annotations();
    var writer = new ZoneTextWriter(new TextChunkSink(responses));
    writer.origin(content.origin());
    try {
      if (wanted.isWholeZone()) {
        heading.write(writer);
      }
      wanted.forEach(
          content,
          (owner, rrsets) -> {
            if (!annotations.isEmpty()) {
              DeclaredExport.drain(annotations.headMap(owner, true), writer);
            }
            if (wanted.isWholeZone() && ZoneChecks.needsAllowErrors(rrsets)) {
              writer.allowErrors(owner);
            }
            heading.overlay.ifPresent(
                overlay -> rrsets.keySet().removeIf(type -> overlay.omits(owner, type)));
            rewrite.change(owner, rrsets);
            write(writer, owner, rrsets, wanted);
          });
      DeclaredExport.drain(annotations, writer);
      if (heading.overlay.isPresent()) {
        heading.overlay.get().writeInherited(writer);
      }
      writer.flush();
    } catch (TextChunkSink.Interrupted e) {
      throw new InterruptedException("interrupted while sending a zone");
    }
    for (var remark : rewrite.remarks()) {
      responses.sendBlocking(TextPiece.newBuilder().addRemarks(remark).build());
    }
  }

  private static void write(
      ZoneTextWriter writer, DomainName owner, Map<Integer, RRsetData> rrsets, RecordFilter wanted)
      throws IOException {

    if (rrsets.keySet().removeIf(NoteKind.RESTRICTED::has) && wanted.isWholeZone()) {
      writer.publicOnly(owner);
    }
    // A zone file starts with the SOA record (RFC 1035 §5.2).
    var soa = rrsets.get(RrType.SOA);
    boolean atApex = soa != null;
    if (soa != null && wanted.matches(RrType.SOA, atApex)) {
      write(writer, owner, RrType.SOA, soa, rrsets);
    }
    for (var rrset : rrsets.entrySet()) {
      if (rrset.getKey() != RrType.SOA && wanted.matches(rrset.getKey(), atApex)) {
        write(writer, owner, rrset.getKey(), rrset.getValue(), rrsets);
      }
    }
  }

  private static void write(
      ZoneTextWriter writer,
      DomainName owner,
      int type,
      RRsetData data,
      Map<Integer, RRsetData> rrsets)
      throws IOException {
    for (byte[] record : data.records()) {
      writer.record(owner, type, RrsigLookup.ttlSeconds(type, data, record, rrsets), record);
    }
  }

  /// Sends appended text to the client in chunks, and blocks until the client can accept each
  /// chunk.
  private record TextChunkSink(ResponseStream<TextPiece> responses) implements Appendable {

    /// Indicates that the thread was interrupted while waiting for the client.
    static final class Interrupted extends IOException {
      private static final long serialVersionUID = 1L;
    }

    @Override
    public Appendable append(CharSequence lines) throws IOException {
      try {
        responses.sendBlocking(TextPiece.newBuilder().setText(lines.toString()).build());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new Interrupted();
      }
      return this;
    }

    @Override
    public Appendable append(CharSequence lines, int start, int end) throws IOException {
      return append(lines.subSequence(start, end));
    }

    @Override
    public Appendable append(char c) throws IOException {
      return append(String.valueOf(c));
    }
  }
}
