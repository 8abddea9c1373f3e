package io.swarmdns.ctl.migrate.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Checks that the planned grants never allow more than the old server's ACLs did.
class GrantPlanTest {
  private static final int ROUNDS = 500;
  private static final List<String> ZONES =
      List.of("x.", "a.x.", "b.a.x.", "c.b.a.x.", "d.x.", "y.", "x.y.");
  private static final List<String> ADDRESSES =
      List.of("10.0.0.0", "10.0.0.1", "10.0.0.2", "10.0.0.3");

  /// TSIG key names; the empty string stands for an unsigned request.
  private static final List<String> KEYS = List.of("", "k.", "l.");

  private final Random random = new Random(11);

  private AddressSet addresses() {
    return switch (random.nextInt(4)) {
      case 0 -> AddressSet.NONE;
      case 1 -> AddressSet.ALL;
      default ->
          ADDRESSES.stream()
              .filter(_ -> random.nextBoolean())
              .map(AddressSet::network)
              .reduce(AddressSet.NONE, AddressSet::or);
    };
  }

  private Requesters requesters() {
    var byKey = new TreeMap<String, AddressSet>();
    KEYS.stream()
        .filter(key -> !key.isEmpty() && random.nextBoolean())
        .forEach(key -> byKey.put(key, addresses()));
    return new Requesters(byKey, addresses());
  }

  @Test
  void grantsNeverAllowMoreThanTheOriginalAcls() {
    int allowed = 0;
    for (int round = 0; round < ROUNDS; round++) {
      var wanted = new TreeMap<String, Requesters>();
      var others = new HashSet<String>();
      for (var zone : ZONES) {
        switch (random.nextInt(4)) {
          case 0 -> {}
          case 1 -> {
            if (random.nextInt(4) == 0) {
              others.add(zone);
            }
          }
          default -> wanted.put(zone, requesters());
        }
      }
      var nodes = random.nextBoolean() ? AddressSet.network("10.0.0.3") : AddressSet.NONE;
      var privateZones =
          ZONES.stream().filter(_ -> random.nextInt(4) == 0).collect(Collectors.toSet());
      allowed += check(wanted, others, privateZones, nodes);
    }
    assertTrue(allowed > ROUNDS, "the grants must allow a substantial number of requests");
  }

  private static int check(
      Map<String, Requesters> wanted,
      Set<String> others,
      Set<String> privateZones,
      AddressSet nodes) {
    var notes = new ArrayList<String>();
    var plan =
        new GrantPlan(
            Verb.TRANSFER,
            wanted,
            Map.of(),
            others,
            privateZones,
            nodes,
            (zone, why) -> notes.add(zone + ": " + why));
    var grants = plan.missing(List.of());
    int allowed = 0;
    for (var address : ADDRESSES) {
      if (AddressSet.network(address).isWithin(nodes)) {
        continue;
      }
      for (var key : KEYS) {
        for (var zone : others) {
          assertFalse(
              isAllowed(applying(grants, zone, privateZones), zone, address, key),
              () -> "the grants give access to the existing zone " + zone + ": " + grants);
        }
        for (var zone : wanted.keySet()) {
          boolean might = AddressSet.network(address).isWithin(wanted.get(zone).addressesFor(key));
          boolean may = isAllowed(applying(grants, zone, privateZones), zone, address, key);
          assertTrue(
              might == may || might && !notes.isEmpty(),
              () ->
                  "wrong access to "
                      + zone
                      + " from "
                      + address
                      + " with key '"
                      + key
                      + "': "
                      + wanted
                      + grants
                      + notes);
          allowed += may ? 1 : 0;
        }
      }
    }
    assertEquals(List.of(), plan.missing(grants), "a second import must need no further grants");
    return allowed;
  }

  /// A grant covers a private zone only by name, whereas an exception covers all zones below it.
  private static List<Grant> applying(List<Grant> grants, String zone, Set<String> privateZones) {
    return grants.stream()
        .filter(grant ->
            !privateZones.contains(zone)
                || grant.getException()
                || grant.getZonesList().contains(zone))
        .toList();
  }

  /// Evaluates the grants in the same way as the cluster does.
  private static boolean isAllowed(List<Grant> grants, String zone, String address, String key) {
    var fitting = grants.stream().filter(grant -> matches(grant, zone, address, key)).toList();
    return !fitting.isEmpty() && fitting.stream().noneMatch(Grant::getException);
  }

  private static boolean matches(Grant grant, String zone, String address, String key) {
    return (grant.getKeysCount() == 0 || grant.getKeysList().contains(key))
        && (grant.getNetworksCount() == 0
            || grant.getNetworksList().stream()
                .anyMatch(
                    network -> AddressSet.network(address).isWithin(AddressSet.network(network))))
        && grant.getZonesList().stream()
            .anyMatch(each -> each.equals(zone) || zone.endsWith("." + each));
  }

  @Test
  void noExceptionBlocksTheRestrictedUpdatesOfAChildZone() {
    var wanted = Map.of("z.", Requesters.withKey("admin."), "sub.z.", Requesters.NOBODY);
    var restricted = Map.of("sub.z.", Requesters.withKey("acme."));
    var exceptions =
        new GrantPlan(
                Verb.UPDATE, wanted, restricted, Set.of(), Set.of(), AddressSet.NONE, (_, _) -> {})
            .missing(List.of()).stream().filter(Grant::getException);
    assertEquals(List.of(List.of("admin.")), exceptions.map(Grant::getKeysList).toList());
  }

  @Test
  void thousandsOfZonesAreNamedInSeveralGrants() {
    var wanted = new TreeMap<String, Requesters>();
    IntStream.range(0, 2_500).forEach(i -> wanted.put("z" + i + ".", Requesters.withKey("k.")));
    var grants =
        new GrantPlan(
                Verb.TRANSFER, wanted, Map.of(), Set.of(), Set.of(), AddressSet.NONE, (_, _) -> {})
            .missing(List.of());
    assertEquals(List.of(1000, 1000, 500), grants.stream().map(Grant::getZonesCount).toList());
  }
}
