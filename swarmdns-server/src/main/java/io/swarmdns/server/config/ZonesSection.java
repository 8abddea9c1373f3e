package io.swarmdns.server.config;

import java.nio.file.Path;
import java.util.List;

/// Where zones come from.
///
/// @param includeDirectories where files may lie that zone files include, beside the directory
///   itself
public record ZonesSection(
    Path directory,
    List<Path> includeDirectories,
    String suffix,
    int loadThreads,
    boolean imageCache) {
  static final ConfigSection SECTION =
      new ConfigSection("zones", "The zones this node answers for.");

  private static final ConfigKey<Path> DIRECTORY =
      SECTION.key(
          "directory",
          ValueTypes.path(),
          "zones",
          """
          Directory of zone files (RFC 1035); example.test.zone holds example.test. Read
          again on SIGHUP. $INCLUDE takes names relative to it, or to the file that has it.\
          """);
  private static final ConfigKey<List<Path>> INCLUDE_DIRECTORIES =
      SECTION.list(
          "include-directories",
          ValueTypes.listOf(ValueTypes.path(), 0, 100),
          List.of(),
          "Other directories that $INCLUDE may read from.");
  private static final ConfigKey<String> SUFFIX =
      SECTION.key(
          "suffix",
          ValueTypes.text(32),
          ".zone",
          """
          What follows the zone's name in a file's name; other files are not zones. "*" takes names
          of other servers, too: db.example.org, example.org.db, example.org.hosts, example.org.\
          """);
  private static final ConfigKey<Integer> LOAD_THREADS =
      SECTION.key(
          "load-threads",
          ValueTypes.wholeNumber(0, 1024),
          "0",
          "Zones read at the same time; 0: one per core.");

  private static final ConfigKey<Boolean> IMAGE_CACHE =
      SECTION.key(
          "image-cache",
          ValueTypes.flag(),
          "true",
          """
          Whether zones are kept in the data directory as they lie in memory, so that a
          restart answers at once with those whose files have not changed.\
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
