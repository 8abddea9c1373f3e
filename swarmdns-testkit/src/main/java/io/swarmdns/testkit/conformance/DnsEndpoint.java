package io.swarmdns.testkit.conformance;

import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.wire.WireReply;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/// Answers queries for zones that it has loaded. For one thread.
public interface DnsEndpoint extends AutoCloseable {
  String name();

  /// The zones that it has loaded; it may have refused others.
  Set<TestZoneFile> served();

  /// The replies to these queries, in the same order. At most [ComparisonRound#QUERIES_AT_ONCE].
  List<WireReply> query(List<TestQuery> queries) throws IOException;

  @Override
  void close() throws IOException;
}
