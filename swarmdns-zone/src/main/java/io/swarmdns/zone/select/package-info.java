/// Selects the answer for a steered RRset: the rule, the pool and one of the presigned variants.
/// Start with [io.swarmdns.zone.select.Selector].
@NullMarked
package io.swarmdns.zone.select;

import org.jspecify.annotations.NullMarked;
