package io.swarmdns.admin;

import static io.swarmdns.admin.rpc.Permission.DRAIN;
import static io.swarmdns.admin.rpc.Permission.EDIT;
import static io.swarmdns.admin.rpc.Permission.MANAGE;
import static io.swarmdns.admin.rpc.Permission.READ;
import static io.swarmdns.admin.rpc.Permission.SIGN_IN;
import static io.swarmdns.admin.rpc.Permission.STATUS;

import io.swarmdns.admin.access.AclTestHandler;
import io.swarmdns.admin.access.AdministratorHandler;
import io.swarmdns.admin.access.AuditHandler;
import io.swarmdns.admin.access.ClusterPolicyHandler;
import io.swarmdns.admin.access.GrantHandler;
import io.swarmdns.admin.access.JoinTokenHandler;
import io.swarmdns.admin.access.TsigKeyHandler;
import io.swarmdns.admin.backup.BackupHandler;
import io.swarmdns.admin.backup.BackupHistoryHandler;
import io.swarmdns.admin.backup.BackupRestoreHandler;
import io.swarmdns.admin.dnssec.DnssecCheckHandler;
import io.swarmdns.admin.dnssec.DnssecHandler;
import io.swarmdns.admin.dnssec.ExternalKeyHandler;
import io.swarmdns.admin.dnssec.KeyFilesHandler;
import io.swarmdns.admin.dnssec.ResignZoneHandler;
import io.swarmdns.admin.dnssec.SignZoneHandler;
import io.swarmdns.admin.node.GroupRecoveryHandler;
import io.swarmdns.admin.node.IssuerHandler;
import io.swarmdns.admin.node.NodeHandler;
import io.swarmdns.admin.node.PlacementHandler;
import io.swarmdns.admin.node.StatusHandler;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.OperationTable;
import io.swarmdns.admin.rpc.ZoneRouting;
import io.swarmdns.admin.steer.DrainHandler;
import io.swarmdns.admin.steer.ExplainHandler;
import io.swarmdns.admin.steer.SteeringHandler;
import io.swarmdns.admin.steer.SteeringUsesHandler;
import io.swarmdns.admin.view.ViewHandler;
import io.swarmdns.admin.xfr.CatalogHandler;
import io.swarmdns.admin.xfr.FollowFileHandler;
import io.swarmdns.admin.xfr.PrimaryServerHandler;
import io.swarmdns.admin.xfr.SecondaryListHandler;
import io.swarmdns.admin.xfr.SecondaryServerHandler;
import io.swarmdns.admin.zone.BatchHandler;
import io.swarmdns.admin.zone.BatchItemHandler;
import io.swarmdns.admin.zone.CompareHandler;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.ImportHandler;
import io.swarmdns.admin.zone.MetadataHandler;
import io.swarmdns.admin.zone.PrivacyHandler;
import io.swarmdns.admin.zone.ReadZoneHandler;
import io.swarmdns.admin.zone.SearchHandler;
import io.swarmdns.admin.zone.ZoneListHandler;
import io.swarmdns.admin.zone.ZoneMoveHandler;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.CheckSigningRequest;
import io.swarmdns.proto.CompareZoneRequest;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SignatureRequest;
import io.swarmdns.proto.ZonePrivacyRequest;
import io.swarmdns.proto.ZoneRequest;

/// The table of admin operations, with one row for each method of the `Admin` service in
/// `admin.proto`.
///
/// A row specifies how the call is executed (`unary`, `streaming`, `direct` or `upload`), the gRPC
/// method, the required permission and the handler. A row may also specify how to find the
/// request's zone, and an HTTP route. Rows do not write audit entries: every node derives the audit
/// log from the committed changes, which carry the caller's name.
record AdminOperations(OperationTable rows, AdminContext context, GroupHandlerRegistry groups) {
  void addAll(StatusHandler status, ZoneMoveHandler moves) {
    addZoneQueries();
    addZoneChanges(moves);
    addPrimaryServers();
    addSecondaryServers();
    addDnssec();
    addSteering();
    addViews();
    addCluster(status);
    addCredentials();
    addDnsAccess();
    addBackups();
  }

