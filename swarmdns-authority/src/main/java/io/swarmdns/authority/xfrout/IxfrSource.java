package io.swarmdns.authority.xfrout;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.RRsetChange;
import java.util.List;
import java.util.Optional;

/// Knows how zones have changed.
@FunctionalInterface
public interface IxfrSource {
  /// For zones whose history nobody keeps: clients always get the whole zone.
  IxfrSource NONE = (zone, from, to) -> Optional.empty();

  /// The RRsets in which two versions of a zone differ, each named once, the SOA among them; empty
  /// when that is not known. Thread-safe.
  Optional<List<RRsetChange>> between(DomainName zone, int fromSerial, int toSerial)
      throws InterruptedException;
}
