package io.swarmdns.ctl;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.swarmdns.ctl.connect.AdminIdentityFile;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditReply;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.AuditedZone;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.CreateTokenReply;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.DeletedZone;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.GetSocketsRequest;
import io.swarmdns.proto.GetZoneDefaultsRequest;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryReply;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.IssuerStatus;
import io.swarmdns.proto.ListCatalogsReply;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.ListDeletedZonesReply;
import io.swarmdns.proto.ListDeletedZonesRequest;
import io.swarmdns.proto.ListPoolsReply;
import io.swarmdns.proto.ListSteeringPoliciesReply;
import io.swarmdns.proto.ListSteeringRequest;
import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.LiveOutcome;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.NodeLive;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.ReplaceIssuerRequest;
import io.swarmdns.proto.ShowIssuerRequest;
import io.swarmdns.proto.Sockets;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.TextPiece;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.TimedChangeList;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZonePiece;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneSerial;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A fake admin service that stores zones as lines of text. Like the real service, it applies each
/// request ID only once. Several fake nodes can share one instance, and tests inject faults through
/// hooks such as [#beforeResponse].
final class FakeAdminService extends AdminGrpc.AdminImplBase {
  static final long TIME_MILLIS = 1_790_000_000_000L;

  record Zone(int serial, List<String> lines) {}

  final NavigableMap<String, Zone> zones = new TreeMap<>();

  /// The deleted zones, which can still be undeleted.
  final NavigableMap<String, Zone> deleted = new TreeMap<>();

  final Map<ByteString, EditProgress> done = new ConcurrentHashMap<>();
  final List<ListZonesRequest> listings = new CopyOnWriteArrayList<>();
  final List<MoveZoneRequest> moves = new ArrayList<>();
  final List<AuditRequest> audits = new ArrayList<>();
  final List<Changeset> changesets = new ArrayList<>();
  final List<ImportHeader> imports = new ArrayList<>();
  final AtomicInteger edits = new AtomicInteger();
  final AtomicInteger calls = new AtomicInteger();
  SwarmStatus status = SwarmStatus.getDefaultInstance();
  Sockets sockets = Sockets.getDefaultInstance();
  IssuerStatus issuer = IssuerStatus.getDefaultInstance();

  /// The received requests to replace the issuing certificate.
  final List<ReplaceIssuerRequest> issuers = new ArrayList<>();

  List<NodeLive> liveNodes = List.of();

  /// Runs after an edit is applied and before the response is sent. An exception thrown by this
  /// hook becomes the response.
  volatile Runnable beforeResponse = () -> {};

  /// The comment of the newest history entry of every zone.
  String comment = "new mail server";

  /// Rejections to return for the next edits, in order. Those edits are not applied.
  final List<Refused> refusals = new ArrayList<>();

  /// The reasons why a draining node must not be stopped yet, one per drain request. The last
  /// reason is repeated indefinitely.
  final List<String> drainBlockers = new ArrayList<>();

  Consumer<FakeAdminService> afterPlan = swarm -> {};

  /// The errors of the next reads. Later reads return no RRsets.
  final Queue<Status> readErrors = new ConcurrentLinkedQueue<>();

  Status timedChangeError = Status.OK;

  @Override
  public void listTimedChanges(
      ListTimedChangesRequest request, StreamObserver<TimedChangeList> to) {
    if (timedChangeError.isOk()) {
      respond(to, TimedChangeList.getDefaultInstance());
    } else {
      to.onError(timedChangeError.asException());
    }
  }

  @Override
  public void readZone(ReadZoneRequest request, StreamObserver<ZonePiece> to) {
    var error = readErrors.poll();
    if (error == null) {
      to.onCompleted();
    } else {
      to.onError(error.asException());
    }
  }

  @Override
  public void getZoneDefaults(GetZoneDefaultsRequest request, StreamObserver<ZoneDefaults> to) {
    respond(to, ZoneDefaults.getDefaultInstance());
  }

