package io.swarmdns.server.config;

import java.nio.file.Path;
import java.util.List;

/// The `zones` section: the location and loading of zone files.
///
/// @param includeDirectories the directories, in addition to `directory`, from which `$INCLUDE` may
///   read
public record ZonesSection(
    Path directory,
    List<Path> includeDirectories,
    String suffix,
    int loadThreads,
    boolean imageCache) {
  static final ConfigSection SECTION =
      new ConfigSection("zones", "Zone files that this node loads and serves.");

  private static final ConfigKey<Path> DIRECTORY =
      SECTION.key(
          "directory",
          ValueTypes.path(),
          "zones",
          """
          Directory of zone files (RFC 1035). The file example.test.zone holds the zone
          example.test, and @.zone or ..zone holds the root zone. Reloaded on SIGHUP. $INCLUDE
          paths are relative to this directory or to the including file.\
          """);
  private static final ConfigKey<List<Path>> INCLUDE_DIRECTORIES =
      SECTION.list(
          "include-directories",
          ValueTypes.listOf(ValueTypes.path(), 0, 100),
          List.of(),
          "Additional directories from which $INCLUDE may read files.");
  private static final ConfigKey<String> SUFFIX =
      SECTION.key(
          "suffix",
          ValueTypes.text(32),
          ".zone",
          """
          File name suffix of zone files; other files are ignored. "*" also accepts the names that
          other DNS servers use, such as db.example.org, example.org.db, example.org.hosts and
          plain example.org.\
          """);
  private static final ConfigKey<Integer> LOAD_THREADS =
      SECTION.key(
          "load-threads",
          ValueTypes.wholeNumber(0, 1024),
          "0",
          "Number of zone files that are loaded in parallel. 0: one per core.");

  private static final ConfigKey<Boolean> IMAGE_CACHE =
      SECTION.key(
          "image-cache",
          ValueTypes.flag(),
          "true",
          """
          Whether loaded zones are cached in the data directory in their in-memory format. After a
          restart, zones whose files have not changed are then served immediately. \
          So are the large zones of a cluster.\
          """);

  static ZonesSection of(ConfigValues values) {
    return new ZonesSection(
        values.path(DIRECTORY),
        values.paths(INCLUDE_DIRECTORIES),
        values.get(SUFFIX),
        values.get(LOAD_THREADS),
        values.get(IMAGE_CACHE));
  }
}
