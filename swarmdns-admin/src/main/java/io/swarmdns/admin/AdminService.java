package io.swarmdns.admin;

import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.admin.access.AdministratorHandler;
import io.swarmdns.admin.access.ApiKeyHandler;
import io.swarmdns.admin.access.AuditHandler;
import io.swarmdns.admin.access.ClusterPolicyHandler;
import io.swarmdns.admin.access.GrantHandler;
import io.swarmdns.admin.access.JoinTokenHandler;
import io.swarmdns.admin.access.TokenEnrolment;
import io.swarmdns.admin.access.TsigKeyHandler;
import io.swarmdns.admin.backup.BackupHandler;
import io.swarmdns.admin.backup.BackupHistoryHandler;
import io.swarmdns.admin.backup.BackupRestoreHandler;
import io.swarmdns.admin.dnssec.DnssecHandler;
import io.swarmdns.admin.dnssec.ExternalKeyHandler;
import io.swarmdns.admin.dnssec.HsmReport;
import io.swarmdns.admin.dnssec.ImportedKeyDsCheck;
import io.swarmdns.admin.node.GroupRecoveryHandler;
import io.swarmdns.admin.node.IssuerHandler;
import io.swarmdns.admin.node.NodeHandler;
import io.swarmdns.admin.node.NodeRemovalCheck;
import io.swarmdns.admin.node.PlacementHandler;
import io.swarmdns.admin.node.StatusHandler;
import io.swarmdns.admin.node.StatusReport;
import io.swarmdns.admin.rpc.AccessControl;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.FeatureLevelWait;
import io.swarmdns.admin.rpc.NodeRoleInterceptor;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.admin.rpc.RemoteGroupClient;
import io.swarmdns.admin.rpc.ZoneRouting;
import io.swarmdns.admin.xfr.CatalogHandler;
import io.swarmdns.admin.xfr.FollowFileHandler;
import io.swarmdns.admin.xfr.PrimaryServerHandler;
import io.swarmdns.admin.xfr.SecondaryListHandler;
import io.swarmdns.admin.xfr.SecondaryServerHandler;
import io.swarmdns.admin.xfr.SendNotifyHandler;
import io.swarmdns.admin.zone.BatchHandler;
import io.swarmdns.admin.zone.BatchItemHandler;
import io.swarmdns.admin.zone.DeletedZoneListHandler;
import io.swarmdns.admin.zone.EditReplies;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.admin.zone.GroupMaintenance;
import io.swarmdns.admin.zone.ImportFile;
import io.swarmdns.admin.zone.ImportHandler;
import io.swarmdns.admin.zone.MetadataHandler;
import io.swarmdns.admin.zone.PendingSecondaryZones;
import io.swarmdns.admin.zone.ReadZoneHandler;
import io.swarmdns.admin.zone.SearchHandler;
import io.swarmdns.admin.zone.UndeleteHandler;
import io.swarmdns.admin.zone.ZoneListHandler;
import io.swarmdns.admin.zone.ZoneMoveHandler;
import io.swarmdns.authority.dnssec.DnssecOperations;
import io.swarmdns.authority.dnssec.ExternalKeyOperations;
import io.swarmdns.authority.notify.NotifyAction;
import io.swarmdns.authority.submit.ZoneAdoption;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.gossip.channel.ResponseStream;
import io.swarmdns.gossip.identity.EnrolmentHandler;
import io.swarmdns.proto.AddRecipientRequest;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.AuditReply;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.AutoPrimaryChange;
import io.swarmdns.proto.BackupDrill;
import io.swarmdns.proto.BackupHistory;
import io.swarmdns.proto.BackupsReply;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.BatchRequest;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.CatalogTemplateSetting;
import io.swarmdns.proto.CreateAdminReply;
import io.swarmdns.proto.CreateAdminRequest;
import io.swarmdns.proto.CreateLinkRequest;
import io.swarmdns.proto.CreateTokenReply;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.DrillRequest;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.EndSigningRequest;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.FollowRequest;
import io.swarmdns.proto.ForeignKeysChange;
import io.swarmdns.proto.GetSocketsRequest;
import io.swarmdns.proto.GetZoneDefaultsRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.HistoryReply;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.IssuerStatus;
import io.swarmdns.proto.KeyRequest;
import io.swarmdns.proto.ListAdminsReply;
import io.swarmdns.proto.ListAdminsRequest;
import io.swarmdns.proto.ListApiKeysReply;
import io.swarmdns.proto.ListApiKeysRequest;
import io.swarmdns.proto.ListCatalogsReply;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.ListDeletedZonesReply;
import io.swarmdns.proto.ListDeletedZonesRequest;
import io.swarmdns.proto.ListGrantsReply;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.ListGroupsReply;
import io.swarmdns.proto.ListGroupsRequest;
import io.swarmdns.proto.ListKeysReply;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.ListSecondariesReply;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.ListSigningPoliciesReply;
import io.swarmdns.proto.ListSigningPoliciesRequest;
import io.swarmdns.proto.ListSigningReply;
import io.swarmdns.proto.ListSigningRequest;
import io.swarmdns.proto.ListTokensReply;
import io.swarmdns.proto.ListTokensRequest;
import io.swarmdns.proto.ListZonesReply;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.MoveZoneRequest;
import io.swarmdns.proto.NewApiKey;
import io.swarmdns.proto.NodeRequest;
import io.swarmdns.proto.ObjectName;
import io.swarmdns.proto.ObjectNames;
import io.swarmdns.proto.ObjectPiece;
import io.swarmdns.proto.OfferCatalogRequest;
import io.swarmdns.proto.PageLink;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.PutKeysReply;
import io.swarmdns.proto.PutKeysRequest;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.RecoverGroupReply;
import io.swarmdns.proto.RecoverGroupRequest;
import io.swarmdns.proto.RemoveGrantsRequest;
import io.swarmdns.proto.RemoveRecipientRequest;
import io.swarmdns.proto.RemoveSecondaryRequest;
import io.swarmdns.proto.ReplaceIssuerRequest;
import io.swarmdns.proto.RevokeAdminRequest;
import io.swarmdns.proto.RevokeTokenRequest;
import io.swarmdns.proto.RightDecision;
import io.swarmdns.proto.RightRequest;
import io.swarmdns.proto.RollKeysRequest;
import io.swarmdns.proto.SavedZoneEpochs;
import io.swarmdns.proto.SavedZoneRequest;
import io.swarmdns.proto.SearchReply;
import io.swarmdns.proto.SearchRequest;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SharedKeyInfo;
import io.swarmdns.proto.ShowIssuerRequest;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SignatureRequest;
import io.swarmdns.proto.SignatureText;
import io.swarmdns.proto.SigningPolicySetting;
import io.swarmdns.proto.Sockets;
import io.swarmdns.proto.SpreadZonesRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.TextPiece;
import io.swarmdns.proto.ZoneAtSecondaries;
import io.swarmdns.proto.ZoneDefaults;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneKeyPairs;
import io.swarmdns.proto.ZonePiece;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.ZoneSigning;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// What people and programs ask of a node: who may ask what, and where it is answered. Any primary
/// takes any request, and other nodes those that [NodeRoleInterceptor] lets through; edits and
/// settings go to whoever leads. Thread-safe.
public final class AdminService extends AdminGrpc.AdminImplBase {
  private static final String IMPORT_DIRECTORY = "imports";

