package io.swarmdns.server.geo;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.ConfigFileChecks;
import io.swarmdns.testkit.geo.MmdbWriter;
import io.swarmdns.zone.steer.CountryCodes;
import io.swarmdns.zone.steer.Location;
import io.swarmdns.zone.steer.LocationTable;
import io.swarmdns.zone.text.Prefix;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GeoDatabaseTest {
  private static final Location BAVARIA = new Location("EU", "DE", "BY");

  private final Path directory;
  private final Path file;
  private LocationTable table = LocationTable.EMPTY;
  private boolean isNeeded;
  private final GeoDatabase database;

  GeoDatabaseTest(@TempDir Path directory) {
    this.directory = directory;
    file = directory.resolve("geo.mmdb");
    database =
        new GeoDatabase(
            GeoCache.in(directory),
            loaded -> table = loaded,
            () -> isNeeded,
            InstantSource.fixed(MmdbWriter.BUILT.plusSeconds(60)));
  }

  @Test
  void nestedAndFlatEntriesOfBothFamiliesAreRead() throws IOException {
    bavaria()
        .add("192.0.2.64/26", "EU", "FR", "")
        .add(
            "2001:db8::/32",
            Map.of("country", "Japan", "country_code", "jp", "continent_code", "AS"))
        .add("2001:db8::5/128", "OC", "", "")
        .write(file);
    database.configure(Optional.of(file));

    assertEquals(BAVARIA, locate("192.0.2.63"));
    assertEquals(new Location("EU", "FR", ""), locate("192.0.2.64"));
    assertEquals(BAVARIA, locate("192.0.2.255"));
    assertEquals(Location.UNKNOWN, locate("192.0.3.0"));
    assertEquals(new Location("OC", "", ""), locate("2001:db8::5"));
    assertEquals(new Location("AS", "JP", ""), locate("2001:db8::6"));
    assertEquals(Location.UNKNOWN, locate("2001:db9::"));
    assertTrue(database.description().startsWith("Test-City of 2026-01-01 (SHA-256 "));
  }

  @Test
  void aChangedFileIsReloadedAndAnUnchangedFileIsNot() throws IOException {
    database.configure(Optional.of(bavaria().write(file)));
    var first = table;
    String description = database.description();
    database.reloadIfChanged();
    database.configure(Optional.of(file));
    assertSame(first, table);

    install(bavaria().add("192.0.2.0/25", "NA", "US", "CA"));
    database.reloadIfChanged();

    assertEquals(new Location("NA", "US", "CA"), locate("192.0.2.1"));
    assertNotEquals(description, database.description());
  }

  @Test
  void aDamagedOrMissingFileLeavesThePreviousDatabaseInUse() throws IOException {
    database.configure(Optional.of(bavaria().write(file)));

    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 500));
    database.reloadIfChanged();
    assertWarning(file + " is not a usable MMDB file");
    assertRaised("geo-file", database.warning());
    Files.delete(file);
    database.reloadIfChanged();
    database.reloadIfChanged();
    assertWarning(file + ": no such file or directory; the previous database stays in use");
    assertEquals(BAVARIA, locate("192.0.2.1"));
    assertEquals(List.of(60.0, 2.0), ageAndFailures());

    install(bavaria());
    database.reloadIfChanged();
    assertEquals(Optional.empty(), database.warning());
  }

  @Test
  void everyDamagedByteGivesADatabaseOrAnErrorThatNamesTheFile() throws IOException {
    byte[] intact = Files.readAllBytes(bavaria().write(file));
    int errors = 0;
    // The last 400 bytes cover the end of the search tree, the data and the metadata.
    for (int i = intact.length - 400; i < intact.length; i++) {
      byte[] damaged = intact.clone();
      damaged[i] ^= 0x20;
      var copy = Files.write(directory.resolve("damaged-" + i), damaged);
      try {
        assertEquals(1, MmdbFile.read(copy).table().locationCount());
      } catch (IOException e) {
        assertTrue(String.valueOf(e.getMessage()).startsWith(copy + " "), e::toString);
        errors++;
      }
    }
    assertNotEquals(0, errors);
  }

  @Test
  void aDatabaseWithoutLocationsIsRejected() throws IOException {
    new MmdbWriter().add("192.0.2.0/24", Map.of("autonomous_system_number", 64496)).write(file);

    assertEquals(
        file + " contains no continent or country codes; use a country or city database",
        assertThrows(IOException.class, () -> MmdbFile.read(file)).getMessage());
  }

  @Test
  void geographicRulesWithoutADatabaseCauseAWarning() throws IOException {
    assertEquals(Optional.empty(), database.warning());
    isNeeded = true;
    database.configure(Optional.of(bavaria().write(file)));
    assertEquals(Optional.empty(), database.warning());

    database.configure(Optional.empty());

    assertWarning("has geographic rules, but the node has no geolocation database");
    assertRaised("geo-missing", database.warning());
    assertEquals(Location.UNKNOWN, locate("192.0.2.1"));
    assertEquals("", database.description());
  }

  @Test
  void checkConfigReportsAMissingFile() throws Exception {
    var configuration =
        Configuration.fromEnvironment(directory, Map.of("SWARMDNS_GEO_DATABASE", "geo.mmdb"));
    String problem = "geo.database: " + file + ": no such file or directory";

    assertTrue(ConfigFileChecks.problems(configuration).contains(problem));
    bavaria().write(file);
    assertTrue(
        ConfigFileChecks.problems(configuration).stream().noneMatch(it -> it.startsWith("geo.")));
  }

  @Test
  void flatCodesAreReadAndACountryImpliesItsContinent() throws IOException {
    new MmdbWriter()
        .add("192.0.2.0/25", Map.of("country", "GB"))
        .add(
            "192.0.2.128/25",
            Map.of(
                "country",
                "Germany",
                "country_code",
                "DE",
                "continent",
                "Europe",
                "region_code",
                "BY"))
        .write(file);
    database.configure(Optional.of(file));
    assertEquals(new Location("EU", "GB", ""), locate("192.0.2.1"));
    assertEquals(BAVARIA, locate("192.0.2.129"));
    assertEquals(
        List.of(),
        Stream.of(Locale.getISOCountries())
            .filter(code -> CountryCodes.continent(code).isEmpty())
            .toList());
  }

  @Test
  void anIntactCacheIsReadAndADamagedOneIsReplaced() throws IOException {
    var cache = GeoCache.in(directory);
    var converted = cache.load(bavaria().add("2001:db8::5/128", "OC", "", "").write(file));
    byte[] intact =
        Files.readAllBytes(Files.setLastModifiedTime(cache.file(), FileTime.fromMillis(0)));
    database.configure(Optional.of(file));
    assertEquals(FileTime.fromMillis(0), Files.getLastModifiedTime(cache.file()));
    assertEquals(converted.description(), database.description());
    assertEquals(
        List.of(BAVARIA, new Location("OC", "", ""), Location.UNKNOWN),
        Stream.of("192.0.2.1", "2001:db8::5", "2001:db8::6").map(this::locate).toList());
    for (int length : new int[] {0, 9, intact.length - 1}) {
      Files.write(cache.file(), Arrays.copyOf(intact, length));
      table = cache.load(file).table();
      assertEquals(BAVARIA, locate("192.0.2.1"));
      assertArrayEquals(intact, Files.readAllBytes(cache.file()));
    }
  }

  private static MmdbWriter bavaria() {
    return new MmdbWriter().add("192.0.2.0/24", "EU", "DE", "BY");
  }

  private void install(MmdbWriter writer) throws IOException {
    Files.move(writer.write(directory.resolve("new.mmdb")), file, REPLACE_EXISTING);
  }

  private void assertWarning(String part) {
    String text = database.warning().orElseThrow().text();
    assertTrue(text.contains(part), text);
  }

  private List<Double> ageAndFailures() {
    var samples = new MetricSamples();
    database.collect(samples);
    return samples.snapshots().stream()
        .map(metric -> metric.getDataPoints().getFirst())
        .map(point ->
            point instanceof GaugeDataPointSnapshot gauge
                ? gauge.getValue()
                : ((CounterDataPointSnapshot) point).getValue())
        .toList();
  }

  private Location locate(String address) {
    byte[] bytes = Prefix.address(address).getAddress();
    var mapped = ByteBuffer.allocate(16).putInt(8, 0xffff).put(16 - bytes.length, bytes);
    return table.locate(mapped.getLong(), mapped.getLong());
  }
}
