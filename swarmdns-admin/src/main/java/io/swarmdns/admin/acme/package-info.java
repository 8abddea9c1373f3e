/// Obtains and renews the cluster's TLS certificate with ACME (RFC 8555) and DNS-01 challenges.
@NullMarked
package io.swarmdns.admin.acme;

import org.jspecify.annotations.NullMarked;
