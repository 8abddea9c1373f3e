package io.swarmdns.admin;

import io.swarmdns.admin.access.AdministratorCalls;
import io.swarmdns.admin.access.ApiKeyCalls;
import io.swarmdns.admin.access.AuditCalls;
import io.swarmdns.admin.access.GrantCalls;
import io.swarmdns.admin.access.KeyCalls;
import io.swarmdns.admin.access.PolicyCalls;
import io.swarmdns.admin.access.TokenCalls;
import io.swarmdns.admin.access.TokenDesk;
import io.swarmdns.admin.backup.BackupCalls;
import io.swarmdns.admin.backup.BackupHistoryCall;
import io.swarmdns.admin.backup.SavedCalls;
import io.swarmdns.admin.dnssec.BroughtKeys;
import io.swarmdns.admin.dnssec.DeviceReport;
import io.swarmdns.admin.dnssec.SharedZoneCalls;
import io.swarmdns.admin.dnssec.SigningCalls;
import io.swarmdns.admin.node.GroupRecoveryCall;
import io.swarmdns.admin.node.IssuerCalls;
import io.swarmdns.admin.node.NodeCalls;
import io.swarmdns.admin.node.NodeNeeds;
import io.swarmdns.admin.node.PlacementCalls;
import io.swarmdns.admin.node.StatusCalls;
import io.swarmdns.admin.node.StatusReport;
import io.swarmdns.admin.rpc.Access;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminParts;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.Calls;
import io.swarmdns.admin.rpc.FeatureLevelWait;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.admin.rpc.RoleGate;
import io.swarmdns.admin.xfr.CatalogCalls;
import io.swarmdns.admin.xfr.FollowCalls;
import io.swarmdns.admin.xfr.PrimaryCalls;
import io.swarmdns.admin.xfr.SecondaryCalls;
import io.swarmdns.admin.xfr.SecondaryListing;
import io.swarmdns.admin.xfr.ZoneAtSecondariesCall;
import io.swarmdns.admin.zone.AwaitedZones;
import io.swarmdns.admin.zone.BatchCalls;
import io.swarmdns.admin.zone.BatchItems;
import io.swarmdns.admin.zone.DeletedListing;
import io.swarmdns.admin.zone.GroupCare;
import io.swarmdns.admin.zone.GroupDesk;
import io.swarmdns.admin.zone.GroupDesks;
import io.swarmdns.admin.zone.ImportCalls;
import io.swarmdns.admin.zone.ImportText;
import io.swarmdns.admin.zone.MetadataCalls;
import io.swarmdns.admin.zone.MoveCalls;
import io.swarmdns.admin.zone.ReadCall;
import io.swarmdns.admin.zone.Replies;
import io.swarmdns.admin.zone.SearchCall;
import io.swarmdns.admin.zone.Undeletion;
import io.swarmdns.admin.zone.ZoneListing;
import io.swarmdns.gossip.channel.Outlet;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.swarmdns.authority.submit.ZoneAdoption;
import io.swarmdns.authority.submit.ZonePlaces;
import io.swarmdns.authority.notify.Step;
import io.swarmdns.authority.dnssec.SharedZones;
import io.swarmdns.authority.dnssec.SignedZones;
import io.swarmdns.gossip.identity.EnrolmentDesk;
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
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.admin.rpc.GroupHolders;
import io.swarmdns.admin.rpc.ZoneRouting;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// What people and programs ask of a node: who may ask what, and where it is answered. Any primary
/// takes any request, and other nodes those that [RoleGate] lets through; edits and settings go to
/// whoever leads. Thread-safe.
public final class AdminService extends AdminGrpc.AdminImplBase {
  private static final String TEXTS = "imports";

  private final AdminParts parts;
  private final Calls calls;

  /// Calls whose work does not end before their client has read it all.
  private final Calls exports;

