package io.swarmdns.admin;

import static io.swarmdns.admin.rpc.Permission.DRAIN;
import static io.swarmdns.admin.rpc.Permission.EDIT;
import static io.swarmdns.admin.rpc.Permission.MANAGE;
import static io.swarmdns.admin.rpc.Permission.PREVIEW;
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
import io.swarmdns.admin.acme.CertificateHandler;
import io.swarmdns.admin.backup.BackupHandler;
import io.swarmdns.admin.backup.BackupRestoreHandler;
import io.swarmdns.admin.backup.DrillHandler;
import io.swarmdns.admin.declare.DeclarationHandler;
import io.swarmdns.admin.doctor.DoctorHandler;
import io.swarmdns.admin.doctor.NodeExaminer;
import io.swarmdns.admin.node.ClockHandler;
import io.swarmdns.admin.node.GroupRecoveryHandler;
import io.swarmdns.admin.node.IssuerHandler;
import io.swarmdns.admin.node.KeyRepairHandler;
import io.swarmdns.admin.node.NodeHandler;
import io.swarmdns.admin.node.PlacementHandler;
import io.swarmdns.admin.node.StatusHandler;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.OperationTable;
import io.swarmdns.admin.stats.StatisticsHandler;
import io.swarmdns.admin.stats.TailHandler;
import io.swarmdns.admin.steer.DrainHandler;
import io.swarmdns.admin.steer.ExplainHandler;
import io.swarmdns.admin.steer.SteeringHandler;
import io.swarmdns.admin.steer.SteeringUsesHandler;
import io.swarmdns.admin.view.ViewHandler;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.ZoneMoveHandler;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.cluster.backup.vault.BackupHistoryReader;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.SettingKey.Kind;

