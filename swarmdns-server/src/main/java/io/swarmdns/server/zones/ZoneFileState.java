package io.swarmdns.server.zones;

import io.swarmdns.zone.text.SourceFile;
import java.util.List;

/// A zone that is served, and what it was read from.
///
/// @param files the zone's own file first
/// @param serial of the SOA that is served
/// @param failing whether a newer content has been refused since
record ZoneFileState(List<SourceFile> files, int serial, boolean failing) {
  /// A zone that is served from now on.
  ///
  /// @param files that it was read from
  static ZoneFileState of(ZoneFileEntry file, List<SourceFile> files, int serial) {
    // One description of a file, where both say the same: hundreds of thousands may be kept.
    boolean same = files.size() == 1 && files.getFirst().equals(file.source());
    return new ZoneFileState(same ? List.of(file.source()) : files, serial, false);
  }

  /// Whether reading the file would give what is served already.
  boolean isUpToDate(ZoneFileEntry file) {
    return !failing
        && files.getFirst().equals(file.source())
        && files.stream().skip(1).noneMatch(SourceFile::changed);
  }

  /// The same zone, its newest content refused.
  ZoneFileState asFailed() {
    return new ZoneFileState(files, serial, true);
  }
}
