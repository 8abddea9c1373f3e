/// The audit log: who changed what. Each node keeps it in files.
@NullMarked
package io.swarmdns.cluster.audit;

import org.jspecify.annotations.NullMarked;
