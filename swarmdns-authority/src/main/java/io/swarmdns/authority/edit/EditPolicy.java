package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.Refused.Kind;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;

/// Decides whether a zone accepts an edit from a given source. Edits are restricted in three cases:
/// the zone's data comes from a zone file or a primary server, the whole zone is being signed, or
/// the zone is moving to another placement group.
record EditPolicy(GroupContents state) {
  /// Checks that the request is allowed to edit the zone.
  ///
  /// @throws ChangesetRefused if the edit is not permitted
  void check(EditRequest request, ZoneEditRequest edit) throws ChangesetRefused {
    var zone = edit.zone();
    var source = request.source();
    if (!request.scope().all()
        && !request.scope().allows(zone, _ -> new PrivacyRules(state).concernsPrivateZone(edit))) {
      throw new ChangesetRefused(
          Kind.NOT_ALLOWED, zone, request.author() + " is not permitted to change zone " + zone);
    }
    // The signer maintains DNSSEC records regardless of where the zone's data comes from.
    if (!(source instanceof EditSource.Signer)) {
      checkSteering(edit);
      PtrSourceChecks.check(state, edit);
      if (!(edit instanceof ZoneEditRequest.Privacy)) {
        // Derived data and managed delegations are not part of the file that a zone may follow.
        if (!(source instanceof EditSource.Automatic) && source.recorded() != Source.DELEGATION) {
          checkFileSource(source, edit);
        }
        checkPrimarySource(source, edit);
      }
      if (state.beingSigned().contains(zone)) {
        throw new ChangesetRefused(
            Kind.OVERLOADED,
            zone,
            "the whole zone is being signed",
            "retry the change when signing has finished");
      }
    }
    if (edit instanceof ZoneEditRequest.FullZone whole && !state.has(zone)) {
      checkCreation(request.scope(), whole.version());
    }
    if (edit instanceof ZoneEditRequest.Removal && source instanceof EditSource.User) {
      checkUnreferenced(zone);
    }
    if (edit instanceof ZoneEditRequest.Removal && !(source instanceof EditSource.Move)) {
      checkNotMoving(zone);
    }
    checkPlacement(edit, source instanceof EditSource.Move(var id) ? id : ByteString.EMPTY);
  }

  private void checkCreation(ZoneScope scope, ZoneVersion zone) throws ChangesetRefused {
    var cluster = state.clusterSettings();
    var refused =
        ZoneCreationChecks.viewRejection(cluster, zone.id())
            .or(() -> new ZoneTakeover(state).creationRejection(scope, zone.id()));
    if (refused.isPresent()) {
      throw new ChangesetRefused(refused.get());
    }
  }

  private void checkUnreferenced(ZoneId zone) throws ChangesetRefused {
    for (var view : state.clusterSettings().views()) {
      if (view.getReferencesList().contains(zone.toString())) {
        throw new ChangesetRefused(
            Kind.INVALID,
            zone,
            "view %s refers to the zone; first run: swarmctl view set %1$s --remove-reference %2$s"
                .formatted(ShellCommand.word(view.getName()), ShellCommand.word(zone)));
      }
    }
  }

  /// A deletion releases the zone's name, which a move needs until it has removed the other copy.
  /// The zones in views may be overlays that are still following their base zone.
  private void checkNotMoving(ZoneId zone) throws ChangesetRefused {
    var cluster = state.clusterSettings();
    if (cluster.isMoving(zone) || cluster.twins(zone).stream().anyMatch(cluster::isMoving)) {
      throw new ChangesetRefused(ZoneMessages.moving(zone));
    }
  }

  private void checkSteering(ZoneEditRequest edit) throws ChangesetRefused {
    if (state.isOfferedCatalog(edit.zone()) && writesSources(edit)) {
      throw new ChangesetRefused(
          Kind.INVALID,
          edit.zone(),
          "a catalog zone cannot have POOL, STEER, ALIAS or LUA records");
    }
  }

  private static boolean writesSources(ZoneEditRequest edit) {
    return switch (edit) {
      case ZoneEditRequest.Incremental(var _, var steps, _, _) ->
          steps.stream()
              .map(step -> NoteKind.recordType(RestrictedSources.writtenType(step)))
              .anyMatch(RrType::isPseudo);
      case ZoneEditRequest.Difference(var _, var changes, var _, _) ->
          changes.stream().anyMatch(change -> RrType.isPseudo(change.type()));
      case ZoneEditRequest.FullZone whole -> SourceRecord.anyIn(whole.version());
      default -> false;
    };
  }