  @Override
  public void listCatalogs(ListCatalogsRequest request, StreamObserver<ListCatalogsReply> to) {
    respond(to, ListCatalogsReply.getDefaultInstance());
  }

  @Override
  public void listPools(ListSteeringRequest request, StreamObserver<ListPoolsReply> to) {
    respond(to, ListPoolsReply.getDefaultInstance());
  }

  @Override
  public void listSteeringPolicies(
      ListSteeringRequest request, StreamObserver<ListSteeringPoliciesReply> to) {
    respond(to, ListSteeringPoliciesReply.getDefaultInstance());
  }

  void zone(String origin, int serial, String... lines) {
    zones.put(origin, new Zone(serial, List.of(lines)));
  }

  @Override
  public void getStatus(StatusRequest request, StreamObserver<SwarmStatus> to) {
    calls.incrementAndGet();
    respond(to, status);
  }

  @Override
  public void watchStatus(StatusRequest request, StreamObserver<SwarmStatus> to) {
    to.onNext(status);
    to.onNext(status.toBuilder().setCommittedIndex(status.getCommittedIndex() + 1).build());
    to.onCompleted();
  }

  @Override
  public void moveZone(MoveZoneRequest request, StreamObserver<Done> to) {
    moves.add(request);
    respond(to, Done.getDefaultInstance());
  }

  @Override
  public void getZone(ZoneRequest request, StreamObserver<ZoneInfo> to) {
    Zone zone = zones.get(request.getOrigin());
    if (zone == null) {
      to.onError(
          Status.NOT_FOUND.withDescription(request.getOrigin() + ": no such zone").asException());
      return;
    }
    respond(
        to,
        info(request.getOrigin(), zone).toBuilder()
            .setDigest(ByteString.fromHex("ab".repeat(32)))
            .build());
  }

  private static ZoneInfo info(String origin, Zone zone) {
    return ZoneInfo.newBuilder()
        .setOrigin(origin)
        .setSerial(zone.serial())
        .setRecords(zone.lines().size())
        .setChangedMillis(TIME_MILLIS)
        .setChangedBy("alice")
        .build();
  }

  @Override
  public void listZones(ListZonesRequest request, StreamObserver<ListZonesReply> to) {
    calls.incrementAndGet();
    listings.add(request);
    int size = request.getPageSize() == 0 ? 1000 : request.getPageSize();
    var reply = ListZonesReply.newBuilder();
    for (var zone : zones.tailMap(request.getAfter(), false).entrySet()) {
      if (zone.getKey().contains(request.getContains())) {
        if (reply.getZonesCount() == size) {
          reply.setMore(true);
          break;
        }
        reply.addZones(info(zone.getKey(), zone.getValue()));
      }
    }
    respond(to, reply.build());
  }

  @Override
  public void listDeletedZones(
      ListDeletedZonesRequest request, StreamObserver<ListDeletedZonesReply> to) {
    var reply = ListDeletedZonesReply.newBuilder();
    deleted.forEach((origin, zone) -> {
      if (origin.contains(request.getContains())) {
        reply.addZones(
            DeletedZone.newBuilder()
                .setOrigin(origin)
                .setGroup(3)
                .setSerial(zone.serial())
                .setDeletedMillis(TIME_MILLIS)
                .setDeletedBy("alice")
                .setRecoverable(true)
                .setRecords(zone.lines().size()));
      }
    });
    respond(to, reply.build());
  }

  @Override
  public void exportZone(ExportRequest request, StreamObserver<TextPiece> to) {
    for (String line : Objects.requireNonNull(zones.get(request.getOrigin())).lines()) {
      to.onNext(TextPiece.newBuilder().setText(line + "\n").build());
    }
    to.onCompleted();
  }

  @Override
  public void edit(EditRequest request, StreamObserver<EditProgress> to) {
    synchronized (changesets) {
      changesets.add(request.getChangeset());
    }
    Changeset changeset = request.getChangeset();
    answer(changeset.getRequestId(), request.getWait(), to, () -> committed(changeset));
  }

