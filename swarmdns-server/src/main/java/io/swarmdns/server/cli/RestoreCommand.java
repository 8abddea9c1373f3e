package io.swarmdns.server.cli;

import io.swarmdns.authority.dnssec.ZoneKeySealer;
import io.swarmdns.backup.archive.FilePoints;
import io.swarmdns.backup.archive.PointInTime;
import io.swarmdns.backup.archive.SavedSwarm;
import io.swarmdns.backup.files.FileRestorer;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.cluster.backup.BackupSigners;
import io.swarmdns.cluster.backup.ClusterRestore;
import io.swarmdns.cluster.backup.DnssecKeyEscrow;
import io.swarmdns.cluster.backup.MissingBackupData;
import io.swarmdns.cluster.node.ClusterFiles;
import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.gossip.identity.NodeName;
import io.swarmdns.gossip.log.LogSnapshot;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.DataDirectory;
import io.swarmdns.server.daemon.LocalHostAddress;
import io.swarmdns.server.daemon.NodeOptions;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.zone.name.DomainName;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `swarmdnsd restore`: a new swarm with the zones of one that is lost.
@Command(
    name = "restore",
    description = "Founds a swarm with the zones of a backup, with this machine as its first node.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "For the day on which no node of a swarm is left. Any copy of a vault will do: the directory",
      "backup in the data directory of a node, or of its disk. The new swarm has certificates of"
          + " its",
      "own, so that nodes of the old one can do no harm to it. All zones come back with their",
      "histories, and lie on every node: swarmctl group spread and zone move place them again.",
      "Their serials are above those that were published, so that secondaries take them.",
      "",
      "The passphrase of the key is asked for, or taken from SWARMDNS_PASSPHRASE.",
      "",
      "Example:",
      "  swarmdnsd restore --config /etc/swarmdns/swarmdns.yaml --from /mnt/old-disk/data/backup"
          + " \\",
      "    --key alice.key",
      "  swarmdnsd restore --files /tmp/n1 --node n1 --from /mnt/old-disk/data/backup"
          + " --key alice.key"
    })
public final class RestoreCommand implements Callable<Integer> {
  private static final String PASSPHRASE = "SWARMDNS_PASSPHRASE";

  /// Names of zones in a message.
  private static final int SIGNED_SHOWN = 20;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ConfigOption config = new ConfigOption();

  @Option(
      names = "--from",
      required = true,
      paramLabel = "VAULT",
      converter = VaultLocationOption.class,
      description =
          "A directory, or s3://BUCKET/PREFIX. Several may be named: what one lacks, or has damaged, "
              + "comes from the others.")
  private List<VaultPlace> from = List.of();

