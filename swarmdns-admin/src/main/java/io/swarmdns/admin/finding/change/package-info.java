/// The checks that warn about a change, in its preview and after its commit. [ChangeWarnings]
/// covers records, and [WholeZoneWarnings] covers the creation, import and deletion of a zone.
@NullMarked
package io.swarmdns.admin.finding.change;

import org.jspecify.annotations.NullMarked;
