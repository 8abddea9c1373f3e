package io.swarmdns.admin.declare;

import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Status;
import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.steer.SteeringUsesHandler;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.ZoneListHandler;
import io.swarmdns.admin.zone.edit.ImportAssumptions;
import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.finding.Overrides;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ExportSettingsReply;
import io.swarmdns.proto.ExportSettingsRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.UnreserveRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneInfo;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Exports the settings, and applies declared settings. A request is validated as a whole in a
/// [Draft] before anything changes. Blocks.
///
/// @param service the admin service, whose operations make the changes that involve a zone
public record DeclarationHandler(
    AdminContext context, GroupHandlerRegistry groups, BindableService service) {
  private static final int PAGE_SIZE = 10_000;
  private static final long LIVE_TIMEOUT_MILLIS = 3_000;

  public ExportSettingsReply export(Actor actor, ExportSettingsRequest request)
      throws InterruptedException {
    var now = context.clusterSettings();
    var reply = new ClusterExport(now, zones()).reply().setSupportsManages(true);
    if (request.getSecrets()) {
      // The disclosure is committed first, so that it appears in the audit log.
      var shown =
          now.all(Kind.TSIG_KEY).stream()
              .map(key ->
                  new SettingDifference(
                      key.getKey(),
                      key,
                      key.toBuilder()
                          .setTsigKey(
                              key.getTsigKey().toBuilder().setShownMillis(context.clock().millis()))
                          .build()))
              .toList();
      for (var batch : SettingsBatches.of(context, shown)) {
        context.change(actor, _ -> batch.toBuilder());
      }
      KeyDeclarations.addSecrets(now, reply.getSettingsBuilder());
    }
    return reply.build();
  }

  private Map<String, ZoneInfo> zones() {
    var zones = new LinkedHashMap<String, ZoneInfo>();
    var request = ListZonesRequest.newBuilder().setPageSize(PAGE_SIZE).setCurrent(true);
    while (true) {
      var page = new ZoneListHandler(context, groups).list(request.build());
      page.getZonesList().forEach(zone -> zones.put(zone.getOrigin(), zone));
      if (!page.getMore()) {
        return zones;
      }
      request.setAfter(page.getZonesList().getLast().getOrigin());
    }
  }

  public ApplySettingsReply apply(Actor actor, ApplySettingsRequest request)
      throws InterruptedException, IOException {
    actor.require(request.getDryRun() ? Level.READER : Level.OWNER).requireAllZones();
    var permitted =
        actor.level() == Level.OWNER ? request : KeyDeclarations.withoutSecrets(request);
    var draft = draft(actor, permitted);
    var ids = new PlanIds(draft);
    var reply =
        draft
            .reply
            .setSecretsIgnored(!permitted.getSettings().equals(request.getSettings()))
            .setState(ids.ofPlan());
    if (reply.getErrorsCount() > 0) {
      return reply.build();
    }
    if (!ids.accepts(request.getExpectedState())) {
      throw GrpcError.of(
          Status.ABORTED,
          "the cluster's settings have changed since the preview; repeat the command and review the new preview");
    }

    var execution = new DraftExecution(draft);
    if (request.getDryRun()) {
      return reply.build();
    }
    var commented =
        Context.current()
            .withValue(
                SettingsWriter.COMMENT, Overrides.marked(request.getComment(), draft.overridden));
    var outer = commented.attach();
    try (var admin = AdminChannel.ofCurrentCaller(service, context.workers())) {
      execution.run(admin.stub());
    } finally {
      commented.detach(outer);
    }
    // The nodes that import the zones need the new views and pools.
    if (request.getWait() == Wait.LIVE || draft.precedesImports()) {
      reply.setNotLive(
          !context
              .rootGroup()
              .waits()
              .awaitAll(context.state().position().index(), LIVE_TIMEOUT_MILLIS));
    }
    if (!draft.precedesImports()) {
      draft.warnOfResult(new ViewWarnings(context).ofSettingsSince(List.of()));
    }
    return reply
        .setState(
            draft.precedesImports()
                ? ids.ofRemainder()
                : PlanIds.ofCluster(context.clusterSettings()))
        .build();
  }

  public Done unreserve(Actor actor, UnreserveRequest request) throws InterruptedException {
    var zone = Arguments.zone(request.getName());
    return context.change(
        actor,
        now ->
            SettingsChanges.remove(
                now.get(Kind.RESERVED_ZONE, zone)
                    .orElseThrow(() -> Arguments.notFound("zone " + zone + " is not reserved"))));
  }

  /// Each kind of setting is added after the kinds to which it refers.
  private Draft draft(Actor actor, ApplySettingsRequest request) {
    for (var list : request.getPruneList()) {
      if (Declarations.getDescriptor().findFieldByName(list) == null) {
        throw Arguments.invalid(
            "cannot prune '"
                + Arguments.printable(list)
                + "'; name a list of the settings, such as grants");
      }
    }
    if (hasUnknownFields(request.getSettings())) {
      throw Arguments.invalid(
          "the settings use features that this node does not support; upgrade the node");
    }
    if (request.getComment().length() > ChangesetParser.COMMENT_LENGTH_MAX) {
      throw Arguments.invalid(
          "the comment is longer than " + ChangesetParser.COMMENT_LENGTH_MAX + " characters");
    }
    var _ = Arguments.guards(request.getOverrideList());
    boolean namesZones =
        request.getSettings().getManagesCount() > 0
            || request.getSettings().getZonesCount() + request.getZoneFilesCount() > 0
            || request.getPruneList().contains("zones");
    var zones = namesZones ? zones() : Map.<String, ZoneInfo>of();
    var draft = new Draft(context, actor, request);
    var access = new AccessDeclarations(draft);
    new KeyDeclarations(draft).add();
    access.add();
    new ClusterDeclarations(draft, groups).add();
    var uses = new SteeringUsesHandler(context, groups);
    new SteeringDeclarations(draft, uses).add();
    new ZoneDeclarations(draft, new ClusterExport(draft.before, zones)).add();
    access.checkResult();
    new ScopeCheck(draft, zones.keySet(), uses).run();
    if (request.getWantsPlanned() && request.getDryRun()) {
      draft.differences().stream()
          .filter(each -> !each.isRemoval() && ImportAssumptions.KINDS.contains(each.kind()))
          .forEach(each -> draft.reply.addPlanned(each.after()));
    } else if (draft.reply.getErrorsCount() == 0) {
      draft.runChecks();
    }
    DraftPreview.add(draft);
    return draft;
  }

  private static boolean hasUnknownFields(Object value) {
    return switch (value) {
      case Message message ->
          message.getUnknownFields().getSerializedSize() > 0
              || message.getAllFields().values().stream()
                  .anyMatch(DeclarationHandler::hasUnknownFields);
      case List<?> list -> list.stream().anyMatch(DeclarationHandler::hasUnknownFields);
      default -> false;
    };
  }
}
