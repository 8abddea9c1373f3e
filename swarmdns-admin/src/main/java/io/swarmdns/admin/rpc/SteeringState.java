package io.swarmdns.admin.rpc;

import io.swarmdns.authority.alias.AliasJob;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.cluster.health.KnownPlan;
import io.swarmdns.cluster.health.NodeDrains;
import io.swarmdns.cluster.health.PoolReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// This node's knowledge about steered names and ALIAS records.
///
/// @param health the verdicts of health checks
/// @param aliases supplies empty if the node runs no jobs
public record SteeringState(
    HealthView health,
    NodeDrains drains,
    Supplier<List<KnownPlan>> plans,
    Supplier<PoolReport> pools,
    Supplier<Optional<AliasJob>> aliases) {}
