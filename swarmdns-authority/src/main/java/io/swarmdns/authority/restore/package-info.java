/// Splits the state of a placement group for backups, rebuilds it from them, and raises serials
/// afterwards. Start reading with [SnapshotStreams].
@NullMarked
package io.swarmdns.authority.restore;

import org.jspecify.annotations.NullMarked;
