package io.swarmdns.cluster.node;

import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.util.function.Supplier;

/// The zones of a node.
///
/// @param rootStore the zones of placement group 0
/// @param served the table that queries are answered from
/// @param storeFactory creates an empty store for each further placement group of the node
/// @param cachesImages whether large zones are also saved in their in-memory format
public record ZoneStores(
    ZoneStore rootStore,
    ServedZones served,
    Supplier<ZoneStore> storeFactory,
    boolean cachesImages) {}
