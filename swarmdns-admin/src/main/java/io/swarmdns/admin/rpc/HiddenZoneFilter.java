package io.swarmdns.admin.rpc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.ChangeMark;
import io.swarmdns.proto.CheckSpec;
import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.DiffEntry;
import io.swarmdns.proto.FieldAnnotations;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.NodeTrouble;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.StatusWarning;
import io.swarmdns.proto.TextPiece;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.proto.ZonePiece;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds hidden zones in the requests of admin calls, and removes them from the replies. It relies
/// only on the option `zone_id` of protobuf fields, so that it also protects operations that are
/// added later.
record HiddenZoneFilter(ZoneVisibility visibility) {

  /// The messages that carry the content of one zone, which may refer to names in any other zone.
  private static final Set<Descriptor> CONTENT =
      Set.of(
          ChangeMark.getDescriptor(),
          CheckSpec.getDescriptor(),
          HistoryEntry.getDescriptor(),
          NotedRRset.getDescriptor(),
          PlanPiece.getDescriptor(),
          TextPiece.getDescriptor(),
          TextProblem.getDescriptor(),
          ZoneFinding.getDescriptor(),
          ZonePiece.getDescriptor());

  static final String WITHHELD = "the details concern a private zone or a view outside your scope";

  /// Returns a hidden zone that the request names at any depth.
  Optional<ZoneId> find(Message request) {
    if (request instanceof Operations operations) {
      // Automatic PTR records would reveal the names and addresses of the forward zones.
      return operations.getOperationsList().stream()
          .filter(Operation::hasPtrSources)
          .flatMap(operation -> hiddenZones(operation.getPtrSources()))
          .findFirst();
    }
    if (CONTENT.contains(request.getDescriptorForType())) {
      return Optional.empty();
    }
    return hiddenZones(request)
        .findFirst()
        .or(() ->
            request.getAllFields().values().stream()
                .flatMap(HiddenZoneFilter::elements)
                .flatMap(
                    value -> value instanceof Message part ? find(part).stream() : Stream.empty())
                .findFirst());
  }

  /// Returns the hidden zones in the message's own fields.
  private Stream<ZoneId> hiddenZones(Message message) {
    var zones =
        message.getDescriptorForType().getFields().stream()
            .filter(field -> field.getOptions().getExtension(FieldAnnotations.zoneId))
            .flatMap(field -> elements(message.getField(field)))
            .filter(value -> value instanceof String text && !text.isEmpty())
            .flatMap(text -> ZoneLocator.parseOrigin((String) text).stream());
    if (message instanceof ZoneEdit edit && edit.hasOverlay()) {
      // A new overlay would reveal the records of its base.
      zones = zones.flatMap(zone -> Stream.of(zone, ZoneId.of(zone.origin())));
    }
    return zones.filter(visibility.negate());
  }

  private static Stream<?> elements(Object value) {
    return value instanceof List<?> list ? list.stream() : Stream.of(value);
  }

  /// Removes the list entries about hidden zones, and replaces the sentences that mention them.
  ///
  /// @return empty if the whole message is about a hidden zone
  Optional<Message> redact(Message message) {
    if (message instanceof PlanPiece piece && piece.getSummary().getDiagnosticsCount() > 0) {
      var summary = piece.getSummary().toBuilder().clearDiagnostics();
      piece.getSummary().getDiagnosticsList().stream()
          .filter(visibility::shows)
          .forEach(summary::addDiagnostics);
      return Optional.of(piece.toBuilder().setSummary(summary).build());
    }
    if (CONTENT.contains(message.getDescriptorForType())) {
      return Optional.of(message);
    }
    if (hiddenZones(message).findAny().isPresent()) {
      return Optional.empty();
    }
    var redacted = message.toBuilder();
    for (var entry : message.getAllFields().entrySet()) {
      FieldDescriptor field = entry.getKey();
      var kept =
          elements(entry.getValue()).flatMap(value -> redact(field, value).stream()).toList();
      if (kept.isEmpty() && !field.isRepeated()) {
        return Optional.empty();
      }
      redacted.setField(field, field.isRepeated() ? kept : kept.getFirst());
    }
    return Optional.of(redacted.build());
  }

  private Optional<?> redact(FieldDescriptor field, Object value) {
    return switch (value) {
      case StatusWarning warning when visibility.mentionsHiddenZone(warning.getText()) ->
          Optional.empty();
      case ClusterProblem problem
          when visibility.mentionsHiddenZone(
              String.join(" ", problem.getSubject(), problem.getMessage(), problem.getRemedy())) ->
          Optional.empty();
      case NodeTrouble own when visibility.mentionsHiddenZone(own.getText()) -> Optional.empty();
      case TextProblem warning
          when field.getName().equals(FindingTexts.FIELD) && !visibility.shows(warning) ->
          Optional.empty();
      case DiffEntry entry
          when visibility.mentionsHiddenZone(entry.getOwner() + " " + entry.getData()) ->
          Optional.empty();
      case Message part -> redact(part);
      case String text when field.isRepeated() ->
          Optional.of(text).filter(_ -> !visibility.mentionsHiddenZone(text));
      // A single word, such as the name of a key or a host, is data that clients may write back.
      case String text when text.contains(" ") && visibility.mentionsHiddenZone(text) ->
          Optional.of(WITHHELD);
      default -> Optional.of(value);
    };
  }
}
