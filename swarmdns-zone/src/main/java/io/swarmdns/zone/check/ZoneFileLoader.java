package io.swarmdns.zone.check;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Workbench;
import io.swarmdns.zone.text.ZoneFileReader;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.IntUnaryOperator;
import java.util.function.LongConsumer;

/// Loads a zone file into a checked zone version: reads the records, builds the version, checks it,
/// and finds the line number of each finding.
///
/// Not thread-safe: the working buffers are reused from one zone to the next.
public final class ZoneFileLoader {
  private final ZoneFileReader reader;
  private final CheckedLoad loads;

  /// @param hasher the name hasher of the store that will serve the zones
  /// @param clock the clock against which signature validity is checked
  public ZoneFileLoader(ZoneFileReader reader, NameHash hasher, InstantSource clock) {
    this.reader = reader;
    loads = new CheckedLoad(hasher, new Workbench(hasher), clock);
  }

  /// Loads a zone. Invalid content is reported in the result and never causes an exception. See
  /// [ZoneFileReader#read] for the parameters.
  public LoadedZone load(Path file, DomainName origin, LongConsumer progress) {
    return load(file, origin, progress, IntUnaryOperator.identity());
  }

  /// Loads a zone and replaces its SOA serial.
  ///
  /// @param serial maps the serial in the file to the serial of the loaded zone
  public LoadedZone load(
      Path file, DomainName origin, LongConsumer progress, IntUnaryOperator serial) {
    return loads.load(
        ZoneId.of(origin),
        (sink, problems, told) -> {
          var files = reader.read(file, origin, new SerialSink(sink, serial), problems, told);
          var name = files.isEmpty() ? file.toString() : files.getFirst().path().toString();
          return new CheckedLoad.Reading(name, files);
        },
        progress);
  }
}
