package io.swarmdns.zone.check;

import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Workbench;
import io.swarmdns.zone.text.TextSource;
import io.swarmdns.zone.text.ZoneTextReader;
import java.time.InstantSource;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.LongConsumer;

/// Loads zone text from a [TextSource] into a checked zone version. [ZoneFileLoader] does the same
/// for files.
///
/// Immutable and thread-safe. Each load runs on the caller's thread.
///
/// @param hasher the name hasher of the store that will serve the zones
/// @param clock the clock against which signature validity is checked
public record ZoneTextLoader(NameHash hasher, InstantSource clock) {

  /// Loads a zone. Invalid content is reported in the result and never causes an exception.
  ///
  /// @param text the zone text, which is read once, and a second time if line numbers are needed
  ///   for findings
  /// @param progress periodically receives the number of bytes read so far
  /// @return the zone and its problems, with an empty list of files
  public LoadedZone load(TextSource text, ZoneId zone, LongConsumer progress) {
    return load(text, zone, progress, IntUnaryOperator.identity());
  }

  /// Loads a zone and replaces its SOA serial.
  ///
  /// @param serial maps the serial in the text to the serial of the loaded zone
  public LoadedZone load(
      TextSource text, ZoneId zone, LongConsumer progress, IntUnaryOperator serial) {
    var buffers = Workbench.obtain(hasher);
    var loaded =
        new CheckedLoad(hasher, buffers, clock)
            .load(
                zone,
                (sink, problems, told) -> {
                  ZoneTextReader.read(
                      text, zone.origin(), new SerialSink(sink, serial), problems, told);
                  return new CheckedLoad.Reading(text.name(), List.of());
                },
                progress);
    buffers.recycle();
    return loaded;
  }
}
