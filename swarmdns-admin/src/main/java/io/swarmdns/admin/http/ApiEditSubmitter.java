package io.swarmdns.admin.http;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.ChangeResult;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.LiveOutcome;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.proto.Timing;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZonePlan;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/// Submits zone changes for an HTTP request, and waits within the request's [ResponseBudget] until
/// every live node serves them. The wait matters for ACME challenges, because a certificate
/// authority may query any node.
///
/// @param reportsWarnings whether a change is checked for mistakes after its commit
public record ApiEditSubmitter(ApiCall call, boolean reportsWarnings) {

  private static final int SETTINGS_WAIT_MILLIS = 2_000;

  /// Supplies the contents of a zone file in chunks.
  @FunctionalInterface
  public interface ChunkSource {
    /// Returns the next chunk, or an empty array at the end of the file.
    byte[] next() throws IOException;
  }

  public ApiEditSubmitter(ApiCall call) {
    this(call, /* reportsWarnings= */ false);
  }

  /// The PowerDNS API and DynDNS cannot show warnings, so only the other routes pay for the checks.
  public ApiEditSubmitter withWarnings() {
    return new ApiEditSubmitter(call, /* reportsWarnings= */ true);
  }

  public static Changeset.Builder changeset(ZoneId zone, List<RRsetPatch> patches) {
    var operations = Operations.newBuilder();
    patches.forEach(patch -> operations.addOperationsBuilder().setPatch(patch));
    return changeset(zone, ZoneEdit.newBuilder().setOperations(operations));
  }

  public static Changeset.Builder changeset(ZoneId zone, ZoneEdit.Builder edit) {
    return Changeset.newBuilder().addZones(edit.setOrigin(zone.toString()));
  }

  /// @throws ApiException if the edit is rejected or its outcome is unknown
  public ChangeResult commit(Changeset.Builder changeset) {
    return outcome(call.admin().edit(request(changeset)));
  }

  public ChangeResult commit(Changeset.Builder changeset, Timing timing) {
    return outcome(call.admin().createTimedChange(request(changeset, timing)));
  }

  public ChangeResult endTimedChange(
      EndTimedChangeRequest.Builder end, Changeset.Builder changeset) {
    return outcome(call.admin().endTimedChange(end.setEdit(request(changeset)).build()));
  }

  /// Waits until every live node has this node's settings. Call this before a step that depends on
  /// changed settings, because a node of the zone's placement group handles that step.
  public void awaitSettings() throws InterruptedException {
    var root = call.cluster().rootGroup();
    var _ = root.waits().awaitAll(root.state().visibleIndex(), SETTINGS_WAIT_MILLIS);
  }

  public Iterator<PlanPiece> plan(Changeset.Builder changeset) {
    return call.admin().planEdit(request(changeset));
  }

  public Iterator<PlanPiece> plan(Changeset.Builder changeset, Timing timing) {
    return call.admin().planTimedChange(request(changeset, timing));
  }

  public Iterator<PlanPiece> plan(EndTimedChangeRequest.Builder end, Changeset.Builder changeset) {
    return call.admin().planTimedChangeEnd(end.setEdit(request(changeset)).build());
  }

  private TimedEditRequest request(Changeset.Builder changeset, Timing timing) {
    return TimedEditRequest.newBuilder().setEdit(request(changeset)).setTiming(timing).build();
  }

  /// Assembles the streamed pieces into one plan per zone.
  public static List<ZonePlan> plans(Iterator<PlanPiece> pieces) {
    var plans = new ArrayList<ZonePlan.Builder>();
    while (pieces.hasNext()) {
      var piece = pieces.next();
      if (piece.hasRefused()) {
        throw ApiException.of(piece.getRefused());
      }
      if (piece.hasSummary()) {
        plans.add(ZonePlan.newBuilder().setSummary(piece.getSummary()));
      }
      piece.getLines().lines().forEach(line -> plans.getLast().addLines(line));
    }
    return plans.stream().map(ZonePlan.Builder::build).toList();
  }

