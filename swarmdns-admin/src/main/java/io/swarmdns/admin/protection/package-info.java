/// The settings of the guards of a protected zone: locks, exemptions and suspensions.
@NullMarked
package io.swarmdns.admin.protection;

import org.jspecify.annotations.NullMarked;
