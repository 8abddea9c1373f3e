/// The admin calls that define views. Start with [io.swarmdns.admin.view.ViewHandler].
@NullMarked
package io.swarmdns.admin.view;

import org.jspecify.annotations.NullMarked;
