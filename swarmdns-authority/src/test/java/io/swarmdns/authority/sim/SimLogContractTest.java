package io.swarmdns.authority.sim;

import io.swarmdns.raft.log.LogCluster;
import io.swarmdns.raft.log.ReplicatedLogContract;

/// Runs the contract tests of the real replicated log against the simulated log.
class SimLogContractTest extends ReplicatedLogContract {
  private static final long SEED = 7;

  @Override
  protected LogCluster cluster() {
    return new SimLogCluster(SEED);
  }
}
