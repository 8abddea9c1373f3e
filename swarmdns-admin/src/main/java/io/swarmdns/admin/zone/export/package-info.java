/// Writes a zone as a zone file. Start reading at [ExportHandler].
@NullMarked
package io.swarmdns.admin.zone.export;

import org.jspecify.annotations.NullMarked;
