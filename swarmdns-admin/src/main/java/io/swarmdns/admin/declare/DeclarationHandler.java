package io.swarmdns.admin.declare;

import com.google.protobuf.Message;
import io.grpc.BindableService;
import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.steer.SteeringUsesHandler;
import io.swarmdns.admin.view.ViewHandler;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.ViewWarnings;
import io.swarmdns.admin.zone.ZoneListHandler;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.gossip.channel.GrpcError;
import io.swarmdns.proto.ApplySettingsReply;
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.ExportSettingsReply;
import io.swarmdns.proto.ExportSettingsRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneInfo;
import java.io.IOException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
    // An older node would omit the comments and the PTR settings of its zones.
    context.requireLevel(FeatureLevel.ONE_LIFE_CYCLE);
    var now = context.clusterSettings();
    var reply = new ClusterExport(now, zones()).reply();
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
    var draft = draft(actor, request);
    var reply = draft.reply;
    var clusterState = clusterState(draft.before);
    reply.setState(clusterState + planState(draft));
    if (reply.getErrorsCount() > 0) {
      return reply.build();
    }
    if (!request.getExpectedState().isEmpty()
        && !List.of(reply.getState(), clusterState).contains(request.getExpectedState())) {
      throw GrpcError.of(
          Status.ABORTED,
          "the cluster's settings have changed since the preview; repeat the command and review the new preview");
    }

    var execution = new DraftExecution(draft);
    if (request.getDryRun()) {
      return reply.build();
    }
    try (var admin = AdminChannel.ofCurrentCaller(service, context.workers())) {
      execution.run(admin.stub());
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
      new ViewHandler(context)
          .list()
          .getViewsList()
          .forEach(view -> reply.addAllResultWarnings(view.getWarningsList()));
      reply.addAllResultWarnings(new ViewWarnings(context).ofSettingsSince(List.of()));
    }
    return reply.setState(clusterState(context.clusterSettings())).build();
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
    if (request.getZoneFilesCount() > 0
        || request.getSettings().getZonesList().stream().anyMatch(DeclaredZone::hasPtr)) {
      context.requireLevel(FeatureLevel.ONE_LIFE_CYCLE);
    }
    boolean namesZones =
        request.getSettings().getZonesCount() + request.getZoneFilesCount() > 0
            || request.getPruneList().contains("zones");
    var zones = namesZones ? zones() : Map.<String, ZoneInfo>of();
    var draft = new Draft(context, actor, request);
    var access = new AccessDeclarations(draft);
    new KeyDeclarations(draft).add();
    access.add();
    new ClusterDeclarations(draft, groups).add();
    new SteeringDeclarations(draft, new SteeringUsesHandler(context, groups)).add();
    new ZoneDeclarations(draft, new ClusterExport(draft.before, zones)).add();
    access.checkResult();
    addPreview(draft);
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

  private static void addPreview(Draft draft) {
    var ofCalls = List.copyOf(draft.reply.getChangesList());
    draft.reply.clearChanges();
    var differences = draft.differences();
    var widening = new AccessWidening(differences);
    for (var difference : differences) {
      var change = difference.preview().setWidensAccess(widening.test(difference));
      if (difference.after().hasView()
          && difference.after().getView().getPosition()
              != difference.before().getView().getPosition()) {
        change.setNote(
            "the order of the views becomes "
                + String.join(", ", AccessDeclarations.names(draft.now().views())));
      }
      if (!change.getBefore().equals(change.getAfter()) || !change.getNote().isEmpty()) {
        draft.reply.addChanges(change);
      }
    }
    draft.reply.addAllChanges(ofCalls);
  }

  /// Identifies the settings that imports do not affect.
  private static String clusterState(Settings now) {
    return digest(
        ClusterExport.exported(now)
            .filter(setting -> ClusterExport.owningZone(setting.getKey()).isEmpty())
            .flatMap(DeclarationHandler::state));
  }

  /// Identifies the other settings, and the plan. A preview without the secrets has the same
  /// result.
  private static String planState(Draft draft) {
    var ofZones =
        ClusterExport.exported(draft.before)
            .filter(setting -> !ClusterExport.owningZone(setting.getKey()).isEmpty())
            .flatMap(DeclarationHandler::state);
    var changes =
        draft.reply.getChangesList().stream()
            .filter(change -> !change.getBefore().equals(change.getAfter()))
            .flatMap(change -> Stream.<Message>of(change.getBefore(), change.getAfter()));
    return digest(
        Stream.of(
                ofZones,
                changes,
                draft.now().views().stream(),
                draft.request.getZoneFilesList().stream())
            .flatMap(part -> part));
  }

  /// The creation time stands for a TSIG secret, which a digest could help to guess.
  private static Stream<Message> state(Setting setting) {
    return Stream.of(
        ClusterExport.of(setting),
        setting.getView(),
        setting.getTsigKey().toBuilder().clearSecret().clearShownMillis().build());
  }

  private static String digest(Stream<Message> parts) {
    var digest = ObjectName.sha256();
    parts.forEach(part -> digest.update(part.toByteArray()));
    return HexFormat.of().formatHex(digest.digest(), 0, Long.BYTES);
  }
}
