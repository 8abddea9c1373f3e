/// Maintains a vault without any decryption key. Start reading at [VaultVerifier], which rereads
/// the stored objects to detect damage, and fetches missing objects from other vaults.
@NullMarked
package io.swarmdns.backup.care;

import org.jspecify.annotations.NullMarked;
