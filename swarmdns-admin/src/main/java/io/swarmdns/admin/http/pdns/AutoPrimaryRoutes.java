package io.swarmdns.admin.http.pdns;

import static io.swarmdns.admin.http.Route.RequiredScope.ALL;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.AutoPrimary;
import io.swarmdns.proto.AutoPrimaryChange;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import java.io.IOException;
import java.util.List;

/// Routes for autoprimaries. An autoprimary is a primary server that can create a secondary zone in
/// this cluster by sending a NOTIFY for an unknown zone.
final class AutoPrimaryRoutes {

  private AutoPrimaryRoutes() {}

  static List<Route> routes() {
    return List.of(
        Route.of(
                "GET autoprimaries",
                ALL,
                "Lists the autoprimaries: primary servers that may create secondary zones by NOTIFY",
                AutoPrimaryRoutes::list)
            .catchingUp(),
        Route.of("POST autoprimaries 201", ALL, "Adds an autoprimary", AutoPrimaryRoutes::add),
        Route.of(
            "DELETE autoprimaries/{ip}/{nameserver} 204",
            ALL,
            "Removes an autoprimary, but keeps its zones",
            AutoPrimaryRoutes::remove));
  }

  private static void list(ApiCall call) throws IOException {
    call.reply(
        call.settings().all(SettingKey.Kind.AUTO_PRIMARY).stream()
            .map(Setting::getAutoPrimary)
            .map(each ->
                Json.object(
                    "account", each.getAccount(),
                    "ip", ZoneJson.address(each.getAddress()),
                    "nameserver", each.getNameServer().replaceFirst("\\.$", "")))
            .toList());
  }

  private static void add(ApiCall call) throws IOException, InterruptedException {
    var fields = call.readJson();
    if (fields.text("ip").isEmpty() || fields.text("nameserver").isEmpty()) {
      throw ApiException.invalid("ip and nameserver fields must be filled");
    }
    var primary =
        AutoPrimary.newBuilder()
            .setAddress(fields.text("ip"))
            .setNameServer(fields.text("nameserver"))
            .setAccount(fields.text("account", ""));
    call.admin().changeAutoPrimary(AutoPrimaryChange.newBuilder().setPrimary(primary).build());
    call.replyEmpty();
  }

  private static void remove(ApiCall call) throws IOException {
    var primary =
        AutoPrimary.newBuilder()
            .setAddress(call.pathParameter("ip"))
            .setNameServer(call.pathParameter("nameserver"));
    call.admin()
        .changeAutoPrimary(
            AutoPrimaryChange.newBuilder().setPrimary(primary).setRemove(true).build());
    call.replyEmpty();
  }
}
