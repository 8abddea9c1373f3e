/// Imports a whole zone from a zone file, from another zone or from a backup. Start reading at
/// [ImportHandler].
@NullMarked
package io.swarmdns.admin.zone.imports;

import org.jspecify.annotations.NullMarked;
