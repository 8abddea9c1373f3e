/// Implements the replicated log with Apache Ratis. No other package of SwarmDNS depends on Ratis.
///
/// Start reading at [RatisLog], then [RatisSession]. [LogValidator] checks and repairs the log's
/// files at startup.
@NullMarked
package io.swarmdns.raft.ratis;

import org.jspecify.annotations.NullMarked;
