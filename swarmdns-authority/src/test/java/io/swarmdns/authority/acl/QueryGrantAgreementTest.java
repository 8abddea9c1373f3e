package io.swarmdns.authority.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.ServedZoneUpdater;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneFinder;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The query engine compiles the query grants separately, and must decide as [Acl] does.
class QueryGrantAgreementTest {
  private static final List<String> ZONES =
      Stream.of(".", "org.", "a.org.", "b.a.org.", "net.")
          .flatMap(origin -> Stream.of(origin, origin + ".office"))
          .toList();
  private static final List<String> KEYS = List.of("one.", "two.");
  private static final List<String> NETWORKS =
      List.of("0.0.0.0/0", "10.0.0.0/8", "10.1.0.0/16", "10.1.1.1/32", "::/0", "2001:db8::/32");
  private static final List<String> CLIENTS =
      List.of("10.1.1.1", "10.1.1.2", "10.2.0.1", "192.0.2.1", "2001:db8::1", "2001:db9::1");
  private static final InetAddress OFFICE_LISTENER = InetAddress.ofLiteral("192.0.2.53");
  private static final InetAddress PUBLIC_LISTENER = InetAddress.ofLiteral("192.0.2.54");

  private final long seed = Long.getLong("tests.seed", 1);
  private final Random random = new Random(seed);

  @Test
  void theEngineFindsAZoneExactlyIfTheAclAllowsQueries() {
    int allowedPrivate = 0;
    for (int round = 0; round < 100; round++) {
      var settings = randomSettings();
      var served = new ServedZones(new ZoneStore(new NameHash(5), ZoneValidator.NONE));
      new ServedZoneUpdater(served)
          .onSettingsChanged(
              settings, settings.all().stream().map(Setting::getKey).collect(Collectors.toSet()));
      for (int query = 0; query < 30; query++) {
        var zone = ZoneId.parse(any(ZONES));
        var key = Optional.of(DomainName.parse(any(KEYS))).filter(_ -> random.nextBoolean());
        var requester = new Requester(InetAddress.ofLiteral(any(CLIENTS)), key);
        var local = zone.isInDefaultView() ? PUBLIC_LISTENER : OFFICE_LISTENER;
        boolean isAllowed = new Acl(settings).decide(Verb.QUERY, zone, requester).allowed();
        var found =
            ZoneFinder.closest(served, zone.origin(), RrType.SOA, requester.address(), local, key);
        assertEquals(
            isAllowed,
            found.filter(it -> it.id().equals(zone)).isPresent(),
            () ->
                "seed %d: %s queries %s with %s"
                    .formatted(seed, requester, zone, settings.all(Kind.GRANT)));
        allowedPrivate += isAllowed && settings.isPrivate(zone) ? 1 : 0;
      }
    }
    assertTrue(allowedPrivate > 0, "seed " + seed);
  }

  private Settings randomSettings() {
    var office =
        View.newBuilder()
            .setName("office")
            .addClients(ViewMatch.getDefaultInstance())
            .addLocalAddresses(ViewMatch.newBuilder().setNetwork("192.0.2.53/32"));
    var all = new ArrayList<>(List.of(setting(Kind.VIEW, "office").setView(office).build()));
    for (var zone : ZONES) {
      all.add(
          setting(Kind.PLACED_ZONE, zone)
              .setPlacedZone(PlacedZone.newBuilder().setGroup(1))
              .build());
      if (random.nextInt(5) > 0) {
        all.add(ZonePrivacy.setting(ZoneId.parse(zone)));
      }
    }
    for (int number = random.nextInt(12); number > 0; number--) {
      all.add(setting(Kind.GRANT, "" + number).setGrant(randomGrant()).build());
    }
    return Settings.of(all);
  }

  private Grant.Builder randomGrant() {
    return Grant.newBuilder()
        .addVerbs(random.nextInt(5) == 0 ? Verb.TRANSFER : Verb.QUERY)
        .setException(random.nextInt(5) == 0)
        .setIncludePrivate(random.nextBoolean())
        .addAllZones(some(ZONES))
        .addAllKeys(some(KEYS))
        .addAllNetworks(random.nextInt(30) == 0 ? List.of("invalid") : some(NETWORKS));
  }

  private static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }

  private String any(List<String> values) {
    return values.get(random.nextInt(values.size()));
  }

  private List<String> some(List<String> values) {
    return Stream.generate(() -> any(values)).limit(random.nextInt(3)).distinct().toList();
  }
}
