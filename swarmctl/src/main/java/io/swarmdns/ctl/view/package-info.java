/// `swarmctl view`: the definitions of views. Start with [io.swarmdns.ctl.view.ViewCommand].
@NullMarked
package io.swarmdns.ctl.view;

import org.jspecify.annotations.NullMarked;
