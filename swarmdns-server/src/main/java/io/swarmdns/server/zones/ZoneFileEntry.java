package io.swarmdns.server.zones;

import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.SourceFile;
import java.nio.file.Path;

/// A zone file found by a directory scan.
///
/// @param zone the zone's ID, derived from the file name
/// @param source the file's absolute path and its metadata at the time of the scan
record ZoneFileEntry(ZoneId zone, SourceFile source) {
  Path path() {
    return source.path();
  }

  /// Returns the size of the file, not counting included files.
  long sizeBytes() {
    return source.sizeBytes();
  }
}
