package io.swarmdns.cluster.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks random pairs of settings against the real view selection and ACL.
@Tag("slow")
class RevocationPropertiesTest {
  private static final int SEEDS = Integer.getInteger("revocations.seeds", 200);
  private static final List<String> NETWORKS =
      List.of(
          "0.0.0.0/0",
          "10.0.0.0/8",
          "10.0.0.0/9",
          "10.128.0.0/9",
          "10.1.0.0/16",
          "::/0",
          "2001:db8::/32");
  private static final List<InetAddress> ADDRESSES =
      Stream.of("192.0.2.1", "10.0.0.1", "10.128.0.1", "10.1.0.1", "::1", "2001:db8::1")
          .map(InetAddress::ofLiteral)
          .toList();
  private static final List<String> KEYS = List.of("k.", "l.");
  private static final List<String> ZONES = List.of("z.", "z..a", "z..b", "z..c");
  private static final List<Grant.Verb> VERBS =
      List.of(Grant.Verb.QUERY, Grant.Verb.TRANSFER, Grant.Verb.UPDATE, Grant.Verb.NOTIFY);

  private final Random random = new Random(0);

  @Test
  void aRequestIsAllowedOnlyIfBothStatesAllowIt() {
    for (int seed = 0; seed < SEEDS; seed++) {
      random.setSeed(seed);
      var restored = Settings.of(settings());
      var later = SettingsChange.newBuilder().addAllSet(some(settings()));
      some(List.copyOf(restored.all())).forEach(setting -> later.addRemove(setting.getKey()));
      var newest = restored.with(later.build());
      var revocations = new LaterRevocations(restored, newest);
      var kept = revocations.applied();

      var excess = access(kept);
      assertTrue(
          !revocations.list().isEmpty() || excess.equals(access(restored)),
          "unlisted revocation, seed " + seed);
      var both = access(restored);
      both.retainAll(access(newest));
      excess.removeAll(both);
      assertEquals(Set.of(), excess, "seed " + seed);

      var unmoved = selections(restored);
      unmoved.retainAll(selections(newest));
      assertTrue(selections(kept).containsAll(unmoved), "a client lost its view, seed " + seed);
      assertEquals(List.of(), new LaterRevocations(restored, restored).list(), "seed " + seed);
    }
  }

  private record Selection(Requester client, InetAddress local, String view) {}

  private static List<Requester> clients() {
    var clients = new ArrayList<Requester>();
    for (var address : ADDRESSES) {
      clients.add(new Requester(address, Optional.empty()));
      KEYS.forEach(key -> clients.add(new Requester(address, Optional.of(DomainName.parse(key)))));
    }
    return clients;
  }

  private static Set<Selection> selections(Settings settings) {
    var all = new HashSet<Selection>();
    for (var client : clients()) {
      ADDRESSES.forEach(local ->
          all.add(
              new Selection(
                  client,
                  local,
                  ViewSettings.views(settings).match(client.address(), local, client.key()))));
    }
    return all;
  }

  private static Set<List<?>> access(Settings settings) {
    var all = new HashSet<List<?>>();
    var acl = new Acl(settings, zone -> !zone.isInDefaultView(), _ -> List.of());
    var selections = selections(settings);
    for (var zone : ZONES.stream().map(ZoneId::parse).toList()) {
      selections.stream()
          .filter(it ->
              Objects.requireNonNull(ViewSettings.views(settings).named(it.view)).serves(zone))
          .forEach(it -> all.add(List.of(it.client, it.local, zone)));
      for (var client : clients()) {
        VERBS.stream()
            .filter(verb -> acl.decide(verb, zone, client).allowed())
            .forEach(verb -> all.add(List.of(client, verb, zone)));
      }
    }
    return all;
  }

  private List<Setting> settings() {
    var all = new ArrayList<Setting>();
    for (var name : List.of("a", "b", "c")) {
      var view =
          View.newBuilder()
              .setName(name)
              .setPosition(1 + random.nextInt(1 << 20))
              .setNoInherit(random.nextInt(3) == 0);
      for (int i = random.nextInt(4); i > 0; i--) {
        view.addClients(match().setKey(random.nextInt(3) == 0 ? one(KEYS) : ""));
      }
      for (int i = random.nextInt(5) - 2; i > 0; i--) {
        view.addLocalAddresses(match());
      }
      view.addAllReferences(some(List.of(one(ZONES))));
      if (random.nextInt(4) > 0) {
        all.add(Setting.newBuilder().setKey(Settings.key(Kind.VIEW, name)).setView(view).build());
      }
    }
    for (int number = random.nextInt(8); number > 0; number--) {
      var grant =
          Grant.newBuilder()
              .addVerbs(one(VERBS))
              .addAllZones(some(ZONES))
              .addAllKeys(some(KEYS))
              .addAllNetworks(some(NETWORKS))
              .setException(random.nextInt(4) == 0);
      all.add(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.GRANT, "" + number))
              .setGrant(grant)
              .build());
    }
    for (var zone : some(ZONES)) {
      var metadata =
          new HashMap<>(
              Map.of(
                  MetadataEntries.TRANSFER_KEYS,
                  some(KEYS),
                  MetadataEntries.TRANSFER_NETWORKS,
                  some(NETWORKS),
                  MetadataEntries.UPDATE_KEYS,
                  some(KEYS),
                  MetadataEntries.UPDATE_NETWORKS,
                  some(some(NETWORKS))));
      metadata.values().removeIf(List::isEmpty);
      all.add(MetadataEntries.setting(ZoneId.parse(zone), metadata));
    }
    return all;
  }

  private ViewMatch.Builder match() {
    return ViewMatch.newBuilder()
        .setNetwork(random.nextInt(5) == 0 ? "" : one(NETWORKS))
        .setNegated(random.nextInt(4) == 0);
  }

  private <T> T one(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private <T> List<T> some(List<T> values) {
    return values.stream().filter(_ -> random.nextInt(5) < 2).toList();
  }
}
