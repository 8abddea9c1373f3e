package io.swarmdns.authority.state;

import io.swarmdns.proto.LogEntry;

/// The rules by which a log entry is applied. They depend on the feature level at which the entry
/// was written. Logs and backup journals keep the entries of all releases, so no rule ever ends.
///
/// @param keepsDeletedZones whether a deletion keeps the zone's history, serial and last content
/// @param recordsSummaries whether the history stores a summary of each change
/// @param extendsLineage whether the entry counts for the [LineageTracker]
/// @param tracksReferences whether settings with broken references are rejected, audit entries name
///   the zones of settings, and snapshots record the index of the settings
/// @param usesRetentionTime whether deleted zones expire by log entries instead of by their dates,
///   and audit entries can be routine
/// @param recordsLedgerHorizon whether snapshots record [RequestLedger#forgottenUntilMillis]
record EntryRules(
    boolean keepsDeletedZones,
    boolean recordsSummaries,
    boolean extendsLineage,
    boolean tracksReferences,
    boolean usesRetentionTime,
    boolean recordsLedgerHorizon) {
  static EntryRules of(int level) {
    return new EntryRules(
        /* keepsDeletedZones= */ level >= 2,
        /* recordsSummaries= */ level >= 10,
        /* extendsLineage= */ level >= 11,
        /* tracksReferences= */ level >= 11,
        /* usesRetentionTime= */ level >= 12,
        /* recordsLedgerHorizon= */ level >= 14);
  }

  static EntryRules of(LogEntry entry) {
    return of(entry.getFormat());
  }
}
