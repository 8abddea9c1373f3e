package io.swarmdns.server.cli;

import io.swarmdns.server.config.ConfigProblem;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.daemon.Bootstrap;
import io.swarmdns.server.daemon.ConfigFileChecks;
import io.swarmdns.server.daemon.Node;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.server.daemon.Signals;
import io.swarmdns.server.log.Logging;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `swarmdnsd run`: a node, until it is told to end.
@Command(
    name = "run",
    description = "Runs a node in the foreground until SIGTERM or SIGINT.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "With swarm.bootstrap.peers, a node without a cluster first founds or joins one.",
      "",
      "Signals: SIGTERM and SIGINT end the node when what is in flight is answered, after 30 s",
      "at the latest; a second one ends it at once. SIGHUP reads the zones, the TLS certificate",
      "and what of the configuration can change while it runs; the log says which other changes",
      "need a restart.",
      "",
      "Every key of the file can be set by an environment variable, too; see the sample file.",
      "",
      "Examples:",
      "  swarmdnsd run --config /etc/swarmdns/swarmdns.yaml",
      "  SWARMDNS_LISTEN_ADDRESSES=127.0.0.1:5300 swarmdnsd run --config swarmdns.yaml"
    })
public final class RunCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(RunCommand.class);

  @Option(
      names = {"-c", "--config"},
      paramLabel = "FILE",
      description = "The configuration file. Default: " + ConfigOption.DEFAULT_TEXT + ".")
  private Path config;

  /// Before its options are read.
  RunCommand() {
    this(ConfigOption.DEFAULT);
  }

  public RunCommand(Path config) {
    this.config = config;
  }

  @Override
  public Integer call() throws Exception {
    var signals = new Signals(Thread.currentThread());
    signals.handle(); // before all else: until then SIGHUP is ignored, and nothing is reloaded
    var configuration = Configuration.read(config, System.getenv());
    Logging.configure(configuration.log().level(), configuration.log().format());
    for (ConfigProblem problem : Configuration.unknownVariables(System.getenv())) {
      LOG.warn("{}", problem);
    }
    ConfigFileChecks.ambiguousAddresses(configuration).forEach(LOG::warn);
    try {
      if (bootstrap(configuration, signals)) {
        runUntilTerminated(configuration, signals);
      }
    } finally {
      Logging.close();
    }
    return 0;
  }

  /// @return false if a signal ended the node while it was waiting for a cluster
  private boolean bootstrap(Configuration configuration, Signals signals)
      throws IOException, InterruptedException {
    try {
      var bootstrap = Bootstrap.ifNeeded(configuration, config);
      if (bootstrap.isPresent()) {
        bootstrap.get().run();
      }
      return true;
    } catch (InterruptedException | IOException e) {
      if (signals.termination() == null) {
        throw e;
      }
      Thread.interrupted(); // closing the log waits for its last lines
      LOG.info("ended on {} while waiting for a cluster", signals.termination());
      return false;
    }
  }

  private void runUntilTerminated(Configuration configuration, Signals signals) throws Exception {
    try (var node = new Node(configuration, Optional.of(config))) {
      try {
        node.start();
        while (true) {
          signals.awaitHangup();
          reload(node);
        }
      } catch (InterruptedException | IOException e) {
        // Whatever was under way, a start perhaps, was cut short on purpose.
        if (signals.termination() == null) {
          throw e;
        }
      }
      Thread.interrupted(); // closing waits for what is in flight
      LOG.info("ending on {}", signals.termination());
    }
    LOG.info("ended");
  }

  private void reload(Node node) throws InterruptedException {
    try {
      node.reload(Configuration.read(config, System.getenv()));
    } catch (ConfigurationException e) {
      e.problems().forEach(problem -> LOG.error("{}", problem));
      LOG.error("reload failed, all stays as it was");
    } catch (RuntimeException e) {
      LOG.error("reload failed", e);
    }
  }
}
