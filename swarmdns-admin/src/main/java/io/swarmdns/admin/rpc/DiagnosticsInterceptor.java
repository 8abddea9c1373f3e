package io.swarmdns.admin.rpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ApplySteeringReply;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.ListPoolsReply;
import io.swarmdns.proto.ListSigningReply;
import io.swarmdns.proto.ListViewsReply;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.PoolInfo;
import io.swarmdns.proto.ProtectionStatus;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SigningCheck;
import io.swarmdns.proto.SteeringExplanation;
import io.swarmdns.proto.TargetDrains;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.proto.ViewInfo;
import io.swarmdns.proto.ZoneKeyPairs;
import io.swarmdns.proto.ZonePrivacyReply;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/// Gives every error and warning in a reply a code and a zone. A warning for which the handler has
/// set no diagnostic gets the general code of its kind of reply.
///
/// It runs at the node that the client has called, so it also completes the replies of older nodes,
/// and sees only texts that [HiddenZoneFilter] has passed.
final class DiagnosticsInterceptor implements ServerInterceptor {
  static final String FIELD = "diagnostics";
  private static final Set<String> TEXT_FIELDS =
      Set.of("advice", "warning", "warnings", "result_warnings");

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    var zone = new AtomicReference<>("");
    var completing =
        new SimpleForwardingServerCall<>(call) {
          // Safe, because the completion preserves the type of a message.
          @SuppressWarnings("unchecked")
          @Override
          public void sendMessage(R reply) {
            super.sendMessage((R) completed((Message) reply, String.valueOf(zone.get())));
          }
        };
    return new SimpleForwardingServerCallListener<>(next.startCall(completing, headers)) {
      @Override
      public void onMessage(Q request) {
        var named = zoneOf((Message) request);
        if (!named.isEmpty()) {
          zone.set(named);
        }
        super.onMessage(request);
      }
    };
  }

  private static String zoneOf(Message message) {
    return switch (message) {
      case ImportRequest upload -> upload.getHeader().getOrigin();
      case EditRequest edit when edit.getChangeset().getZonesCount() == 1 ->
          edit.getChangeset().getZones(0).getOrigin();
      case TimedEditRequest timed -> zoneOf(timed.getEdit());
      default -> {
        var origin = message.getDescriptorForType().findFieldByName("origin");
        yield origin != null && message.getField(origin) instanceof String text ? text : "";
      }
    };
  }

  private static Message completed(Message reply, String zone) {
    return switch (reply) {
      case Refused refused -> Diagnostics.completed(refused);
      case EditProgress progress when progress.hasCommitted() -> reply;
      case PlanPiece piece when hasNoProblem(piece) -> reply;
      case BatchResult result when hasNoProblem(result) -> reply;
      case EditProgress _,
          PlanPiece _,
          BatchResult _,
          ListSigningReply _,
          ListPoolsReply _,
          ListViewsReply _ ->
          withCompletedParts(reply, zone);
      default ->
          reply.getDescriptorForType().findFieldByName(FIELD) == null
              ? reply
              : withDiagnostics(reply, zoneOf(reply).isEmpty() ? zone : zoneOf(reply));
    };
  }

  /// Reflection would take a sixth of the node's time for the preview of many zones.
  private static boolean hasNoProblem(BatchResult result) {
    return result.getTextCount() == 0
        && result.getProgressList().stream().allMatch(EditProgress::hasCommitted)
        && result.getPlanList().stream().allMatch(DiagnosticsInterceptor::hasNoProblem);
  }

  private static boolean hasNoProblem(PlanPiece piece) {
    var summary = piece.getSummary();
    return !piece.hasRefused()
        && summary.getWarning().isEmpty()
        && summary.getWarningsCount() == 0
        && summary.getDiagnosticsCount() == 0;
  }

  private static Message withCompletedParts(Message reply, String zone) {
    var completed = reply.toBuilder();
    reply
        .getAllFields()
        .forEach((field, value) -> {
          if (value instanceof Message part) {
            completed.setField(field, completed(part, zone));
          } else if (value instanceof List<?> parts && parts.getFirst() instanceof Message) {
            completed.setField(
                field, parts.stream().map(part -> completed((Message) part, zone)).toList());
          }
        });
    return completed.build();
  }

  private static Message withDiagnostics(Message reply, String typedZone) {
    var zone =
        typedZone.isEmpty()
            ? ""
            : ZoneLocator.parseOrigin(typedZone).map(ZoneId::toString).orElse("");
    var field = reply.getDescriptorForType().findFieldByName(FIELD);
    var specific = problems(reply.getField(field), generalCode(reply), zone);
    var known = Diagnostics.text(specific);
    var all = new LinkedHashSet<>(specific);
    var completed = reply.toBuilder();
    reply
        .getAllFields()
        .forEach((source, value) -> {
          if (TEXT_FIELDS.contains(source.getName())) {
            boolean isAboutRecords = source.getType() == FieldDescriptor.Type.MESSAGE;
            var problems = problems(value, isAboutRecords ? "record" : generalCode(reply), zone);
            problems.stream().filter(each -> !known.contains(each.getMessage())).forEach(all::add);
            if (isAboutRecords) {
              completed.setField(source, problems);
            }
          }
        });
    return completed.setField(field, List.copyOf(all)).build();
  }

  /// @param value one or several texts or problems
  private static List<TextProblem> problems(Object value, String code, String zone) {
    var problems = new ArrayList<TextProblem>();
    for (var each : value instanceof List<?> list ? list : List.of(value)) {
      problems.add(
          each instanceof TextProblem problem
              ? Diagnostics.completed(problem, code, zone)
              : Diagnostics.of(code, each.toString()).toBuilder().setZone(zone).build());
    }
    return problems;
  }

  private static String generalCode(Message reply) {
    return switch (reply) {
      case PlanSummary _, ImportProgress _ -> "zone";
      case ZoneSigning _, SigningCheck _, ZoneKeyPairs _ -> "dnssec";
      case PoolInfo _, ApplySteeringReply _, SteeringExplanation _, TargetDrains _ -> "steering";
      case GrantInfo _, ViewInfo _, ZonePrivacyReply _ -> "access";
      case ProtectionStatus _ -> "guard";
      default -> "settings";
    };
  }
}
