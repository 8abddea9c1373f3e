/// Admin calls about access: administrators, API keys, TSIG keys, grants, join tokens and the audit
/// log.
@NullMarked
package io.swarmdns.admin.access;

import org.jspecify.annotations.NullMarked;
