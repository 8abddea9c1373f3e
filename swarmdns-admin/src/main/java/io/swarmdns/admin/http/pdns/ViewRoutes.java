package io.swarmdns.admin.http.pdns;

import static io.swarmdns.admin.http.Route.RequiredScope.ALL;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.rpc.WorkingMemory;
import io.swarmdns.admin.view.ViewOrder;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.PutViewsRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.View;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The routes of PowerDNS 5 for views and networks. The zone variant `example.org..office` is the
/// zone in the view `office`; in any other view, it is a reference.
final class ViewRoutes {

  /// Clients such as Terraform send many changes at once, which would conflict with each other.
  private static final ReentrantLock CHANGES = new ReentrantLock();

  private static final int ATTEMPTS_MAX = 5;

  private ViewRoutes() {}

  static List<Route> routes() {
    return Stream.of(
            Route.of(
                "GET views", ALL, "Lists the views that have or refer to zones", ViewRoutes::list),
            Route.of(
                "GET views/{view}",
                ALL,
                "Lists a view's own zones and its references",
                ViewRoutes::show),
            Route.of(
                "POST views/{view} 204",
                ALL,
                "Makes a view refer to a zone, and creates the view if necessary",
                ViewRoutes::add),
            Route.of(
                "DELETE views/{view}/{id} 204",
                ALL,
                "Removes a view's reference to a zone",
                ViewRoutes::remove),
            Route.of(
                "GET networks", ALL, "Lists the networks with their views", ViewRoutes::networks),
            Route.of(
                "GET networks/{ip}/{prefixlen}",
                ALL,
                "Returns the view of a network",
                ViewRoutes::showNetwork),
            Route.of(
                "PUT networks/{ip}/{prefixlen} 204",
                ALL,
                "Assigns a network to a view, or removes the network if the view is empty",
                ViewRoutes::assignNetwork))
        .map(Route::catchingUp)
        .toList();
  }

  /// Creates the view of a new zone if it is missing. The view matches no clients yet.
  static void createViewOf(ApiCall call, ZoneId zone) throws InterruptedException {
    if (needsView(call, zone)) {
      change(call, views -> including(zone.view(), views));
      call.edits().awaitSettings();
    }
  }

  /// Returns whether the zone's view must be created, and checks that the client may do so.
  static boolean needsView(ApiCall call, ZoneId zone) {
    boolean isMissing =
        !zone.isInDefaultView() && call.settings().get(Kind.VIEW, zone.view()).isEmpty();
    if (isMissing) {
      call.requireLevel(AdminPolicy.Level.OWNER, "creating the view " + zone.view());
    }
    return isMissing;
  }

  private static void list(ApiCall call) throws IOException {
    var names = new TreeSet<String>();
    allZones(call).filter(zone -> !zone.isInDefaultView()).forEach(zone -> names.add(zone.view()));
    call.settings().views().stream()
        .filter(view -> view.getReferencesCount() > 0)
        .forEach(view -> names.add(view.getName()));
    call.reply(Json.object("views", names));
  }

  private static Stream<ZoneId> allZones(ApiCall call) {
    var awaited =
        call.settings().all(Kind.PRIMARY_SOURCE).stream()
            .map(source -> ZoneId.parse(source.getKey().getName()));
    return Stream.concat(new ZoneLocator(call::settings, call.cluster().store()).names(), awaited);
  }

  private static void show(ApiCall call) throws IOException {
    var name = call.pathParameter("view");
    var zones = new TreeSet<ZoneId>();
    call.settings()
        .get(Kind.VIEW, name)
        .ifPresent(view -> {
          view.getView().getReferencesList().forEach(zone -> zones.add(ZoneId.parse(zone)));
          allZones(call).filter(zone -> zone.view().equals(name)).forEach(zones::add);
        });
    if (zones.isEmpty()) {
      throw new ApiException(404, "Not Found");
    }
    call.reply(Json.object("zones", zones.stream().map(ZoneId::toString).toList()));
  }

  private static void add(ApiCall call) throws IOException, InterruptedException {
    var zone = ApiNames.canonicalZone(call.readJson().text("name"));
    var name = viewName(call.pathParameter("view"));
    var references = zone.view().equals(name) ? List.<String>of() : List.of(zone.toString());
    if (!references.isEmpty()) {
      requireNoOwnZone(call, new ZoneId(zone.origin(), name));
    }
    change(
        call,
        views ->
            withReferences(including(name, views), new ZoneId(zone.origin(), name), references));
    call.replyEmpty();
  }

