/// Managed delegations: the NS, glue and DS records of a parent zone follow a child zone of the
/// same cluster. Start with [DelegationJob].
@NullMarked
package io.swarmdns.authority.delegation;

import org.jspecify.annotations.NullMarked;
