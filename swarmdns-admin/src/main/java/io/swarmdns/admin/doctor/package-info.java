/// Checks whether a cluster is ready for production.
@NullMarked
package io.swarmdns.admin.doctor;

import org.jspecify.annotations.NullMarked;
