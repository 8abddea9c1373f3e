package io.swarmdns.admin.node;

import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.routing.relay.PeerPheromone;
import java.util.List;
import java.util.function.Supplier;

/// The measurements of a node that `swarmctl status` reports.
///
/// @param pheromones the routing statistics for each peer that queries can be relayed to
/// @param clocks the latest measurement of the clock skew between nodes
public record StatusSources(
    Supplier<List<PeerPheromone>> pheromones,
    Supplier<List<JobScheduler.JobStatus>> jobs,
    Supplier<ClockSkew> clocks) {}