  @Override
  public void planEdit(EditRequest request, StreamObserver<PlanPiece> to) {
    for (ZoneEdit edit : request.getChangeset().getZonesList()) {
      var before = zones.get(edit.getOrigin());
      var summary =
          PlanSummary.newBuilder()
              .setOrigin(edit.getOrigin())
              .setZoneIsNew(before == null)
              .setFromSerial(before == null ? 0 : before.serial())
              .setToSerial(before == null ? 1 : edit.getRemove() ? 0 : before.serial() + 1)
              .setRecordsAdded(1);
      if (edit.getRemove()) {
        summary.setRecordsRemoved(9).setDnssecRecords(6);
      }
      if (edit.getUndoLast() || edit.getRollBackLast()) {
        summary
            .getRevertedBuilder()
            .setSerial(7)
            .setAuthor("ann")
            .setRequestId(ByteString.copyFromUtf8("last"));
      }
      to.onNext(PlanPiece.newBuilder().setSummary(summary).build());
    }
    to.onCompleted();
  }

  private EditProgress committed(Changeset changeset) {
    edits.incrementAndGet();
    var committed = Committed.newBuilder().setIndex(17);
    for (ZoneEdit edit : changeset.getZonesList()) {
      Zone before = zones.getOrDefault(edit.getOrigin(), new Zone(0, List.of()));
      int serial = before.serial() + 1;
      if (edit.getRemove()) {
        deleted.put(edit.getOrigin(), before);
        zones.remove(edit.getOrigin());
      } else if (edit.getUndelete()) {
        Zone last = Objects.requireNonNull(deleted.remove(edit.getOrigin()));
        serial = last.serial() + 1;
        zones.put(edit.getOrigin(), new Zone(serial, last.lines()));
      } else if (edit.hasCreate()) {
        zone(edit.getOrigin(), 1, edit.getCreate().getText().split("\n", -1));
        serial = 1;
      } else {
        zones.put(edit.getOrigin(), new Zone(serial, before.lines()));
      }
      committed.addZones(
          ZoneSerial.newBuilder()
              .setOrigin(edit.getOrigin())
              .setSerial(serial)
              .setRemoved(edit.getRemove())
              .setRecoverable(edit.getRemove()));
    }
    return EditProgress.newBuilder().setCommitted(committed).build();
  }

  private interface EditAction {
    EditProgress apply();
  }

  private synchronized void answer(
      ByteString id, Wait wait, StreamObserver<EditProgress> to, EditAction making) {
    EditProgress before = done.get(id);
    EditProgress answer;
    if (before != null) {
      answer =
          before.hasCommitted()
              ? EditProgress.newBuilder()
                  .setCommitted(before.getCommitted().toBuilder().setRepeated(true))
                  .build()
              : before;
    } else if (!refusals.isEmpty()) {
      respond(to, EditProgress.newBuilder().setRefused(refusals.removeFirst()).build());
      return;
    } else {
      answer = making.apply();
      done.put(id, answer);
    }
    try {
      beforeResponse.run();
    } catch (RuntimeException e) {
      to.onError(e);
      return;
    }
    to.onNext(answer);
    if (wait == Wait.LIVE && answer.hasCommitted()) {
      liveNodes.forEach(node -> to.onNext(EditProgress.newBuilder().setNode(node).build()));
      var live = LiveOutcome.newBuilder().addAllNodes(liveNodes);
      live.setAllLive(liveNodes.stream().allMatch(NodeLive::getLive));
      to.onNext(EditProgress.newBuilder().setLive(live).build());
    }
    to.onCompleted();
  }

  @Override
  public StreamObserver<ImportRequest> import_(StreamObserver<EditProgress> to) {
    return new Upload() {
      @Override
      void complete(ImportHeader header, List<String> lines) {
        imports.add(header);
        answer(header.getRequestId(), header.getWait(), to, () -> imported(header, lines));
      }
    };
  }