  private final AdminContext context;
  private final CallExecutor calls;

  /// Calls whose work does not end before their client has read it all.
  private final CallExecutor streamingCalls;

  private final AccessControl access;
  private final NodeRoleInterceptor roleInterceptor;
  private final StatusHandler status;
  private final ZoneLocator places;
  private final RemoteGroupClient remoteGroups;
  private final GroupHandlerRegistry groupHandlers;
  private final PendingSecondaryZones pendingZones;
  private final ZoneListHandler zoneList;
  private final DeletedZoneListHandler deletedZoneList;
  private final FollowFileHandler followFiles;
  private final PrimaryServerHandler primaries;
  private final CatalogHandler catalogs;
  private final ZoneMoveHandler moves;
  private final BatchHandler batches;
  private final GroupMaintenance maintenance;
  private final ImportHandler imports;
  private final NodeHandler nodes;
  private final PlacementHandler placement;
  private final GroupRecoveryHandler recovery;
  private final JoinTokenHandler tokens;
  private final AdministratorHandler administrators;
  private final IssuerHandler issuer;
  private final ClusterPolicyHandler policy;
  private final SecondaryServerHandler secondaries;
  private final SecondaryListHandler secondaryList;
  private final SendNotifyHandler sendNotify;
  private final BackupHandler backups;
  private final BackupRestoreHandler restore;
  private final AuditHandler audit;
  private final EnrolmentHandler enrolment;
  private final DnssecHandler signing;
  private final ExternalKeyHandler externalKeys;
  private final TsigKeyHandler tsigKeys;
  private final GrantHandler grants;
  private final ApiKeyHandler apiKeys;
  private final MetadataHandler metadata;

