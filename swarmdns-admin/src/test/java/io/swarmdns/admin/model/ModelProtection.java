package io.swarmdns.admin.model;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import java.util.List;
import java.util.Set;

/// The settings of one zone's change guards.
///
/// @param suspended the names of the guards that are suspended for the rest of the run
record ModelProtection(boolean isEnabled, Set<RRsetKey> locks, Set<String> suspended) {
  static final String IN_USE = "in-use";
  static final String MASS_DELETION = "mass-deletion";
  static final String LOCKED = "locked";
  static final List<String> GUARDS = List.of(IN_USE, MASS_DELETION, LOCKED);

  static final ModelProtection NONE = new ModelProtection(false, Set.of(), Set.of());

  boolean applies(String guard) {
    return !suspended.contains(guard) && (isEnabled || guard.equals(LOCKED));
  }

  ModelProtection toggled() {
    return new ModelProtection(!isEnabled, locks, suspended);
  }

  ModelProtection withLocks(Set<RRsetKey> next) {
    return new ModelProtection(isEnabled, next, suspended);
  }

  ModelProtection withSuspended(Set<String> next) {
    return new ModelProtection(isEnabled, locks, next);
  }
}
