package io.swarmdns.admin.zone.imports;

import io.grpc.BindableService;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// The source of an import that copies a zone or changes its fields. The text is an export with the
/// caller's permissions, from whichever node holds the zone. Each attempt exports the zone again,
/// so a concurrent change is never overwritten.
public record GeneratedZoneText(
    AdminContext context,
    BindableService service,
    ImportFile.Spool spool,
    ZoneScope scope,
    ImportHeader header,
    ImportTracker tracker)
    implements ZoneSource {
  public static boolean isRequested(ImportHeader header) {
    return header.hasCopyOf() || header.hasFields();
  }

  @Override
  public LoadedZone load(ZoneId zone, LongConsumer progress, IntUnaryOperator serial)
      throws IOException {
    var request = ExportRequest.newBuilder().setDeclared(true);
    if (header.hasCopyOf()) {
      request.setOrigin(header.getCopyOf()).setNewOrigin(zone.origin().toString());
    } else {
      request.setOrigin(zone.toString()).setFields(header.getFields());
    }
    try (var text = ImportFile.create(spool);
        var channel = AdminChannel.ofCurrentCaller(service, context.workers())) {
      var remarks = new ArrayList<TextProblem>();
      for (var pieces = channel.stub().exportZone(request.build()); pieces.hasNext(); ) {
        var piece = pieces.next();
        text.append(piece.getTextBytes());
        remarks.addAll(piece.getRemarksList());
      }
      tracker.adjustWarnings(found -> Stream.concat(relevant(found), remarks.stream()).toList());
      return new UploadedZoneText(context, scope, header, text.source())
          .load(zone, progress, serial);
    }
  }

  /// The client has not seen the lines, and a change of fields has not caused the problems of
  /// existing records.
  private Stream<TextProblem> relevant(List<TextProblem> warnings) {
    return warnings.stream()
        .filter(each -> header.hasCopyOf() || each.getLine() == 0)
        .map(each -> each.toBuilder().clearLine().build());
  }
}
