/// Reads Knot DNS's `knot.conf`. Start with [KnotConfigReader].
@NullMarked
package io.swarmdns.ctl.migrate.knot;

import org.jspecify.annotations.NullMarked;
