package io.swarmdns.bench.backup;

import io.swarmdns.backup.care.Pace;
import io.swarmdns.backup.care.VaultVerifier;
import io.swarmdns.backup.care.VaultVerifier.Step;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.RetentionPolicy;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.bench.cluster.BenchBackupRecipient;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.testkit.peer.MemoryBucket;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Counts the requests and downloads with which a cluster of three nodes verifies a bucket in 30
/// days.
final class VerificationCost {
  /// The default retention keeps about this many backups after a year of daily changes.
  private static final int BACKUPS = 52;

  private static final int CHANGES_PER_BACKUP = 10;
  private static final int NODES = 3;
  private static final int DAYS = 30;
  private static final double COMPLETE_READS = DAYS / 7.0;

  /// The verifier runs hourly, and once more after the daily backup of the zones and of each node's
  /// files.
  private static final int RUNS = DAYS * (24 + 1 + NODES);

  private final MemoryBucket store;

  private record Cost(long requests, long bytes) {}

  private VerificationCost(MemoryBucket store) {
    this.store = store;
  }

  static void measure(BenchNode node, HostedZones zones, Path home) throws Exception {
    var edited = zones.sample(BACKUPS * CHANGES_PER_BACKUP);
    for (int i = 0; i < edited.size(); i++) {
      var _ = BackupBench.journal(node, zones, List.of(edited.get(i)));
      if ((i + 1) % CHANGES_PER_BACKUP == 0) {
        var _ = BenchBackupRecipient.saveNow(node);
      }
    }
    var signer = BenchBackupRecipient.backups(node).getSigner();
    try (var store = new MemoryBucket()) {
      var bucket = VaultPlace.parse(store.url(home)).open();
      new VerificationCost(store).print(bucket, new DirectoryVault(node.home().vault()), signer);
    }
  }

  private void print(OwnVault bucket, DirectoryVault disk, SignerKeys signer) throws Exception {
    var ofBucket = new VaultVerifier(bucket, signer, Pace.NONE);
    var _ = run(ofBucket, Map.of("node", disk)); // fills the bucket
    var complete = run(ofBucket, Map.of("node", disk), Step.READ_ALL);
    var hourly = run(ofBucket, Map.of("node", disk));
    // Each node also lists the bucket when it verifies its own disk.
    var ofNode = run(new VaultVerifier(disk, signer, Pace.NONE), Map.of("bucket", bucket));

    double requests =
        COMPLETE_READS * complete.requests
            + RUNS * (hourly.requests + (double) NODES * ofNode.requests);
    double bytes =
        COMPLETE_READS * complete.bytes + RUNS * (hourly.bytes + (double) NODES * ofNode.bytes);
    System.out.printf(
        "RESULT backup case=verification objects=%d stored_mb=%.1f complete_requests=%d complete_mb=%.1f hourly_requests=%d hourly_kb=%.1f node_requests=%d node_kb=%.1f month_requests=%.0f month_mb=%.0f%n",
        store.objects.size(),
        store.objects.values().stream().mapToLong(object -> object.length).sum() / 1e6,
        complete.requests,
        complete.bytes / 1e6,
        hourly.requests,
        hourly.bytes / 1e3,
        ofNode.requests,
        ofNode.bytes / 1e3,
        requests,
        bytes / 1e6);
  }

  private Cost run(VaultVerifier verifier, Map<String, Vault> sources, Step... steps)
      throws Exception {
    store.requests.reset();
    store.sentBytes.reset();
    var report =
        verifier.run(
            new VaultVerifier.Task(
                Map.of(),
                _ -> true,
                Optional.of(RetentionPolicy.KEEP_ALL),
                sources,
                Set.of(steps)));
    if (!report.losses().isEmpty()) {
      throw new IOException("the verifier has found losses in an intact vault: " + report.losses());
    }
    return new Cost(store.requests.sum(), store.sentBytes.sum());
  }
}