  /// @param context of the node, which has joined its swarm
  public AdminService(AdminContext context) {
    this.context = context;
    var settings = context.settings();
    var table = new NodeTable(context.gossip());
    calls =
        new CallExecutor(context.workers(), CallExecutor.CONCURRENT_MAX, CallExecutor.WAITING_MAX);
    streamingCalls = new CallExecutor(context.workers(), CallExecutor.CONCURRENT_MAX, 0);
    access = new AccessControl(context.state()::settings);
    roleInterceptor =
        new NodeRoleInterceptor(
            context.node(), context.state()::settings, context.log()::status, table);
    places = new ZoneLocator(context.state()::settings, context.store());
    remoteGroups = new RemoteGroupClient(context.holderChannels());
    groupHandlers = new GroupHandlerRegistry(context, table, places, calls);
    pendingZones = new PendingSecondaryZones(context.state()::settings, places);
    zoneList =
        new ZoneListHandler(
            groupHandlers,
            remoteGroups,
            pendingZones,
            context.state()::settings,
            context.workers());
    deletedZoneList =
        new DeletedZoneListHandler(
            groupHandlers, remoteGroups, places, context.state()::settings, context.workers());
    followFiles =
        new FollowFileHandler(
            places, settings, table, new ZoneAdoption(context.rootGroup(), context.random()));
    primaries = new PrimaryServerHandler(places, settings);
    catalogs = new CatalogHandler(places, settings, primaries);
    moves = new ZoneMoveHandler(context, groupHandlers, remoteGroups);
    batches =
        new BatchHandler(
            groupHandlers,
            remoteGroups,
            places,
            new BatchItemHandler(access, roleInterceptor, context.loader(), moves),
            context.workers());
    maintenance = new GroupMaintenance(context, groupHandlers, moves.moves());
    maintenance.start();
    status =
        new StatusHandler(
            new StatusReport(context, table, groupHandlers, context.clock().millis()),
            context.workers(),
            context.timer());
    imports =
        new ImportHandler(
            calls,
            access,
            groupHandlers,
            context.loader(),
            new ImportFile.Spool(
                context.dataDirectory().resolve(IMPORT_DIRECTORY),
                context.nodeInfo().diskReserveBytes()),
            context.timer());
    nodes =
        new NodeHandler(
            settings,
            table,
            new NodeRemovalCheck(
                () -> groupHandlers.all().stream().map(GroupHandlers::group).toList(), table),
            context.state()::settings,
            context.clock());
    placement = new PlacementHandler(context.store(), context.state(), settings, table);
    recovery = new GroupRecoveryHandler(context.state()::settings, settings, table);
    tokens = new JoinTokenHandler(context, settings, table);
    administrators = new AdministratorHandler(context, settings, table);
    issuer = new IssuerHandler(context, table);
    policy = new ClusterPolicyHandler(context.state()::settings, settings);
    secondaries = new SecondaryServerHandler(context, settings);
    secondaryList = new SecondaryListHandler(context, remoteGroups);
    sendNotify = new SendNotifyHandler(context.secondaries(), places);
    backups = new BackupHandler(context, settings);
    restore = new BackupRestoreHandler(context, settings);
    audit = new AuditHandler(AuditReader.of(context.dataDirectory()), remoteGroups);
    enrolment =
        new TokenEnrolment(context.state(), settings, table::gossipAddresses, context.clock());
    var signed = new DnssecOperations(settings, context.zoneKeys());
    signing =
        new DnssecHandler(
            places,
            settings,
            signed,
            HsmReport.of(context),
            new ImportedKeyDsCheck(context.state()::settings, context.nameServers().client()),
            context.nameServers(),
            context.groups());
    externalKeys = new ExternalKeyHandler(settings, signing, new ExternalKeyOperations(signed));
    tsigKeys =
        new TsigKeyHandler(context.state()::settings, settings, context.random(), context.clock());
    apiKeys =
        new ApiKeyHandler(
            new ApiKeys(settings, context.random(), context.clock()), context.nodeInfo());
    metadata = new MetadataHandler(settings, places);
    grants = new GrantHandler(context.state()::settings, settings, places, context.clock());
  }

