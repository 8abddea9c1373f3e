package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// A new cluster and its model, which run the same operations.
final class ModelSession implements AutoCloseable {
  private final ModelCluster cluster;
  private final ModelChecks checks;
  private final List<ModelBackup> backups = new ArrayList<>();
  private final StringBuilder trace;
  private Model model = new Model();

  /// @param trace receives a line for each step
  ModelSession(Path directory, ClusterCa authority, SizeThresholds thresholds, StringBuilder trace)
      throws Exception {
    this.trace = trace;
    cluster =
        new ModelCluster(Files.createTempDirectory(directory, "cluster"), authority, thresholds);
    checks = new ModelChecks(cluster);
  }

  Model model() {
    return model;
  }

  /// The kinds of notes and settings that have occurred, and the operations that have succeeded.
  Set<Enum<?>> seen() {
    return checks.seen;
  }

  /// Runs an action that must succeed, without a trace, jobs or checks.
  void prepare(List<String> zones, long seed, ModelOperation.Action action) throws Exception {
    var step = new Step(cluster, model, backups, zones, seed, new StringBuilder());
    step.mayGiveUp = false;
    action.run(step);
    model = step.model;
  }

  /// Lets the jobs finish, and compares the cluster with the model.
  void settleAndCheck() throws Exception {
    cluster.settle(model.downTarget);
    checks.check(model);
  }

  /// Runs an operation on one of the zones, and compares the cluster with the model.
  ///
  /// @return false if the operation was skipped or refused
  boolean run(ModelOperation operation, List<String> zones, long seed) throws Exception {
    trace.append("\n  ").append(operation);
    var step = new Step(cluster, model, backups, zones, seed, trace);
    var digests = checks.digests();
    try {
      operation.action.run(step);
    } catch (Step.NoChange _) {
      cluster.runJobs();
      assertEquals(digests, checks.digests(), "a refused operation has changed a zone");
      checks.check(model);
      return false;
    }
    checks.seen.add(operation);
    model = step.model;
    model.ages.observe(operation, step);
    checks.timed.checkOperation(operation, model);
    settleAndCheck();
    step.prediction.ifPresent(Prediction::check);
    return true;
  }

  /// Must be the last step; see [LimitedAuthorRun].
  void endWithLimitedAuthor(long seed) throws Exception {
    trace.append("\n  a limited author");
    // The first values of java.util.Random are similar for neighbouring seeds.
    long mixed = new SplittableRandom(~seed).nextLong();
    new LimitedAuthorRun(new Step(cluster, model, backups, Model.ZONES, mixed, trace), checks.seen)
        .run();
  }

  @Override
  public void close() throws IOException {
    cluster.close();
    FileTrees.delete(cluster.directory);
  }
}