  /// Whether the zone is a secondary zone, or a catalog that the cluster maintains.
  boolean isReadOnly(ZoneId zone) {
    return state.primarySource(zone).isPresent() || state.isOfferedCatalog(zone);
  }

  /// Clients of the PowerDNS API manage the SOA and NS records of their Producer zones.
  private boolean editsCatalogApex(ZoneEditRequest edit) {
    if (edit instanceof ZoneEditRequest.Fields(var id, var fields)) {
      return state.isCatalogByMetadata(id) && !fields.hasTtlSeconds();
    }
    return state.isCatalogByMetadata(edit.zone())
        && edit instanceof ZoneEditRequest.Incremental(var zone, var steps, _, _)
        && steps.stream().allMatch(step -> step.owner().equals(zone.origin()));
  }

  private void checkFileSource(EditSource source, ZoneEditRequest edit) throws ChangesetRefused {
    var zone = edit.zone();
    if (edit instanceof ZoneEditRequest.DnsUpdate) {
      // A zone that is stored in the replicated log accepts an UPDATE even if the zone's data is
      // loaded from a zone file. The updated records are kept in addition to the file's records.
      if (state.isFromFile(zone)) {
        throw new ChangesetRefused(
            Kind.FOLLOWS_FILE,
            zone,
            "the zone is stored only in a zone file, which a dynamic update cannot modify",
            "to allow updates, detach the zone from its file with: swarmctl zone release "
                + ShellCommand.word(zone));
      }
      return;
    }
    var follows = state.followedAt(zone).orElse("");
    if (!follows.equals(source instanceof EditSource.File(var node) ? node : "")) {
      throw new ChangesetRefused(
          Kind.FOLLOWS_FILE,
          zone,
          follows.isEmpty()
              ? "the change comes from a zone file, but the zone does not currently follow a file"
              : "the zone follows a zone file on node " + follows,
          follows.isEmpty()
              ? ""
              : "edit that file, or detach the zone from it with: swarmctl zone release "
                  + ShellCommand.word(zone));
    }
  }

  private void checkPrimarySource(EditSource source, ZoneEditRequest edit) throws ChangesetRefused {
    if (source instanceof EditSource.Move) {
      return;
    }
    var zone = edit.zone();
    var primary = state.primarySource(zone);
    boolean readOnly = isReadOnly(zone);
    if (readOnly && !(source instanceof EditSource.Primary) && !editsCatalogApex(edit)) {
      throw new ChangesetRefused(
          Kind.HAS_PRIMARY,
          zone,
          primary.isPresent()
              ? PrimaryServerText.readOnlyReason(zone, primary.get())
              : "the zone is a catalog zone that the cluster maintains automatically;"
                  + " to edit or delete it, first run: swarmctl catalog release "
                  + ShellCommand.word(zone));
    }
    if (!readOnly && source instanceof EditSource.Primary) {
      throw new ChangesetRefused(
          Kind.HAS_PRIMARY,
          zone,
          "the change comes from a primary server, but the"
              + " zone is not currently a secondary zone");
    }
    boolean isLeaving = primary.filter(from -> from.getMember().getLeaving()).isPresent();
    if (isLeaving && !(edit instanceof ZoneEditRequest.Removal)) {
      throw new ChangesetRefused(
          Kind.HAS_PRIMARY,
          zone,
          "the zone is being deleted because of a change in its catalog zone");
    }
  }

  /// Rejects edits of a zone that belongs to another placement group or is moving to one. An edit
  /// that is a step of a move is accepted only while that move is in progress.
  private void checkPlacement(ZoneEditRequest edit, ByteString move) throws ChangesetRefused {
    var zone = edit.zone();
    var placed = state.settings().placedZone(zone);
    if (!move.isEmpty()) {
      if (!placed.getMove().equals(move)) {
        throw new ChangesetRefused(
            Kind.STALE,
            zone,
            "this move of the zone to another placement group is no longer in progress");
      }
    } else if (!placed.getMove().isEmpty() && !placed.hasMovesFrom()) {
      throw new ChangesetRefused(ZoneMessages.moving(zone));
    } else if (placed.getGroup() != 0) {
      boolean mustBeNew = edit instanceof ZoneEditRequest.FullZone whole && whole.mustBeNew();
      throw new ChangesetRefused(
          mustBeNew ? Kind.ZONE_EXISTS : Kind.MOVING,
          zone,
          (mustBeNew ? "the zone already exists" : "the zone is")
              + " in placement group "
              + placed.getGroup());
    } else if (!(edit instanceof ZoneEditRequest.FullZone) && state.isElsewhere(zone)) {
      throw new ChangesetRefused(ZoneMessages.moving(zone));
    }
  }
}