  private EditRequest request(Changeset.Builder changeset) {
    if (changeset.getRequestId().isEmpty()) {
      changeset.setRequestId(newId());
    }
    return EditRequest.newBuilder()
        .setChangeset(changeset.addAllOverride(protocolOverrides()))
        .setReportWarnings(reportsWarnings)
        .setWait(Wait.LIVE)
        .setWaitMillis(budgetMillis())
        .setWaitIsBudget(true)
        .build();
  }

  public ChangeResult importZone(
      ImportHeader.Builder header, ChunkSource text, ClientInterceptor... interceptors)
      throws IOException, InterruptedException {
    return outcome(upload(AdminGrpc.getImportMethod(), header, text, interceptors));
  }

  public Iterator<PlanPiece> planImport(
      ImportHeader.Builder header, ChunkSource text, ClientInterceptor... interceptors)
      throws IOException, InterruptedException {
    return upload(AdminGrpc.getPlanImportMethod(), header, text, interceptors);
  }

  private <R> Iterator<R> upload(
      MethodDescriptor<ImportRequest, R> method,
      ImportHeader.Builder header,
      ChunkSource text,
      ClientInterceptor... interceptors)
      throws IOException, InterruptedException {
    var upload =
        ClientCalls.blockingBidiStreamingCall(
            ClientInterceptors.intercept(call.admin().getChannel(), interceptors),
            method,
            CallOptions.DEFAULT);
    var part =
        ImportRequest.newBuilder()
            .setHeader(
                header
                    .addAllOverride(protocolOverrides())
                    .setRequestId(newId())
                    .setReportWarnings(reportsWarnings)
                    .setWait(Wait.LIVE)
                    .setWaitMillis(budgetMillis())
                    .setWaitIsBudget(true));
    try {
      while (upload.write(part.build())) {
        if (part.setText(ByteString.copyFrom(text.next())).getText().isEmpty()) {
          upload.halfClose();
          break;
        }
      }
      var answers = new ArrayList<R>();
      for (R next = upload.read(); next != null; next = upload.read()) {
        answers.add(next);
      }
      return answers.iterator();
    } catch (StatusException e) {
      throw ApiException.of(e.getStatus());
    }
  }

  /// The clients of the PowerDNS API cannot override a guard, so only `exposure` refuses them.
  private List<String> protocolOverrides() {
    return call.route().dialect() == Route.Dialect.POWERDNS
            && call.settings().supports(Feature.HARM_GUARDS)
        ? Stream.of(Guard.LOSS, Guard.OUTAGE, Guard.GUESS).map(Guard::toString).toList()
        : List.of();
  }

  private int budgetMillis() {
    return (int) call.budget().finalWaitMillis();
  }

  private ByteString newId() {
    return io.swarmdns.authority.edit.EditRequest.newId(call.cluster().random());
  }

  private static boolean hasNext(Iterator<EditProgress> answers) {
    try {
      return answers.hasNext();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
        throw unknownOutcome(String.valueOf(e.getStatus().getDescription()));
      }
      throw e;
    }
  }

  private static ApiException unknownOutcome(String reason) {
    return new ApiException(
        504,
        "it is unknown whether the change was committed ("
            + reason
            + "); check the zone before retrying");
  }

  private static ChangeResult outcome(Iterator<EditProgress> answers) {
    var result = ChangeResult.newBuilder();
    var committed = Committed.getDefaultInstance();
    var live = LiveOutcome.getDefaultInstance();
    var warnings = new LinkedHashSet<TextProblem>();
    while (hasNext(answers)) {
      var progress = answers.next();
      switch (progress.getProgressCase()) {
        case COMMITTED -> committed = progress.getCommitted();
        case TIMED_CHANGE -> result.setTimedChange(progress.getTimedChange());
        case LIVE -> live = progress.getLive();
        case IMPORTING -> warnings.addAll(progress.getImporting().getDiagnosticsList());
        case REFUSED -> throw ApiException.of(progress.getRefused());
        case UNKNOWN -> throw unknownOutcome(progress.getUnknown());
        case NODE, PROGRESS_NOT_SET -> {}
      }
    }
    return result.setCommitted(committed).setLive(live).addAllWarnings(warnings).build();
  }
}
