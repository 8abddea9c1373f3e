package io.swarmdns.server.cli;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.enrolment.EnrolmentClient;
import io.swarmdns.peer.enrolment.JoinToken;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.server.daemon.DataDirectory;
import io.swarmdns.server.daemon.LocalHostAddress;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `swarmdnsd join`: enrols this machine as a node of an existing cluster.
@Command(
    name = "join",
    description = "Adds this machine to an existing cluster, using a join token.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "Create the token with swarmctl token create on a primary node. The token contains"
          + " the cluster's addresses and the fingerprint of its root certificate, so no other"
          + " server can impersonate the cluster. Each token can be used by only one machine.",
      "",
      "Without TOKEN or --token-file, the command prompts for the token or reads it from"
          + " standard input. Avoid passing the token as an argument: other users of this machine"
          + " can see it while the command runs.",
      "",
      "Examples:",
      "  swarmdnsd join --config /etc/swarmdns/swarmdns.yaml",
      "  ssh ns1 swarmctl token create --node ns2 -o json | jq -r .token | swarmdnsd join --name ns2"
    })
public final class JoinCommand implements Callable<Integer> {
  private static final String STANDARD_INPUT = "-";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ConfigOption config = new ConfigOption();
  @Mixin private final NodeNameOption name = new NodeNameOption();

  @Parameters(
      arity = "0..1",
      paramLabel = "TOKEN",
      description =
          "The join token from swarmctl token create, or - to read it from standard input.")
  private @Nullable String token;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "Reads the join token from this file.")
  private @Nullable Path tokenFile;

  @Override
  public Integer call() throws Exception {
    if (token != null && tokenFile != null) {
      throw new ParameterException(
          spec.commandLine(), "give either TOKEN or --token-file, not both");
    }
    var configuration = config.read();
    String node = name.orDefault(configuration);
    var data = configuration.node().dataDirectory();
    var files = new ClusterFiles(data);
    if (!files.setup().exists()) {
      files.requireNotMember();
    }
    boolean wasStandalone = DataDirectory.wasUsed(data);
    var token = JoinToken.parse(token());
    try (var service = SystemdService.pause(config, configuration, spec.commandLine().getOut());
        var directory = DataDirectory.lockForSetup(data)) {
      if (!hasJoined(files, token, node)) {
        files.requireNotMember();
        var joined =
            new EnrolmentClient(InstantSource.system())
                .join(token, node, files.setup().joinKey(token));
        if (wasStandalone) {
          files.requestZoneImport();
        }
        LocalHostAddress.towards(token.addresses()).ifPresent(files::saveAddress);
        files.setup().join(joined);
      }
      String cluster = files.identity().load().subject().cluster();
      config.writeMemberMarker(node, cluster, data);
      directory.finishSetup();
      var out = spec.commandLine().getOut();
      out.println(
          "joined cluster "
              + cluster
              + " as node "
              + node
              + ", with the role "
              + Admission.read(files.identity().path()).role().name().toLowerCase(Locale.ROOT));
      out.println(service.nextStep());
    }
    return 0;
  }

  /// Returns whether an interrupted attempt has already stored the requested identity.
  private static boolean hasJoined(ClusterFiles files, JoinToken token, String node)
      throws IOException {
    if (!files.isMember()) {
      return false;
    }
    var identity = files.identity().load();
    return identity.subject().name().equals(node)
        && Arrays.equals(ClusterId.fingerprint(identity.root()), token.fingerprint());
  }

  private String token() throws IOException {
    if (tokenFile != null) {
      return TextFiles.readStrictly(tokenFile);
    }
    if (token != null && !token.equals(STANDARD_INPUT)) {
      return token;
    }
    var terminal = Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal);
    if (terminal.isEmpty()) {
      return TextFiles.read(System.in, "standard input");
    }
    char[] typed = terminal.get().readPassword("join token (from swarmctl token create): ");
    return typed == null ? "" : new String(typed);
  }
}
