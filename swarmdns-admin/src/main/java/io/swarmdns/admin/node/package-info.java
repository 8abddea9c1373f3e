/// Admin calls about the cluster: status, nodes, placement groups and the issuing certificate.
@NullMarked
package io.swarmdns.admin.node;

import org.jspecify.annotations.NullMarked;