  private EditProgress imported(ImportHeader header, List<String> lines) {
    edits.incrementAndGet();
    Zone before = zones.get(header.getOrigin());
    Refused refused = refusal(header, before, lines);
    if (refused != null) {
      return EditProgress.newBuilder().setRefused(refused).build();
    }
    int serial = before == null ? 1 : before.serial() + 1;
    zones.put(header.getOrigin(), new Zone(serial, lines));
    var zone = ZoneSerial.newBuilder().setOrigin(header.getOrigin()).setSerial(serial);
    return EditProgress.newBuilder()
        .setCommitted(Committed.newBuilder().setIndex(18).addZones(zone))
        .build();
  }

  private static @Nullable Refused refusal(
      ImportHeader header, @Nullable Zone before, List<String> lines) {
    var refused = Refused.newBuilder().setOrigin(header.getOrigin());
    if (header.getMustBeNew() && before != null) {
      return refused.setKind(Refused.Kind.ZONE_EXISTS).build();
    }
    if (header.hasExpectedSerial()
        && (before == null || before.serial() != header.getExpectedSerial())) {
      return refused.setKind(Refused.Kind.SERIAL).build();
    }
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).contains("BAD")) {
        refused.addProblems(
            TextProblem.newBuilder()
                .setLine(i + 1)
                .setMessage("no such type: BAD")
                .setAdvice("is it A?"));
      }
    }
    return refused.getProblemsCount() > 0 ? refused.setKind(Refused.Kind.MALFORMED).build() : null;
  }

  @Override
  public StreamObserver<ImportRequest> planImport(StreamObserver<PlanPiece> to) {
    return new Upload() {
      @Override
      void complete(ImportHeader header, List<String> lines) {
        plan(header, lines, to);
        afterPlan.accept(FakeAdminService.this);
      }
    };
  }

  private void plan(ImportHeader header, List<String> lines, StreamObserver<PlanPiece> to) {
    Zone before = zones.get(header.getOrigin());
    Refused refused = refusal(header, before, lines);
    if (refused != null) {
      respond(to, PlanPiece.newBuilder().setRefused(refused).build());
      return;
    }
    List<String> old = before == null ? List.of() : before.lines();
    var removed = new ArrayList<>(old);
    removed.removeAll(lines);
    var added = new ArrayList<>(lines);
    added.removeAll(old);
    int from = before == null ? 0 : before.serial();
    to.onNext(
        PlanPiece.newBuilder()
            .setSummary(
                PlanSummary.newBuilder()
                    .setOrigin(header.getOrigin())
                    .setZoneIsNew(before == null)
                    .setFromSerial(from)
                    .setToSerial(from + 1)
                    .setRecordsAdded(added.size())
                    .setRecordsRemoved(removed.size()))
            .build());
    removed.forEach(line -> to.onNext(PlanPiece.newBuilder().setLines("-" + line + "\n").build()));
    added.forEach(line -> to.onNext(PlanPiece.newBuilder().setLines("+" + line + "\n").build()));
    to.onCompleted();
  }

  @Override
  public void getDiff(DiffRequest request, StreamObserver<PlanPiece> to) {
    to.onNext(
        PlanPiece.newBuilder()
            .setSummary(
                PlanSummary.newBuilder()
                    .setOrigin(request.getOrigin())
                    .setFromSerial(request.getFromSerial())
                    .setToSerial(request.getToSerial())
                    .setRecordsRemoved(1))
            .build());
    to.onNext(PlanPiece.newBuilder().setLines("-www\t3600 A 192.0.2.1\n").build());
    to.onCompleted();
  }

  @Override
  public void getHistory(HistoryRequest request, StreamObserver<HistoryReply> to) {
    if (deleted.containsKey(request.getOrigin()) && request.getGroup() != 3) {
      to.onError(Status.NOT_FOUND.withDescription("no such zone").asException());
      return;
    }
    int newest = request.getBeforeSerial() == 0 ? 5 : request.getBeforeSerial() - 1;
    var reply = HistoryReply.newBuilder();
    int serial = newest;
    for (; serial > 0 && reply.getEntriesCount() < Math.min(2, request.getPageSize()); serial--) {
      reply.addEntries(
          HistoryEntry.newBuilder()
              .setSerial(serial)
              .setSerialBefore(serial - 1)
              .setTimeMillis(TIME_MILLIS)
              .setAuthor("alice")
              .setComment(serial == 5 ? comment : "")
              .setRrsetsChanged(serial)
              .setCreated(serial == 1));
    }
    respond(to, reply.setMore(serial > 0).build());
  }

  @Override
  public void getAudit(AuditRequest request, StreamObserver<AuditReply> to) {
    audits.add(request);
    respond(
        to,
        AuditReply.newBuilder()
            .setMore(true)
            .addEntries(
                AuditEntry.newBuilder()
                    .setTimeMillis(TIME_MILLIS)
                    .setAuthor("alice")
                    .setNode("ns2")
                    .setComment(comment)
                    .addZones(AuditedZone.newBuilder().setOrigin("example.org.").setSerial(8))
                    .addZones(AuditedZone.newBuilder().setOrigin("example.net.").setDeleted(true)))
            .addEntries(
                AuditEntry.newBuilder()
                    .setTimeMillis(TIME_MILLIS)
                    .setAuthor("local")
                    .addSettings("node ns3 removed"))
            .build());
  }

  @Override
  public void drainNode(NodeRequest request, StreamObserver<Done> to) {
    if (request.getNode().equals("ns1")) {
      to.onError(Status.FAILED_PRECONDITION.withDescription("ns1 is the last voter").asException());
      return;
    }
    String why = drainBlockers.size() == 1 ? drainBlockers.getFirst() : drainBlockers.removeFirst();
    respond(to, Done.newBuilder().setNeeded(why).build());
  }

  @Override
  public void undrainNode(NodeRequest request, StreamObserver<Done> to) {
    respond(to, Done.getDefaultInstance());
  }

  @Override
  public void getSockets(GetSocketsRequest request, StreamObserver<Sockets> to) {
    respond(to, sockets);
  }

  @Override
  public void setSockets(Sockets request, StreamObserver<Done> to) {
    sockets = request;
    respond(to, Done.getDefaultInstance());
  }

  @Override
  public void showIssuer(ShowIssuerRequest request, StreamObserver<IssuerStatus> to) {
    respond(to, issuer);
  }

  @Override
  public void replaceIssuer(ReplaceIssuerRequest request, StreamObserver<IssuerStatus> to) {
    issuers.add(request);
    try {
      var name =
          AdminIdentityFile.certificate(request.getCertificate().toByteArray())
              .getSubjectX500Principal()
              .getName();
      issuer = issuer.toBuilder().setName(name).build();
    } catch (CertificateException e) {
      throw new AssertionError(e);
    }
    respond(to, issuer);
  }

  @Override
  public void createToken(CreateTokenRequest request, StreamObserver<CreateTokenReply> to) {
    calls.incrementAndGet();
    try {
      beforeResponse.run();
    } catch (RuntimeException e) {
      to.onError(e);
      return;
    }
    respond(
        to,
        CreateTokenReply.newBuilder()
            .setToken("swarm1-secret")
            .setId("t1")
            .setExpiresMillis(TIME_MILLIS + 1000L * request.getValidSeconds())
            .build());
  }

  static <T> void respond(StreamObserver<T> to, T message) {
    to.onNext(message);
    to.onCompleted();
  }

  /// Collects the header and the text of a streamed zone upload.
  private abstract static class Upload implements StreamObserver<ImportRequest> {
    private ImportHeader header = ImportHeader.getDefaultInstance();
    private ByteString text = ByteString.EMPTY;

    abstract void complete(ImportHeader header, List<String> lines);

    @Override
    public void onNext(ImportRequest part) {
      if (part.hasHeader()) {
        header = part.getHeader();
      } else {
        text = text.concat(part.getText());
      }
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {
      complete(header, text.toString(StandardCharsets.UTF_8).lines().toList());
    }
  }
}
