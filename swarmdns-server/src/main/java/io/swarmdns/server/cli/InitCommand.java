package io.swarmdns.server.cli;

import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.DataDirectory;
import io.swarmdns.server.daemon.LocalHostAddress;
import io.swarmdns.server.daemon.NodeOptions;
import io.swarmdns.server.daemon.ServerVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `swarmdnsd init`: creates a cluster with this machine as its first node.
@Command(
    name = "init",
    description = "Creates a new cluster with this machine as its first node.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "Creates the cluster's certificate authority (CA), this node's certificate, and an"
          + " administrator identity for swarmctl. The CA's root key is written to a separate"
          + " file. Move that file to a safe place off this machine: the root key is needed only"
          + " to replace the CA's issuing key.",
      "",
      "Example:",
      "  swarmdnsd init --config /etc/swarmdns/swarmdns.yaml --name n1"
    })
public final class InitCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ConfigOption config = new ConfigOption();

  @Mixin private final NodeNameOption name = new NodeNameOption();

  @Option(
      names = "--root-key",
      paramLabel = "FILE",
      description =
          "The file to write the cluster's root key to. Default:"
              + " swarm-root.key next to the data directory.")
  private @Nullable Path rootKey;

  @Option(
      names = "--admin-identity",
      paramLabel = "FILE",
      description =
          "The file to write the administrator's identity for swarmctl"
              + " to. Default: admin.pem next to the data directory.")
  private @Nullable Path adminIdentity;

  @Override
  public Integer call() throws Exception {
    var configuration = config.read();
    var data = configuration.node().dataDirectory();
    String node = name.orDefault(configuration);
    var files = new ClusterFiles(data);
    var beside = data.toAbsolutePath().normalize();
    var rootFile = rootKey != null ? rootKey : beside.resolveSibling("swarm-root.key");
    var adminFile = adminIdentity != null ? adminIdentity : beside.resolveSibling("admin.pem");
    boolean isRepetition = files.setup().isOutput(adminFile);
    if (!isRepetition) {
      files.requireNotMember();
    }
    boolean wasStandalone = DataDirectory.wasUsed(data);
    var out = spec.commandLine().getOut();
    try (var service = SystemdService.pause(config, configuration, out);
        var directory = DataDirectory.lockForSetup(data)) {
      boolean isFounded = isRepetition && files.isMember();
      if (!isFounded) {
        files.requireNotMember();
        if (wasStandalone) {
          files.requestZoneImport();
        }
        foundCluster(files, configuration, node, rootFile, adminFile);
      }
      var self = files.identity().load().subject();
      config.writeMemberMarker(self.name(), self.cluster(), data);
      directory.finishSetup();
      out.println(
          "created cluster " + self.cluster() + " with this machine as node " + self.name());
      out.println("  root key:       " + rootFile + "  (move it to a safe place off this machine)");
      out.println("  administrator:  " + adminFile + "  (for swarmctl --identity)");
      printAddress(new NodeOptions(configuration).cluster(files).host(), out);
      out.println(service.nextStep() + "; then, to add each further machine:");
      out.println("  swarmctl token create        (on this machine)");
      out.println("  swarmdnsd join               (on the new machine; prompts for the token)");
    }
    return 0;
  }

  private static void foundCluster(
      ClusterFiles files, Configuration configuration, String node, Path rootFile, Path adminFile)
      throws IOException, GeneralSecurityException {
    LocalHostAddress.ofDefaultRoute().ifPresent(files::saveAddress);
    if (files.isStandalone() && files.hasIdentity()) {
      ClusterFounder.convertStandalone(
          files, new NodeOptions(configuration).cluster(files), rootFile, adminFile);
    } else {
      ClusterFounder.found(files, node, rootFile, adminFile);
    }
  }

  private static void printAddress(String address, PrintWriter out) {
    if (HostPort.isLoopback(address)) {
      out.println(
          "other machines cannot reach this node at the loopback address "
              + address
              + ": set swarm.address before adding nodes");
    } else {
      out.println(
          "  address:        "
              + address
              + "  (used by other nodes; set swarm.address to change it)");
    }
  }
}
