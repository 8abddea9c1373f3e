package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.TextPiece;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A record as exported by a node: absolute owner name, TTL, type, and data in zone file syntax.
public record ExportedRecord(String name, long ttlSeconds, String type, String data) {
  public static final Columns<ExportedRecord> COLUMNS =
      Columns.<ExportedRecord>none()
          .with("NAME", "name", ExportedRecord::name)
          .with("TTL", "ttl", ExportedRecord::ttlSeconds)
          .with("TYPE", "type", ExportedRecord::type)
          .with("DATA", "data", ExportedRecord::data);

  /// The fields of an exported line: name, TTL, class, type and data.
  private static final int FIELDS = 5;

  /// Parses an exported line. Returns empty for a directive or a comment.
  public static Optional<ExportedRecord> of(String line) {
    var fields = line.split(" +", FIELDS);
    return fields.length < FIELDS || line.startsWith("$") || line.startsWith(";")
        ? Optional.empty()
        : Optional.of(
            new ExportedRecord(fields[0], Long.parseLong(fields[1]), fields[3], fields[4]));
  }

  /// Passes each exported record to the consumer as the record arrives.
  public static void forEach(
      CommandSession session, ExportRequest request, Consumer<ExportedRecord> consumer)
      throws InterruptedException {
    try (var pieces = session.cluster().stream(admin -> admin.exportZone(request))) {
      for (TextPiece piece = pieces.next(); piece != null; piece = pieces.next()) {
        piece.getText().lines().flatMap(line -> of(line).stream()).forEach(consumer);
      }
    }
  }

  /// Returns the records of an owner name, restricted to one type unless `type` is empty.
  public static List<ExportedRecord> fetch(
      CommandSession session, String zone, String owner, String type) throws InterruptedException {
    var found = new ArrayList<ExportedRecord>();
    var request = ExportRequest.newBuilder().setOrigin(zone).setOwner(owner).setType(type);
    forEach(session, request.build(), found::add);
    return found;
  }

  @Override
  public String toString() {
    return type + " " + data;
  }
}
