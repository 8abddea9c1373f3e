/// Admin calls about zone transfers: primary servers, secondary servers and catalog zones.
@NullMarked
package io.swarmdns.admin.xfr;

import org.jspecify.annotations.NullMarked;
