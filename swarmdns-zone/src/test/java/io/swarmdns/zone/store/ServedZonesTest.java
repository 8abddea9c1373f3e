package io.swarmdns.zone.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ServedZonesTest {
  private static final DomainName ONE = DomainName.parse("one.test.");
  private static final DomainName TWO = DomainName.parse("two.test.");
  private static final DomainName THREE = DomainName.parse("three.test.");

  private static final Map<ZoneId, Integer> NOWHERE =
      Map.of(ZoneId.of(ONE), 0, ZoneId.of(TWO), 0, ZoneId.of(THREE), 0);

  private final long bytesBefore = Region.bytesInUse();
  private final NameHash hasher = new NameHash(5);
  private final ZoneStore rootGroup = new ZoneStore(hasher, ZoneValidator.NONE);
  private final ZoneStore second = besides(rootGroup);
  private final ServedZones served = new ServedZones(rootGroup);

  private static ZoneStore besides(ZoneStore store) {
    return new ZoneStore(store.hasher(), ZoneValidator.NONE, store.epochs());
  }

  @AfterEach
  void assertNoLeak() {
    for (var store : List.of(rootGroup, second)) {
      for (var origin : List.of(ONE, TWO, THREE)) {
        store.commit(List.of(new ZoneChange.Remove(ZoneId.of(origin))));
      }
    }
    assertEquals(0, rootGroup.epochs().collect());
    assertEquals(bytesBefore, Region.bytesInUse());
  }

  @Test
  void oneStoreAloneIsServedByItsOwnTable() {
    assertSame(rootGroup.current(), served.current());
    create(rootGroup, ONE);
    assertSame(rootGroup.current(), served.current());
    served.incomplete(true);
    served.incomplete(false);
    served.placeZones(NOWHERE);
    assertSame(rootGroup.current(), served.current());
    create(rootGroup, TWO);
    assertSame(rootGroup.current(), served.current());
  }

  @Test
  void zonesOfAllStoresAreInOneTable() {
    create(rootGroup, ONE);
    create(second, TWO);
    served.add(1, second);
    assertEquals("0:1 1:1 -", shown());
    create(second, THREE);
    assertEquals("0:1 1:1 1:1", shown());
    rootGroup.commit(List.of(new ZoneChange.Remove(ZoneId.of(ONE))));
    assertEquals("- 1:1 1:1", shown());
    served.remove(1);
    assertEquals("- - -", shown());
    create(second, ONE);
    assertEquals("- - -", shown());
  }

  @Test
  void anExpectedZoneIsRemoteUntilItIsLoaded() {
    served.expectZones(Set.of(ZoneId.of(ONE), ZoneId.of(TWO)));
    assertEquals("0:elsewhere 0:elsewhere -", shown());
    create(rootGroup, ONE);
    assertEquals("0:1 0:elsewhere -", shown());
    served.expectZones(Set.of());
    assertSame(rootGroup.current(), served.current());
  }

  @Test
  void aNewVersionIsInTheTableWhenItsCommitReturns() {
    create(rootGroup, ONE);
    create(second, TWO, THREE);
    served.add(1, second);
    var table = served.current();
    edit(rootGroup, ONE);
    edit(second, TWO);
    assertEquals("0:2 1:2 1:1", shown());
    assertSame(table, served.current(), "editing a single zone must not create a new table");
    edit(second, TWO, THREE);
    assertEquals("0:2 1:3 1:2", shown());
    edit(second, THREE);
    edit(rootGroup, ONE);
    second.fold(ZoneId.of(THREE));
    assertEquals("0:3 1:3 1:3", shown());
    assertSame(version(second, THREE), version(served.current(), THREE));
  }

  @Test
  void zonesThatChangeTogetherChangeAtOneInstant() {
    create(second, TWO, THREE);
    served.add(1, second);
    var before = served.current();
    var two = version(before, TWO);
    try (var lease = second.lease(ZoneId.of(THREE)).orElseThrow()) {
      edit(second, TWO, THREE);
      assertSame(two, version(before, TWO));
      assertSame(lease.get(), version(before, THREE));
    }
    assertEquals("- 1:2 1:2", shown());
  }

  /// A use after free would crash the JVM or produce a wrong serial.
  @Test
  @Timeout(60)
  void aConcurrentReaderNeverSeesAPartialChange() throws InterruptedException {
    create(second, TWO, THREE);
    served.add(1, second);
    var done = new AtomicBoolean();
    var editor =
        Thread.ofPlatform()
            .start(() -> {
              for (int i = 0; i < 2000; i++) {
                edit(second, TWO, THREE);
              }
              done.set(true);
            });
    var operator =
        Thread.ofPlatform()
            .start(() -> {
              for (int i = 0; !done.get(); i++) {
                served.placeZones(
                    i % 2 == 0
                        ? Map.of(ZoneId.of(ONE), 7, ZoneId.of(TWO), 1, ZoneId.of(THREE), 1)
                        : NOWHERE);
                create(rootGroup, ONE);
                rootGroup.commit(List.of(new ZoneChange.Remove(ZoneId.of(ONE))));
              }
            });
    int last = 0;
    try (var reader = served.epochs().register()) {
      while (!done.get()) {
        reader.enter();
        var table = served.current();
        int serial = version(table, TWO).serial();
        assertEquals(serial, version(table, THREE).serial());
        reader.exit();
        assertTrue(serial >= last, "serial " + serial + " was read after serial " + last);
        last = serial;
      }
    }
    editor.join();
    operator.join();
    served.placeZones(NOWHERE);
    assertEquals("- 1:2001 1:2001", shown());
  }

  @Test
  void aZoneInAnotherNodesGroupIsRemote() {
    create(rootGroup, ONE);
    served.placeZones(Map.of(ZoneId.of(TWO), 4, ZoneId.of(THREE), 1));
    assertEquals("0:1 4:elsewhere 1:elsewhere", shown());
    create(second, THREE);
    served.add(1, second);
    assertEquals("0:1 4:elsewhere 1:1", shown());
    edit(rootGroup, ONE);
    edit(second, THREE);
    assertEquals("0:2 4:elsewhere 1:2", shown());
    served.remove(1);
    assertEquals("0:2 4:elsewhere 1:elsewhere", shown());
    served.placeZones(NOWHERE);
    assertEquals("0:2 - -", shown());
  }

  @Test
  void aMovingZoneIsServedFromItsAssignedGroup() {
    create(rootGroup, ONE);
    served.add(1, second);
    served.placeZones(Map.of(ZoneId.of(ONE), 1));
    assertEquals("1:elsewhere - -", shown()); // The copy in group 0 receives no changes.
    create(second, ONE);
    edit(second, ONE);
    assertEquals("1:2 - -", shown());
    served.placeZones(NOWHERE);
    assertEquals("0:1 - -", shown());
    served.placeZones(Map.of(ZoneId.of(ONE), 1));
    create(rootGroup, TWO);
    edit(rootGroup, ONE, TWO); // edits to the hidden copy of ONE must stay invisible
    assertEquals("1:2 0:2 -", shown());
    rootGroup.commit(List.of(new ZoneChange.Remove(ZoneId.of(ONE))));
    assertEquals("1:2 0:2 -", shown());
    second.commit(List.of(new ZoneChange.Remove(ZoneId.of(ONE))));
    assertEquals("1:elsewhere 0:2 -", shown());
  }

  @Test
  void theRootIsRemoteWhileZonesAreUnknown() {
    create(rootGroup, ONE);
    served.incomplete(true);
    assertEquals("0:1 - -", shown());
    assertEquals("0:elsewhere", shown(DomainName.ROOT));
    create(rootGroup, TWO);
    assertEquals("0:elsewhere", shown(DomainName.ROOT));
    served.incomplete(false);
    assertEquals("-", shown(DomainName.ROOT));
  }

  @Test
  void hiddenZonesAreRemoteUntilTheyAreShown() {
    create(rootGroup, ONE);
    served.remove(0);
    assertEquals("- - -", shown());
    assertEquals("0:elsewhere", shown(DomainName.ROOT));
    create(rootGroup, TWO);
    edit(rootGroup, ONE);
    rootGroup.silentFor(7);
    served.placeZones(Map.of(ZoneId.of(THREE), 1));
    assertEquals("- - 1:elsewhere", shown());
    assertFalse(served.isSilent());
    served.add(0, rootGroup);
    assertEquals("0:2 0:1 1:elsewhere", shown());
    assertEquals("-", shown(DomainName.ROOT));
    assertTrue(served.isSilent());
  }

  @Test
  void eachStoreTracksItsOwnStaleness() {
    create(rootGroup, ONE);
    assertFalse(served.isSilent());
    rootGroup.silentFor(7);
    assertTrue(served.isSilent());
    create(second, TWO);
    served.add(1, second);
    assertTrue(served.isSilent());
    rootGroup.silentFor(0);
    assertFalse(served.isSilent());
    second.silentFor(70);
    assertTrue(served.isSilent());
    assertEquals(0, zone(ONE).silentSeconds());
    assertEquals(70, zone(TWO).silentSeconds());
    served.remove(1);
    assertFalse(served.isSilent());
  }

  @Test
  void aStoreBelongsToOneTableAndSharesItsEpochs() {
    served.add(1, second);
    assertThrows(IllegalStateException.class, () -> served.add(1, besides(rootGroup)));
    assertThrows(IllegalStateException.class, () -> new ServedZones(rootGroup).add(2, second));
    assertThrows(IllegalStateException.class, () -> served.add(0, besides(rootGroup)));
    var alone = new ZoneStore(hasher, ZoneValidator.NONE);
    assertThrows(IllegalArgumentException.class, () -> served.add(2, alone));
    var other = new ZoneStore(new NameHash(6), ZoneValidator.NONE, rootGroup.epochs());
    assertThrows(IllegalArgumentException.class, () -> served.add(2, other));
    served.remove(2);
    served.remove(1);
    assertNull(served.current().get(ZoneId.of(TWO)));
    served.add(3, second);
    create(second, TWO);
    assertEquals("- 3:1 -", shown());
  }

  private void create(ZoneStore store, DomainName... origins) {
    commit(store, origins, origin -> new ZoneChange.Replace(TestZones.zone(origin, hasher, "a")));
  }

  private static void edit(ZoneStore store, DomainName... origins) {
    commit(
        store,
        origins,
        origin -> {
          var address = new byte[] {10, 0, 0, (byte) (version(store, origin).serial() + 1)};
          var owner = DomainName.parse("a." + origin);
          var edit = new RRsetEdit(owner, RrType.A, 300, List.of(address));
          return new ZoneChange.Edit(ZoneId.of(origin), List.of(edit));
        });
  }

  private static void commit(
      ZoneStore store, DomainName[] origins, Function<DomainName, ZoneChange> change) {
    assertEquals(new Commit.Done(), store.commit(Arrays.stream(origins).map(change).toList()));
  }

  private static ZoneVersion version(ZoneStore store, DomainName origin) {
    return version(store.current(), origin);
  }

  private static ZoneVersion version(ZoneTable table, DomainName origin) {
    var zone = table.get(ZoneId.of(origin));
    if (zone == null) {
      throw new AssertionError("no zone " + origin);
    }
    return zone.current();
  }

  private Zone zone(DomainName origin) {
    var zone = served.current().get(ZoneId.of(origin));
    if (zone == null) {
      throw new AssertionError("no zone " + origin);
    }
    return zone;
  }

  /// Returns `group:serial` for each of the three zones, `group:elsewhere` for a remote zone, or
  /// `-` for an unknown zone.
  private String shown() {
    return shown(ONE) + " " + shown(TWO) + " " + shown(THREE);
  }

  private String shown(DomainName origin) {
    var zone = served.current().get(ZoneId.of(origin));
    if (zone == null) {
      return "-";
    }
    var version = zone.held();
    return zone.group() + ":" + (version == null ? "elsewhere" : version.serial());
  }
}
