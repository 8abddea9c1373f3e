/// A model of another DNS server's configuration: its zones, TSIG keys and ACLs. `swarmctl
/// import-config` uses it for migrations.
///
/// Start with [LegacyServer]. The subpackages `bind`, `knot`, `nsd` and `pdns` each read one
/// server's configuration, and `plan` turns the result into changes to the cluster.
@NullMarked
package io.swarmdns.ctl.migrate;

import org.jspecify.annotations.NullMarked;
