package io.swarmdns.cluster.status;

import java.util.Map;
import java.util.OptionalLong;

/// How the swarm's backups are, and those that this node keeps.
///
/// @param spreads how many placement groups have their newest backup so far, by `local`, `durable`,
///   `full` and `under_spread`, and how many have `none`
/// @param durableAgeSeconds of the newest backup in two regions, of the group where it is oldest;
///   empty when there is none
/// @param missingObjects that backups on this node take, and that no node has
/// @param scrubAgeSeconds since this node has read all its backups again; empty when it never did
/// @param drillAgeSeconds since all came back as it should in a drill; empty when it never did
/// @param recipients who can open backups
/// @param failing placement groups, files and commands that could not be saved
public record BackupSummary(
    Map<String, Integer> spreads,
    OptionalLong durableAgeSeconds,
    int missingObjects,
    OptionalLong scrubAgeSeconds,
    OptionalLong drillAgeSeconds,
    int recipients,
    int failing) {}
