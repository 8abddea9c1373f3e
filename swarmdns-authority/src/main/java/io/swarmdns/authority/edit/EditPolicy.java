package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.GroupView;
import io.swarmdns.proto.Refused.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.SourceRecord;

/// Decides whether a zone accepts an edit from a given source. Edits are restricted in three cases:
/// the zone's data comes from a zone file or a primary server, the whole zone is being signed, or
/// the zone is moving to another placement group.
record EditPolicy(GroupView state) {
  /// Checks that the request is allowed to edit the zone.
  ///
  /// @throws ChangesetRefused if the edit is not permitted
  void check(EditRequest request, ZoneEditRequest zone) throws ChangesetRefused {
    var origin = zone.origin();
    var source = request.source();
    if (!request.scope().allows(origin)) {
      throw new ChangesetRefused(
          Kind.NOT_ALLOWED,
          origin,
          request.author() + " is not permitted to change zone " + origin);
    }
    // The signer maintains DNSSEC records regardless of where the zone's data comes from.
    if (!(source instanceof EditSource.Signer)) {
      // Derived data is not part of the zone file that a zone may follow.
      if (!(source instanceof EditSource.Automatic)) {
        checkFileSource(source, zone);
      }
      checkSteering(zone);
      checkPrimarySource(source, zone);
      if (state.beingSigned().contains(origin)) {
        throw new ChangesetRefused(
            Kind.OVERLOADED,
            origin,
            "the whole zone is being signed: retry the change when signing has finished");
      }
      if (writesNotes(zone) && state.featureLevel() < FeatureLevel.HTTP) {
        throw new ChangesetRefused(
            Kind.INVALID,
            origin,
            "comments and disabled records are not supported by"
                + " every node: upgrade all nodes first");
      }
    }
    checkPlacement(zone, source instanceof EditSource.Move(var id) ? id : ByteString.EMPTY);
  }

  private void checkSteering(ZoneEditRequest zone) throws ChangesetRefused {
    boolean isTooEarly = state.featureLevel() < FeatureLevel.DNSSEC_SAFETY;
    if ((isTooEarly || state.isOfferedCatalog(zone.origin())) && writesSources(zone)) {
      throw new ChangesetRefused(
          Kind.INVALID,
          zone.origin(),
          isTooEarly
              ? "POOL, STEER, ALIAS and LUA records are not supported by every node: upgrade all"
                  + " nodes first"
              : "a catalog zone cannot have POOL, STEER, ALIAS or LUA records");
    }
  }

  private static boolean writesSources(ZoneEditRequest zone) {
    return switch (zone) {
      case ZoneEditRequest.Incremental(var _, var steps) ->
          steps.stream()
              .map(step -> NoteKind.recordType(RestrictedSources.writtenType(step)))
              .anyMatch(RrType::isPseudo);
      case ZoneEditRequest.Difference(var _, var changes) ->
          changes.stream().anyMatch(change -> RrType.isPseudo(change.type()));
      case ZoneEditRequest.FullZone whole -> SourceRecord.anyIn(whole.version());
      default -> false;
    };
  }

  /// Whether the zone is a secondary zone, or a catalog that the cluster maintains.
  boolean isReadOnly(DomainName origin) {
    return state.primarySource(origin).isPresent() || state.isOfferedCatalog(origin);
  }

  /// Clients of the PowerDNS API manage the SOA and NS records of their Producer zones.
  private boolean editsCatalogApex(ZoneEditRequest zone) {
    return state.isCatalogByMetadata(zone.origin())
        && zone instanceof ZoneEditRequest.Incremental(var origin, var steps)
        && steps.stream().allMatch(step -> step.owner().equals(origin));
  }

  private static boolean writesNotes(ZoneEditRequest zone) {
    return zone instanceof ZoneEditRequest.Incremental(var _, var steps)
        && steps.stream().anyMatch(EditPolicy::writesNote);
  }

  private static boolean writesNote(EditOperation step) {
    return NoteKind.isNote(RestrictedSources.writtenType(step));
  }

  private void checkFileSource(EditSource source, ZoneEditRequest zone) throws ChangesetRefused {
    var origin = zone.origin();
    if (zone instanceof ZoneEditRequest.DnsUpdate) {
      // A zone that is stored in the replicated log accepts an UPDATE even if the zone's data is
      // loaded from a zone file. The updated records are kept in addition to the file's records.
      if (state.isFromFile(origin)) {
        throw new ChangesetRefused(
            Kind.FOLLOWS_FILE,
            origin,
            "the zone is stored only in a zone file, which a dynamic update cannot modify;"
                + " to allow updates, detach the zone from its file with: swarmctl zone release "
                + origin);
      }
      return;
    }
    var follows = state.followedAt(origin).orElse("");
    if (!follows.equals(source instanceof EditSource.File(var node) ? node : "")) {
      throw new ChangesetRefused(
          Kind.FOLLOWS_FILE,
          origin,
          follows.isEmpty()
              ? "the change comes from a zone file, but the zone does not currently follow a file"
              : "the zone follows a zone file on node "
                  + follows
                  + ": edit that file, or detach the zone from it with: swarmctl zone release "
                  + origin);
    }
  }

  private void checkPrimarySource(EditSource source, ZoneEditRequest zone) throws ChangesetRefused {
    if (source instanceof EditSource.Move) {
      return;
    }
    var origin = zone.origin();
    var primary = state.primarySource(origin);
    boolean readOnly = isReadOnly(origin);
    if (readOnly && !(source instanceof EditSource.Primary) && !editsCatalogApex(zone)) {
      throw new ChangesetRefused(
          Kind.HAS_PRIMARY,
          origin,
          primary.isPresent()
              ? PrimaryServerText.readOnlyReason(origin, primary.get())
              : "the zone is a catalog zone that the cluster maintains automatically;"
                  + " to edit or delete it, first run: swarmctl catalog release "
                  + origin);
    }
    if (!readOnly && source instanceof EditSource.Primary) {
      throw new ChangesetRefused(
          Kind.HAS_PRIMARY,
          origin,
          "the change comes from a primary server, but the"
              + " zone is not currently a secondary zone");
    }
    boolean isLeaving = primary.filter(from -> from.getMember().getLeaving()).isPresent();
    if (isLeaving && !(zone instanceof ZoneEditRequest.Removal)) {
      throw new ChangesetRefused(
          Kind.HAS_PRIMARY,
          origin,
          "the zone is being deleted because of a change in its catalog zone");
    }
  }

  /// Rejects edits of a zone that belongs to another placement group or is moving to one. An edit
  /// that is a step of a move is accepted only while that move is in progress.
  private void checkPlacement(ZoneEditRequest zone, ByteString move) throws ChangesetRefused {
    var origin = zone.origin();
    var placed = state.settings().placedZone(origin);
    if (!move.isEmpty()) {
      if (!placed.getMove().equals(move)) {
        throw new ChangesetRefused(
            Kind.STALE,
            origin,
            "this move of the zone to another placement group is no longer in progress");
      }
    } else if (!placed.getMove().isEmpty() && !placed.hasMovesFrom()) {
      throw new ChangesetRefused(
          Kind.MOVING,
          origin,
          "the zone is being moved to another placement group: retry in a moment");
    } else if (placed.getGroup() != 0) {
      boolean mustBeNew = zone instanceof ZoneEditRequest.FullZone whole && whole.mustBeNew();
      throw new ChangesetRefused(
          mustBeNew ? Kind.ZONE_EXISTS : Kind.MOVING,
          origin,
          "the zone is in placement group " + placed.getGroup());
    }
  }
}
