/// Runs the calls for many zones in one request. Start reading at [BatchHandler].
@NullMarked
package io.swarmdns.admin.zone.batch;

import org.jspecify.annotations.NullMarked;
