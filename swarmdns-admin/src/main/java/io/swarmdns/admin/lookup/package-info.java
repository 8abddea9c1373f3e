/// Reads names, and the references to them, in the zones of all placement groups. Start with
/// [ClusterView].
@NullMarked
package io.swarmdns.admin.lookup;

import org.jspecify.annotations.NullMarked;
