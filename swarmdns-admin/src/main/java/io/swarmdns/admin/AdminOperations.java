package io.swarmdns.admin;

import static io.swarmdns.admin.rpc.Permission.DRAIN;
import static io.swarmdns.admin.rpc.Permission.EDIT;
import static io.swarmdns.admin.rpc.Permission.MANAGE;
import static io.swarmdns.admin.rpc.Permission.READ;
import static io.swarmdns.admin.rpc.Permission.SIGN_IN;
import static io.swarmdns.admin.rpc.Permission.STATUS;

import io.grpc.BindableService;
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
import io.swarmdns.admin.declare.DeclarationHandler;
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
/// request's zone. It names its HTTP routes, or the reason why it has none. Rows do not write audit
/// entries: every node derives the audit log from the committed changes, which carry the caller's
/// name.
record AdminOperations(OperationTable rows, AdminContext context, GroupHandlerRegistry groups) {
  private static final String NEEDS_BACKUP_KEY =
      "it is a step of decrypting a backup, which swarmctl does with a recipient's private key";

  void addAll(StatusHandler status, ZoneMoveHandler moves, BindableService service) {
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
    addDeclarations(service);
  }

  private void addDeclarations(BindableService service) {
    var declarations = new DeclarationHandler(context, groups, service);
    rows.unary(AdminGrpc.getExportSettingsMethod(), MANAGE, declarations::export)
        .catchUpIf(_ -> true)
        .http("GET settings?secrets", "Returns all settings that an operator declares");
    rows.unary(AdminGrpc.getApplySettingsMethod(), MANAGE, declarations::apply)
        .catchUpIf(_ -> true)
        .http(
            "PUT settings?dry_run&prune&expected_state",
            "Makes the cluster match the declared settings");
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
    rows.unary(AdminGrpc.getGetZoneMethod(), READ, (_, request) -> zones.get(request))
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
            (_, request, responses) -> new ReadZoneHandler(request, responses).run(context, groups))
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
            (_, request, responses) -> groups.current().history().diff(request, responses))
        .routeByZone(DiffRequest::getOrigin)
        .httpAt("GET zones/{zone}/diff");
  }

  private void addZoneChanges(ZoneMoveHandler moves) {
    rows.direct(AdminGrpc.getEditMethod(), EDIT, groups::edit)
        .onEventLoop()
        .routeByGroup(ZoneRouting::groupOfEdit)
        .httpAt("POST changesets");
    rows.streaming(
            AdminGrpc.getPlanEditMethod(),
            EDIT,
            (actor, edit, responses) -> groups.current().plans().planEdit(actor, edit, responses))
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
    rows.unary(AdminGrpc.getChangeMetadataMethod(), EDIT, new MetadataHandler(context)::change)
        .httpAt("PUT zones/{zone}/metadata/{kind}");

    var imports = new ImportHandler(context, groups, rows.calls());
    rows.upload(AdminGrpc.getImportMethod(), EDIT, imports::importZone)
        .routeByGroup(ZoneRouting::groupOfImport)
        .httpAt("PUT zones/{zone}/import");
    rows.upload(AdminGrpc.getPlanImportMethod(), EDIT, imports::plan)
        .routeByGroup(ZoneRouting::groupOfImport)
        .httpAt("PUT zones/{zone}/import");

    // Each item of a batch is authorized separately, with the permission of the corresponding
    // single call.
    var batches = new BatchHandler(context, groups, new BatchItemHandler(context, rows, moves));
    rows.direct(
            AdminGrpc.getBatchMethod(),
            READ,
            (_, request, responses) -> batches.handle(request, responses))
        .forwardable()
        .noHttp("each kind of item has its own route");

    var files = new FollowFileHandler(context);
    rows.unary(AdminGrpc.getFollowZoneMethod(), EDIT, files::follow)
        .forClusterManagers()
        .http("POST zones/{zone}/follow-file", "Makes a zone follow its file on a node");
    rows.unary(AdminGrpc.getReleaseZoneMethod(), EDIT, files::release)
        .http("POST zones/{zone}/release", "Detaches a zone from its primary servers or its file");
  }

  private void addPrimaryServers() {
    var primaries = new PrimaryServerHandler(context);
    rows.unary(AdminGrpc.getFollowPrimariesMethod(), MANAGE, primaries::follow)
        .http(
            "POST zones/{zone}/follow",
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
            new CompareHandler(context, groups, primaries::source)::compare)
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
    rows.unary(AdminGrpc.getGetSigningMethod(), READ, (_, request) -> signing.status(request))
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

  private void addSteering() {
    var uses = new SteeringUsesHandler(context, groups);
    var steering = new SteeringHandler(context, uses);
    rows.unary(AdminGrpc.getListPoolsMethod(), READ, (_, request) -> steering.listPools(request))
        .httpAt("GET pools");
    rows.unary(AdminGrpc.getGetPoolMethod(), READ, (_, name) -> steering.getPool(name))
        .httpAt("GET pools/{name}");
    rows.unary(AdminGrpc.getPutPoolMethod(), EDIT, steering::putPool).httpAt("PUT pools/{name}");
    rows.unary(AdminGrpc.getSetTargetStateMethod(), EDIT, steering::setTargetState)
        .httpAt("POST pools/{name}/state");
    rows.unary(
            AdminGrpc.getDeletePoolMethod(),
            EDIT,
            (actor, name) -> steering.delete(actor, Kind.POOL, name))
        .httpAt("DELETE pools/{name}");
    rows.unary(
            AdminGrpc.getListSteeringPoliciesMethod(),
            READ,
            (_, request) -> steering.listPolicies(request))
        .httpAt("GET steering-policies");
    rows.unary(AdminGrpc.getGetSteeringPolicyMethod(), READ, (_, name) -> steering.getPolicy(name))
        .httpAt("GET steering-policies/{name}");
    rows.unary(AdminGrpc.getPutSteeringPolicyMethod(), EDIT, steering::putPolicy)
        .httpAt("PUT steering-policies/{name}");
    rows.unary(
            AdminGrpc.getDeleteSteeringPolicyMethod(),
            EDIT,
            (actor, name) -> steering.delete(actor, Kind.STEERING_POLICY, name))
        .httpAt("DELETE steering-policies/{name}");
    rows.unary(AdminGrpc.getApplySteeringMethod(), EDIT, steering::apply)
        .http("POST steering?dry_run", "Creates or replaces several pools and policies atomically");
    rows.unary(AdminGrpc.getGetSteeringUsesMethod(), READ, (_, request) -> uses.find(request))
        .forwardable()
        .http("GET steering-uses/{name}?zone&policy", "Lists the users of a pool or policy");
    var drains = new DrainHandler(context);
    rows.unary(AdminGrpc.getDrainTargetsMethod(), EDIT, drains::drain)
        .catchUpIf(request -> !request.getThisNode())
        .httpAt("POST drain");
    rows.unary(AdminGrpc.getUndrainTargetsMethod(), EDIT, drains::undrain)
        .catchUpIf(request -> !request.getThisNode())
        .httpAt("POST undrain");
    var explanations = new ExplainHandler(context);
    rows.unary(
            AdminGrpc.getExplainSteeringMethod(),
            READ,
            (_, request) -> explanations.explain(request))
        .routeByGroup(explanations::group)
        .httpAt("GET explain");
  }

  private void addViews() {
    var views = new ViewHandler(context);
    rows.unary(AdminGrpc.getListViewsMethod(), READ, (_, _) -> views.list())
        .http("GET view-definitions", "Lists the views in the order in which they are matched")
        .httpItem("GET view-definitions/{name}", "views.view", "Returns a view");
    rows.unary(AdminGrpc.getPutViewMethod(), MANAGE, views::put)
        .httpItem(
            "PUT view-definitions/{name}?before&after&must_be_new",
            "view",
            "Creates or replaces a view");
    rows.unary(AdminGrpc.getPutViewsMethod(), MANAGE, views::putAll)
        .http("POST view-definitions", "Changes and reorders several views atomically");
    rows.unary(AdminGrpc.getDeleteViewMethod(), MANAGE, views::delete)
        .catchUpIf(_ -> true)
        .http("DELETE view-definitions/{name}?force", "Deletes a view without zones");
  }

  private void addCluster(StatusHandler status) {
    rows.unary(AdminGrpc.getGetStatusMethod(), STATUS, (_, _) -> status.get())
        .http(
            "GET swarm",
            "Returns the cluster status: nodes, leader,"
                + " warnings and this node's pheromone weights");
    rows.direct(
            AdminGrpc.getWatchStatusMethod(), STATUS, (_, _, responses) -> status.watch(responses))
        .httpAt("GET events");

    var nodes = new NodeHandler(context, groups, rows.roles());
    rows.unary(AdminGrpc.getDrainNodeMethod(), DRAIN, nodes::drain)
        .forClusterManagers()
        .http("POST nodes/{node}/drain?force", "Prepares a node to be stopped");
    rows.unary(AdminGrpc.getUndrainNodeMethod(), DRAIN, nodes::undrain)
        .forClusterManagers()
        .http("POST nodes/{node}/undrain", "Returns a drained node to service");
    rows.unary(AdminGrpc.getRemoveNodeMethod(), MANAGE, nodes::remove)
        .forClusterManagers()
        .http("DELETE nodes/{node}?force", "Removes a node from the cluster");

    var placement = new PlacementHandler(context);
    rows.unary(AdminGrpc.getSpreadZonesMethod(), MANAGE, placement::spread)
        .forClusterManagers()
        .http("POST groups/spread", "Sets the number of placement groups and their copies");
    rows.unary(AdminGrpc.getSetVotersMethod(), MANAGE, placement::setVoters)
        .forClusterManagers()
        .http("POST voters", "Sets the number of voters");
    rows.unary(AdminGrpc.getListGroupsMethod(), READ, (_, _) -> placement.list())
        .http("GET groups", "Lists the placement groups");
    rows.unary(
            AdminGrpc.getRecoverGroupMethod(), MANAGE, new GroupRecoveryHandler(context)::recover)
        .forClusterManagers()
        .http(
            "POST groups/{group}/recover?dry_run",
            "Recovers a placement group that has lost its quorum");

    var policy = new ClusterPolicyHandler(context);
    rows.unary(AdminGrpc.getGetSocketsMethod(), READ, (_, _) -> policy.sockets())
        .http("GET sockets", "Returns whether witnesses and backup nodes are guarded");
    rows.unary(AdminGrpc.getSetSocketsMethod(), MANAGE, policy::setSockets)
        .forClusterManagers()
        .http("PUT sockets", "Sets whether witnesses and backup nodes are guarded");
    rows.unary(AdminGrpc.getGetZoneDefaultsMethod(), READ, (_, _) -> policy.zoneDefaults())
        .http("GET zone-defaults", "Returns the name servers and the contact for new zones");
    rows.unary(AdminGrpc.getSetZoneDefaultsMethod(), MANAGE, policy::setZoneDefaults)
        .http("PUT zone-defaults", "Sets the defaults for zones");

    var audit = new AuditHandler(context, AuditReader.of(context.dataDirectory()));
    rows.unary(AdminGrpc.getGetAuditMethod(), READ, (_, request) -> audit.get(request))
        .forwardable()
        .http(
            "GET audit?from_millis&until_millis&author&origin&limit",
            "Returns entries of the audit log");
  }

  private void addCredentials() {
    var tokens = new JoinTokenHandler(context);
    rows.unary(AdminGrpc.getCreateTokenMethod(), MANAGE, tokens::create)
        .forClusterManagers()
        .http("POST tokens 201", "Creates a join token");
    rows.unary(AdminGrpc.getListTokensMethod(), MANAGE, (_, _) -> tokens.list())
        .forClusterManagers()
        .http("GET tokens", "Lists the join tokens");
    rows.unary(AdminGrpc.getRevokeTokenMethod(), MANAGE, tokens::revoke)
        .forClusterManagers()
        .http("DELETE tokens/{id}", "Revokes a join token");

    var administrators = new AdministratorHandler(context);
    rows.unary(AdminGrpc.getCreateAdminMethod(), MANAGE, administrators::create)
        .forClusterManagers()
        .http("POST admins 201", "Issues an administrator's certificate");
    rows.unary(AdminGrpc.getListAdminsMethod(), READ, (_, _) -> administrators.list())
        .http("GET admins", "Lists the administrators");
    rows.unary(AdminGrpc.getRevokeAdminMethod(), MANAGE, administrators::revoke)
        .forClusterManagers()
        .http("DELETE admins/{name}?force", "Revokes an administrator");

    var issuer = new IssuerHandler(context);
    rows.unary(AdminGrpc.getShowIssuerMethod(), READ, (_, _) -> issuer.show())
        .http("GET issuer", "Returns the status of the issuing certificate");
    rows.unary(AdminGrpc.getReplaceIssuerMethod(), MANAGE, issuer::replace)
        .forClusterManagers()
        .http("POST issuer", "Replaces the issuing certificate");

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
    rows.unary(AdminGrpc.getCreateLinkMethod(), SIGN_IN, (actor, _) -> keys.createLink(actor, url))
        .noHttp("the session would outlive the API key; create an invitation instead");
  }

  private void addDnsAccess() {
    var tsigKeys = new TsigKeyHandler(context);
    rows.unary(AdminGrpc.getPutKeysMethod(), MANAGE, tsigKeys::put)
        .httpItem(
            "PUT keys/{name}?replace", "keys", "Creates a TSIG key, or replaces it on request");
    rows.unary(AdminGrpc.getListKeysMethod(), READ, (_, _) -> tsigKeys.list())
        .http("GET keys", "Lists the TSIG keys without their secrets");
    rows.unary(AdminGrpc.getShowKeyMethod(), MANAGE, tsigKeys::show)
        .http("GET keys/{name}", "Returns a TSIG key with its secret");
    rows.unary(AdminGrpc.getDeleteKeyMethod(), MANAGE, tsigKeys::delete)
        .http("DELETE keys/{name}?force", "Deletes a TSIG key");
    rows.unary(AdminGrpc.getSetHmacMd5Method(), MANAGE, tsigKeys::setHmacMd5)
        .http("POST hmac-md5", "Allows or denies TSIG keys with hmac-md5");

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
            (_, request) -> new AclTestHandler(context).test(request))
        .http(
            "GET may?verb&zone&address&key&name&type",
            "Explains whether the grants allow a DNS request");
  }

  private void addBackups() {
    var backups = new BackupHandler(context);
    rows.unary(AdminGrpc.getGetBackupsMethod(), READ, (_, _) -> backups.get())
        .http("GET backups", "Lists the latest backups and the nodes that store them");
    rows.unary(
            AdminGrpc.getGetBackupHistoryMethod(),
            READ,
            (_, _) -> new BackupHistoryHandler(context).history())
        .http("GET backup-history", "Lists all backups and restore drills");
    rows.unary(AdminGrpc.getAddRecipientMethod(), MANAGE, backups::addRecipient)
        .forClusterManagers()
        .http("POST backup-recipients 201", "Adds a public key for which backups are encrypted");
    rows.unary(AdminGrpc.getRemoveRecipientMethod(), MANAGE, backups::removeRecipient)
        .forClusterManagers()
        .http("DELETE backup-recipients/{name}", "Removes a backup recipient");
    rows.unary(AdminGrpc.getBackUpNowMethod(), MANAGE, (actor, _) -> backups.backUpNow(actor))
        .http("POST backups 202", "Starts a backup of all placement groups");

    var restore = new BackupRestoreHandler(context);
    rows.streaming(
            AdminGrpc.getListObjectsMethod(),
            READ,
            (_, prefix, responses) -> restore.listObjects(prefix.getName(), responses))
        .noHttp(NEEDS_BACKUP_KEY);
    rows.streaming(
            AdminGrpc.getGetObjectMethod(),
            READ,
            (_, object, responses) -> restore.getObject(object.getName(), responses))
        .noHttp(NEEDS_BACKUP_KEY);
    rows.unary(
            AdminGrpc.getGetSavedZoneEpochsMethod(), EDIT, (_, request) -> restore.epochs(request))
        .noHttp(NEEDS_BACKUP_KEY);
    rows.streaming(
            AdminGrpc.getExportSavedZoneMethod(),
            EDIT,
            (_, request, responses) -> restore.export(request, responses))
        .noHttp(NEEDS_BACKUP_KEY);
    rows.streaming(
            AdminGrpc.getReadSavedZoneMethod(),
            EDIT,
            (_, request, responses) -> restore.stream(request, responses))
        .noHttp(NEEDS_BACKUP_KEY);
    rows.unary(AdminGrpc.getDrillBackupsMethod(), MANAGE, restore::drill).noHttp(NEEDS_BACKUP_KEY);
  }
}
