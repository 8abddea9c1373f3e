/// Implements `swarmctl import-config`, which plans and applies the changes that let the cluster
/// take over from another DNS server (the old server). Start with [ImportConfigCommand] and
/// [MigrationPlanner].
@NullMarked
package io.swarmdns.ctl.migrate.plan;

import org.jspecify.annotations.NullMarked;