  private void addZoneQueries() {
    var zones = new ZoneListHandler(context, groups);
    rows.unary(AdminGrpc.getListZonesMethod(), READ, (_, request) -> zones.list(request))
        .forwardable();
    rows.unary(
            AdminGrpc.getListDeletedZonesMethod(), READ, (_, request) -> zones.listDeleted(request))
        .forwardable()
        .http(
            "GET deleted-zones?contains", "Lists deleted zones and whether each can be undeleted");
    rows.unary(AdminGrpc.getGetZoneMethod(), READ, (_, request) -> zones.get(request))
        .routeByZone(ZoneRequest::getOrigin);
    rows.streaming(
            AdminGrpc.getExportZoneMethod(),
            READ,
            (_, request, responses) -> groups.current().export().export(request, responses))
        .routeByZone(ExportRequest::getOrigin);
    rows.streaming(
            AdminGrpc.getReadZoneMethod(),
            READ,
            (_, request, responses) -> new ReadZoneHandler(request, responses).run(context, groups))
        .routeByZone(ReadZoneRequest::getOrigin)
        .catchUpIf(ReadZoneRequest::getCurrent);
    rows.streaming(
            AdminGrpc.getSearchMethod(),
            READ,
            (_, request, responses) ->
                responses.complete(new SearchHandler(request).run(context, groups)))
        .forwardable();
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
            (_, request, responses) -> groups.current().history().diff(request, responses))
        .routeByZone(DiffRequest::getOrigin);
  }

  private void addZoneChanges(ZoneMoveHandler moves) {
    rows.direct(AdminGrpc.getEditMethod(), EDIT, groups::edit)
        .onEventLoop()
        .routeByGroup(ZoneRouting::groupOfEdit);
    rows.streaming(
            AdminGrpc.getPlanEditMethod(),
            EDIT,
            (actor, edit, responses) -> groups.current().plans().planEdit(actor, edit, responses))
        .routeByGroup(ZoneRouting::groupOfEdit);
    rows.unary(AdminGrpc.getMoveZoneMethod(), EDIT, moves::move)
        .routeByZone(MoveZoneRequest::getOrigin);
    rows.unary(AdminGrpc.getSetZonePrivacyMethod(), EDIT, new PrivacyHandler(context, groups)::set)
        .routeByZone(ZonePrivacyRequest::getOrigin)
        .catchUpIf(request -> !request.getCheckOnly());
    rows.unary(AdminGrpc.getChangeMetadataMethod(), EDIT, new MetadataHandler(context)::change);

    var imports = new ImportHandler(context, groups, rows.calls());
    rows.upload(AdminGrpc.getImportMethod(), EDIT, imports::importZone)
        .routeByGroup(ZoneRouting::groupOfImport);
    rows.upload(AdminGrpc.getPlanImportMethod(), EDIT, imports::plan)
        .routeByGroup(ZoneRouting::groupOfImport);

    // Each item of a batch is authorized separately, with the permission of the corresponding
    // single call.
    var batches = new BatchHandler(context, groups, new BatchItemHandler(context, rows, moves));
    rows.direct(
            AdminGrpc.getBatchMethod(),
            READ,
            (_, request, responses) -> batches.handle(request, responses))
        .forwardable();

    var files = new FollowFileHandler(context);
    rows.unary(AdminGrpc.getFollowZoneMethod(), EDIT, files::follow);
    rows.unary(AdminGrpc.getReleaseZoneMethod(), EDIT, files::release);
  }

  private void addPrimaryServers() {
    var primaries = new PrimaryServerHandler(context);
    rows.unary(AdminGrpc.getFollowPrimariesMethod(), MANAGE, primaries::follow);
    rows.unary(AdminGrpc.getRefreshZoneMethod(), EDIT, primaries::refresh);
    rows.unary(
            AdminGrpc.getGetPrimariesMethod(),
            READ,
            (_, request) -> primaries.status(request, groups))
        .routeByZone(ZoneRequest::getOrigin);
    rows.streaming(
            AdminGrpc.getCompareZoneMethod(),
            EDIT,
            new CompareHandler(context, groups, primaries::source)::compare)
        .routeByZone(CompareZoneRequest::getOrigin);
    rows.unary(AdminGrpc.getChangeAutoPrimaryMethod(), MANAGE, primaries::changeAutoPrimary);

    var catalogs = new CatalogHandler(context, primaries);
    rows.unary(AdminGrpc.getFollowCatalogMethod(), MANAGE, catalogs::follow);
    rows.unary(AdminGrpc.getOfferCatalogMethod(), MANAGE, catalogs::offer);
    rows.unary(AdminGrpc.getForgetCatalogMethod(), MANAGE, catalogs::forget);
    rows.unary(AdminGrpc.getListCatalogsMethod(), READ, (_, _) -> catalogs.list());
    rows.unary(AdminGrpc.getAllowCatalogRemovalsMethod(), MANAGE, catalogs::allowRemovals);
    rows.unary(AdminGrpc.getSetCatalogTemplateMethod(), MANAGE, catalogs::setTemplate);
  }

  private void addSecondaryServers() {
    var secondaries = new SecondaryServerHandler(context, groups);
    rows.unary(AdminGrpc.getAddSecondaryMethod(), MANAGE, secondaries::add);
    rows.unary(AdminGrpc.getAppendSecondaryMethod(), MANAGE, secondaries::append);
    rows.unary(AdminGrpc.getRemoveSecondaryMethod(), MANAGE, secondaries::remove);
    rows.unary(AdminGrpc.getNotifyZoneMethod(), EDIT, secondaries::sendNotify)
        .routeByZone(ZoneRequest::getOrigin);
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
        .http("GET secondaries", "Lists secondary servers and how far each lags behind");
  }

  private void addDnssec() {
    var signing = new DnssecHandler(context);
    rows.unary(AdminGrpc.getSignZoneMethod(), MANAGE, new SignZoneHandler(context, signing)::sign)
        .routeByZone(SignZoneRequest::getOrigin);
    rows.unary(AdminGrpc.getEndSigningMethod(), MANAGE, signing::endSigning);
    rows.unary(AdminGrpc.getGetSigningMethod(), READ, (_, request) -> signing.status(request))
        .routeByZone(ZoneRequest::getOrigin)
        .http(
            "GET zones/{zone}/signing",
            "Returns a zone's DNSSEC keys, DS records and next rollover step");
    var checks = new DnssecCheckHandler(context, signing);
    rows.unary(AdminGrpc.getCheckSigningMethod(), READ, (_, request) -> checks.check(request))
        .routeByZone(CheckSigningRequest::getOrigin);
    rows.unary(AdminGrpc.getListSigningMethod(), READ, (_, _) -> signing.list());
    rows.unary(AdminGrpc.getRollKeysMethod(), MANAGE, signing::rollKeys);
    rows.unary(
            AdminGrpc.getResignZoneMethod(),
            MANAGE,
            new ResignZoneHandler(context, signing)::resign)
        .routeByZone(ZoneRequest::getOrigin);
    rows.unary(AdminGrpc.getConfirmDelegationMethod(), MANAGE, signing::confirmDs)
        .http(
            "POST zones/{zone}/signing/published",
            "Confirms that the parent zone has updated the DS records");
    rows.unary(
        AdminGrpc.getExportZoneKeysMethod(),
        MANAGE,
        new KeyFilesHandler(context, signing)::exportKeys);
    rows.unary(AdminGrpc.getSetSigningPolicyMethod(), MANAGE, signing::setPolicy);
    rows.unary(AdminGrpc.getListSigningPoliciesMethod(), READ, (_, _) -> signing.listPolicies());

    var externalKeys = new ExternalKeyHandler(context, signing);
    rows.unary(AdminGrpc.getRequestSignaturesMethod(), MANAGE, externalKeys::requestSignatures)
        .routeByZone(SignatureRequest::getOrigin);
    rows.unary(AdminGrpc.getTakeSignaturesMethod(), MANAGE, externalKeys::importSignatures);
    rows.unary(AdminGrpc.getChangeForeignKeysMethod(), MANAGE, externalKeys::changeForeignKeys);
  }

  private void addSteering() {
    var uses = new SteeringUsesHandler(context, groups);
    var steering = new SteeringHandler(context, uses);
    rows.unary(AdminGrpc.getListPoolsMethod(), READ, (_, request) -> steering.listPools(request));
    rows.unary(AdminGrpc.getGetPoolMethod(), READ, (_, name) -> steering.getPool(name));
    rows.unary(AdminGrpc.getPutPoolMethod(), EDIT, steering::putPool);
    rows.unary(AdminGrpc.getSetTargetStateMethod(), EDIT, steering::setTargetState);
    rows.unary(
        AdminGrpc.getDeletePoolMethod(),
        EDIT,
        (actor, name) -> steering.delete(actor, Kind.POOL, name));
    rows.unary(
        AdminGrpc.getListSteeringPoliciesMethod(),
        READ,
        (_, request) -> steering.listPolicies(request));
    rows.unary(AdminGrpc.getGetSteeringPolicyMethod(), READ, (_, name) -> steering.getPolicy(name));
    rows.unary(AdminGrpc.getPutSteeringPolicyMethod(), EDIT, steering::putPolicy);
    rows.unary(
        AdminGrpc.getDeleteSteeringPolicyMethod(),
        EDIT,
        (actor, name) -> steering.delete(actor, Kind.STEERING_POLICY, name));
    rows.unary(AdminGrpc.getApplySteeringMethod(), EDIT, steering::apply);
    rows.unary(AdminGrpc.getGetSteeringUsesMethod(), READ, (_, request) -> uses.find(request))
        .forwardable();
    var drains = new DrainHandler(context);
    rows.unary(AdminGrpc.getDrainTargetsMethod(), EDIT, drains::drain)
        .catchUpIf(request -> !request.getThisNode());
    rows.unary(AdminGrpc.getUndrainTargetsMethod(), EDIT, drains::undrain)
        .catchUpIf(request -> !request.getThisNode());
    var explanations = new ExplainHandler(context);
    rows.unary(
            AdminGrpc.getExplainSteeringMethod(),
            READ,
            (_, request) -> explanations.explain(request))
        .routeByGroup(explanations::group);
  }

  private void addViews() {
    var views = new ViewHandler(context);
    rows.unary(AdminGrpc.getListViewsMethod(), READ, (_, _) -> views.list())
        .http("GET view-definitions", "Lists the views in the order in which they are matched");
    rows.unary(AdminGrpc.getPutViewMethod(), MANAGE, views::put);
    rows.unary(AdminGrpc.getPutViewsMethod(), MANAGE, views::putAll);
    rows.unary(AdminGrpc.getDeleteViewMethod(), MANAGE, views::delete).catchUpIf(_ -> true);
  }

  private void addCluster(StatusHandler status) {
    rows.unary(AdminGrpc.getGetStatusMethod(), STATUS, (_, _) -> status.get())
        .http(
            "GET swarm",
            "Returns the cluster status: nodes, leader,"
                + " warnings and this node's pheromone weights");
    rows.direct(
        AdminGrpc.getWatchStatusMethod(), STATUS, (_, _, responses) -> status.watch(responses));

    var nodes = new NodeHandler(context, groups, rows.roles());
    rows.unary(AdminGrpc.getDrainNodeMethod(), DRAIN, nodes::drain);
    rows.unary(AdminGrpc.getUndrainNodeMethod(), DRAIN, nodes::undrain);
    rows.unary(AdminGrpc.getRemoveNodeMethod(), MANAGE, nodes::remove);

    var placement = new PlacementHandler(context);
    rows.unary(AdminGrpc.getSpreadZonesMethod(), MANAGE, placement::spread);
    rows.unary(AdminGrpc.getSetVotersMethod(), MANAGE, placement::setVoters);
    rows.unary(AdminGrpc.getListGroupsMethod(), READ, (_, _) -> placement.list());
    rows.unary(
        AdminGrpc.getRecoverGroupMethod(), MANAGE, new GroupRecoveryHandler(context)::recover);

    var policy = new ClusterPolicyHandler(context);
    rows.unary(AdminGrpc.getGetSocketsMethod(), READ, (_, _) -> policy.sockets());
    rows.unary(AdminGrpc.getSetSocketsMethod(), MANAGE, policy::setSockets);
    rows.unary(AdminGrpc.getGetZoneDefaultsMethod(), READ, (_, _) -> policy.zoneDefaults())
        .http("GET zone-defaults", "Returns the name servers and the contact for new zones");
    rows.unary(AdminGrpc.getSetZoneDefaultsMethod(), MANAGE, policy::setZoneDefaults);

    var audit = new AuditHandler(context, AuditReader.of(context.dataDirectory()));
    rows.unary(AdminGrpc.getGetAuditMethod(), READ, (_, request) -> audit.get(request))
        .forwardable()
        .http(
            "GET audit?from_millis&until_millis&author&origin&limit",
            "Returns entries of the audit log");
  }

  private void addCredentials() {
    var tokens = new JoinTokenHandler(context);
    rows.unary(AdminGrpc.getCreateTokenMethod(), MANAGE, tokens::create);
    rows.unary(AdminGrpc.getListTokensMethod(), MANAGE, (_, _) -> tokens.list());
    rows.unary(AdminGrpc.getRevokeTokenMethod(), MANAGE, tokens::revoke);

    var administrators = new AdministratorHandler(context);
    rows.unary(AdminGrpc.getCreateAdminMethod(), MANAGE, administrators::create);
    rows.unary(AdminGrpc.getListAdminsMethod(), READ, (_, _) -> administrators.list());
    rows.unary(AdminGrpc.getRevokeAdminMethod(), MANAGE, administrators::revoke);

    var issuer = new IssuerHandler(context);
    rows.unary(AdminGrpc.getShowIssuerMethod(), READ, (_, _) -> issuer.show());
    rows.unary(AdminGrpc.getReplaceIssuerMethod(), MANAGE, issuer::replace);

    var keys = new ApiKeys(context.settings(), context.random(), context.clock());
    var url = context.nodeInfo().webUiUrl();
    rows.unary(
            AdminGrpc.getCreateApiKeyMethod(), MANAGE, (actor, key) -> keys.create(actor, key, url))
        .http(
            "POST api-keys 201",
            "Creates an API key, or an invitation if the purpose is LINK, and returns its secret");
    rows.unary(AdminGrpc.getListApiKeysMethod(), MANAGE, (_, _) -> keys.list())
        .http("GET api-keys", "Lists API keys and browser sessions");
    rows.unary(
            AdminGrpc.getRevokeApiKeyMethod(),
            MANAGE,
            (actor, key) -> keys.revoke(actor.author(), key.getName()))
        .http("DELETE api-keys/{name}", "Revokes an API key or a browser session");
    rows.unary(AdminGrpc.getCreateLinkMethod(), SIGN_IN, (actor, _) -> keys.createLink(actor, url));
  }

  private void addDnsAccess() {
    var tsigKeys = new TsigKeyHandler(context);
    rows.unary(AdminGrpc.getPutKeysMethod(), MANAGE, tsigKeys::put);
    rows.unary(AdminGrpc.getListKeysMethod(), READ, (_, _) -> tsigKeys.list());
    rows.unary(AdminGrpc.getShowKeyMethod(), MANAGE, tsigKeys::show);
    rows.unary(AdminGrpc.getDeleteKeyMethod(), MANAGE, tsigKeys::delete);
    rows.unary(AdminGrpc.getSetHmacMd5Method(), MANAGE, tsigKeys::setHmacMd5);

    var grants = new GrantHandler(context);
    rows.unary(AdminGrpc.getAddGrantMethod(), MANAGE, grants::add)
        .http("POST grants 201", "Adds a grant for zone transfers, NOTIFY or dynamic updates");
    rows.unary(AdminGrpc.getListGrantsMethod(), READ, (_, _) -> grants.list())
        .http("GET grants", "Lists the grants for zone transfers, NOTIFY and dynamic updates");
    rows.unary(AdminGrpc.getRemoveGrantsMethod(), MANAGE, grants::remove)
        .http("DELETE grants/{numbers}", "Revokes the grants with the given numbers");
    rows.unary(
        AdminGrpc.getDecideRightMethod(),
        READ,
        (_, request) -> new AclTestHandler(context).test(request));
  }

  private void addBackups() {
    var backups = new BackupHandler(context);
    rows.unary(AdminGrpc.getGetBackupsMethod(), READ, (_, _) -> backups.get())
        .http("GET backups", "Lists the latest backups and the nodes that store them");
    rows.unary(
        AdminGrpc.getGetBackupHistoryMethod(),
        READ,
        (_, _) -> new BackupHistoryHandler(context).history());
    rows.unary(AdminGrpc.getAddRecipientMethod(), MANAGE, backups::addRecipient);
    rows.unary(AdminGrpc.getRemoveRecipientMethod(), MANAGE, backups::removeRecipient);
    rows.unary(AdminGrpc.getBackUpNowMethod(), MANAGE, (actor, _) -> backups.backUpNow(actor))
        .http("POST backups 202", "Starts a backup of all placement groups");

    var restore = new BackupRestoreHandler(context);
    rows.streaming(
        AdminGrpc.getListObjectsMethod(),
        READ,
        (_, prefix, responses) -> restore.listObjects(prefix.getName(), responses));
    rows.streaming(
        AdminGrpc.getGetObjectMethod(),
        READ,
        (_, object, responses) -> restore.getObject(object.getName(), responses));
    rows.unary(
        AdminGrpc.getGetSavedZoneEpochsMethod(), EDIT, (_, request) -> restore.epochs(request));
    rows.streaming(
        AdminGrpc.getExportSavedZoneMethod(),
        EDIT,
        (_, request, responses) -> restore.export(request, responses));
    rows.streaming(
        AdminGrpc.getReadSavedZoneMethod(),
        EDIT,
        (_, request, responses) -> restore.stream(request, responses));
    rows.unary(AdminGrpc.getDrillBackupsMethod(), MANAGE, restore::drill);
  }
}
