package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.zone.name.RrType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/// Computes the patches for the field `rrsets` of a `PUT` request, which replaces all RRsets of a
/// zone. Unchanged RRsets are skipped, so a client can send back any zone that it has read.
record ZoneReplacement(ApiCall call, JsonFields fields) {

  /// The limit on the RRsets in one edit.
  private static final int DELETIONS_MAX = 10_000;

  /// @param kind the zone's kind after the request
  List<RRsetPatch> patches(String kind) {
    rejectCreationFields();
    if (!fields.has("rrsets")) {
      return List.of();
    }
    var sent = RRsetJson.listOf(fields, call.zone().origin());
    if (!ZoneProperties.isSecondary(kind) && sent.stream().noneMatch(this::isSoa)) {
      throw ApiException.invalid("Must give SOA record for zone when replacing all RR sets");
    }
    var current = new LinkedHashMap<List<String>, NotedRRset>();
    for (var rrset : new GetZoneAction(call, call.zone()).rrsets(sent.size() + DELETIONS_MAX + 1)) {
      current.put(key(rrset), ZoneJson.asShown(rrset));
    }
    if (current.size() > sent.size() + DELETIONS_MAX) {
      throw new ApiException(
          413, "the request would delete more than 10,000 RRsets; import a zone file instead");
    }
    var patches = new ArrayList<RRsetPatch>();
    for (var each : sent) {
      var patch =
          each.patch("REPLACE", call.cluster().clock().instant()).toBuilder()
              .setRecords(RRsetPatch.Records.REPLACE)
              .build();
      var before = current.remove(key(patch.getRrset()));
      if (before == null || changes(patch, before)) {
        if (kind.equals("Consumer")) {
          throw ApiException.invalid("Modifying RRsets in Consumer zones is unsupported");
        }
        PatchZoneAction.requireEditable(call, each);
        each.checkRecords(RecordChecks.of(call.settings(), call.zone()));
        patches.add(patch);
      }
    }
    // As in PowerDNS, the comments of the deleted RRsets remain.
    for (var rrset : current.values()) {
      if (rrset.getRecordsCount() + rrset.getDisabledCount() > 0) {
        var deletion = RRsetPatch.newBuilder().setRecords(RRsetPatch.Records.REPLACE);
        deletion.getRrsetBuilder().setOwner(rrset.getOwner()).setType(rrset.getType());
        patches.add(deletion.build());
      }
    }
    return patches;
  }

  /// Rejects the fields that PowerDNS reads only when it creates a zone, unless they are unchanged.
  private void rejectCreationFields() {
    var servers = fields.texts("nameservers");
    boolean changesServers =
        !servers.isEmpty()
            && new GetZoneAction(call, call.zone())
                .rrsetsAt(call.zone().origin()).stream()
                    .filter(rrset -> rrset.getType().equals("NS"))
                    .noneMatch(
                        rrset -> Set.copyOf(rrset.getRecordsList()).equals(Set.copyOf(servers)));
    if (changesServers || !fields.text("zone", "").isEmpty()) {
      throw ApiException.invalid(
          "'nameservers' and 'zone' apply only to a new zone; change the records with 'rrsets'");
    }
  }

  private boolean isSoa(RRsetJson sent) {
    return sent.type() == RrType.SOA && !sent.fields().objects("records").isEmpty();
  }

  private static List<String> key(NotedRRset rrset) {
    return List.of(rrset.getOwner(), rrset.getType());
  }

  private static boolean changes(RRsetPatch patch, NotedRRset before) {
    var after = patch.getRrset();
    return after.getTtlSeconds() != before.getTtlSeconds()
        || !Set.copyOf(after.getRecordsList()).equals(Set.copyOf(before.getRecordsList()))
        || !Set.copyOf(after.getDisabledList()).equals(Set.copyOf(before.getDisabledList()))
        || patch.getReplaceComments() && !comments(after).equals(comments(before));
  }

  private static List<RRsetComment> comments(NotedRRset rrset) {
    return rrset.getCommentsList().stream()
        .map(comment -> comment.toBuilder().clearPlace().build())
        .toList();
  }
}
