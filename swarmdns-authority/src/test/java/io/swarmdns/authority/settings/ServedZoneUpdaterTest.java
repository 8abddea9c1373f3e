package io.swarmdns.authority.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.proto.Grant;
import io.swarmdns.proto.PrivateZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.view.Views;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ServedZoneUpdaterTest {
  private static final ZoneId ZONE = ZoneId.parse("corp.test..office");

  private final ServedZones served =
      new ServedZones(new ZoneStore(new NameHash(106), ZoneValidator.NONE));

  private static Setting view(String name, int position, String network) {
    var match = ViewMatch.newBuilder().setNetwork(network);
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.VIEW, name))
        .setView(View.newBuilder().setName(name).setPosition(position).addClients(match))
        .build();
  }

  private static Setting grant(int number, Grant.Verb verb, String network, boolean isException) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.GRANT, Integer.toString(number)))
        .setGrant(Grant.newBuilder().addVerbs(verb).addNetworks(network).setException(isException))
        .build();
  }

  private static String viewOf(Views views, String client) {
    return views.match(InetAddress.ofLiteral(client), Views.UNKNOWN_ADDRESS, Optional.empty());
  }

  @Test
  void viewsGrantsAndPrivacyFollowTheSettings() {
    var mark =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PRIVATE_ZONE, ZONE.toString()))
            .setPrivateZone(PrivateZone.getDefaultInstance());
    var settings =
        Settings.of(
            List.of(
                view("all", 2, ""),
                view("office", 1, "10.0.0.0/8"),
                grant(1, Grant.Verb.QUERY, "10.0.0.0/8", false),
                mark.build()));
    var updater = new ServedZoneUpdater(served);

    updater.onSettingsChanged(settings, settings.byKey().keySet());
    assertEquals("office", viewOf(served.views(), "10.0.0.1"));
    assertEquals("all", viewOf(served.views(), "192.0.2.1"));
    assertFalse(served.queryGrants().isEmpty());
    assertTrue(served.isPrivate(ZONE));

    updater.onSettingsChanged(Settings.EMPTY, settings.byKey().keySet());
    assertTrue(served.views().isEmpty());
    assertTrue(served.queryGrants().isEmpty());
    assertFalse(served.isPrivate(ZONE));
  }

  private static int queryGrants(Setting... grants) {
    return ViewSettings.queryGrants(Settings.of(List.of(grants))).size();
  }

  @Test
  void otherVerbsAndInvalidRulesGiveNoAccess() {
    var valid = grant(1, Grant.Verb.QUERY, "10.0.0.0/8", false);
    assertEquals(1, queryGrants(valid, grant(2, Grant.Verb.TRANSFER, "0.0.0.0/0", false)));
    assertEquals(1, queryGrants(valid, grant(2, Grant.Verb.QUERY, "invalid", false)));
    assertEquals(0, queryGrants(valid, grant(2, Grant.Verb.QUERY, "invalid", true)));
  }

  @Test
  void theClientsOfAnInvalidViewDoNotReachALaterView() {
    var settings = Settings.of(List.of(view("guests", 1, "invalid"), view("office", 2, "")));
    assertEquals("", viewOf(ViewSettings.views(settings), "192.0.2.1"));
  }
}
