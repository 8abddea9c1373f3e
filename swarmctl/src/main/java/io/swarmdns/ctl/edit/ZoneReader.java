package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/// Reads the RRsets of a zone with their comments and disabled records.
///
/// @param zone the zone's ID
public record ZoneReader(CommandSession session, String zone) {
  public ZoneInfo info() throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone).build();
    return session.cluster().call(admin -> admin.getZone(request));
  }

  /// Returns the RRsets that both the request and the filter select.
  public List<NotedRRset> rrsets(ReadZoneRequest.Builder request, Predicate<NotedRRset> filter)
      throws InterruptedException {
    var found = new ArrayList<NotedRRset>();
    try (var pieces =
        session.cluster().stream(admin -> admin.readZone(request.setOrigin(zone).build()))) {
      for (var piece = pieces.next(); piece != null; piece = pieces.next()) {
        piece.getRrsetsList().stream().filter(filter).forEach(found::add);
      }
    }
    return found;
  }

  /// Returns the selected RRsets that have comments or disabled records, or belong to a managed
  /// delegation. A missing zone has none.
  public List<NotedRRset> annotated(ReadZoneRequest.Builder request) throws InterruptedException {
    try {
      return rrsets(request, rrset -> isAnnotated(rrset) || !rrset.getManagedFor().isEmpty());
    } catch (CommandFailure e) {
      if (e.reason() != CommandFailure.Reason.ABSENT) {
        throw e;
      }
      return List.of();
    }
  }

  public static boolean isAnnotated(NotedRRset rrset) {
    return rrset.getDisabledCount() + rrset.getCommentsCount() > 0;
  }

  /// Returns a test for the RRsets that an overlay inherits. Writing such an RRset would detach it
  /// from the base zone.
  public Predicate<NotedRRset> inherited(ZoneInfo info) throws InterruptedException {
    if (!info.getOverlay()) {
      return _ -> false;
    }
    var own = new HashSet<String>();
    var request = ExportRequest.newBuilder().setOrigin(zone).setDifferences(true).build();
    ExportedRecord.forEach(session, request, record -> own.add(key(record.name(), record.type())));
    return rrset -> !own.contains(key(rrset.getOwner(), rrset.getType()));
  }

  private static String key(String owner, String type) {
    return DomainName.parse(owner) + " " + RecordTypes.parse(type).orElse(0);
  }
}
