/// The query log, and the sampling of the busiest zones and clients. Start reading at [QueryLog].
@NullMarked
package io.swarmdns.server.querylog;

import org.jspecify.annotations.NullMarked;