/// The table of admin operations, with one row for each method of the `Admin` service in
/// `admin.proto`.
///
/// A row specifies how the call is executed (`unary`, `streaming`, `direct` or `upload`), the gRPC
/// method, the required permission and the handler. A row may also specify how to find the
/// request's zone. It names its HTTP routes, or the reason why it has none. Rows do not write audit
/// entries: every node derives the audit log from the committed changes, which carry the caller's
/// name.
record AdminOperations(
    OperationTable rows,
    AdminContext context,
    HandlerComponents components,
    GroupHandlerRegistry groups) {
  private static final String NEEDS_BACKUP_KEY =
      "it is a step of decrypting a backup, which swarmctl does with a recipient's private key";

  void addAll(StatusHandler status, ZoneMoveHandler moves, BindableService service) {
    new ZoneAdminOperations(rows, context, components, groups, service).addAll(moves);
    addSteering();
    addViews();
    addStatistics();
    addCluster(status);
    addCredentials();
    addDnsAccess();
    addBackups();
    addDeclarations(service);
    addCertificate(service);
    addDoctor(service);
  }

  private void addCertificate(BindableService service) {
    var certificate = new CertificateHandler(context, service);
    rows.unary(AdminGrpc.getRequestTlsCertificateMethod(), MANAGE, certificate::request)
        .catchUpIf(_ -> true)
        .http("PUT certificate", "Requests a TLS certificate from an ACME CA");
    rows.unary(AdminGrpc.getGetTlsCertificateMethod(), READ, (actor, _) -> certificate.get(actor))
        .http("GET certificate", "Returns the state of the TLS certificate");
    rows.unary(
            AdminGrpc.getRenewTlsCertificateMethod(),
            MANAGE,
            (actor, _) -> certificate.renew(actor))
        .http("POST certificate/renew 202", "Starts the renewal of the TLS certificate");
    rows.unary(
            AdminGrpc.getRemoveTlsCertificateMethod(),
            MANAGE,
            (actor, _) -> certificate.remove(actor))
        .http("DELETE certificate", "Deletes the TLS certificate and ends its renewal");
  }

  private void addDoctor(BindableService service) {
    rows.unary(AdminGrpc.getDoctorMethod(), READ, new DoctorHandler(context, service)::report)
        .http("GET doctor?external", "Checks whether the cluster is ready for production");
    rows.unary(
            AdminGrpc.getExamineNodeMethod(),
            READ,
            new NodeExaminer(context, components.issuer())::examine)
        .forwardable()
        .noHttp("the doctor's report includes its results");
  }

  private void addDeclarations(BindableService service) {
    var declarations = new DeclarationHandler(context, groups, service);
    rows.unary(AdminGrpc.getExportSettingsMethod(), MANAGE, declarations::export)
        .budgeted()
        .catchUpIf(_ -> true)
        .http("GET settings?secrets", "Returns all settings that an operator declares");
    rows.unary(AdminGrpc.getApplySettingsMethod(), PREVIEW, declarations::apply)
        .previewIf(ApplySettingsRequest::getDryRun)
        .catchUpIf(_ -> true)
        .http(
            "PUT settings?dry_run&prune&prune_scope&expected_state&comment&override",
            "Makes the cluster match the declared settings");
    rows.unary(AdminGrpc.getUnreserveZoneMethod(), MANAGE, declarations::unreserve)
        .catchUpIf(_ -> true)
        .http(
            "DELETE reserved-zones/{name}",
            "Removes the reservation that an abandoned change of settings has left for a zone");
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

  private void addStatistics() {
    rows.unary(AdminGrpc.getGetStatisticsMethod(), READ, new StatisticsHandler(context)::get)
        .routeByGroup((locator, request) ->
            request.getOrigin().isEmpty() ? 0 : locator.groupOrRoot(request.getOrigin()))
        .http("GET stats?since", "Returns the query statistics of the cluster")
        .http("GET zones/{zone}/stats?since", "Returns the query statistics of a zone");
    rows.streaming(
            AdminGrpc.getTailQueriesMethod(),
            READ,
            (actor, request, responses) ->
                responses.complete(new TailHandler(context).poll(actor, request)))
        .http(
            "GET tail?origin&client&cursor",
            "Returns the queries since the call that returned the cursor");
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
    rows.unary(AdminGrpc.getListGroupsMethod(), READ, placement::list)
        .forwardable()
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

    var audit = new AuditHandler(context, AuditReader.of(context.nodeInfo().dataDirectory()));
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
        .budgeted()
        .forClusterManagers()
        .http("GET tokens", "Lists the join tokens");
    rows.unary(AdminGrpc.getRevokeTokenMethod(), MANAGE, tokens::revoke)
        .forClusterManagers()
        .http("DELETE tokens/{id}", "Revokes a join token");

    var administrators = new AdministratorHandler(context, components.issuer());
    rows.unary(AdminGrpc.getCreateAdminMethod(), MANAGE, administrators::create)
        .forClusterManagers()
        .http("POST admins 201", "Issues an administrator's certificate");
    rows.unary(AdminGrpc.getListAdminsMethod(), READ, (_, _) -> administrators.list())
        .http("GET admins", "Lists the administrators");
    rows.unary(AdminGrpc.getRevokeAdminMethod(), MANAGE, administrators::revoke)
        .forClusterManagers()
        .http("DELETE admins/{name}?force", "Revokes an administrator");

    var issuer = new IssuerHandler(context, components.issuer());
    rows.unary(AdminGrpc.getShowIssuerMethod(), READ, (_, _) -> issuer.show())
        .http("GET issuer", "Returns the status of the issuing certificate");
    rows.unary(AdminGrpc.getReplaceIssuerMethod(), MANAGE, issuer::replace)
        .forClusterManagers()
        .http("POST issuer", "Replaces the issuing certificate");
    rows.unary(
            AdminGrpc.getRepairKeysMethod(),
            MANAGE,
            new KeyRepairHandler(context, components.issuer())::repair)
        .forClusterManagers()
        .http("POST issuer/repair", "Repairs the keys that depend on a lost issuing key");
    var clock = new ClockHandler(context, components.status().clocks());
    rows.unary(AdminGrpc.getConfirmClockMethod(), MANAGE, clock::confirm)
        .forClusterManagers()
        .http("POST clock/confirm", "Declares that the clocks of the nodes are right");

    var keys = new ApiKeys(context.settings(), context.random(), context.clock());
    var url = context.nodeInfo().webUiUrl();
    rows.unary(
            AdminGrpc.getCreateApiKeyMethod(),
            MANAGE,
            (actor, key) -> keys.create(actor, key, url.get()))
        .http(
            "POST api-keys 201",
            "Creates an API key, or an invitation if the purpose is LINK, and returns its secret");
    rows.unary(AdminGrpc.getListApiKeysMethod(), MANAGE, (_, _) -> keys.list())
        .budgeted()
        .http("GET api-keys", "Lists API keys and browser sessions");
    rows.unary(
            AdminGrpc.getRevokeApiKeyMethod(),
            MANAGE,
            (actor, key) -> keys.revoke(actor.author(), key.getName()))
        .http("DELETE api-keys/{name}", "Revokes an API key or a browser session");
    rows.unary(
            AdminGrpc.getCreateLinkMethod(),
            SIGN_IN,
            (actor, _) -> keys.createLink(actor, url.get()))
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
        .http(
            "POST grants?strict 201",
            "Adds a grant for queries, zone transfers, NOTIFY or dynamic updates. For all zones, list '.'; for anybody, list the networks 0.0.0.0/0 and ::/0");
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
    rows.unary(
            AdminGrpc.getGetBackupsMethod(),
            READ,
            (_, _) -> backups.get(components.externalVaults()))
        .http("GET backups", "Lists the latest backups and the nodes that store them");
    rows.unary(
            AdminGrpc.getGetBackupHistoryMethod(),
            READ,
            (_, _) ->
                new BackupHistoryReader(context.clusterSettings(), components.vaults().get())
                    .history())
        .http("GET backup-history", "Lists all backups and restore drills");
    rows.unary(AdminGrpc.getAddRecipientMethod(), MANAGE, backups::addRecipient)
        .forClusterManagers()
        .http("POST backup-recipients 201", "Adds a public key for which backups are encrypted");
    rows.unary(AdminGrpc.getRemoveRecipientMethod(), MANAGE, backups::removeRecipient)
        .forClusterManagers()
        .http("DELETE backup-recipients/{name}", "Removes a backup recipient");
    rows.unary(AdminGrpc.getBackUpNowMethod(), MANAGE, (actor, _) -> backups.backUpNow(actor))
        .http("POST backups 202", "Starts a backup of all placement groups");

    var restore = new BackupRestoreHandler(context, components.vaults());
    var drills = new DrillHandler(context, components.vaults(), components.externalVaults());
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
            AdminGrpc.getGetSavedZoneEpochsMethod(),
            EDIT,
            (_, request) -> request.getDrill() ? drills.epochs() : restore.epochs(request))
        .budgeted()
        .noHttp(NEEDS_BACKUP_KEY);
    rows.streaming(
            AdminGrpc.getExportSavedZoneMethod(),
            EDIT,
            (_, request, responses) -> restore.export(request, responses))
        .budgeted()
        .noHttp(NEEDS_BACKUP_KEY);
    rows.streaming(
            AdminGrpc.getReadSavedZoneMethod(),
            EDIT,
            (_, request, responses) -> restore.stream(request, responses))
        .budgeted()
        .noHttp(NEEDS_BACKUP_KEY);
    rows.unary(AdminGrpc.getDrillBackupsMethod(), MANAGE, drills::drill).noHttp(NEEDS_BACKUP_KEY);
  }
}
