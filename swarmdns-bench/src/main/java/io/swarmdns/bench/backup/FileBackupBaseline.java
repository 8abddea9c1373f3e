package io.swarmdns.bench.backup;

import io.swarmdns.bench.cluster.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Backs up zone files with general-purpose tools, as a baseline for [BackupBench]: restic, which
/// encrypts, and rsync, which does not.
///
/// @param files the directory of the zone files
/// @param home the directory for the backups, which initially contains none
record FileBackupBaseline(Path files, Path home) {
  private static final String SENT = "Total bytes sent: ";

  /// The duration and data volume of a backup or restore.
  ///
  /// @param bytes the number of bytes stored or sent
  record Cost(double seconds, long bytes) {}

  void initRepository() throws IOException, InterruptedException {
    restic("init");
  }

  /// Makes an incremental backup with restic.
  Cost restic() throws IOException, InterruptedException {
    long before = bytes(repository());
    double seconds = restic("backup", files.toString());
    return new Cost(seconds, bytes(repository()) - before);
  }

  /// Restores all files with restic.
  Cost resticRestore() throws IOException, InterruptedException {
    Path target = home.resolve("restored");
    double seconds = restic("restore", "latest", "--target", target.toString());
    return new Cost(seconds, bytes(target));
  }

  /// Restores one file with restic.
  Cost resticRestore(Path file) throws IOException, InterruptedException {
    Path target = home.resolve("restored-one");
    double seconds =
        restic("restore", "latest", "--target", target.toString(), "--include", file.toString());
    return new Cost(seconds, bytes(target));
  }

  private Path repository() {
    return home.resolve("restic");
  }

  private double restic(String... arguments) throws IOException, InterruptedException {
    var command = new ArrayList<String>();
    command.addAll(List.of("env", "RESTIC_PASSWORD=benchmark", "restic", "-q"));
    command.addAll(List.of("--cache-dir", home.resolve("cache").toString()));
    command.addAll(List.of("-r", repository().toString()));
    command.addAll(List.of(arguments));
    long startNanos = System.nanoTime();
    ExternalCommand.run(home, command.toArray(String[]::new));
    return (System.nanoTime() - startNanos) / 1e9;
  }

  /// Copies the changed files with rsync, using compression and delta transfer as it would over a
  /// network.
  Cost rsync() throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    String output =
        ExternalCommand.run(
            home, "rsync", "-az", "--no-whole-file", "--stats", files + "/", home + "/rsync/");
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    String sent = output.lines().filter(line -> line.startsWith(SENT)).findFirst().orElse("");
    return new Cost(seconds, Long.parseLong(sent.replaceAll("[^0-9]", "")));
  }

  /// Returns the total size of all files below a directory.
  static long bytes(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return 0;
    }
    long bytes = 0;
    try (var all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        bytes += file.toFile().length(); // 0 if the file has been deleted in the meantime
      }
    }
    return bytes;
  }
}
