/// The checks behind `zone check`, the warnings of changes and previews, and the guards. Start with
/// [ZoneChecker].
@NullMarked
package io.swarmdns.admin.finding;

import org.jspecify.annotations.NullMarked;
