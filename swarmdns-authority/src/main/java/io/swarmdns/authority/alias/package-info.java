/// Resolves the targets of ALIAS records on the leader, and commits their addresses. Start with
/// [io.swarmdns.authority.alias.AliasJob].
@NullMarked
package io.swarmdns.authority.alias;

import org.jspecify.annotations.NullMarked;
