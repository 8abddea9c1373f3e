package io.swarmdns.admin.rpc;

import io.swarmdns.proto.SignerKeys;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// What only the daemon knows of itself.
///
/// @param webUiUrl where browsers find it; empty: it has none
/// @param queries that it has had
/// @param backupSigner the public keys of the node's backup signer; empty if it signs no backups
/// @param diskReserveBytes the free disk space below which the node rejects changes
public record LocalNodeInfo(
    Optional<String> webUiUrl,
    LongSupplier queries,
    Supplier<Optional<SignerKeys>> backupSigner,
    LongSupplier diskReserveBytes) {}
