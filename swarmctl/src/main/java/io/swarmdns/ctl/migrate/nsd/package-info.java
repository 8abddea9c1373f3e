/// Reads NSD's `nsd.conf`. Start with [NsdConfigReader].
@NullMarked
package io.swarmdns.ctl.migrate.nsd;

import org.jspecify.annotations.NullMarked;
