package io.swarmdns.server.geo;

import com.maxmind.db.CHMCache;
import com.maxmind.db.MaxMindDbConstructor;
import com.maxmind.db.MaxMindDbParameter;
import com.maxmind.db.Reader;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.steer.CountryCodes;
import io.swarmdns.zone.steer.Location;
import io.swarmdns.zone.steer.LocationTable;
import io.swarmdns.zone.text.Prefix;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The contents of a geolocation database in the MaxMind DB (MMDB) format. The library allocates on
/// every lookup, so all networks are copied into a [LocationTable].
///
/// @param description the type, build date and digest, which identify the file on all nodes
public record MmdbFile(LocationTable table, Instant built, String description) {
  /// Enough for the countries and subdivisions that the entries of a database share.
  private static final int CACHED_VALUES_MAX = 20_000;

  /// Reloading takes seconds on a virtual thread, whose carrier also runs admin calls and edits.
  private static final int NETWORKS_PER_YIELD = 2000;

  private static final int DIGEST_BYTES_SHOWN = 6;

  /// The location fields of an entry. MaxMind and DB-IP nest the codes in maps, whereas IPinfo and
  /// others use flat fields. Public, because the library creates it by reflection.
  public static final class Entry {
    private final Location location;

    @MaxMindDbConstructor
    public Entry(
        @MaxMindDbParameter(name = "continent") @Nullable Object continent,
        @MaxMindDbParameter(name = "continent_code") @Nullable Object continentCode,
        @MaxMindDbParameter(name = "country") @Nullable Object country,
        @MaxMindDbParameter(name = "country_code") @Nullable Object countryCode,
        @MaxMindDbParameter(name = "subdivisions") @Nullable Object subdivisions,
        @MaxMindDbParameter(name = "region_code") @Nullable Object regionCode) {
      // The subdivisions are ordered from the largest to the smallest.
      var largest = subdivisions instanceof List<?> all && !all.isEmpty() ? all.getFirst() : null;
      var ofCountry = code(country, "iso_code", countryCode);
      var ofContinent = code(continent, "code", continentCode);
      location =
          new Location(
              ofContinent.isEmpty() ? CountryCodes.continent(ofCountry) : ofContinent,
              ofCountry,
              code(largest, "iso_code", regionCode));
    }

    private static String code(@Nullable Object nested, String key, @Nullable Object flat) {
      // Without a separate field for the code, the plain field holds either the code or the name.
      var value =
          switch (nested) {
            case Map<?, ?> fields -> fields.get(key);
            case String text when flat == null && text.length() == 2 -> text;
            case null, default -> flat;
          };
      return value instanceof String code ? code.toUpperCase(Locale.ROOT) : "";
    }
  }

  /// @throws IOException with a message for the operator, which names the file
  public static MmdbFile read(Path file) throws IOException {
    var contents = decode(file, digest(file).substring(0, 2 * DIGEST_BYTES_SHOWN));
    if (contents.table.locationCount() == 0) {
      throw new IOException(
          file + " contains no continent or country codes; use a country or city database");
    }
    return contents;
  }

  private static MmdbFile decode(Path file, String digest) throws IOException {
    // The file is mapped into memory, because a city database would fill a quarter of the heap.
    try (var reader = new Reader(file.toFile(), new CHMCache(CACHED_VALUES_MAX))) {
      var table = new LocationTable.Builder();
      var networks = reader.networks(Entry.class);
      for (long count = 1; networks.hasNext(); count++) {
        if (count % NETWORKS_PER_YIELD == 0) {
          Thread.yield();
        }
        var entry = networks.next();
        var network = entry.network();
        table.add(new Prefix(network.ipAddress(), network.prefixLength()), entry.data().location);
      }
      var built = reader.getMetadata().buildTime();
      var description =
          "%.60s of %s (SHA-256 %s)"
              .formatted(
                  printable(reader.getMetadata().databaseType()),
                  LocalDate.ofInstant(built, ZoneOffset.UTC),
                  digest);
      return new MmdbFile(table.build(), built, description);
    } catch (Exception | StackOverflowError | InternalError e) {
      // Damaged data causes all kinds of exceptions in the library. A loop of pointers overflows
      // the stack, and a mapped file that is truncated meanwhile causes an InternalError.
      String reason = printable(ExceptionText.of(e));
      throw new IOException(file + " is not a usable MMDB file (" + reason + ")", e);
    }
  }

  private static String printable(String text) {
    return text.replaceAll("[^ -~]", "?");
  }

  static String digest(Path file) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new IOException(file + " is not a regular file");
    }
    try (var in =
        new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
      in.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(in.getMessageDigest().digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every Java platform supports SHA-256
    }
  }
}
