package io.swarmdns.backup.care;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.archive.TestJournal;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills a process while it writes backups, and verifies that all acknowledged backups can be
/// restored. `scripts/soak backup` runs a longer version against a whole cluster.
@Tag("slow")
class KillTest {
  private static final int ROUNDS = 5;
  private static final int LIFE_MILLIS_MAX = 700;

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final SecureRandom random = new SecureRandom();
  private final BackupIdentity alice = BackupIdentity.create(KilledWriter.SIGNER.keys(), random);

  @Test
  void acknowledgedBackupsSurviveAKillAtAnyMoment() throws Exception {
    long seed = Long.getLong("tests.seed", 1);
    var moments = new Random(seed);
    var vault = new DirectoryVault(directory.resolve("vault"));
    long newest = 0;
    for (int round = 0; round < ROUNDS; round++) {
      var said = killedAfter(moments.nextInt(LIFE_MILLIS_MAX), newest + 1);
      String at = "seed " + seed + ", round " + round + ": " + said.getLast();
      long point = last(said, "point ");
      long journal = Math.max(KilledWriter.ENTRIES * point, last(said, "journal "));
      newest = restorable(vault, point, journal, at);
      vault.forgetDrafts(Long.MAX_VALUE);
      var findings = new Inspector(vault, KilledWriter.SIGNER.keys(), Pace.NONE).readAll();
      assertEquals(List.of(), findings.defective(), at);
    }
  }

  private static long last(List<String> said, String kind) {
    return said.stream()
        .filter(line -> line.startsWith(kind))
        .mapToLong(line -> Long.parseLong(line.substring(kind.length())))
        .max()
        .orElse(0);
  }

  /// Starts a [KilledWriter], kills it `millis` after its first backup, and returns its complete
  /// output lines.
  private List<String> killedAfter(int millis, long first) throws Exception {
    Path output = directory.resolve("output");
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path")),
                KilledWriter.class.getName(),
                directory.resolve("vault").toString(),
                alice.recipient().toString(),
                "" + first)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      Poll.until(
          "the first backup is written",
          () -> {
            assertTrue(process.isAlive(), () -> "the writer exited: " + read(output));
            return Files.readString(output).contains("point");
          });
      Thread.sleep(millis);
    } finally {
      process.destroyForcibly();
      assertTrue(process.waitFor(10, TimeUnit.SECONDS));
    }
    String text = Files.readString(output);
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  /// Asserts that all restore points and the acknowledged journal entries can be read.
  ///
  /// @return the number of the newest restore point, which the process may not have acknowledged
  ///   before it was killed
  private long restorable(DirectoryVault vault, long point, long journal, String at)
      throws IOException {
    var refused = new ArrayList<String>();
    var points = Points.signedBy(alice.signer(), vault, refused);
    assertEquals(List.of(), refused, at);
    assertTrue(points.getLast().getSequence() >= point, at);
    var keys = EpochKeys.of(vault, alice);
    for (var each : points) {
      try (var archive = Points.open(vault, each, keys)) {
        int size = KilledWriter.content(each.getSequence()).length;
        assertEquals(size, archive.openAll().readAllBytes().length, at);
      }
    }
    long from = KilledWriter.ENTRIES * point;
    long reached = TestJournal.read(vault, from, alice, refused);
    assertTrue(reached >= journal, at + "; the journal was read up to index " + reached);
    assertEquals(List.of(), refused, at);
    return points.getLast().getSequence();
  }
}
