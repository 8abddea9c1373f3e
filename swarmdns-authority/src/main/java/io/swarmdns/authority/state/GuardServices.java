package io.swarmdns.authority.state;

import io.swarmdns.authority.settings.Guard;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetUsage;
import io.swarmdns.zone.name.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/// The services that the change guards need from the rest of the node.
public interface GuardServices {
  /// @param byRRset lacks all RRsets if no node has statistics
  /// @param missingNodes the nodes that have not reported
  record Usage(Map<RRsetKey, RRsetUsage> byRRset, List<String> missingNodes) {}

  /// Runs blocking work.
  Executor workers();

  /// Returns the usage of served RRsets at the nodes that reply quickly. Blocks.
  Usage usage(ZoneId zone, Collection<RRsetKey> rrsets) throws InterruptedException;

  /// Raises the alert for a refusal. Does not block.
  void refused(ZoneId zone, GuardEvent refusal);

  /// Ends the alert about an author for whom a guard is now overridden or suspended. Does not
  /// block.
  void passed(ZoneId zone, Guard guard, String author);
}
