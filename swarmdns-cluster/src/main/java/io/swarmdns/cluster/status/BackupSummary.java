package io.swarmdns.cluster.status;

import java.util.Map;
import java.util.OptionalLong;

/// The state of the cluster's backups and of this node's vault.
///
/// @param spreads counts the placement groups by how widely their newest backup is replicated:
///   `local`, `durable`, `full`, `under_spread`, or `none` for groups without a backup
/// @param durableAgeSeconds the maximum, over all groups, of the age of the group's newest backup
///   that is stored in two regions; empty if there is no such backup
/// @param missingObjects the number of irreparable objects of the newest backups on this node
/// @param scrubAgeSeconds the time since this node last verified all its backups; empty if it never
///   has
/// @param drillAgeSeconds the time since the last successful restore drill; empty if there was none
/// @param recipients the number of recipients that can decrypt backups
/// @param failing the number of placement groups, files and commands for which the last backup
///   failed
public record BackupSummary(
    Map<String, Integer> spreads,
    OptionalLong durableAgeSeconds,
    int missingObjects,
    OptionalLong scrubAgeSeconds,
    OptionalLong drillAgeSeconds,
    int recipients,
    int failing) {}
