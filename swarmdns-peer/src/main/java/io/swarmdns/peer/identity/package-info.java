/// Authenticates cluster members. Contains the cluster's CA, the node's key and certificates on
/// disk, certificate validation for TLS, and the enrolment of new nodes.
///
/// Start reading at [Identity], then [ClusterTrust] and [EnrolmentService].
@NullMarked
package io.swarmdns.peer.identity;

import org.jspecify.annotations.NullMarked;
