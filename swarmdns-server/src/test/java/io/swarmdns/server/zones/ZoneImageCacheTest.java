package io.swarmdns.server.zones;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ZoneImageCacheTest {
  private static final String ZONE =
      """
      @ 300 SOA ns hostmaster %d 3600 600 86400 300
      @ 300 NS ns
      ns 300 A 192.0.2.1
      $INCLUDE common
      """;

  @TempDir private Path directory;
  private Path image = Path.of("image");

  @BeforeEach
  void prepare() throws IOException {
    image = directory.resolve("image");
    Files.createDirectory(directory.resolve("zones"));
    write("common", "www 300 A 192.0.2.2\n");
    write("a.test.zone", ZONE.formatted(1));
    write("b.test.zone", ZONE.formatted(1));
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve("zones").resolve(name), text);
  }

  /// Simulates one run of a node: opens the image cache, loads the zones, calls `then`, and closes
  /// the cache. Returns the report of the load.
  private LoadReport runNode(Consumer<ZoneStore> then) throws InterruptedException {
    try (var cache = ZoneImageCache.open(image)) {
      var store = new ZoneStore(cache.hasher(), new ZoneChecks(cache.hasher()));
      var zones =
          new ZoneDirectory(
              new ZoneFileLayout(directory.resolve("zones"), List.of(), ".zone"),
              1,
              store,
              cache,
              InstantSource.system());
      var report = zones.load(_ -> false);
      assertEquals(report.loaded() + report.unchanged(), store.current().size());
      then.accept(store);
      return report;
    }
  }

  private LoadReport runNode() throws InterruptedException {
    return runNode(_ -> {});
  }

  @Test
  void aRestartReadsNoZoneFile() throws Exception {
    assertEquals(2, runNode().loaded());
    var second = runNode();
    assertEquals(0, second.loaded());
    assertEquals(2, second.unchanged());
  }

  @Test
  void aFileThatHasChangedMeanwhileIsRead() throws Exception {
    runNode();
    write("b.test.zone", ZONE.formatted(2));
    assertEquals(1, runNode().loaded());
    assertEquals(0, runNode().loaded());
  }

  @Test
  void aChangedFileIsReadDespiteAFixedMtime() throws Exception {
    var file = directory.resolve("zones/b.test.zone");
    Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
    runNode();
    write("b.test.zone", ZONE.formatted(2));
    Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
    assertEquals(1, runNode().loaded());
    assertEquals(0, runNode().loaded());
  }

  @Test
  void anIncludedFileThatHasChangedMeansItsZonesAreRead() throws Exception {
    runNode();
    write("common", "www 300 A 192.0.2.222\n");
    assertEquals(2, runNode().loaded());
  }

  @Test
  void aZoneWithADeletedFileIsNotRestored() throws Exception {
    runNode();
    Files.delete(directory.resolve("zones/b.test.zone"));
    assertEquals(1, runNode().unchanged());
  }

  @Test
  void aDamagedImageIsIgnored() throws Exception {
    runNode();
    byte[] bytes = Files.readAllBytes(image);
    for (int at = 0; at < bytes.length; at += 97) {
      byte[] damaged = bytes.clone();
      damaged[at] ^= 1;
      Files.write(image, damaged);
      var report = runNode();
      assertEquals(2, report.loaded() + report.unchanged(), "byte " + at);
    }
    Files.write(image, java.util.Arrays.copyOf(bytes, bytes.length / 2));
    assertEquals(2, runNode().loaded());
  }

  @Test
  void anEditedZoneIsNotCached() throws Exception {
    var origin = DomainName.parse("a.test.");
    runNode(store -> {
      var edit =
          new RRsetEdit(
              DomainName.parse("new.a.test."), 1, 300, List.of(new byte[] {(byte) 192, 0, 2, 9}));
      store.commit(List.of(new ZoneChange.Edit(ZoneId.of(origin), List.of(edit))));
      store.fold(ZoneId.of(origin));
    });
    runNode(store -> {
      try (var lease = store.lease(ZoneId.of(origin)).orElseThrow()) {
        assertEquals(1, lease.get().serial());
      }
    });
  }

  @Test
  void withoutAnImageFileNothingIsCached() throws Exception {
    try (var cache = ZoneImageCache.open(null)) {
      assertEquals(List.of(), cache.take());
    }
    assertTrue(Files.notExists(image));
  }
}
