/// The settings with which a zone is created.
@NullMarked
package io.swarmdns.admin.zone.setup;

import org.jspecify.annotations.NullMarked;
