package io.swarmdns.bench.cluster;

import io.grpc.StatusException;
import io.swarmdns.proto.BackupsReply;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.SavedGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// A backup recipient for tests: an identity that can decrypt the cluster's backups.
///
/// @param key the identity file
public record BenchBackupRecipient(Path key) {
  private static final Duration SAVED_MAX = Duration.ofMinutes(5);
  private static final List<String> PASSPHRASE = List.of("env", "SWARMDNS_PASSPHRASE=benchmark");

  /// Generates a recipient and registers it with the cluster, using `swarmctl` as an operator
  /// would.
  ///
  /// @param install the unpacked SwarmDNS archive
  /// @param directory the directory in which to create the identity file
  public static BenchBackupRecipient create(Path install, BenchNode node, Path directory)
      throws IOException, InterruptedException {
    return create(install, node, directory, "alice");
  }

  /// Generates and registers a recipient with the given name.
  public static BenchBackupRecipient create(
      Path install, BenchNode node, Path directory, String name)
      throws IOException, InterruptedException {
    Path file = directory.resolve(name);
    run(install, node, "keygen", file.toString());
    run(install, node, "recipients", "add", name, file + ".pub");
    return new BenchBackupRecipient(Path.of(file + ".key"));
  }

  /// Restores a zone to its state at the given time, using `swarmctl`.
  ///
  /// @param install the unpacked SwarmDNS archive
  public void restore(Path install, BenchNode node, String zone, Instant until)
      throws IOException, InterruptedException {
    run(
        install,
        node,
        "restore",
        "--yes",
        "--zone",
        zone,
        "--key",
        key.toString(),
        "--until",
        until.toString());
  }

  private static void run(Path install, BenchNode node, String... words)
      throws IOException, InterruptedException {
    var swarmctl = new NodeLauncher(List.of(install.resolve("bin/swarmctl").toString(), "backup"));
    var arguments = new ArrayList<>(List.of(words));
    arguments.addAll(List.of("--socket", node.home().adminSocket().toString()));
    ExternalCommand.run(withPassphrase(swarmctl).with(arguments).toArray(String[]::new));
  }

  /// Returns a launcher that runs the program with the identity's passphrase in its environment.
  public static NodeLauncher withPassphrase(NodeLauncher program) {
    return program.wrappedIn(PASSPHRASE);
  }

  /// Requests an immediate backup of all placement groups and waits until it is complete.
  ///
  /// @return the backup status of each group
  public static List<SavedGroup> saveNow(BenchNode node)
      throws IOException, StatusException, InterruptedException {
    var admin = node.admin().stub();
    var request = BackupsRequest.getDefaultInstance();
    var _ = admin.backUpNow(request);
    int requestNumber = admin.getBackups(request).getAsked();
    Await.until(
        "all placement groups are backed up",
        SAVED_MAX,
        () -> isSaved(backups(node), requestNumber));
    return backups(node).getGroupsList().stream().map(group -> group.getSaved()).toList();
  }

  /// Returns the time up to which, according to the node, all acknowledged edits of the zone are
  /// backed up.
  ///
  /// @return milliseconds since the Unix epoch, as measured by the cluster's nodes
  public static long savedUntilMillis(BenchNode node, String origin)
      throws IOException, StatusException {
    int group = node.admin().zone(origin).getGroup();
    return backups(node).getGroupsList().stream()
        .filter(info -> info.getGroup() == group)
        .mapToLong(
            info -> Math.max(info.getSaved().getTimeMillis(), info.getJournal().getTimeMillis()))
        .max()
        .orElse(0);
  }

  public static BackupsReply backups(BenchNode node) throws IOException {
    try {
      return node.admin().stub().getBackups(BackupsRequest.getDefaultInstance());
    } catch (StatusException e) {
      throw new IOException(e);
    }
  }

  private static boolean isSaved(BackupsReply reply, int requestNumber) {
    return reply.getGroupsList().stream()
        .allMatch(group -> group.hasSaved() && group.getSaved().getAsked() >= requestNumber);
  }
}
