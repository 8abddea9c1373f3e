package io.swarmdns.cluster.backup.vault;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs random sequences of changes, backups, retention, restores, further clusters, I/O errors and
/// damage on directories and buckets. The properties `vault.from` and `vault.to` select the seeds.
///
/// [VaultSimulation] draws the steps. [RestoreInvariants] and [MaintenanceInvariants] compare the
/// product with the record in [ModelCluster].
@Tag("slow")
class VaultModelTest {
  /// The retries of the S3 client would hide most errors from the product, and they sleep.
  private static final String ATTEMPTS = "aws.maxAttempts";

  @BeforeAll
  static void disableRetries() {
    System.setProperty(ATTEMPTS, "1");
  }

  @AfterAll
  static void enableRetries() {
    System.clearProperty(ATTEMPTS);
  }

  static LongStream seeds() {
    if (Long.getLong("vault.from") != null) {
      return LongStream.rangeClosed(Long.getLong("vault.from"), Long.getLong("vault.to"));
    }
    // Seeds 50 and 64 fail a stat call during pruning. The later ones have found faults.
    return LongStream.concat(
        LongStream.rangeClosed(1, 40), LongStream.of(50, 64, 74, 92, 312, 447, 739));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aVaultWithoutAProblemRestoresEveryAdvertisedMoment(long seed, @TempDir Path home) {
    var random = new Random(new SplittableRandom(seed).nextLong());
    var steps = new ArrayList<String>();
    try (var world = new ModelWorld(home, random)) {
      new VaultSimulation(world, random, steps::add).run();
    } catch (AssertionError | IOException | RuntimeException e) {
      throw new AssertionError("seed %d: %s\n%s".formatted(seed, e, String.join("\n", steps)), e);
    }
  }
}
