/// The replicated settings of the cluster, the table of their kinds, and typed access to pools,
/// views and metadata. Start reading with [Settings].
@NullMarked
package io.swarmdns.authority.settings;

import org.jspecify.annotations.NullMarked;
