package io.swarmdns.server.querylog;

import java.util.concurrent.atomic.LongAdder;

/// The number of query log lines, by outcome.
///
/// @param written lines written to the file
/// @param limited lines dropped because of the limit on lines per second
/// @param failed lines lost because the file could not be written
record QueryLogCounts(LongAdder written, LongAdder limited, LongAdder failed) {
  QueryLogCounts() {
    this(new LongAdder(), new LongAdder(), new LongAdder());
  }
}