  private final Access access;
  private final RoleGate gate;
  private final StatusCalls status;
  private final ZonePlaces places;
  private final GroupHolders holders;
  private final GroupDesks desks;
  private final AwaitedZones awaited;
  private final ZoneListing listing;
  private final DeletedListing deleted;
  private final FollowCalls following;
  private final PrimaryCalls primaries;
  private final CatalogCalls catalogs;
  private final MoveCalls moving;
  private final BatchCalls batches;
  private final GroupCare care;
  private final ImportCalls imports;
  private final NodeCalls nodes;
  private final PlacementCalls placement;
  private final GroupRecoveryCall recovery;
  private final TokenCalls tokens;
  private final AdministratorCalls administrators;
  private final IssuerCalls issuer;
  private final PolicyCalls policy;
  private final SecondaryCalls secondaries;
  private final SecondaryListing secondaryListing;
  private final ZoneAtSecondariesCall atSecondaries;
  private final BackupCalls backups;
  private final SavedCalls saved;
  private final AuditCalls audit;
  private final EnrolmentDesk desk;
  private final SigningCalls signing;
  private final SharedZoneCalls shared;
  private final KeyCalls keys;
  private final GrantCalls grants;
  private final ApiKeyCalls apiKeys;
  private final MetadataCalls metadata;

  /// @param parts of the node, which has joined its swarm
  public AdminService(AdminParts parts) {
    this.parts = parts;
    var settings = parts.settings();
    var table = new NodeTable(parts.sightings());
    calls = new Calls(parts.workers(), Calls.CONCURRENT_MAX, Calls.WAITING_MAX);
    exports = new Calls(parts.workers(), Calls.CONCURRENT_MAX, 0);
    access = new Access(parts.state()::settings);
    gate = new RoleGate(parts.node(), parts.state()::settings, parts.log()::status, table);
    places = new ZonePlaces(parts.state()::settings, parts.store());
    holders = new GroupHolders(parts.holders());
    desks = new GroupDesks(parts, table, places, calls);
    awaited = new AwaitedZones(parts.state()::settings, places);
    listing = new ZoneListing(desks, holders, awaited, parts.state()::settings, parts.workers());
    deleted = new DeletedListing(desks, holders, places, parts.state()::settings, parts.workers());
    following =
        new FollowCalls(
            places, settings, table, new ZoneAdoption(parts.everywhere(), parts.random()));
    primaries = new PrimaryCalls(places, settings);
    catalogs = new CatalogCalls(places, settings, primaries);
    moving = new MoveCalls(parts, desks, holders);
    batches =
        new BatchCalls(
            desks,
            holders,
            places,
            new BatchItems(access, gate, parts.loader(), moving),
            parts.workers());
    care = new GroupCare(parts, desks, moving.moves());
    care.start();
    status =
        new StatusCalls(
            new StatusReport(parts, table, desks, parts.clock().millis()),
            parts.workers(),
            parts.timer());
    imports =
        new ImportCalls(
            calls,
            access,
            desks,
            parts.loader(),
            new ImportText.Spool(
                parts.dataDirectory().resolve(TEXTS), parts.facts().diskReserveBytes()),
            parts.timer());
    nodes =
        new NodeCalls(
            settings,
            table,
            new NodeNeeds(() -> desks.all().stream().map(GroupDesk::group).toList(), table),
            parts.state()::settings,
            parts.clock());
    placement = new PlacementCalls(parts.store(), parts.state(), settings, table);
    recovery = new GroupRecoveryCall(parts.state()::settings, settings, table);
    tokens = new TokenCalls(parts, settings, table);
    administrators = new AdministratorCalls(parts, settings, table);
    issuer = new IssuerCalls(parts, table);
    policy = new PolicyCalls(parts.state()::settings, settings);
    secondaries = new SecondaryCalls(parts, settings);
    secondaryListing = new SecondaryListing(parts, holders);
    atSecondaries = new ZoneAtSecondariesCall(parts.secondaries(), places);
    backups = new BackupCalls(parts, settings);
    saved = new SavedCalls(parts, settings);
    audit = new AuditCalls(AuditReader.of(parts.dataDirectory()), holders);
    desk = new TokenDesk(parts.state(), settings, table::gossip, parts.clock());
    var signed = new SignedZones(settings, parts.zoneKeys());
    signing =
        new SigningCalls(
            places,
            settings,
            signed,
            DeviceReport.of(parts),
            new BroughtKeys(parts.state()::settings, parts.nameServers().line()),
            parts.nameServers(),
            parts.groups());
    shared = new SharedZoneCalls(settings, signing, new SharedZones(signed));
    keys = new KeyCalls(parts.state()::settings, settings, parts.random(), parts.clock());
    apiKeys = new ApiKeyCalls(new ApiKeys(settings, parts.random(), parts.clock()), parts.facts());
    metadata = new MetadataCalls(settings, places);
    grants = new GrantCalls(parts.state()::settings, settings, places, parts.clock());
  }

