package io.swarmdns.admin.http.pdns;

import io.swarmdns.proto.AutoPrimary;
import io.swarmdns.proto.AutoPrimaryChange;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.admin.http.Call;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.http.Route.Reach;
import java.io.IOException;
import java.util.List;

/// Servers whose NOTIFY makes a zone come from them.
final class AutoPrimaryRoutes {

  private AutoPrimaryRoutes() {}

  static List<Route> routes() {
    return List.of(
        Route.of(
            "GET autoprimaries",
            Reach.EVERYTHING,
            "Servers whose NOTIFY makes zones",
            AutoPrimaryRoutes::list),
        Route.of("POST autoprimaries 201", Reach.EVERYTHING, "Adds one", AutoPrimaryRoutes::add),
        Route.of(
            "DELETE autoprimaries/{ip}/{nameserver} 204",
            Reach.EVERYTHING,
            "Removes one; its zones stay",
            AutoPrimaryRoutes::remove));
  }

  private static void list(Call call) throws IOException {
    call.swarm().everywhere().catchUp();
    call.reply(
        call.settings().all(SettingKey.Kind.AUTO_PRIMARY).stream()
            .map(Setting::getAutoPrimary)
            .map(each ->
                Json.object(
                    "account",
                    each.getAccount(),
                    "ip",
                    ZoneJson.address(each.getAddress()),
                    "nameserver",
                    each.getNameServer().replaceFirst("\\.$", "")))
            .toList());
  }

  private static void add(Call call) throws IOException, InterruptedException {
    var fields = call.fields();
    var primary =
        AutoPrimary.newBuilder()
            .setAddress(fields.text("ip"))
            .setNameServer(fields.text("nameserver"))
            .setAccount(fields.text("account", ""));
    call.admin().changeAutoPrimary(AutoPrimaryChange.newBuilder().setPrimary(primary).build());
    call.done();
  }

  private static void remove(Call call) throws IOException {
    var primary =
        AutoPrimary.newBuilder().setAddress(call.part("ip")).setNameServer(call.part("nameserver"));
    call.admin()
        .changeAutoPrimary(
            AutoPrimaryChange.newBuilder().setPrimary(primary).setRemove(true).build());
    call.done();
  }
}
