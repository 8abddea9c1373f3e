package io.swarmdns.admin.rpc;

import io.swarmdns.cluster.stats.NodeStatistics;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.proto.SignerKeys;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Information about this node that the daemon supplies to the admin service.
///
/// @param webUiUrl the URL of the node's web page; empty if the page is disabled
/// @param trustByService for each encrypted service, whether clients can verify its certificate
/// @param queries the number of queries that the node has received
/// @param backupSigner the public keys of the node's backup signer; empty if the node signs no
///   backups
/// @param diskReserveBytes the free disk space below which the node rejects changes
public record LocalNodeInfo(
    Supplier<Optional<String>> webUiUrl,
    Supplier<Map<String, Boolean>> trustByService,
    LongSupplier queries,
    Supplier<Optional<SignerKeys>> backupSigner,
    Path dataDirectory,
    LongSupplier diskReserveBytes,
    Optional<BootstrapPlan> bootstrap,
    NodeStatistics statistics) {}
