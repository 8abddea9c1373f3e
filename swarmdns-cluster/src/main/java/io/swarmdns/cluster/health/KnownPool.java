package io.swarmdns.cluster.health;

import io.swarmdns.zone.steer.Pool;

/// A pool with its name in metrics and warnings.
///
/// @param label the pool's name; for a pool that exists only in a zone, followed by the first owner
///   name that uses the pool
public record KnownPool(String label, Pool pool) {}
