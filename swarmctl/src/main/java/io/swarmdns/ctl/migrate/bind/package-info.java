/// Reads BIND's `named.conf`. Start with [BindConfigReader].
@NullMarked
package io.swarmdns.ctl.migrate.bind;

import org.jspecify.annotations.NullMarked;
