/// The checks of a change of the settings, which commands, routes and settings files share.
@NullMarked
package io.swarmdns.admin.finding.setting;

import org.jspecify.annotations.NullMarked;
