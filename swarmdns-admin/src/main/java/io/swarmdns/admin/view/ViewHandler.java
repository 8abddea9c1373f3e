package io.swarmdns.admin.view;

import io.grpc.Status;
import io.swarmdns.admin.finding.change.ViewWarnings;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.settings.Settings;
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
import io.swarmdns.proto.ViewMatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Lists, changes and deletes views. Blocks.
public record ViewHandler(AdminContext context) {
  public ListViewsReply list() {
    var report = new ViewReport(context);
    var reply = ListViewsReply.newBuilder();
    var shadowed = report.shadowed();
    for (var view : report.views()) {
      var info = report.info(view);
      Optional.ofNullable(shadowed.get(view.getName()))
          .ifPresent(warning -> info.addDiagnostics(FindingCode.ACCESS.of(warning)));
      reply.addViews(info);
    }
    return reply.build();
  }

  public ViewInfo put(Actor actor, PutViewRequest request) throws InterruptedException {

    var view = ViewValidator.validate(request.getView());
    var before = context.clusterSettings();
    var ofViews = new ViewWarnings(context);
    var earlier = ofViews.ofSettings();
    context.changeIfNeeded(actor, now -> putChange(now, view, request));

    var stored = context.clusterSettings().get(Kind.VIEW, view.getName()).map(Setting::getView);
    var report = new ViewReport(context);
    // The change may also have shadowed later views.
    var info =
        report
            .info(stored.orElse(view))
            .addAllDiagnostics(FindingCode.ACCESS.ofEach(report.shadowed().values()))
            .addAllDiagnostics(ofViews.ofSettingsSince(earlier));
    var permissions = new ViewUses(context, before, view.getName()).permissions();
    if (before.get(Kind.VIEW, view.getName()).isEmpty() && !permissions.isEmpty()) {
      info.addDiagnostics(
          FindingCode.ACCESS.of(
              "these existing permissions name view %s and now take effect: %s; remove any that were meant for a former view of this name"
                  .formatted(view.getName(), ViewUses.text(permissions))));
    }
    return info.build();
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
    // Below feature level 11, only this precondition detects the concurrent deletion of a key.
    var keys =
        view.getClientsList().stream()
            .map(ViewMatch::getKey)
            .filter(key -> !key.isEmpty())
            .distinct()
            .map(key -> Arguments.tsigKey(now, key))
            .toList();
    return store(now, ViewOrder.insert(others, index, placed))
        .map(change -> change.addAllExpected(keys));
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
    return context.changeIfNeeded(
        actor,
        now -> {
          if (!now.views().equals(request.getExpectedList())) {
            throw GrpcError.of(
                Status.ABORTED, "the views were changed by another request; try again");
          }
          return store(now, views)
              .map(change -> change.clearExpected().addAllExpected(now.all(Kind.VIEW)));
        });
  }

  private static Optional<SettingsChange.Builder> store(Settings now, List<View> all) {
    ViewValidator.checkLimits(all);

    var change = SettingsChange.newBuilder();
    for (var each : all) {
      var setting = SettingsChanges.setting(Kind.VIEW, each.getName()).setView(each);
      if (!now.get(Kind.VIEW, each.getName()).equals(Optional.of(setting.build()))) {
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
          "cannot delete the view: " + reason.formatted(ViewUses.text(uses)));
    }
  }
}
