package io.swarmdns.server.zones;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.SourceFile;
import java.nio.file.Path;

/// A zone file that was found.
///
/// @param origin the zone's name, from the file's
/// @param source how the file looked then; its path is absolute
record ZoneFileEntry(DomainName origin, SourceFile source) {
  Path path() {
    return source.path();
  }

  /// Without what it includes.
  long sizeBytes() {
    return source.sizeBytes();
  }
}
