package io.swarmdns.server.cli;

import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.backup.archive.FilePoints;
import io.swarmdns.backup.archive.SavedClusters;
import io.swarmdns.backup.files.FileRestorer;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.keys.DnssecKeyEscrow;
import io.swarmdns.cluster.backup.keys.UntrustedSigners;
import io.swarmdns.cluster.backup.restore.ClusterRestore;
import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.NodeName;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.Bootstrap;
import io.swarmdns.server.daemon.DataDirectory;
import io.swarmdns.server.daemon.LocalHostAddress;
import io.swarmdns.server.daemon.NodeOptions;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.server.log.Logging;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.Plural;
import io.swarmdns.system.text.TextFiles;
import io.swarmdns.system.text.TimeParser;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `swarmdnsd restore`: creates a new cluster from the backups of a lost cluster.
@Command(
    name = "restore",
    description = "Creates a new cluster from a backup, with this machine as its first node.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "Use this command when all nodes of a cluster are lost. You can restore from any copy"
          + " of a vault, such as the backup subdirectory of a former node's data directory. The"
          + " new cluster has new certificates, so nodes of the old cluster cannot interfere with"
          + " it.",
      "",
      "All zones are restored with their history, and are placed on every node. To"
          + " distribute them again, use swarmctl group spread and swarmctl zone move. SOA serials"
          + " are raised above the previously published values, so that secondary servers transfer"
          + " the restored zones.",
      "",
      "With --until, TSIG keys, grants and other permissions that were revoked later become valid"
          + " again, unless you add --keep-revocations. The command lists them. Revoked API keys"
          + " are never restored.",
      "",
      "The command prompts for the key's passphrase, unless SWARMDNS_PASSPHRASE is set.",
      "",
      "Examples:",
      "  swarmdnsd restore --config /etc/swarmdns/swarmdns.yaml --from /mnt/old-disk/data/backup \\",
      "    --key alice.key",
      "  swarmdnsd restore --files /tmp/n1 --node n1 --from /mnt/old-disk/data/backup --key alice.key"
    })
public final class RestoreCommand implements Callable<Integer> {
  private static final String PASSPHRASE = "SWARMDNS_PASSPHRASE";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ConfigOption config = new ConfigOption();

  @Option(
      names = "--from",
      required = true,
      paramLabel = "VAULT",
      converter = VaultLocationOption.class,
      description =
          "A vault to restore from: s3://BUCKET/PREFIX or"
              + " a directory. Repeat the option to combine vaults: data that is"
              + " missing or damaged in one vault is read from the others.")
  private List<VaultPlace> from = List.of();

  @Option(
      names = "--key",
      required = true,
      paramLabel = "FILE",
      description =
          "The private key file of a backup recipient, created by swarmctl backup keygen.")
  private Path key = Path.of("");

