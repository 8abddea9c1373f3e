/// Reads PowerDNS's `pdns.conf` together with the output of `pdnsutil`. Start with
/// [PdnsConfigReader].
@NullMarked
package io.swarmdns.ctl.migrate.pdns;

import org.jspecify.annotations.NullMarked;
