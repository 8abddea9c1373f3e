/// Authenticates cluster members. Contains the cluster's CA, the node's key and certificates on
/// disk, and certificate validation for TLS. Start reading at [Identity], then [ClusterTrust].
@NullMarked
package io.swarmdns.peer.identity;

import org.jspecify.annotations.NullMarked;
