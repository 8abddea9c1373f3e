package io.swarmdns.admin.zone.edit;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.convert.RecordComments;
import io.swarmdns.convert.SkeletonText;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.OperationOrBuilder;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.RecordEntry;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.zone.input.InvalidInputException;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashSet;
import java.util.Set;

/// Replaces the convenient forms in a changeset with those that the leader of any release
/// understands: a skeleton becomes a zone file, and comments per record become the comments of an
/// RRset. Never blocks, and can be repeated.
public final class ChangesetExpansion {
  private ChangesetExpansion() {}

  /// @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if such a form is invalid
  public static EditRequest of(EditRequest request, Settings cluster) {
    if (request.getChangeset().getZonesList().stream().noneMatch(ChangesetExpansion::isNeeded)) {
      return request;
    }
    var expanded = request.toBuilder();
    var guarded = guardedRRsets(request.getChangeset());
    for (var edit : expanded.getChangesetBuilder().getZonesBuilderList()) {
      var origin = Arguments.zone(edit.getOrigin()).origin();
      if (edit.getReplace().hasSkeleton()) {
        throw Arguments.invalid("the field 'skeleton' applies only to a new zone");
      }
      if (edit.getCreate().hasSkeleton()) {
        generate(edit.getCreateBuilder(), origin, cluster);
      } else if (edit.hasOperations()) {
        for (var operation : edit.getOperationsBuilder().getOperationsBuilderList()) {
          if (hasEntries(operation)) {
            requireListedRecords(
                expanded.getChangesetBuilder(), edit.getOrigin(), operation.getPatch(), guarded);
            pairComments(operation.getPatchBuilder(), origin);
          }
        }
      }
    }
    return expanded.build();
  }

  private static boolean isNeeded(ZoneEdit edit) {
    return edit.getCreate().hasSkeleton()
        || edit.getReplace().hasSkeleton()
        || edit.getOperations().getOperationsList().stream()
            .anyMatch(ChangesetExpansion::hasEntries);
  }

  private static boolean hasEntries(OperationOrBuilder operation) {
    return operation.getPatch().getCommentsByRecordCount() > 0;
  }

  private static void generate(ZoneText.Builder text, DomainName origin, Settings cluster) {
    try {
      text.setText(SkeletonText.of(origin.toString(), text.getSkeleton(), cluster.zoneDefaults()));
    } catch (InvalidInputException e) {
      throw Arguments.invalid(String.valueOf(e.getMessage()));
    }
  }

  private record RRsetId(ZoneId zone, DomainName owner, int type) {
    static RRsetId of(String zone, String owner, String type) {
      var id = Arguments.zone(zone);
      return new RRsetId(id, Arguments.owner(owner, id.origin()), Arguments.type(type));
    }
  }

  /// Returns the RRsets whose records the client knows, because a precondition states them.
  private static Set<RRsetId> guardedRRsets(Changeset changeset) {
    var guarded = new HashSet<RRsetId>();
    for (var each : changeset.getPreconditionsList()) {
      if (each.hasRrsetEquals()) {
        guarded.add(
            RRsetId.of(
                each.getOrigin(),
                each.getRrsetEquals().getOwner(),
                each.getRrsetEquals().getType()));
      } else if (each.hasRrsetAbsent()) {
        guarded.add(
            RRsetId.of(
                each.getOrigin(),
                each.getRrsetAbsent().getOwner(),
                each.getRrsetAbsent().getType()));
      }
    }
    return guarded;
  }

  /// Comments are stored by position, so an incomplete or outdated list would give them to other
  /// records.
  private static void requireListedRecords(
      Changeset.Builder changeset, String zone, RRsetPatch patch, Set<RRsetId> guarded) {
    var rrset = patch.getRrset();
    if (guarded.contains(RRsetId.of(zone, rrset.getOwner(), rrset.getType()))) {
      return;
    }
    var served =
        patch.getCommentsByRecordList().stream()
            .filter(entry -> !entry.getDisabled())
            .map(RecordEntry::getData)
            .toList();
    var condition = changeset.addPreconditionsBuilder().setOrigin(zone);
    if (served.isEmpty()) {
      condition.getRrsetAbsentBuilder().setOwner(rrset.getOwner()).setType(rrset.getType());
    } else {
      condition
          .getRrsetEqualsBuilder()
          .setOwner(rrset.getOwner())
          .setType(rrset.getType())
          .addAllRecords(served);
    }
  }

  private static void pairComments(RRsetPatch.Builder patch, DomainName origin) {
    var comments = RecordComments.stored(patch.getRrset(), patch.getCommentsByRecordList(), origin);
    patch
        .clearCommentsByRecord()
        .setReplaceComments(true)
        .getRrsetBuilder()
        .clearComments()
        .addAllComments(comments);
  }
}
