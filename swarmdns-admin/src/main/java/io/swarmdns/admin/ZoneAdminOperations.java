package io.swarmdns.admin;

import static io.swarmdns.admin.rpc.Permission.EDIT;
import static io.swarmdns.admin.rpc.Permission.MANAGE;
import static io.swarmdns.admin.rpc.Permission.PREVIEW;
import static io.swarmdns.admin.rpc.Permission.READ;

import io.grpc.BindableService;
import io.swarmdns.admin.check.ZoneCheckHandler;
import io.swarmdns.admin.dnssec.DnssecCheckHandler;
import io.swarmdns.admin.dnssec.DnssecHandler;
import io.swarmdns.admin.dnssec.ExternalKeyHandler;
import io.swarmdns.admin.dnssec.KeyFilesHandler;
import io.swarmdns.admin.dnssec.ResignZoneHandler;
import io.swarmdns.admin.dnssec.SignZoneHandler;
import io.swarmdns.admin.protection.ProtectionHandler;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.OperationTable;
import io.swarmdns.admin.rpc.ZoneRouting;
import io.swarmdns.admin.timed.TimedChangeHandler;
import io.swarmdns.admin.timed.TimedChangeListHandler;
import io.swarmdns.admin.xfr.CatalogHandler;
import io.swarmdns.admin.xfr.FollowFileHandler;
import io.swarmdns.admin.xfr.PrimaryServerHandler;
import io.swarmdns.admin.xfr.ReleaseHandler;
import io.swarmdns.admin.xfr.SecondaryListHandler;
import io.swarmdns.admin.xfr.SecondaryServerHandler;
import io.swarmdns.admin.zone.CompareHandler;
import io.swarmdns.admin.zone.DelegationHandler;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.MetadataHandler;
import io.swarmdns.admin.zone.PrivacyHandler;
import io.swarmdns.admin.zone.ReadZoneHandler;
import io.swarmdns.admin.zone.SearchHandler;
import io.swarmdns.admin.zone.ZoneListHandler;
import io.swarmdns.admin.zone.ZoneMoveHandler;
import io.swarmdns.admin.zone.batch.BatchHandler;
import io.swarmdns.admin.zone.batch.BatchItemHandler;
import io.swarmdns.admin.zone.imports.ImportHandler;
import io.swarmdns.admin.zone.plan.PlanUpload;
import io.swarmdns.admin.zone.setup.ZoneCreation;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.CheckSigningRequest;
import io.swarmdns.proto.CheckZoneRequest;
import io.swarmdns.proto.CompareZoneRequest;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.ProtectionChange;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SignatureRequest;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.proto.ZoneRequest;