  /// As in PowerDNS, only the origin in the ID matters, and a missing entry is not an error.
  private static void remove(ApiCall call) throws IOException, InterruptedException {
    var entry =
        new ZoneId(
            ApiNames.zoneOfId(call.pathParameter("id")).origin(),
            viewName(call.pathParameter("view")));
    requireNoOwnZone(call, entry);
    change(call, views -> withReferences(views, entry, List.of()));
    call.replyEmpty();
  }

  private static void requireNoOwnZone(ApiCall call, ZoneId zone) {
    if (new GetZoneAction(call, zone).find().isPresent()) {
      throw ApiException.invalid(
          "view %s serves its own zone %s for as long as that zone exists; delete the zone instead"
              .formatted(zone.view(), zone));
    }
  }

  /// Replaces the references that the entry's view has for the entry's origin.
  private static List<View> withReferences(
      List<View> views, ZoneId entry, List<String> references) {
    return views.stream()
        .map(view -> {
          if (!view.getName().equals(entry.view())) {
            return view;
          }
          var others =
              view.getReferencesList().stream()
                  .filter(zone -> !ZoneId.parse(zone).origin().equals(entry.origin()));
          return view.toBuilder()
              .clearReferences()
              .addAllReferences(Stream.concat(others, references.stream()).sorted().toList())
              .build();
        })
        .toList();
  }

  private static void networks(ApiCall call) throws IOException, InterruptedException {
    var entries =
        table(call).entrySet().stream().map(entry -> json(entry.getKey(), entry.getValue()));
    call.reply(Json.object("networks", entries.toList()));
  }

  private static void showNetwork(ApiCall call) throws IOException, InterruptedException {
    var view = table(call).get(network(call));
    if (view == null) {
      throw new ApiException(404, "Not Found");
    }
    call.reply(json(network(call), view));
  }

  private static Map<Prefix, String> table(ApiCall call) throws InterruptedException {
    call.awaitWorkingMemory(WorkingMemory::ofViews);
    return new NetworkTable(call.settings().views()).entries();
  }

  private static Object json(Prefix network, String view) {
    return Json.object("network", network.toString(), "view", view);
  }

  private static void assignNetwork(ApiCall call) throws IOException, InterruptedException {
    var network = network(call);
    var name = call.readJson().text("view");
    change(
        call,
        views ->
            new NetworkTable(views)
                .assign(network, name, name.isEmpty() ? views : including(viewName(name), views)));
    call.replyEmpty();
  }

  /// As in PowerDNS, the host bits of the address are ignored.
  private static Prefix network(ApiCall call) {
    var ip = call.pathParameter("ip");
    var length = call.pathParameter("prefixlen");
    try {
      return Prefix.around(Prefix.address(ip), Short.toUnsignedInt(Short.parseShort(length)));
    } catch (IllegalArgumentException _) {
      throw ApiException.invalid("Unable to convert '" + ip + "/" + length + "' to a netmask");
    }
  }

  private static String viewName(String text) {
    if (text.isEmpty()) {
      throw ApiException.invalid("the view name is empty");
    }
    try {
      return new ZoneId(DomainName.ROOT, text).view();
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid(String.valueOf(e.getMessage()));
    }
  }

  /// Appends a view with this name, unless there is one.
  private static List<View> including(String name, List<View> views) {
    if (views.stream().anyMatch(view -> view.getName().equals(name))) {
      return views;
    }
    return ViewOrder.insert(views, views.size(), View.newBuilder().setName(name).build());
  }

  /// Commits the changed views in one step, so that no client is in the wrong view for a moment.
  private static void change(ApiCall call, UnaryOperator<List<View>> update)
      throws InterruptedException {
    call.requireLevel(AdminPolicy.Level.OWNER, "changing views and networks");
    CHANGES.lockInterruptibly();
    try {
      for (int attempt = 1; ; attempt++) {
        var views = call.settings().views();
        try {
          call.admin()
              .putViews(
                  PutViewsRequest.newBuilder()
                      .addAllExpected(views)
                      .addAllViews(update.apply(views))
                      .build());
          return;
        } catch (StatusRuntimeException e) {
          if (e.getStatus().getCode() != Status.Code.ABORTED || attempt == ATTEMPTS_MAX) {
            throw e;
          }
        }
      }
    } finally {
      CHANGES.unlock();
    }
  }
}
