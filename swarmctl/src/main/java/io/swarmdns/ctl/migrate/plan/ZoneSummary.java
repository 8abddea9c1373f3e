package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.system.Plural;
import java.util.Set;

/// The old server's authoritative zones, without the default zones of resolvers.
///
/// @param importable the zones that the import adds, or has added earlier
/// @param skipped the zones that cannot be imported
/// @param present the zones of both kinds that the cluster already has
record ZoneSummary(Set<String> importable, Set<String> skipped, Set<String> present) {
  int total() {
    return importable.size() + skipped.size();
  }

  /// Returns whether the old server has zones, but the cluster would serve none of them.
  boolean isAllMissing() {
    return !skipped.isEmpty() && importable.isEmpty() && present.isEmpty();
  }

  String text() {
    if (total() == 0) {
      return "It has no authoritative zones, apart from default zones such as localhost.";
    }
    return importable.size()
        + " of "
        + Plural.of(total(), "zone")
        + " can be imported"
        + (present.isEmpty() ? "." : "; the cluster already has " + present.size() + ".");
  }
}
