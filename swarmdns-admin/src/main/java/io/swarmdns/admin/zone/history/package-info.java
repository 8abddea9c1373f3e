/// The history of a zone, the differences between its versions, and undeletion. Start reading at
/// [HistoryHandler].
@NullMarked
package io.swarmdns.admin.zone.history;

import org.jspecify.annotations.NullMarked;
