package io.swarmdns.admin.model;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// The sequence of operations that one seed selects.
///
/// @param seen receives the kinds of notes and settings that occur, and the operations that succeed
record ModelRun(long seed, Path directory, ClusterCa authority, Set<Enum<?>> seen) {
  private static final int STEPS = 26;
  private static final int EXPORT_INTERVAL = Integer.getInteger("model.export-interval", 15);

  private record Draw(ModelOperation operation, long seed) {}

  private record Failure(List<Draw> draws, String trace, Throwable cause) {}

  /// Runs recorded steps of the form `OPERATION:SEED`, which new operations do not shift.
  void replay(List<String> steps) throws Exception {
    check(
        steps.stream()
            .map(step -> step.split(":", -1))
            .map(words -> new Draw(ModelOperation.valueOf(words[0]), Long.parseLong(words[1])))
            .toList());
  }

  /// Fails with the seed, the original cause and a shortened sequence, whose cause can differ.
  void check() throws Exception {
    var random = new SplittableRandom(seed);
    var mixture = ModelOperation.mixture(random);
    var draws = new ArrayList<Draw>();
    ModelOperation.PREAMBLE.forEach(operation -> draws.add(new Draw(operation, random.nextLong())));
    for (int i = 0; i < STEPS; i++) {
      draws.add(new Draw(mixture.get(random.nextInt(mixture.size())), random.nextLong()));
    }
    if (seed % EXPORT_INTERVAL == 0) {
      draws.add(new Draw(ModelOperation.EXPORT_CLUSTER, random.nextLong()));
    } else {
      draws.add(new Draw(ModelOperation.PREVIEW_COPY, random.nextLong()));
      draws.add(new Draw(ModelOperation.SET_TTLS, random.nextLong()));
    }
    check(draws);
  }

  private void check(List<Draw> draws) throws Exception {
    var failure = run(draws);
    if (failure.isPresent()) {
      var shortest = shorten(failure.get());
      var steps =
          shortest.draws().stream().map(draw -> draw.operation() + ":" + draw.seed()).toList();
      throw new AssertionError(
          "seed %d with %s failed at step %d: %s%nshortened to:%s%n%s%nfor rare-sequences.txt: %d %s"
              .formatted(
                  seed,
                  thresholds(),
                  failure.get().draws().size(),
                  failure.get().cause(),
                  shortest.trace(),
                  shortest.cause(),
                  seed,
                  String.join(" ", steps)),
          shortest.cause());
    }
  }

  /// Removes ever smaller runs of steps, as long as the rest still fails.
  private Failure shorten(Failure failure) throws Exception {
    var shortest = failure;
    for (int length = failure.draws().size() / 3; length > 0; length /= 2) {
      for (int end = shortest.draws().size() - 1;
          end > 0;
          end = Math.min(end - length, shortest.draws().size() - 1)) {
        var draws = new ArrayList<>(shortest.draws());
        draws.subList(Math.max(0, end - length), end).clear();
        shortest = run(draws).orElse(shortest);
      }
    }
    return shortest;
  }

  /// The low bits of the seed select the code paths for large zones.
  private SizeThresholds thresholds() {
    var usual = SizeThresholds.DEFAULT;
    return new SizeThresholds(
        (seed & 1) == 0 ? usual.inlineBytes() : 0,
        (seed & 2) == 0 ? usual.differingRRsets() : 1,
        (seed & 4) == 0 ? usual.signedRecords() : 0,
        (seed & 8) == 0 ? usual.outdatedNames() : 0);
  }

  private Optional<Failure> run(List<Draw> draws) throws Exception {
    var trace = new StringBuilder();
    var done = new ArrayList<Draw>();
    try (var session = new ModelSession(directory, authority, thresholds(), trace)) {
      session.prepare(Model.ZONES, seed, ClusterOperations::setUp);
      for (var draw : draws) {
        done.add(draw);
        session.run(draw.operation(), Model.ZONES, draw.seed());
      }
      session.endWithLimitedAuthor(seed);
      seen.addAll(session.seen());
      return Optional.empty();
    } catch (Exception | AssertionError e) {
      return Optional.of(new Failure(done, trace.toString(), e));
    }
  }
}
