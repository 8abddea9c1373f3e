/// Exports settings, and makes the cluster match declared settings. Start with
/// [io.swarmdns.admin.declare.DeclarationHandler].
@NullMarked
package io.swarmdns.admin.declare;

import org.jspecify.annotations.NullMarked;
