package io.swarmdns.cluster.status;

/// How far what was edited is saved behind the newest backups, of the placement groups that this
/// node leads.
///
/// @param lagMillis since the oldest edit was made that is not durable yet; 0 when all are
/// @param bytes that were saved since the node started, as they are stored
/// @param failures how often something could not be saved, or given to another node, at once
public record JournalSummary(long lagMillis, long bytes, long failures) {}