/// The rows of [AdminOperations] for the content, the transfers and the signing of zones.
record ZoneAdminOperations(
    OperationTable rows,
    AdminContext context,
    HandlerComponents components,
    GroupHandlerRegistry groups,
    BindableService service) {
  void addAll(ZoneMoveHandler moves) {
    addZoneQueries();
    addZoneChanges(moves);
    addTimedChanges();
    addGuards();
    addPrimaryServers();
    addSecondaryServers();
    addDnssec();
  }

  private void addZoneQueries() {
    var zones = new ZoneListHandler(context, groups);
    rows.unary(AdminGrpc.getListZonesMethod(), READ, (_, request) -> zones.list(request))
        .forwardable()
        .httpAt("GET zones");
    rows.unary(
            AdminGrpc.getListDeletedZonesMethod(), READ, (_, request) -> zones.listDeleted(request))
        .forwardable()
        .http(
            "GET deleted-zones?contains", "Lists deleted zones and whether each can be undeleted");
    rows.unary(
            AdminGrpc.getGetZoneMethod(),
            READ,
            (_, request) -> zones.get(request, components.refusedNotifies()))
        .routeByZone(ZoneRequest::getOrigin)
        .http(
            "GET zones/{zone}/info?warnings",
            "Returns a zone's size, source, privacy and placement group");
    rows.streaming(
            AdminGrpc.getExportZoneMethod(),
            READ,
            (_, request, responses) -> groups.current().export().export(request, responses))
        .routeByZone(ExportRequest::getOrigin)
        .httpAt("GET zones/{zone}/export");
    rows.streaming(
            AdminGrpc.getReadZoneMethod(),
            READ,
            (actor, request, responses) ->
                new ReadZoneHandler(request, responses).run(actor, context, groups))
        .routeByZone(ReadZoneRequest::getOrigin)
        .catchUpIf(ReadZoneRequest::getCurrent)
        .httpAt("GET zones/{zone}/records");
    rows.streaming(
            AdminGrpc.getSearchMethod(),
            READ,
            (_, request, responses) ->
                responses.complete(new SearchHandler(request).run(context, groups)))
        .forwardable()
        .httpAt("GET search-data");
    rows.unary(
            AdminGrpc.getGetHistoryMethod(),
            READ,
            (_, request) -> groups.current().history().history(request))
        .routeByGroup(ZoneRouting::groupOfHistory)
        .http(
            "GET zones/{zone}/history?page_size&before_serial&owner&type",
            "Lists the change history of a zone");
    rows.streaming(
            AdminGrpc.getGetDiffMethod(),
            READ,
            (actor, request, responses) ->
                groups.current().history().diff(actor, request, responses))
        .routeByZone(DiffRequest::getOrigin)
        .httpAt("GET zones/{zone}/diff");
  }

  private void addZoneChanges(ZoneMoveHandler moves) {
    rows.direct(AdminGrpc.getEditMethod(), EDIT, groups::edit)
        .onEventLoop()
        .routeByGroup(ZoneRouting::groupOfEdit)
        .httpAt("POST changesets");
    rows.streaming(AdminGrpc.getPlanEditMethod(), EDIT, groups::planEdit)
        .budgeted()
        .routeByGroup(ZoneRouting::groupOfEdit)
        .httpAt("POST changesets");
    rows.unary(AdminGrpc.getMoveZoneMethod(), EDIT, moves::move)
        .routeByZone(MoveZoneRequest::getOrigin)
        .http("POST zones/{zone}/move/{group}", "Moves a zone to another placement group");
    rows.unary(AdminGrpc.getSetZonePrivacyMethod(), EDIT, new PrivacyHandler(context, groups)::set)
        .routeByZone(ZonePrivacyRequest::getOrigin)
        .catchUpIf(request -> !request.getCheckOnly())
        .http("POST zones/{zone}/make-private?private=true", "Makes a zone private")
        .http("POST zones/{zone}/make-public?private=false", "Makes a zone public");
    var delegations = new DelegationHandler(context);
    rows.unary(AdminGrpc.getChangeDelegationMethod(), EDIT, delegations::change)
        .routeByGroup((_, request) -> delegations.group(request))
        .catchUpIf(_ -> true)
        .http(
            "POST zones/{zone}/delegation?delegate=true&dry_run",
            "Has the cluster maintain a zone's NS, glue and DS records in its parent zone")
        .http(
            "DELETE zones/{zone}/delegation?delegate=false&dry_run",
            "Turns the records of a managed delegation into ordinary records");
    rows.unary(AdminGrpc.getChangeMetadataMethod(), EDIT, new MetadataHandler(context)::change)
        .httpAt("PUT zones/{zone}/metadata/{kind}");

    var imports = new ImportHandler(context, groups, rows.calls(), service);
    rows.upload(AdminGrpc.getImportMethod(), EDIT, imports::importZone)
        .routeByGroup(ZoneRouting::groupOfImport)
        .httpAt("PUT zones/{zone}/import");
    rows.upload(AdminGrpc.getPlanImportMethod(), PREVIEW, imports::plan)
        .routeByGroup(ZoneRouting::groupOfImport)
        .httpAt("PUT zones/{zone}/import");

    rows.upload(
            AdminGrpc.getCheckPlanMethod(),
            PREVIEW,
            new PlanUpload.Handler(context, groups, rows.calls())::start)
        .routeByGroup((_, first) -> first.getGroup())
        .noHttp("the preview of a changeset judges its zones as one change");
    // Each item of a batch is authorized separately, with the permission of the corresponding
    // single call.
    var batches = new BatchHandler(context, groups, new BatchItemHandler(context, rows, moves));
    rows.direct(
            AdminGrpc.getBatchMethod(),
            READ,
            (_, request, responses) -> batches.handle(request, responses))
        .unbudgeted()
        .forwardable()
        .noHttp("each kind of item has its own route");

    var files = new FollowFileHandler(context);
    rows.unary(AdminGrpc.getFollowZoneMethod(), EDIT, files::follow)
        .forClusterManagers()
        .http("POST zones/{zone}/follow-file", "Makes a zone follow its file on a node");
    var releases = new ReleaseHandler(context, service);
    rows.unary(AdminGrpc.getReleaseZoneMethod(), EDIT, releases::release)
        .httpAt("POST zones/{zone}/release");
    rows.unary(AdminGrpc.getPlanReleaseMethod(), EDIT, releases::plan)
        .httpAt("POST zones/{zone}/release");
  }

  private void addTimedChanges() {
    var timed = new TimedChangeHandler(context, groups);
    rows.streaming(AdminGrpc.getCreateTimedChangeMethod(), EDIT, timed::create)
        .routeByGroup((locator, request) -> ZoneRouting.groupOfEdit(locator, request.getEdit()))
        .httpAt("POST timed-changes");
    rows.streaming(AdminGrpc.getPlanTimedChangeMethod(), EDIT, timed::plan)
        .budgeted()
        .routeByGroup((locator, request) -> ZoneRouting.groupOfEdit(locator, request.getEdit()))
        .httpAt("POST timed-changes");
    rows.streaming(AdminGrpc.getEndTimedChangeMethod(), EDIT, timed::end)
        .routeByZone(EndTimedChangeRequest::getOrigin)
        .httpAt("POST zones/{zone}/timed-changes/{id}/cancel");
    rows.streaming(AdminGrpc.getPlanTimedChangeEndMethod(), EDIT, timed::planEnd)
        .budgeted()
        .routeByZone(EndTimedChangeRequest::getOrigin)
        .httpAt("POST zones/{zone}/timed-changes/{id}/cancel");
    var list = new TimedChangeListHandler(context, groups, rows.replies());
    rows.streaming(AdminGrpc.getListTimedChangesMethod(), READ, list::list)
        .forwardable()
        .httpAt("GET timed-changes");
  }

  private void addGuards() {
    rows.unary(AdminGrpc.getChangeProtectionMethod(), EDIT, new ProtectionHandler(context)::change)
        .routeByZone(ProtectionChange::getOrigin)
        .catchUpIf(request -> request.getLockCount() > 0)
        .http(
            "POST zones/{zone}/protection",
            "Changes a zone's guards, exempt keys, locks or suspensions");
    rows.unary(AdminGrpc.getCheckZoneMethod(), READ, new ZoneCheckHandler(context, groups)::check)
        .routeByZone(CheckZoneRequest::getOrigin)
        .http("GET zones/{zone}/findings?external", "Lists the problems of a stored zone");
    rows.unary(AdminGrpc.getLookUpNamesMethod(), READ, groups.lookups()::local)
        .neededByChanges()
        .routeByGroup((_, request) -> request.getGroup())
        .noHttp("previews and zone checks include its results");
  }

  private void addPrimaryServers() {
    var primaries = new PrimaryServerHandler(context);
    rows.unary(
            AdminGrpc.getFollowPrimariesMethod(),
            MANAGE,
            (actor, request) ->
                primaries.follow(
                    actor, request, new ZoneCreation(context, service, actor).ofSecondary(request)))
        .http(
            "POST zones/{zone}/follow?override",
            "Creates a secondary zone, or sets a zone's primary servers");
    rows.unary(AdminGrpc.getRefreshZoneMethod(), EDIT, primaries::refresh)
        .http("POST zones/{zone}/refresh", "Queries a zone's primary servers now");
    rows.unary(
            AdminGrpc.getGetPrimariesMethod(),
            READ,
            (_, request) -> primaries.status(request, groups))
        .routeByZone(ZoneRequest::getOrigin)
        .http("GET zones/{zone}/primaries", "Returns a zone's primary servers and refresh status");
    rows.streaming(
            AdminGrpc.getCompareZoneMethod(),
            EDIT,
            new CompareHandler(context, groups, components.comparer(), primaries::source)::compare)
        .budgeted()
        .routeByZone(CompareZoneRequest::getOrigin)
        .http("POST zones/{zone}/compare", "Compares a zone with another server");
    rows.unary(AdminGrpc.getChangeAutoPrimaryMethod(), MANAGE, primaries::changeAutoPrimary)
        .httpAt("POST autoprimaries");

    var catalogs = new CatalogHandler(context, primaries);
    rows.unary(AdminGrpc.getFollowCatalogMethod(), MANAGE, catalogs::follow)
        .httpItem("POST catalogs/{origin}/follow", "source", "Consumes a catalog zone");
    rows.unary(AdminGrpc.getOfferCatalogMethod(), MANAGE, catalogs::offer)
        .http("POST catalogs", "Produces a catalog zone, or changes its selection");
    rows.unary(AdminGrpc.getForgetCatalogMethod(), MANAGE, catalogs::forget)
        .http("DELETE catalogs/{origin}", "Turns a catalog and its members into ordinary zones");
    rows.unary(AdminGrpc.getListCatalogsMethod(), READ, (_, _) -> catalogs.list())
        .http("GET catalogs", "Lists the catalogs and their templates")
        .httpItem("GET catalog-templates/{name}", "templates", "Returns a catalog template");
    rows.unary(AdminGrpc.getAllowCatalogRemovalsMethod(), MANAGE, catalogs::allowRemovals)
        .http(
            "POST catalogs/{origin}/confirm",
            "Confirms the deletion of a catalog's former members");
    rows.unary(AdminGrpc.getSetCatalogTemplateMethod(), MANAGE, catalogs::setTemplate)
        .http("PUT catalog-templates/{name}", "Creates or replaces a catalog template")
        .http("DELETE catalog-templates/{name}", "Deletes a catalog template");
  }

  private void addSecondaryServers() {
    var secondaries = new SecondaryServerHandler(context, groups);
    rows.unary(AdminGrpc.getAddSecondaryMethod(), MANAGE, secondaries::add)
        .http("PUT secondaries/{address}", "Adds or replaces a secondary server");
    rows.unary(AdminGrpc.getAppendSecondaryMethod(), MANAGE, secondaries::append)
        .http("POST secondaries/{address}/append", "Adds zones to a secondary server");
    rows.unary(AdminGrpc.getRemoveSecondaryMethod(), MANAGE, secondaries::remove)
        .http("DELETE secondaries/{address}", "Removes a secondary server");
    rows.unary(AdminGrpc.getNotifyZoneMethod(), EDIT, secondaries::sendNotify)
        .routeByZone(ZoneRequest::getOrigin)
        .httpAt("PUT zones/{zone}/notify");
    rows.unary(
            AdminGrpc.getGetZoneAtSecondariesMethod(),
            READ,
            (_, request) -> secondaries.querySerials(request))
        .routeByZone(ZoneRequest::getOrigin)
        .http(
            "GET zones/{zone}/secondaries",
            "Queries a zone's secondary servers for their SOA serials");

    var list = new SecondaryListHandler(context);
    rows.unary(AdminGrpc.getListSecondariesMethod(), READ, (_, _) -> list.list())
        .forwardable()
        .http("GET secondaries", "Lists secondary servers and how far each lags behind")
        .httpItem("GET secondaries/{address}", "secondaries.setting", "Returns a secondary server");
  }

  private void addDnssec() {
    var signing = new DnssecHandler(context);
    rows.unary(AdminGrpc.getSignZoneMethod(), MANAGE, new SignZoneHandler(context, signing)::sign)
        .routeByZone(SignZoneRequest::getOrigin)
        .http("POST zones/{zone}/signing", "Signs a zone, with new or imported keys");
    rows.unary(AdminGrpc.getEndSigningMethod(), MANAGE, signing::endSigning)
        .http("DELETE zones/{zone}/signing?at_once", "Stops signing a zone");
    rows.unary(
            AdminGrpc.getGetSigningMethod(),
            READ,
            (_, request) -> signing.status(request, components.nameServers()))
        .routeByZone(ZoneRequest::getOrigin)
        .http(
            "GET zones/{zone}/signing",
            "Returns a zone's DNSSEC keys, DS records and next rollover step");
    var checks = new DnssecCheckHandler(context, signing);
    rows.unary(AdminGrpc.getCheckSigningMethod(), READ, (_, request) -> checks.check(request))
        .routeByZone(CheckSigningRequest::getOrigin)
        .http("GET zones/{zone}/signing/check?ds", "Validates a zone as a resolver would");
    rows.unary(AdminGrpc.getListSigningMethod(), READ, (_, _) -> signing.list())
        .http("GET signed-zones", "Lists the zones that the cluster signs");
    rows.unary(AdminGrpc.getRollKeysMethod(), MANAGE, signing::rollKeys)
        .http("POST zones/{zone}/signing/roll", "Starts a key rollover");
    rows.unary(
            AdminGrpc.getResignZoneMethod(),
            MANAGE,
            new ResignZoneHandler(context, signing)::resign)
        .routeByZone(ZoneRequest::getOrigin)
        .http("POST zones/{zone}/signing/resign", "Replaces all signatures of a zone");
    rows.unary(AdminGrpc.getConfirmDelegationMethod(), MANAGE, signing::confirmDs)
        .http(
            "POST zones/{zone}/signing/published",
            "Confirms that the parent zone has updated the DS records");
    rows.unary(
            AdminGrpc.getExportZoneKeysMethod(),
            MANAGE,
            new KeyFilesHandler(context, signing)::exportKeys)
        .forClusterManagers()
        .http("POST zones/{zone}/signing/export", "Returns a zone's private keys");
    rows.unary(AdminGrpc.getSetSigningPolicyMethod(), MANAGE, signing::setPolicy)
        .http("PUT signing-policies/{name}", "Creates or replaces a signing policy")
        .http("DELETE signing-policies/{name}", "Deletes a signing policy");
    rows.unary(AdminGrpc.getListSigningPoliciesMethod(), READ, (_, _) -> signing.listPolicies())
        .http("GET signing-policies", "Lists the signing policies")
        .httpItem("GET signing-policies/{name}", "policies", "Returns a signing policy");

    var externalKeys = new ExternalKeyHandler(context, signing);
    rows.unary(AdminGrpc.getRequestSignaturesMethod(), MANAGE, externalKeys::requestSignatures)
        .routeByZone(SignatureRequest::getOrigin)
        .forClusterManagers()
        .http("POST zones/{zone}/signing/request", "Creates a signing request for an offline KSK");
    rows.unary(AdminGrpc.getTakeSignaturesMethod(), MANAGE, externalKeys::importSignatures)
        .forClusterManagers()
        .http("POST zones/{zone}/signing/response", "Imports the signatures of an offline KSK");
    rows.unary(AdminGrpc.getChangeForeignKeysMethod(), MANAGE, externalKeys::changeForeignKeys)
        .forClusterManagers()
        .http(
            "POST zones/{zone}/signing/foreign-keys", "Changes the keys of a zone's other signers");
  }
}
