/// The keys that encrypt and sign backups, and the escrow of private DNSSEC keys for the recipients
/// of backups. Start reading at [EpochKeyRotation] and [BackupSigners].
@NullMarked
package io.swarmdns.cluster.backup.keys;

import org.jspecify.annotations.NullMarked;