  @Option(
      names = "--signer",
      paramLabel = "FINGERPRINT",
      description =
          "Also trusts the backups of this signer. Required if the key file was made at another cluster. swarmctl backup recipients add and swarmctl issuer show print the fingerprint. Repeatable.")
  private List<String> signers = List.of();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "Restores the state as of this time, such as"
              + " 2026-01-31T12:00Z, 2h (ago) or 15:06 (the most recent such local time). Default: the most recent state.")
  private @Nullable String until;

  @Option(
      names = "--keep-revocations",
      description =
          "With --until: leaves out the TSIG keys, grants, autoprimaries, backup recipients and"
              + " transfer permissions in zone metadata that were removed later. Also keeps later"
              + " TSIG secrets, ACL exceptions and restrictions of views.")
  private boolean keepRevocations;

  @Option(
      names = "--incomplete",
      description =
          "Creates the cluster even if zones or changes are known to be"
              + " missing from the vaults. Without this option, the command"
              + " lists the missing data and restores nothing. With --files: uses an older backup if the newest is damaged.")
  private boolean incomplete;

  @Option(
      names = "--swarm",
      paramLabel = "ID",
      description =
          "The ID, or ID prefix, of the cluster to restore. Required if the vaults contain"
              + " backups of several clusters, as they do after an earlier restore, or if damage hides whether they do.")
  private String cluster = "";

  @Option(
      names = "--branch",
      paramLabel = "ID",
      description =
          "Restores this branch of a placement group's history. The history forks after a recovery or a reverted disk, and"
              + " the command then lists the IDs. Repeat the option for each group that has forked."
              + " Default: the branch of the last recovery, and otherwise the later branch.")
  private List<String> branches = List.of();

  @Option(
      names = "--bootstrap",
      description =
          "For nodes with swarm.bootstrap; run the command on every node. The first founder restores the cluster, but only if all founders are empty and no peer is a member. The other nodes wait until it runs, and then join. A member is left unchanged.")
  private boolean bootstrap;

  @Mixin private final NodeNameOption name = new NodeNameOption();

  @Option(
      names = "--files",
      paramLabel = "DIRECTORY",
      description =
          "Extracts the files that one node backed up (its configuration"
              + " and the backup.include entries) into this directory,"
              + " instead of creating a cluster. Requires --node.")
  private @Nullable Path files;

  @Option(
      names = "--node",
      paramLabel = "NAME",
      description = "With --files: the node whose files are extracted.")
  private @Nullable String sourceNode;

  @Override
  public Integer call() throws Exception {
    if (keepRevocations && (until == null || files != null)) {
      throw new ParameterException(
          spec.commandLine(),
          "--keep-revocations requires --until and cannot be used with --files");
    }
    if (bootstrap
        && (files != null || spec.commandLine().getParseResult().hasMatchedOption("--name"))) {
      throw new ParameterException(
          spec.commandLine(), "--bootstrap cannot be used with --files or --name");
    }
    if (files != null && !branches.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "--branch cannot be used with --files");
    }
    var configuration = config.read();
    var out = spec.commandLine().getOut();
    if (bootstrap) {
      restoreOrJoin(configuration, out);
      return 0;
    }
    var saved = findBackups();
    if (files != null) {
      restoreFiles(saved.vault(), saved.identity(), files, out);
      return 0;
    }
    var _ = name.orDefault(configuration); // reject an invalid name before stopping the service
    var data = configuration.node().dataDirectory().toAbsolutePath().normalize();
    var clusterFiles = new ClusterFiles(data);
    clusterFiles.requireNotMember();
    try (var service = SystemdService.pause(config, configuration, out);
        var directory = DataDirectory.lockForSetup(data)) {
      restoreCluster(
          configuration,
          saved,
          data.resolveSibling("swarm-root.key"),
          data.resolveSibling("admin.pem"));
      LocalHostAddress.ofDefaultRoute().ifPresent(clusterFiles::saveAddress);
      directory.finishSetup();
      out.println(service.nextStep());
    }
    return 0;
  }

  private SavedClusters.Cluster findBackups() throws IOException {
    var identity =
        IdentityFile.read(TextFiles.readStrictly(key), passphrase()).alsoTrusting(signers);
    var found = SavedClusters.in(from, identity);
    var out = spec.commandLine().getOut();
    if (!found.hasTrusted()) {
      // A node's disk or the backups themselves may reveal the fingerprint that the error requests.
      for (var other : found.decryptable()) {
        UntrustedSigners.in(from, other)
            .forEach(signer -> out.println("warning: " + signer.advice()));
      }
      out.flush();
    }
    var saved = found.select(cluster);
    found.notices().forEach(sentence -> out.println("warning: " + sentence));
    found.damage().forEach(sentence -> out.println("warning: " + sentence));
    found.unprovenHeirs().forEach(sentence -> out.println("warning: " + sentence));
    checkSigners(saved);
    return saved;
  }

  private void checkSigners(SavedClusters.Cluster saved) throws IOException {
    for (var signer : UntrustedSigners.in(from, saved)) {
      if (signer.isNewest() && !incomplete && files == null) {
        throw new IOException(
            "nothing was restored, because "
                + signer.advice()
                + "; to restore without those backups, add --incomplete");
      }
      spec.commandLine().getOut().println("warning: " + signer.advice());
    }
  }

  private void restoreOrJoin(Configuration configuration, PrintWriter out)
      throws IOException, InterruptedException {
    if (new ClusterFiles(configuration.node().dataDirectory()).isMember()) {
      out.println("nothing was restored: this node is already a cluster member");
      return;
    }
    Logging.configure(configuration.log().level(), configuration.log().format());
    try (var _ = SystemdService.pause(config, configuration, out)) {
      Bootstrap.restoring(
              configuration,
              config.file(),
              (rootKey, admin) -> restoreCluster(configuration, findBackups(), rootKey, admin))
          .run();
    } finally {
      Logging.close();
    }
  }

  /// Creates the cluster in the data directory, which the caller has locked.
  private void restoreCluster(
      Configuration configuration, SavedClusters.Cluster saved, Path rootKey, Path admin)
      throws IOException, GeneralSecurityException {
    var out = spec.commandLine().getOut();
    String node = name.orDefault(configuration);
    var data = configuration.node().dataDirectory();
    var refused = new ArrayList<String>();
    long now = System.currentTimeMillis();
    try (var backup =
        ClusterRestore.open(
            saved.vault(), saved.identity(), branches, untilMillis(), now, refused)) {
      refused.forEach(sentence -> out.println("skipped: " + sentence));
      backup.forks().forEach(sentence -> out.println("warning: " + sentence));
      out.printf(
          "restoring %s (%d bytes) ...%n", Plural.of(backup.zones(), "zone"), backup.bytes());
      backup
          .groups()
          .forEach(group ->
              out.printf(
                  "  group %d: %s, with every edit up to %s%n",
                  group.number(), Plural.of(group.zones(), "zone"), group.until()));
      out.println(
          "any later changes are not in these vaults; other node disks or vaults may have them");
      out.flush();
      requireComplete(backup, out);
      if (keepRevocations) {
        requireAllRevocations(backup);
        backup.keepRevocations();
      }
      var files = new ClusterFiles(data);
      var initialState =
          new ClusterFounder.InitialState(
              new NodeOptions(configuration).cluster(files),
              authority -> {
                backup.addSuccessor(BackupSigners.of(authority).keys());
                var vault =
                    new ZoneKeySealer(
                        () -> Optional.of(authority.issuing().secret(ZoneKeySealer.PURPOSE)),
                        new SecureRandom());
                backup.transformSettings(
                    setting -> DnssecKeyEscrow.reseal(setting, saved.identity(), vault));
                return withProgress(backup, out);
              });
      String founded = ClusterFounder.found(files, node, rootKey, admin, Optional.of(initialState));
      config.writeMemberMarker(node, founded, data);

      var omissions = new ArrayList<>(backup.omissions());
      out.printf("restored %d audit entries%n", backup.restoreAudit(data, omissions::add));
      unreadZoneFiles(configuration).ifPresent(omissions::add);
      omissions.forEach(omission -> out.println("not restored: " + omission));
      out.println("created cluster " + founded + " with this machine as node " + node);
      out.println("  root key:       " + rootKey + "  (move it to a safe place off this machine)");
      out.println("  administrator:  " + admin + "  (for swarmctl --identity)");
      new RestoreWarnings(backup, until != null, keepRevocations).print(out);
      out.println(
          signers.isEmpty()
              ? "the existing backup recipients can decrypt the new cluster's backups with the same keys"
              : "warning: a backup key may not trust the new cluster without the same --signer; run swarmctl backup drill --key FILE with each key, and if it fails, update that key with swarmctl backup keygen NAME --from FILE");
    }
  }

  /// Returns a notice if the zone directory contains files that the restored node will ignore. A
  /// standalone node serves its zone files, but the restored node is a cluster member, which reads
  /// zone files only if `swarm.follow` is set.
  private static Optional<String> unreadZoneFiles(Configuration configuration) {
    var directory = configuration.zones().directory();
    if (configuration.cluster().follow()) {
      return Optional.empty();
    }
    boolean isEmpty;
    try (var names = Files.list(directory)) {
      isEmpty = names.findAny().isEmpty();
    } catch (NoSuchFileException _) {
      isEmpty = true;
    } catch (IOException _) {
      isEmpty = false; // The directory may contain files.
    }
    return isEmpty
        ? Optional.empty()
        : Optional.of(
            "the zone files in "
                + directory
                + ": to serve them, set swarm.follow: true or use swarmctl zone import");
  }

  /// Lists missing backup data, and fails unless `--incomplete` was given. An incomplete restore is
  /// dangerous: the restored zones get higher serials than before, so secondary servers replace
  /// their copies with the incomplete zones.
  private void requireComplete(ClusterRestore backup, PrintWriter out) throws IOException {
    var missing = backup.missing();
    if (missing.isEmpty()) {
      return;
    }
    out.println("missing from these vaults:");
    missing.forEach(part -> out.println("  " + part));
    out.flush();
    if (!incomplete && backup.needsOtherKey()) {
      throw new IOException(
          "some backups were encrypted for other recipients, so no cluster was created. Use the key of a current recipient, or accept the loss with --incomplete");
    }
    if (!incomplete) {
      throw new IOException(
          "the backup is incomplete, so no cluster was created. Add more vaults or"
              + " node disks with --from, or accept the loss with --incomplete");
    }
  }

  private void requireAllRevocations(ClusterRestore backup) throws IOException {
    if (!backup.knowsAllRevocations() && !incomplete) {
      throw new IOException(
          "the newest backups are damaged, so some revocations are unknown and no cluster was"
              + " created. Add more vaults or node disks with --from, or use --incomplete");
    }
  }

  private void restoreFiles(Vault vault, BackupIdentity identity, Path directory, PrintWriter out)
      throws IOException {
    if (sourceNode == null || !NodeName.isValid(sourceNode)) {
      throw new ParameterException(
          spec.commandLine(), "--files requires --node with a valid node name");
    }
    var refused = new ArrayList<String>();
    var newest = FilePoints.newest(vault, sourceNode, untilMillis(), identity.signer(), refused);
    refused.forEach(sentence -> out.println("skipped: " + sentence));
    out.flush();
    if (!refused.isEmpty() && !incomplete) {
      throw new IOException(
          "the newest file backup of node %s is damaged or unreadable, so nothing was restored. Add more vaults or node disks with --from, or accept an older backup with --incomplete"
              .formatted(sourceNode));
    }
    var point =
        newest.orElseThrow(() ->
            new IOException("the vaults contain no matching file backup of node " + sourceNode));
    try (var archive = FilePoints.open(vault, point, identity)) {
      DurableFiles.createDirectories(directory);
      int count = FileRestorer.restore(archive, directory);
      DurableFiles.syncTree(directory.toRealPath());
      out.printf(
          "restored %d files of node %s, as of %s, into %s%n",
          count, sourceNode, Instant.ofEpochMilli(point.getTimeMillis()), directory);
    }
  }

  /// Wraps the snapshot in a progress display if the command runs on a terminal.
  private static LogSnapshot withProgress(ClusterRestore backup, PrintWriter out) {
    return terminal().isPresent() ? new RestoreProgress(backup, backup.bytes(), out) : backup;
  }

  private long untilMillis() {
    if (until == null) {
      return Long.MAX_VALUE;
    }
    try {
      return TimeParser.ofSystem().pastInclusive(until).toEpochMilli();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          spec.commandLine(), "--until: '" + until + "' " + e.getMessage(), e);
    }
  }

  private static char[] passphrase() throws IOException {
    String given = System.getenv(PASSPHRASE);
    if (given != null) {
      return given.toCharArray();
    }
    return terminal()
        .map(console -> console.readPassword("passphrase of the backup key: "))
        .orElseThrow(() ->
            new IOException(
                "cannot prompt for the key's passphrase without a"
                    + " terminal: set the environment variable "
                    + PASSPHRASE));
  }

  private static Optional<Console> terminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }
}
