/// The commands for the cluster's TLS certificate.
@NullMarked
package io.swarmdns.ctl.certificate;

import org.jspecify.annotations.NullMarked;
