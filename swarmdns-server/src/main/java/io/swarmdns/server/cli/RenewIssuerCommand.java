package io.swarmdns.server.cli;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.server.daemon.DataDirectory;
import io.swarmdns.server.daemon.ServerVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `swarmdnsd renew-issuer`: lets the nodes authenticate each other again without a quorum.
@Command(
    name = "renew-issuer",
    description = "Renews this primary node's expired issuing certificate with the root key.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "Once the issuing certificate has expired, the nodes reject each other, and cannot commit its replacement. This command certifies the same key for another 90 days.",
      "",
      "  1. On each primary node, check the clock, stop the node, run this command, and start the node.",
      "  2. Run swarmctl issuer replace on a primary node, and remove the root key from all machines.",
      "  3. Create new administrators, because their certificates have expired too.",
      "",
      "Example:",
      "  swarmdnsd renew-issuer --root-key /media/stick/swarm-root.key"
    })
public final class RenewIssuerCommand implements Callable<Integer> {
  private static final Duration VALIDITY = Duration.ofDays(90);

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ConfigOption config = new ConfigOption();

  @Option(
      names = "--root-key",
      paramLabel = "FILE",
      required = true,
      description = "The root key file (swarm-root.key) that swarmdnsd init wrote.")
  private Path rootKey = Path.of("");

  @Override
  public Integer call() throws Exception {
    var configuration = config.read();
    var out = spec.commandLine().getOut();
    var key = IdentityDirectory.readRootKey(rootKey);
    var files = new ClusterFiles(configuration.node().dataDirectory());
    if (!files.isMember()) {
      throw new IdentityException("nothing to renew: this machine is not a member of a cluster");
    }
    try (var service = SystemdService.pause(config, configuration, out);
        var _ = DataDirectory.lock(files.dataDirectory())) {
      var renewed = files.identity().renewIssuer(key, VALIDITY, InstantSource.system());
      out.println(
          "this node's issuing certificate is now valid until "
              + renewed.chain().get(1).getNotAfter().toInstant());
      out.println(
          "repeat this on the other primary nodes, and then run: swarmctl issuer replace --root-key FILE");
      out.println(service.nextStep());
    }
    return 0;
  }
}
