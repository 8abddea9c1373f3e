package io.swarmdns.authority.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.proto.OfferedCatalog;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.View;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NotifyInViewsTest {
  private static final ZoneId PUBLIC = ZoneId.parse("example.org.");
  private static final ZoneId PRIVATE = ZoneId.parse("corp.example.org.");
  private static final ZoneId OFFICE = ZoneId.parse("example.org..office");
  private static final ZoneId CATALOG = ZoneId.parse("catalog.example.");

  private final List<Setting> settings =
      new ArrayList<>(
          List.of(
              ZonePrivacy.setting(PRIVATE),
              setting(Kind.VIEW, "office").setView(View.newBuilder().setName("office")).build(),
              setting(Kind.OFFERED_CATALOG, CATALOG)
                  .setOfferedCatalog(OfferedCatalog.newBuilder().setIncludePrivate(true))
                  .build()));

  private static Setting.Builder setting(Kind kind, Object name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name.toString()));
  }

  /// Returns the zones of which a server is notified, each with its key.
  private List<String> notified(Secondary secondary) {
    settings.add(setting(Kind.SECONDARY, "192.0.2.1:53").setSecondary(secondary).build());
    var set = NotifySet.of(Settings.of(settings));
    return Stream.of(PUBLIC, PRIVATE, OFFICE, CATALOG)
        .flatMap(zone ->
            set.of(zone).stream()
                .map(server ->
                    zone + server.options().keyFor(zone).map(key -> " " + key).orElse("")))
        .toList();
  }

  @Test
  void aServerForAllZonesLearnsOnlyOfThePublicZonesOfTheDefaultView() {
    assertEquals(List.of("example.org."), notified(Secondary.getDefaultInstance()));
    assertEquals(
        List.of("example.org."), notified(Secondary.newBuilder().addZones("org.").build()));
    assertEquals(
        List.of("example.org.", "corp.example.org.", "catalog.example."),
        notified(Secondary.newBuilder().setIncludePrivate(true).build()));
  }

  @Test
  void appendingAPrivateZoneOrAViewKeepsTheOtherZonesAndTheirKey() {
    var all = NotifyOptions.of(Secondary.newBuilder().setKey("public.").build());
    var named = all.append(List.of(PRIVATE), Optional.of(DomainName.parse("corp")));
    assertEquals(List.of("example.org. public.", "corp.example.org. corp."), notified(named));
    var withView =
        NotifyOptions.of(named)
            .append(List.of(ZoneId.parse("..office")), Optional.of(DomainName.parse("office")));
    assertEquals(
        List.of("example.org. public.", "corp.example.org. corp.", "example.org..office office."),
        notified(withView));
  }

  @Test
  void nameServersAreLookedUpInTheViewAndOnlyPrivateZonesSeePrivateData() {
    for (var zone : List.of(PUBLIC, PRIVATE, OFFICE)) {
      settings.add(
          setting(Kind.PLACED_ZONE, zone)
              .setPlacedZone(PlacedZone.newBuilder().setGroup(1))
              .build());
    }
    var records = new LocalRRsetLookup(() -> Settings.of(settings), List::of);
    var server = DomainName.parse("ns.corp.example.org.");
    assertEquals(Optional.of(PUBLIC), records.enclosingZone(server, PUBLIC));
    assertEquals(Optional.of(PRIVATE), records.enclosingZone(server, PRIVATE));
    assertEquals(Optional.of(OFFICE), records.enclosingZone(server, OFFICE));
  }
}