  @Option(
      names = "--key",
      required = true,
      paramLabel = "FILE",
      description = "Of a recipient of the backups, from swarmctl backup keygen.")
  private Path key = Path.of("");

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "Restores the state of this time, such as 2026-01-31T12:00, UTC, or 2h. Default: the newest.")
  private @Nullable String until;

  @Option(
      names = "--incomplete",
      description =
          "Founds the swarm though zones or edits are missing that it is known to have had. Without "
              + "it they are named, and nothing is done.")
  private boolean incomplete;

  @Option(
      names = "--swarm",
      paramLabel = "ID",
      description =
          "Which swarm's backups, where there are those of one that was restored from the other.")
  private String cluster = "";

  @Mixin private final NodeNameOption name = new NodeNameOption();

  @Option(
      names = "--files",
      paramLabel = "DIRECTORY",
      description =
          "Founds no swarm, but writes into this directory what a node had saved of its own files: "
              + "its configuration, and what backup.include names.")
  private @Nullable Path files;

  @Option(names = "--node", paramLabel = "NAME", description = "Whose files: with --files.")
  private @Nullable String sourceNode;

  @Override
  public Integer call() throws Exception {
    var configuration = config.read();
    var opened = IdentityFile.read(Files.readString(key), passphrase());
    var saved = selectCluster(SavedSwarm.in(from, opened));
    var out = spec.commandLine().getOut();
    if (files != null) {
      restoreFiles(saved.vault(), saved.identity(), files, out);
      return 0;
    }
    String node = name.orDefault(configuration);
    new ClusterFiles(configuration.node().dataDirectory()).requireNotMember();
    var refused = new ArrayList<String>();
    long now = System.currentTimeMillis();
    try (var service = SystemdService.pause(config, configuration, out);
        var directory = DataDirectory.lockPrivate(configuration.node().dataDirectory());
        var backup =
            ClusterRestore.open(saved.vault(), saved.identity(), untilMillis(), now, refused)) {
      refused.forEach(sentence -> out.println("left out: " + sentence));
      out.printf("restoring %d zones (%d bytes) ...%n", backup.zones(), backup.bytes());
      backup
          .groups()
          .forEach(group ->
              out.printf(
                  "  group %d: %d zones, with every edit up to %s%n",
                  group.number(), group.zones(), group.until()));
      out.println("what was changed later is not here; other disks and vaults may have it");
      out.flush();
      requireComplete(backup.missing(), out);
      var beside = configuration.node().dataDirectory().toAbsolutePath().normalize();
      var rootKey = beside.resolveSibling("swarm-root.key");
      var admin = beside.resolveSibling("admin.pem");
      var files = new ClusterFiles(directory.path());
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
      config.writeMemberMarker(node, founded, directory.path());
      LocalHostAddress.ofDefaultRoute().ifPresent(files::saveAddress);
      var omissions = new ArrayList<>(backup.omissions());
      out.printf(
          "restored %d audit entries%n", backup.restoreAudit(directory.path(), omissions::add));
      unreadZoneFiles(configuration).ifPresent(omissions::add);
      omissions.forEach(omission -> out.println("not restored: " + omission));
      out.println("swarm " + founded + " founded; this machine is its node " + node);
      out.println("  root key:       " + rootKey + "  (put it away, off this machine)");
      out.println("  administrator:  " + admin + "  (for swarmctl --identity)");
      printSignedZones(backup.signedZones(), out);
      out.println(service.nextStep());
      out.println("whoever could open the backups opens those of the new swarm, with the same key");
    }
    return 0;
  }

  /// A single node serves its zone files, but the restored node is a cluster member and does not.
  private static Optional<String> unreadZoneFiles(Configuration configuration) {
    var directory = configuration.zones().directory();
    var names = directory.toFile().list();
    return configuration.cluster().follow() || names == null || names.length == 0
        ? Optional.empty()
        : Optional.of(
            "the zone files in "
                + directory
                + ": to serve them, set swarm.follow: true or use swarmctl zone import");
  }

  /// Nobody can guess whether the newer one went on in earnest, or was an exercise.
  private SavedSwarm selectCluster(List<SavedSwarm> saved) throws IOException {
    var fitting = saved.stream().filter(one -> one.id().startsWith(cluster)).toList();
    if (fitting.size() == 1) {
      return fitting.getFirst();
    }
    throw new IOException(
        "there are backups of several swarms, one restored from the other. Say which with --swarm,"
            + " mostly the one that was saved last:"
            + saved.stream()
                .map(one -> "\n  " + one.id() + "  last saved " + one.until())
                .collect(Collectors.joining()));
  }

  /// A swarm that is founded with less answers for that, under the highest serials.
  private void requireComplete(List<MissingBackupData> missing, PrintWriter out)
      throws IOException {
    if (missing.isEmpty()) {
      return;
    }
    out.println("missing here:");
    missing.forEach(part -> out.println("  " + part));
    out.flush();
    if (!incomplete) {
      throw new IOException(
          "nothing was founded. Name more vaults or nodes' disks with --from, or go on without"
              + " that with --incomplete");
    }
  }

  private void restoreFiles(Vault vault, BackupIdentity identity, Path directory, PrintWriter out)
      throws IOException {
    if (sourceNode == null || !NodeName.isValid(sourceNode)) {
      throw new ParameterException(spec.commandLine(), "--files takes the --node whose they are");
    }
    var point =
        FilePoints.newest(vault, sourceNode, untilMillis(), identity.signer())
            .orElseThrow(() -> new IOException("no files of " + sourceNode + " are there"));
    try (var archive = FilePoints.open(vault, point, identity)) {
      int count = FileRestorer.restore(archive, directory);
      out.printf(
          "%d files of %s, as of %s, are in %s%n",
          count, sourceNode, Instant.ofEpochMilli(point.getTimeMillis()), directory);
    }
  }

  /// On a terminal, with its progress.
  private static LogSnapshot withProgress(ClusterRestore backup, PrintWriter out) {
    return terminal().isPresent() ? new RestoreProgress(backup, backup.bytes(), out) : backup;
  }

  private static void printSignedZones(List<DomainName> signed, PrintWriter out) {
    if (!signed.isEmpty()) {
      out.printf(
          "%d zones are signed elsewhere and keep their serials: sign them again, with higher"
              + " ones%n",
          signed.size());
      signed.stream().limit(SIGNED_SHOWN).forEach(zone -> out.println("  " + zone));
    }
  }

  private long untilMillis() {
    if (until == null) {
      return Long.MAX_VALUE;
    }
    try {
      return PointInTime.lastMillis(PointInTime.parse(until, Instant.now()));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--until: " + e.getMessage(), e);
    }
  }

  private static char[] passphrase() throws IOException {
    String given = System.getenv(PASSPHRASE);
    if (given != null) {
      return given.toCharArray();
    }
    return terminal()
        .map(console -> console.readPassword("passphrase: "))
        .orElseThrow(() -> new IOException("there is no terminal to ask on: set " + PASSPHRASE));
  }

  private static Optional<Console> terminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }
}
