package io.swarmdns.admin.view;

import io.grpc.Status;
import io.swarmdns.admin.finding.setting.CheckedChange;
import io.swarmdns.admin.finding.setting.ViewChecks;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewText;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.DeleteViewRequest;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ListViewsReply;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.PutViewsRequest;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewInfo;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Lists, changes and deletes views. Blocks.
public record ViewHandler(AdminContext context) {
  public ListViewsReply list() {
    var settings = context.clusterSettings();
    var checks = new ViewChecks(settings, zone -> context.locator().groupOf(zone).isPresent());
    var shadowed = checks.shadowed();
    var zoneCounts = zoneCounts();
    var reply = ListViewsReply.newBuilder();
    for (var view : settings.views()) {
      var info = info(view, zoneCounts).addAllDiagnostics(checks.of(view));
      Optional.ofNullable(shadowed.get(view.getName())).ifPresent(info::addDiagnostics);
      reply.addViews(info);
    }
    return reply.build();
  }

  private Map<String, Long> zoneCounts() {
    return context
        .locator()
        .names()
        .distinct()
        .filter(ZoneVisibility.ofCaller(context))
        .collect(Collectors.groupingBy(ZoneId::view, Collectors.counting()));
  }

  private ViewInfo.Builder info(View view, Map<String, Long> zoneCounts) {
    var visibility = ZoneVisibility.ofCaller(context);
    var references =
        view.getReferencesList().stream()
            .filter(zone -> visibility.test(ZoneId.parse(zone)))
            .toList();
    return ViewInfo.newBuilder()
        .setView(view.toBuilder().clearReferences().addAllReferences(references))
        .setZones(zoneCounts.getOrDefault(view.getName(), 0L).intValue());
  }

  public ViewInfo put(Actor actor, PutViewRequest request) throws InterruptedException {
    var view = ViewValidator.validate(request.getView());
    var findings = new CheckedChange(context, actor).commit(now -> putChange(now, view, request));
    var stored = context.clusterSettings().get(Kind.VIEW, view.getName()).map(Setting::getView);
    return info(stored.orElse(view), zoneCounts()).addAllDiagnostics(findings).build();
  }

  private static Optional<SettingsChange.Builder> putChange(
      Settings now, View view, PutViewRequest request) {
    var old = now.get(Kind.VIEW, view.getName()).map(Setting::getView);
    if (request.getMustBeNew() && old.isPresent()) {
      throw Arguments.alreadyExists(
          "view " + view.getName() + " already exists; change it with swarmctl view set");
    }
    var placed = view.toBuilder().setPosition(old.map(View::getPosition).orElse(0)).build();
    if (request.hasExpected()) {
      // The second comparison accepts a retry of this request.
      var current = existing(now, view.getName()).getView();
      if (!current.equals(request.getExpected()) && !current.equals(placed)) {
        throw Arguments.failedPrecondition(
            "view " + view.getName() + " was changed by another request; try again");
      }
    }
    var others = new ArrayList<>(now.views());
    int index = old.map(others::indexOf).orElse(others.size());
    old.ifPresent(others::remove);
    index =
        switch (request.getPlaceCase()) {
          case BEFORE -> indexOf(now, others, request.getBefore());
          case AFTER -> indexOf(now, others, request.getAfter()) + 1;
          case PLACE_NOT_SET -> index;
        };
    return store(now, ViewOrder.insert(others, index, placed));
  }

  /// Creates, changes and reorders several views in one step.
  public Done putAll(Actor actor, PutViewsRequest request) throws InterruptedException {
    var views =
        request.getViewsList().stream()
            .map(view ->
                ViewValidator.validate(view).toBuilder().setPosition(view.getPosition()).build())
            .toList();
    var names = views.stream().map(View::getName).collect(Collectors.toSet());
    if (names.size() < views.size()
        || !request.getExpectedList().stream().map(View::getName).allMatch(names::contains)) {
      throw Arguments.invalid("the request must list every view exactly once");
    }
    var findings =
        new CheckedChange(context, actor)
            .commit(now -> {
              if (!now.views().equals(request.getExpectedList())) {
                throw GrpcError.of(
                    Status.ABORTED, "the views were changed by another request; try again");
              }
              return store(now, views)
                  .map(change -> change.clearExpected().addAllExpected(now.all(Kind.VIEW)));
            });
    return Done.newBuilder().addAllDiagnostics(findings).build();
  }

  /// Returns the change that stores validated views with their positions; empty if none differs.
  public static Optional<SettingsChange.Builder> store(Settings now, List<View> all) {
    ViewValidator.checkLimits(all);

    var change = SettingsChange.newBuilder();
    for (var each : all) {
      var setting = SettingsChanges.setting(Kind.VIEW, each.getName()).setView(each);
      var old =
          now.get(Kind.VIEW, each.getName())
              .map(Setting::getView)
              .orElse(View.getDefaultInstance());
      // A view can keep a key whose deletion was forced.
      each.getClientsList().stream()
          .filter(match -> !match.getKey().isEmpty() && !old.getClientsList().contains(match))
          .forEach(match -> Arguments.tsigKey(now, match.getKey()));
      if (!old.equals(each)) {
        change.mergeFrom(SettingsChanges.put(now, setting).build());
      }
    }
    return Optional.of(change).filter(_ -> change.getSetCount() > 0);
  }

  private static int indexOf(Settings now, List<View> others, String name) {
    int index = others.indexOf(existing(now, name).getView());
    if (index < 0) {
      throw Arguments.invalid("view " + name + " cannot be placed before or after itself");
    }
    return index;
  }

  private static Setting existing(Settings now, String name) {
    return Arguments.existing(now, Kind.VIEW, name, "view", "view list");
  }

  public Done delete(Actor actor, DeleteViewRequest request) throws InterruptedException {

    return context.change(
        actor,
        now -> {
          var setting = existing(now, request.getName());
          requireEmpty(now, request.getName());
          var uses = new ViewUses(context, now, request.getName());
          if (!request.getForce()) {
            requireNone(
                uses.permissions(),
                "it is still named by %s, which would also apply to a later view of this name;"
                    + " remove them first, or use --force");
          }
          return SettingsChanges.remove(setting).setRemovesOnlyUnused(!request.getForce());
        });
  }

  /// Rejects the deletion of a view that has zones.
  public void requireEmpty(Settings now, String name) {
    var uses = new ViewUses(context, now, name);
    requireNone(uses.zones(), "it holds %s; delete these zones first");
    requireNone(
        uses.referringViews(),
        "other views refer to its zones: %s; first run swarmctl view set --remove-reference");
  }

  private static void requireNone(List<?> uses, String reason) {
    if (!uses.isEmpty()) {
      throw Arguments.failedPrecondition(
          "cannot delete the view: " + reason.formatted(ViewText.ofUses(uses)));
    }
  }
}
