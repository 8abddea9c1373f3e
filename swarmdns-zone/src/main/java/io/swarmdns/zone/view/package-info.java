/// Selects the view of a request, and decides who may query a private zone. Start with
/// [io.swarmdns.zone.view.Views].
@NullMarked
package io.swarmdns.zone.view;

import org.jspecify.annotations.NullMarked;