  /// This, for callers whom this node's role lets ask, and with calls about zones that it does not
  /// hold brought to one that does.
  public BindableService forAllZones() {
    return ZoneRouting.of(this, gate, places, group -> desks.find(group).isPresent(), holders);
  }

  /// Looks after the placement groups that this node leads.
  GroupCare care() {
    return care;
  }

  /// Decides who may join, by the tokens that this service makes.
  public EnrolmentDesk desk() {
    return desk;
  }

  /// What needs somebody's attention now, the most urgent first.
  public List<String> warnings() {
    return status.get().getWarningsList();
  }

  @Override
  public void getStatus(StatusRequest request, StreamObserver<SwarmStatus> observer) {
    calls.answer(
        new Outlet<>(observer),
        () -> {
          access.requireStatus();
          return status.get();
        });
  }

  @Override
  public void watchStatus(StatusRequest request, StreamObserver<SwarmStatus> observer) {
    var outlet = new Outlet<>(observer);
    allowed(
        outlet,
        () -> {
          access.requireStatus();
          status.watch(outlet);
        });
  }

  /// Does what does not block: it needs no place among the [Calls].
  private static void allowed(Outlet<?> outlet, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      outlet.fail(Calls.status(e));
    }
  }

  @Override
  public void listZones(ListZonesRequest request, StreamObserver<ListZonesReply> observer) {
    answer(observer, Level.READER, _ -> listing.list(request));
  }

  @Override
  public void listDeletedZones(
      ListDeletedZonesRequest request, StreamObserver<ListDeletedZonesReply> observer) {
    answer(observer, Level.READER, _ -> deleted.list(request));
  }

  @Override
  public void getZone(ZoneRequest request, StreamObserver<ZoneInfo> observer) {
    answer(
        observer,
        Level.READER,
        _ -> {
          var origin = Arguments.origin(request.getOrigin());
          return awaited.get(origin).orElseGet(() -> desks.current().zones().get(origin));
        });
  }

  @Override
  public void exportZone(ExportRequest request, StreamObserver<TextPiece> observer) {
    var outlet = new Outlet<>(observer);
    var _ =
        exports.run(
            outlet,
            () -> {
              access.require(Level.READER);
              desks.current().export().export(request, outlet);
            });
  }

  @Override
  public void edit(EditRequest request, StreamObserver<EditProgress> observer) {
    var outlet = new Outlet<>(observer);
    try {
      var actor = access.require(Level.EDITOR);
      var desk = desks.current();
      if (Undeletion.isAskedFor(request.getChangeset())) {
        var _ = calls.run(outlet, () -> desk.undeletion().run(actor, request, outlet));
      } else {
        desk.edits().edit(actor, request, outlet);
      }
    } catch (RuntimeException e) {
      Replies.fail(outlet, Calls.status(e));
    }
  }

  @Override
  public void batch(BatchRequest request, StreamObserver<BatchResult> observer) {
    var outlet = new Outlet<>(observer);
    try {
      access.require(Level.READER);
      batches.take(request, outlet);
    } catch (RuntimeException e) {
      outlet.fail(Calls.status(e));
    }
  }

  @Override
  public void planEdit(EditRequest request, StreamObserver<PlanPiece> observer) {
    var outlet = new Outlet<>(observer);
    var _ =
        exports.run(
            outlet,
            () -> {
              var actor = access.require(Level.EDITOR);
              desks.current().plan().run(actor, request.getChangeset(), outlet);
            });
  }

  @Override
  public StreamObserver<ImportRequest> import_(StreamObserver<EditProgress> observer) {
    var outlet = new Outlet<>(observer);
    return inlet(() -> imports.importZone(outlet), status -> Replies.fail(outlet, status));
  }

  @Override
  public StreamObserver<ImportRequest> planImport(StreamObserver<PlanPiece> observer) {
    var outlet = new Outlet<>(observer);
    return inlet(() -> imports.plan(outlet), outlet::fail);
  }

  private static StreamObserver<ImportRequest> inlet(
      Supplier<StreamObserver<ImportRequest>> open, Consumer<Status> fail) {
    try {
      return open.get();
    } catch (StatusRuntimeException e) {
      fail.accept(e.getStatus());
      return new ImportCalls.Ignored();
    }
  }

  @Override
  public void getHistory(HistoryRequest request, StreamObserver<HistoryReply> observer) {
    answer(observer, Level.READER, _ -> desks.current().history().history(request));
  }

  @Override
  public void getDiff(DiffRequest request, StreamObserver<PlanPiece> observer) {
    var outlet = new Outlet<>(observer);
    var _ =
        exports.run(
            outlet,
            () -> {
              access.require(Level.READER);
              desks.current().history().diff(request, outlet);
            });
  }

  @Override
  public void getAudit(AuditRequest request, StreamObserver<AuditReply> observer) {
    answer(observer, Level.READER, _ -> audit.get(request));
  }

  @Override
  public void drainNode(NodeRequest request, StreamObserver<Done> observer) {
    answer(
        observer,
        Level.OWNER,
        actor -> {
          gate.requireFor(request.getNode());
          return nodes.drain(actor, request);
        });
  }

  @Override
  public void undrainNode(NodeRequest request, StreamObserver<Done> observer) {
    answer(
        observer,
        Level.OWNER,
        actor -> {
          gate.requireFor(request.getNode());
          return nodes.undrain(actor, request);
        });
  }

  @Override
  public void removeNode(NodeRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> nodes.remove(actor, request));
  }

  @Override
  public void spreadZones(SpreadZonesRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> placement.spread(actor, request));
  }

  @Override
  public void recoverGroup(
      RecoverGroupRequest request, StreamObserver<RecoverGroupReply> observer) {
    answer(observer, Level.OWNER, actor -> recovery.recover(actor, request));
  }

  @Override
  public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsReply> observer) {
    answer(observer, Level.READER, _ -> placement.list());
  }

  @Override
  public void createToken(CreateTokenRequest request, StreamObserver<CreateTokenReply> observer) {
    answer(observer, Level.OWNER, actor -> tokens.create(actor, request));
  }

  @Override
  public void listTokens(ListTokensRequest request, StreamObserver<ListTokensReply> observer) {
    answer(observer, Level.OWNER, _ -> tokens.list());
  }

  @Override
  public void revokeToken(RevokeTokenRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> tokens.revoke(actor, request.getId()));
  }

  @Override
  public void createAdmin(CreateAdminRequest request, StreamObserver<CreateAdminReply> observer) {
    answer(observer, Level.OWNER, actor -> administrators.create(actor, request));
  }

  @Override
  public void listAdmins(ListAdminsRequest request, StreamObserver<ListAdminsReply> observer) {
    answer(observer, Level.READER, _ -> administrators.list());
  }

  @Override
  public void revokeAdmin(RevokeAdminRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> administrators.revoke(actor, request));
  }

  @Override
  public void showIssuer(ShowIssuerRequest request, StreamObserver<IssuerStatus> observer) {
    answer(observer, Level.READER, _ -> issuer.show());
  }

  @Override
  public void replaceIssuer(ReplaceIssuerRequest request, StreamObserver<IssuerStatus> observer) {
    answer(observer, Level.OWNER, actor -> issuer.replace(actor, request));
  }

  @Override
  public void getSockets(GetSocketsRequest request, StreamObserver<Sockets> observer) {
    answer(observer, Level.READER, _ -> policy.sockets());
  }

  @Override
  public void setSockets(Sockets request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> policy.sockets(actor, request));
  }

  @Override
  public void getZoneDefaults(
      GetZoneDefaultsRequest request, StreamObserver<ZoneDefaults> observer) {
    answer(observer, Level.READER, _ -> policy.zoneDefaults());
  }

  @Override
  public void setZoneDefaults(ZoneDefaults request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> policy.zoneDefaults(actor, request));
  }

  @Override
  public void getBackups(BackupsRequest request, StreamObserver<BackupsReply> observer) {
    answer(observer, Level.READER, _ -> backups.get());
  }

  @Override
  public void getBackupHistory(BackupsRequest request, StreamObserver<BackupHistory> observer) {
    answer(observer, Level.READER, _ -> BackupHistoryCall.answer(parts));
  }

  @Override
  public void addRecipient(AddRecipientRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> backups.add(actor, request));
  }

  @Override
  public void removeRecipient(RemoveRecipientRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> backups.remove(actor, request.getName()));
  }

  @Override
  public void backUpNow(BackupsRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, backups::backUpNow);
  }

  @Override
  public void listObjects(ObjectName request, StreamObserver<ObjectNames> observer) {
    reading(observer, Level.READER, outlet -> saved.list(request.getName(), outlet));
  }

  @Override
  public void getObject(ObjectName request, StreamObserver<ObjectPiece> observer) {
    reading(observer, Level.READER, outlet -> saved.get(request.getName(), outlet));
  }

  @Override
  public void getSavedZoneEpochs(
      SavedZoneRequest request, StreamObserver<SavedZoneEpochs> observer) {
    answer(observer, Level.EDITOR, _ -> saved.epochs(request));
  }

  @Override
  public void drillBackups(DrillRequest request, StreamObserver<BackupDrill> observer) {
    answer(observer, Level.OWNER, actor -> saved.drill(actor, request));
  }

  @Override
  public void exportSavedZone(SavedZoneRequest request, StreamObserver<TextPiece> observer) {
    reading(observer, Level.EDITOR, outlet -> saved.export(request, outlet));
  }

  /// Sends answers that do not end before the client has read them all.
  private <T> void reading(StreamObserver<T> observer, Level least, Sending<T> sending) {
    var outlet = new Outlet<>(observer);
    var _ =
        exports.run(
            outlet,
            () -> {
              access.require(least);
              sending.to(outlet);
            });
  }

  @FunctionalInterface
  private interface Sending<T> {
    void to(Outlet<T> outlet) throws Exception;
  }

  @Override
  public void addSecondary(SecondarySetting request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> secondaries.add(actor, request));
  }

  @Override
  public void removeSecondary(RemoveSecondaryRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> secondaries.remove(actor, request.getAddress()));
  }

  @Override
  public void listSecondaries(
      ListSecondariesRequest request, StreamObserver<ListSecondariesReply> observer) {
    answer(observer, Level.READER, _ -> secondaryListing.list());
  }

  @Override
  public void notifyZone(ZoneRequest request, StreamObserver<ZoneAtSecondaries> observer) {
    answer(
        observer,
        Level.EDITOR,
        actor -> {
          var origin = Arguments.origin(request.getOrigin());
          actor.requireZone(origin);
          return atSecondaries.send(Step.TELL, desks.current().group(), origin);
        });
  }

  @Override
  public void getZoneAtSecondaries(
      ZoneRequest request, StreamObserver<ZoneAtSecondaries> observer) {
    answer(
        observer,
        Level.READER,
        _ ->
            atSecondaries.send(
                Step.ASK, desks.current().group(), Arguments.origin(request.getOrigin())));
  }

  @Override
  public void moveZone(MoveZoneRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.EDITOR, actor -> moving.move(actor, request));
  }

  @Override
  public void releaseZone(ZoneRequest request, StreamObserver<Done> observer) {
    answer(
        observer,
        Level.EDITOR,
        actor -> following.release(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void followZone(FollowRequest request, StreamObserver<Done> observer) {
    answer(
        observer,
        Level.EDITOR,
        actor ->
            following.follow(
                actor,
                Arguments.origin(request.getOrigin()),
                request.getNode().isEmpty() ? parts.node() : request.getNode()));
  }

  // Catalog zones.

  @Override
  public void followCatalog(FollowCatalogRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> catalogs.follow(actor, request));
  }

  @Override
  public void offerCatalog(OfferCatalogRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> catalogs.offer(actor, request));
  }

  @Override
  public void forgetCatalog(ZoneRequest request, StreamObserver<Done> observer) {
    answer(
        observer,
        Level.OWNER,
        actor -> catalogs.forget(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void listCatalogs(
      ListCatalogsRequest request, StreamObserver<ListCatalogsReply> observer) {
    answer(observer, Level.READER, _ -> catalogs.list());
  }

  @Override
  public void allowCatalogRemovals(ZoneRequest request, StreamObserver<Done> observer) {
    answer(
        observer,
        Level.OWNER,
        actor -> catalogs.allowRemovals(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void setCatalogTemplate(CatalogTemplateSetting request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> catalogs.template(actor, request));
  }

  // Signing zones.

  @Override
  public void signZone(SignZoneRequest request, StreamObserver<ZoneSigning> observer) {
    answer(observer, Level.OWNER, actor -> signing.sign(actor, request));
  }

  @Override
  public void endSigning(EndSigningRequest request, StreamObserver<ZoneSigning> observer) {
    answer(observer, Level.OWNER, actor -> signing.end(actor, request));
  }

  @Override
  public void getSigning(ZoneRequest request, StreamObserver<ZoneSigning> observer) {
    answer(observer, Level.READER, _ -> signing.status(request));
  }

  @Override
  public void listSigning(ListSigningRequest request, StreamObserver<ListSigningReply> observer) {
    answer(observer, Level.READER, _ -> signing.list());
  }

  @Override
  public void rollKeys(RollKeysRequest request, StreamObserver<ZoneSigning> observer) {
    answer(observer, Level.OWNER, actor -> signing.roll(actor, request));
  }

  @Override
  public void requestSignatures(SignatureRequest request, StreamObserver<SignatureText> observer) {
    answer(observer, Level.OWNER, actor -> shared.request(actor, request));
  }

  @Override
  public void takeSignatures(SignatureText request, StreamObserver<ZoneSigning> observer) {
    answer(observer, Level.OWNER, actor -> shared.take(actor, request));
  }

  @Override
  public void changeForeignKeys(ForeignKeysChange request, StreamObserver<ZoneSigning> observer) {
    answer(observer, Level.OWNER, actor -> shared.change(actor, request));
  }

  @Override
  public void confirmDelegation(ZoneRequest request, StreamObserver<ZoneSigning> observer) {
    answer(
        observer,
        Level.OWNER,
        actor -> signing.confirm(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void exportZoneKeys(ZoneRequest request, StreamObserver<ZoneKeyPairs> observer) {
    answer(
        observer,
        Level.OWNER,
        actor -> signing.export(actor, Arguments.origin(request.getOrigin())));
  }

  @Override
  public void setSigningPolicy(SigningPolicySetting request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> signing.policy(actor, request));
  }

  @Override
  public void listSigningPolicies(
      ListSigningPoliciesRequest request, StreamObserver<ListSigningPoliciesReply> observer) {
    answer(observer, Level.READER, _ -> signing.policies());
  }

  // Keys and rights.

  @Override
  public void putKeys(PutKeysRequest request, StreamObserver<PutKeysReply> observer) {
    answer(observer, Level.OWNER, actor -> keys.put(actor, request));
  }

  @Override
  public void listKeys(ListKeysRequest request, StreamObserver<ListKeysReply> observer) {
    answer(observer, Level.READER, _ -> keys.list());
  }

  @Override
  public void showKey(KeyRequest request, StreamObserver<SharedKeyInfo> observer) {
    answer(observer, Level.OWNER, actor -> keys.show(actor, request));
  }

  @Override
  public void deleteKey(KeyRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> keys.delete(actor, request));
  }

  @Override
  public void addGrant(Grant request, StreamObserver<GrantInfo> observer) {
    answer(observer, Level.OWNER, actor -> grants.add(actor, request));
  }

  @Override
  public void listGrants(ListGrantsRequest request, StreamObserver<ListGrantsReply> observer) {
    answer(observer, Level.READER, _ -> grants.list());
  }

  @Override
  public void removeGrants(RemoveGrantsRequest request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> grants.remove(actor, request));
  }

  @Override
  public void decideRight(RightRequest request, StreamObserver<RightDecision> observer) {
    answer(observer, Level.READER, _ -> grants.decide(request));
  }

  // Zones from primaries.

  @Override
  public void followPrimaries(
      FollowPrimariesRequest request, StreamObserver<PrimaryStatus> observer) {
    answer(observer, Level.OWNER, actor -> primaries.follow(actor, request));
  }

  @Override
  public void refreshZone(ZoneRequest request, StreamObserver<PrimaryStatus> observer) {
    answer(observer, Level.EDITOR, actor -> primaries.refresh(actor, request));
  }

  @Override
  public void getPrimaries(ZoneRequest request, StreamObserver<PrimaryStatus> observer) {
    answer(
        observer,
        Level.READER,
        _ ->
            primaries.status(
                Arguments.origin(request.getOrigin()), desks.current().group().store()));
  }

  // What the HTTP API needs beside.

  @Override
  public void readZone(ReadZoneRequest request, StreamObserver<ZonePiece> observer) {
    reading(
        observer,
        Level.READER,
        outlet -> new ReadCall(request, outlet).run(desks.current(), awaited));
  }

  @Override
  public void search(SearchRequest request, StreamObserver<SearchReply> observer) {
    reading(
        observer,
        Level.READER,
        outlet ->
            outlet.end(new SearchCall(request).run(desks, holders, parts.state().settings())));
  }

  @Override
  public void changeMetadata(MetadataChange request, StreamObserver<Done> observer) {
    answer(observer, Level.EDITOR, actor -> metadata.change(actor, request));
  }

  @Override
  public void changeAutoPrimary(AutoPrimaryChange request, StreamObserver<Done> observer) {
    answer(observer, Level.OWNER, actor -> primaries.changeAutoPrimary(actor, request));
  }

  @Override
  public void createApiKey(ApiKey request, StreamObserver<NewApiKey> observer) {
    answer(observer, Level.OWNER, actor -> apiKeys.create(actor, request));
  }

  @Override
  public void listApiKeys(ListApiKeysRequest request, StreamObserver<ListApiKeysReply> observer) {
    answer(observer, Level.OWNER, _ -> apiKeys.keys().list());
  }

  @Override
  public void revokeApiKey(KeyRequest request, StreamObserver<Done> observer) {
    answer(
        observer, Level.OWNER, actor -> apiKeys.keys().revoke(actor.author(), request.getName()));
  }

  @Override
  public void createLink(CreateLinkRequest request, StreamObserver<PageLink> observer) {
    answer(observer, Level.READER, apiKeys::link);
  }

  /// What a call is answered with, when it is the actor who asks.
  @FunctionalInterface
  private interface Answer<T> {
    T of(Actor actor) throws Exception;
  }

  /// Answers callers who have this level at least.
  private <T> void answer(StreamObserver<T> observer, Level least, Answer<T> answer) {
    var levels = new FeatureLevelWait(parts.state()::settings, new NodeTable(parts.sightings()));
    calls.answer(new Outlet<>(observer), levels, () -> answer.of(access.require(least)));
  }
}
