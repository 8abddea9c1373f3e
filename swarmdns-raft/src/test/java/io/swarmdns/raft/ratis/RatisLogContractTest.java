package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogCluster;
import io.swarmdns.raft.log.ReplicatedLogContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// Runs [ReplicatedLogContract] against the Ratis implementation.
@Tag("slow")
final class RatisLogContractTest extends ReplicatedLogContract {
  @TempDir Path directory;

  @Override
  protected LogCluster cluster() throws Exception {
    return new RatisCluster(
        directory, options -> options.with(new RatisLogOptions.Snapshots(20, 64L << 20)));
  }
}
