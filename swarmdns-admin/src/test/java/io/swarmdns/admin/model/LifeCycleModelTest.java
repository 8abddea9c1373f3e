package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.store.NoteKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Combines the features of zones with the operations on them, and compares the cluster with a
/// [Model] after each step.
///
/// The properties `model.first` and `model.seeds` select other seeds; see `scripts/soak model`.
class LifeCycleModelTest {
  private static final int SEEDS_IN_CI = 32;

  /// A run often waits for other threads, so several runs share the processors.
  private static final int PARALLEL_RUNS = 4;

  /// Shortening a sequence takes many runs.
  private static final int FAILURES_MAX = Integer.getInteger("model.failures", 1);

  /// Each line has a seed, followed by steps that few seeds combine.
  private static final Path RARE_SEQUENCES = Path.of("src/test/resources/model/rare-sequences.txt");

  /// [RandomDelegationsTest] draws delegations and default signing, because it has nested zones.
  private static final Set<Enum<?>> NOT_DRAWN =
      Set.of(Kind.KIND_UNSPECIFIED, Kind.UNRECOGNIZED, Kind.DELEGATION, Kind.PENDING_SIGNING);

  @Test
  @Timeout(value = 4, unit = TimeUnit.HOURS)
  void theClusterBehavesLikeTheModel(@TempDir Path directory) throws Exception {
    long first = Long.getLong("model.first", 0);
    int count = Integer.getInteger("model.seeds", SEEDS_IN_CI);
    var authority = ClusterCa.found(InstantSource.system()).authority();
    Set<Enum<?>> seen = ConcurrentHashMap.newKeySet();
    var failures = new CopyOnWriteArrayList<Throwable>();
    try (var runs = Executors.newFixedThreadPool(PARALLEL_RUNS)) {
      Stream.concat(
              LongStream.range(first, first + count).mapToObj(Long::toString),
              Files.readAllLines(RARE_SEQUENCES).stream())
          .map(line -> List.of(line.split(" ")))
          .forEach(words ->
              runs.execute(() -> {
                try {
                  if (failures.size() < FAILURES_MAX) {
                    var run =
                        new ModelRun(Long.parseLong(words.getFirst()), directory, authority, seen);
                    if (words.size() > 1) {
                      run.replay(words.subList(1, words.size()));
                    } else {
                      run.check();
                    }
                  }
                } catch (Exception | Error e) {
                  failures.add(e);
                }
              }));
    }
    assertAll(
        failures.stream()
            .map(failure ->
                () -> {
                  throw failure;
                }));

    var missing =
        Stream.<Enum<?>[]>of(
                NoteKind.values(),
                Kind.values(),
                ModelOperation.values(),
                ZoneRequests.Creation.values(),
                LimitedAuthorRun.Outcome.values())
            .flatMap(Arrays::stream)
            .filter(each -> !seen.contains(each) && !NOT_DRAWN.contains(each))
            .toList();
    assertTrue(count < SEEDS_IN_CI || missing.isEmpty(), "no seed has generated " + missing);
  }
}
