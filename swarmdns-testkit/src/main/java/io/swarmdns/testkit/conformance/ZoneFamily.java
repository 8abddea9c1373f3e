package io.swarmdns.testkit.conformance;

import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.zone.Labels;
import io.swarmdns.testkit.zone.TestZone;
import io.swarmdns.testkit.zone.ZoneGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.xbill.DNS.Name;

/// Zones that belong together, and the files they were written to.
///
/// @param seed what they were made from
record ZoneFamily(long seed, List<TestZone> zones, List<TestZoneFile> files) {
  /// Makes a family and writes its zones below a directory. Its apex is named after the seed, so
  /// that it can be made again alone.
  static ZoneFamily write(long seed, Path directory) throws IOException {
    Name top = Labels.name("z" + Long.toUnsignedString(seed) + ".test.");
    List<TestZone> zones = ZoneGenerator.family(seed, top);
    List<TestZoneFile> files = new ArrayList<>();
    for (TestZone zone : zones) {
      String origin = zone.origin().toString();
      Path file = directory.toAbsolutePath().resolve(origin + "zone");
      Files.writeString(file, zone.text());
      files.add(new TestZoneFile(origin, file));
    }
    return new ZoneFamily(seed, zones, files);
  }

  boolean isServedBy(DnsEndpoint server) {
    return server.served().containsAll(files);
  }
}
