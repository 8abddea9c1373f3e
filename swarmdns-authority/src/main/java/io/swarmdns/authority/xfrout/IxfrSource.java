package io.swarmdns.authority.xfrout;

import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import java.util.List;
import java.util.Optional;

/// Supplies the differences between zone versions, for IXFR.
@FunctionalInterface
public interface IxfrSource {
  /// A source for zones without history. Clients always get a full transfer.
  IxfrSource NONE = (zone, from, to) -> Optional.empty();

  /// Returns the RRsets that differ between two versions of a zone, each once and including the
  /// SOA. Empty if the difference is unknown. Thread-safe.
  Optional<List<RRsetChange>> between(ZoneId zone, int fromSerial, int toSerial)
      throws InterruptedException;
}