  /// This, for callers whom this node's role lets ask, and with calls about zones that it does not
  /// hold brought to one that does.
  public BindableService withRouting() {
    return ZoneRouting.of(
        this,
        roleInterceptor,
        places,
        group -> groupHandlers.find(group).isPresent(),
        remoteGroups);
  }

  /// Looks after the placement groups that this node leads.
  GroupMaintenance maintenance() {
    return maintenance;
  }

  /// Decides who may join, by the tokens that this service makes.
  public EnrolmentHandler enrolment() {
    return enrolment;
  }

  /// What needs somebody's attention now, the most urgent first.
  public List<String> warnings() {
    return status.get().getWarningsList();
  }

  @Override
  public void getStatus(StatusRequest request, StreamObserver<SwarmStatus> observer) {
    calls.respond(
        new ResponseStream<>(observer),
        () -> {
          access.requireStatus();
          return status.get();
        });
  }

  @Override
  public void watchStatus(StatusRequest request, StreamObserver<SwarmStatus> observer) {
    var responses = new ResponseStream<>(observer);
    runInline(
        responses,
        () -> {
          access.requireStatus();
          status.watch(responses);
        });
  }

  /// Does what does not block: it needs no place among the [CallExecutor].
  private static void runInline(ResponseStream<?> responses, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      responses.fail(CallExecutor.status(e));
    }
  }

  @Override
  public void listZones(ListZonesRequest request, StreamObserver<ListZonesReply> observer) {
    respond(observer, Level.READER, _ -> zoneList.list(request));
  }

  @Override
  public void listDeletedZones(
      ListDeletedZonesRequest request, StreamObserver<ListDeletedZonesReply> observer) {
    respond(observer, Level.READER, _ -> deletedZoneList.list(request));
  }

  @Override
  public void getZone(ZoneRequest request, StreamObserver<ZoneInfo> observer) {
    respond(
        observer,
        Level.READER,
        _ -> {
          var origin = Arguments.origin(request.getOrigin());
          return pendingZones
              .get(origin)
              .orElseGet(() -> groupHandlers.current().zones().get(origin));
        });
  }

  @Override
  public void exportZone(ExportRequest request, StreamObserver<TextPiece> observer) {
    var responses = new ResponseStream<>(observer);
    var _ =
        streamingCalls.run(
            responses,
            () -> {
              access.require(Level.READER);
              groupHandlers.current().export().export(request, responses);
            });
  }

  @Override
  public void edit(EditRequest request, StreamObserver<EditProgress> observer) {
    var responses = new ResponseStream<>(observer);
    try {
      var actor = access.require(Level.EDITOR);
      var handlers = groupHandlers.current();
      if (UndeleteHandler.isUndelete(request.getChangeset())) {
        var _ = calls.run(responses, () -> handlers.undelete().run(actor, request, responses));
      } else {
        handlers.edits().edit(actor, request, responses);
      }
    } catch (RuntimeException e) {
      EditReplies.fail(responses, CallExecutor.status(e));
    }
  }

  @Override
  public void batch(BatchRequest request, StreamObserver<BatchResult> observer) {
    var responses = new ResponseStream<>(observer);
    try {
      access.require(Level.READER);
      batches.handle(request, responses);
    } catch (RuntimeException e) {
      responses.fail(CallExecutor.status(e));
    }
  }

  @Override
  public void planEdit(EditRequest request, StreamObserver<PlanPiece> observer) {
    var responses = new ResponseStream<>(observer);
    var _ =
        streamingCalls.run(
            responses,
            () -> {
              var actor = access.require(Level.EDITOR);
              groupHandlers.current().plan().run(actor, request.getChangeset(), responses);
            });
  }

  @Override
  public StreamObserver<ImportRequest> import_(StreamObserver<EditProgress> observer) {
    var responses = new ResponseStream<>(observer);
    return openRequestStream(
        () -> imports.importZone(responses), status -> EditReplies.fail(responses, status));
  }

  @Override
  public StreamObserver<ImportRequest> planImport(StreamObserver<PlanPiece> observer) {
    var responses = new ResponseStream<>(observer);
    return openRequestStream(() -> imports.plan(responses), responses::fail);
  }

  private static StreamObserver<ImportRequest> openRequestStream(
      Supplier<StreamObserver<ImportRequest>> open, Consumer<Status> fail) {
    try {
      return open.get();
    } catch (StatusRuntimeException e) {
      fail.accept(e.getStatus());
      return new ImportHandler.DiscardingObserver();
    }
  }

  @Override
  public void getHistory(HistoryRequest request, StreamObserver<HistoryReply> observer) {
    respond(observer, Level.READER, _ -> groupHandlers.current().history().history(request));
  }

  @Override
  public void getDiff(DiffRequest request, StreamObserver<PlanPiece> observer) {
    var responses = new ResponseStream<>(observer);
    var _ =
        streamingCalls.run(
            responses,
            () -> {
              access.require(Level.READER);
              groupHandlers.current().history().diff(request, responses);
            });
  }

  @Override
  public void getAudit(AuditRequest request, StreamObserver<AuditReply> observer) {
    respond(observer, Level.READER, _ -> audit.get(request));
  }

  @Override
  public void drainNode(NodeRequest request, StreamObserver<Done> observer) {
    respond(
        observer,
        Level.OWNER,
        actor -> {
          roleInterceptor.requireMayChange(request.getNode());
          return nodes.drain(actor, request);
        });
  }

  @Override
  public void undrainNode(NodeRequest request, StreamObserver<Done> observer) {
    respond(
        observer,
        Level.OWNER,
        actor -> {
          roleInterceptor.requireMayChange(request.getNode());
          return nodes.undrain(actor, request);
        });
  }

  @Override
  public void removeNode(NodeRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> nodes.remove(actor, request));
  }

  @Override
  public void spreadZones(SpreadZonesRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> placement.spread(actor, request));
  }

  @Override
  public void recoverGroup(
      RecoverGroupRequest request, StreamObserver<RecoverGroupReply> observer) {
    respond(observer, Level.OWNER, actor -> recovery.recover(actor, request));
  }

  @Override
  public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsReply> observer) {
    respond(observer, Level.READER, _ -> placement.list());
  }

  @Override
  public void createToken(CreateTokenRequest request, StreamObserver<CreateTokenReply> observer) {
    respond(observer, Level.OWNER, actor -> tokens.create(actor, request));
  }

  @Override
  public void listTokens(ListTokensRequest request, StreamObserver<ListTokensReply> observer) {
    respond(observer, Level.OWNER, _ -> tokens.list());
  }

  @Override
  public void revokeToken(RevokeTokenRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> tokens.revoke(actor, request.getId()));
  }

  @Override
  public void createAdmin(CreateAdminRequest request, StreamObserver<CreateAdminReply> observer) {
    respond(observer, Level.OWNER, actor -> administrators.create(actor, request));
  }

  @Override
  public void listAdmins(ListAdminsRequest request, StreamObserver<ListAdminsReply> observer) {
    respond(observer, Level.READER, _ -> administrators.list());
  }

  @Override
  public void revokeAdmin(RevokeAdminRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> administrators.revoke(actor, request));
  }

  @Override
  public void showIssuer(ShowIssuerRequest request, StreamObserver<IssuerStatus> observer) {
    respond(observer, Level.READER, _ -> issuer.show());
  }

  @Override
  public void replaceIssuer(ReplaceIssuerRequest request, StreamObserver<IssuerStatus> observer) {
    respond(observer, Level.OWNER, actor -> issuer.replace(actor, request));
  }

  @Override
  public void getSockets(GetSocketsRequest request, StreamObserver<Sockets> observer) {
    respond(observer, Level.READER, _ -> policy.sockets());
  }

  @Override
  public void setSockets(Sockets request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> policy.sockets(actor, request));
  }

  @Override
  public void getZoneDefaults(
      GetZoneDefaultsRequest request, StreamObserver<ZoneDefaults> observer) {
    respond(observer, Level.READER, _ -> policy.zoneDefaults());
  }

  @Override
  public void setZoneDefaults(ZoneDefaults request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> policy.zoneDefaults(actor, request));
  }

  @Override
  public void getBackups(BackupsRequest request, StreamObserver<BackupsReply> observer) {
    respond(observer, Level.READER, _ -> backups.get());
  }

  @Override
  public void getBackupHistory(BackupsRequest request, StreamObserver<BackupHistory> observer) {
    respond(observer, Level.READER, _ -> BackupHistoryHandler.history(context));
  }

  @Override
  public void addRecipient(AddRecipientRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> backups.addRecipient(actor, request));
  }

  @Override
  public void removeRecipient(RemoveRecipientRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> backups.removeRecipient(actor, request.getName()));
  }

  @Override
  public void backUpNow(BackupsRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, backups::backUpNow);
  }

  @Override
  public void listObjects(ObjectName request, StreamObserver<ObjectNames> observer) {
    respondStreaming(
        observer, Level.READER, responses -> restore.listObjects(request.getName(), responses));
  }

  @Override
  public void getObject(ObjectName request, StreamObserver<ObjectPiece> observer) {
    respondStreaming(
        observer, Level.READER, responses -> restore.getObject(request.getName(), responses));
  }

  @Override
  public void getSavedZoneEpochs(
      SavedZoneRequest request, StreamObserver<SavedZoneEpochs> observer) {
    respond(observer, Level.EDITOR, _ -> restore.epochs(request));
  }

  @Override
  public void drillBackups(DrillRequest request, StreamObserver<BackupDrill> observer) {
    respond(observer, Level.OWNER, actor -> restore.drill(actor, request));
  }

  @Override
  public void exportSavedZone(SavedZoneRequest request, StreamObserver<TextPiece> observer) {
    respondStreaming(observer, Level.EDITOR, responses -> restore.export(request, responses));
  }

  /// Sends answers that do not end before the client has read them all.
  private <T> void respondStreaming(
      StreamObserver<T> observer, Level least, StreamingAction<T> sending) {
    var responses = new ResponseStream<>(observer);
    var _ =
        streamingCalls.run(
            responses,
            () -> {
              access.require(least);
              sending.run(responses);
            });
  }

  @FunctionalInterface
  private interface StreamingAction<T> {
    void run(ResponseStream<T> responses) throws Exception;
  }

  @Override
  public void addSecondary(SecondarySetting request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> secondaries.add(actor, request));
  }

  @Override
  public void removeSecondary(RemoveSecondaryRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> secondaries.remove(actor, request.getAddress()));
  }

  @Override
  public void listSecondaries(
      ListSecondariesRequest request, StreamObserver<ListSecondariesReply> observer) {
    respond(observer, Level.READER, _ -> secondaryList.list());
  }

  @Override
  public void notifyZone(ZoneRequest request, StreamObserver<ZoneAtSecondaries> observer) {
    respond(
        observer,
        Level.EDITOR,
        actor -> {
          var origin = Arguments.origin(request.getOrigin());
          actor.requireZone(origin);
          return sendNotify.send(NotifyAction.TELL, groupHandlers.current().group(), origin);
        });
  }

  @Override
  public void getZoneAtSecondaries(
      ZoneRequest request, StreamObserver<ZoneAtSecondaries> observer) {
    respond(
        observer,
        Level.READER,
        _ ->
            sendNotify.send(
                NotifyAction.ASK,
                groupHandlers.current().group(),
                Arguments.origin(request.getOrigin())));
  }

  @Override
  public void moveZone(MoveZoneRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.EDITOR, actor -> moves.move(actor, request));
  }

  @Override
  public void releaseZone(ZoneRequest request, StreamObserver<Done> observer) {
    respond(
        observer,
        Level.EDITOR,
        actor -> followFiles.release(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void followZone(FollowRequest request, StreamObserver<Done> observer) {
    respond(
        observer,
        Level.EDITOR,
        actor ->
            followFiles.follow(
                actor,
                Arguments.origin(request.getOrigin()),
                request.getNode().isEmpty() ? context.node() : request.getNode()));
  }

  // Catalog zones.

  @Override
  public void followCatalog(FollowCatalogRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> catalogs.follow(actor, request));
  }

  @Override
  public void offerCatalog(OfferCatalogRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> catalogs.offer(actor, request));
  }

  @Override
  public void forgetCatalog(ZoneRequest request, StreamObserver<Done> observer) {
    respond(
        observer,
        Level.OWNER,
        actor -> catalogs.forget(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void listCatalogs(
      ListCatalogsRequest request, StreamObserver<ListCatalogsReply> observer) {
    respond(observer, Level.READER, _ -> catalogs.list());
  }

  @Override
  public void allowCatalogRemovals(ZoneRequest request, StreamObserver<Done> observer) {
    respond(
        observer,
        Level.OWNER,
        actor -> catalogs.allowRemovals(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void setCatalogTemplate(CatalogTemplateSetting request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> catalogs.setTemplate(actor, request));
  }

  // Signing zones.

  @Override
  public void signZone(SignZoneRequest request, StreamObserver<ZoneSigning> observer) {
    respond(observer, Level.OWNER, actor -> signing.sign(actor, request));
  }

  @Override
  public void endSigning(EndSigningRequest request, StreamObserver<ZoneSigning> observer) {
    respond(observer, Level.OWNER, actor -> signing.endSigning(actor, request));
  }

  @Override
  public void getSigning(ZoneRequest request, StreamObserver<ZoneSigning> observer) {
    respond(observer, Level.READER, _ -> signing.status(request));
  }

  @Override
  public void listSigning(ListSigningRequest request, StreamObserver<ListSigningReply> observer) {
    respond(observer, Level.READER, _ -> signing.list());
  }

  @Override
  public void rollKeys(RollKeysRequest request, StreamObserver<ZoneSigning> observer) {
    respond(observer, Level.OWNER, actor -> signing.rollKeys(actor, request));
  }

  @Override
  public void requestSignatures(SignatureRequest request, StreamObserver<SignatureText> observer) {
    respond(observer, Level.OWNER, actor -> externalKeys.requestSignatures(actor, request));
  }

  @Override
  public void takeSignatures(SignatureText request, StreamObserver<ZoneSigning> observer) {
    respond(observer, Level.OWNER, actor -> externalKeys.importSignatures(actor, request));
  }

  @Override
  public void changeForeignKeys(ForeignKeysChange request, StreamObserver<ZoneSigning> observer) {
    respond(observer, Level.OWNER, actor -> externalKeys.changeForeignKeys(actor, request));
  }

  @Override
  public void confirmDelegation(ZoneRequest request, StreamObserver<ZoneSigning> observer) {
    respond(
        observer,
        Level.OWNER,
        actor -> signing.confirmDs(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void exportZoneKeys(ZoneRequest request, StreamObserver<ZoneKeyPairs> observer) {
    respond(
        observer,
        Level.OWNER,
        actor -> signing.exportKeys(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void setSigningPolicy(SigningPolicySetting request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> signing.setPolicy(actor, request));
  }

  @Override
  public void listSigningPolicies(
      ListSigningPoliciesRequest request, StreamObserver<ListSigningPoliciesReply> observer) {
    respond(observer, Level.READER, _ -> signing.listPolicies());
  }

  // Keys and rights.

  @Override
  public void putKeys(PutKeysRequest request, StreamObserver<PutKeysReply> observer) {
    respond(observer, Level.OWNER, actor -> tsigKeys.put(actor, request));
  }

  @Override
  public void listKeys(ListKeysRequest request, StreamObserver<ListKeysReply> observer) {
    respond(observer, Level.READER, _ -> tsigKeys.list());
  }

  @Override
  public void showKey(KeyRequest request, StreamObserver<SharedKeyInfo> observer) {
    respond(observer, Level.OWNER, actor -> tsigKeys.show(actor, request));
  }

  @Override
  public void deleteKey(KeyRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> tsigKeys.delete(actor, request));
  }

  @Override
  public void addGrant(Grant request, StreamObserver<GrantInfo> observer) {
    respond(observer, Level.OWNER, actor -> grants.add(actor, request));
  }

  @Override
  public void listGrants(ListGrantsRequest request, StreamObserver<ListGrantsReply> observer) {
    respond(observer, Level.READER, _ -> grants.list());
  }

  @Override
  public void removeGrants(RemoveGrantsRequest request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> grants.remove(actor, request));
  }

  @Override
  public void decideRight(RightRequest request, StreamObserver<RightDecision> observer) {
    respond(observer, Level.READER, _ -> grants.testAcl(request));
  }

  // Zones from primaries.

  @Override
  public void followPrimaries(
      FollowPrimariesRequest request, StreamObserver<PrimaryStatus> observer) {
    respond(observer, Level.OWNER, actor -> primaries.follow(actor, request));
  }

  @Override
  public void refreshZone(ZoneRequest request, StreamObserver<PrimaryStatus> observer) {
    respond(observer, Level.EDITOR, actor -> primaries.refresh(actor, request));
  }

  @Override
  public void getPrimaries(ZoneRequest request, StreamObserver<PrimaryStatus> observer) {
    respond(
        observer,
        Level.READER,
        _ ->
            primaries.status(
                Arguments.origin(request.getOrigin()), groupHandlers.current().group().store()));
  }

  // What the HTTP API needs beside.

  @Override
  public void readZone(ReadZoneRequest request, StreamObserver<ZonePiece> observer) {
    respondStreaming(
        observer,
        Level.READER,
        responses ->
            new ReadZoneHandler(request, responses).run(groupHandlers.current(), pendingZones));
  }

  @Override
  public void search(SearchRequest request, StreamObserver<SearchReply> observer) {
    respondStreaming(
        observer,
        Level.READER,
        responses ->
            responses.complete(
                new SearchHandler(request)
                    .run(groupHandlers, remoteGroups, context.state().settings())));
  }

  @Override
  public void changeMetadata(MetadataChange request, StreamObserver<Done> observer) {
    respond(observer, Level.EDITOR, actor -> metadata.change(actor, request));
  }

  @Override
  public void changeAutoPrimary(AutoPrimaryChange request, StreamObserver<Done> observer) {
    respond(observer, Level.OWNER, actor -> primaries.changeAutoPrimary(actor, request));
  }

  @Override
  public void createApiKey(ApiKey request, StreamObserver<NewApiKey> observer) {
    respond(observer, Level.OWNER, actor -> apiKeys.create(actor, request));
  }

  @Override
  public void listApiKeys(ListApiKeysRequest request, StreamObserver<ListApiKeysReply> observer) {
    respond(observer, Level.OWNER, _ -> apiKeys.keys().list());
  }

  @Override
  public void revokeApiKey(KeyRequest request, StreamObserver<Done> observer) {
    respond(
        observer, Level.OWNER, actor -> apiKeys.keys().revoke(actor.author(), request.getName()));
  }

  @Override
  public void createLink(CreateLinkRequest request, StreamObserver<PageLink> observer) {
    respond(observer, Level.READER, apiKeys::createLink);
  }

  /// What a call is answered with, when it is the actor who asks.
  @FunctionalInterface
  private interface UnaryAction<T> {
    T run(Actor actor) throws Exception;
  }

  /// Answers callers who have this level at least.
  private <T> void respond(StreamObserver<T> observer, Level least, UnaryAction<T> answer) {
    var levels = new FeatureLevelWait(context.state()::settings, new NodeTable(context.gossip()));
    calls.respond(new ResponseStream<>(observer), levels, () -> answer.run(access.require(least)));
  }
}
