package io.swarmdns.server.cli;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.server.config.ConfigProblem;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.daemon.Bootstrap;
import io.swarmdns.server.daemon.ConfigFileChecks;
import io.swarmdns.server.daemon.InterruptedSetup;
import io.swarmdns.server.daemon.Node;
import io.swarmdns.server.daemon.ReusedVolume;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.server.daemon.Signals;
import io.swarmdns.server.log.Logging;
import io.swarmdns.transport.core.IoTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `swarmdnsd run`: runs a node until it receives SIGTERM or SIGINT.
@Command(
    name = "run",
    description = "Runs a node in the foreground until it receives SIGTERM or SIGINT.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "If swarm.bootstrap.peers is set and the node is not a cluster member, the node first"
          + " creates or joins a cluster.",
      "",
      "SIGTERM or SIGINT stops the node after it has answered the queries in flight, within"
          + " 30 seconds plus node.shutdown-delay. A second such signal stops the node immediately. SIGHUP reloads the zone"
          + " files, the TLS certificate and the settings that can change at run time. The node"
          + " logs any other changed settings, which require a restart.",
      "",
      "Every configuration key can also be set with an environment variable. For the names,"
          + " run swarmdnsd sample-config.",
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

  /// For picocli, which sets the options after construction.
  RunCommand() {
    this(ConfigOption.DEFAULT);
  }

  public RunCommand(Path config) {
    this.config = config;
  }

  @Override
  public Integer call() throws Exception {
    var signals = new Signals(Thread.currentThread());
    // Install the signal handlers first. Until they are installed, SIGHUP is ignored, so a reload
    // request would be lost.
    signals.handle();
    var configuration = Configuration.read(config, System.getenv());
    Logging.configure(configuration.log().level(), configuration.log().format());
    IoTransport.preload(); // Netty logs while it loads, so logging must be configured first.
    var files = new ClusterFiles(configuration.node().dataDirectory());
    if (files.isMember()) {
      MemberPreloader.start(files);
    }
    for (ConfigProblem problem : Configuration.unknownVariables(System.getenv())) {
      LOG.warn("{}", problem);
    }
    ConfigFileChecks.ambiguousAddresses(configuration).forEach(LOG::warn);
    signals.allowShutdownDelay(configuration.node().shutdownDelay());
    try {
      if (bootstrap(configuration, signals)) {
        runUntilTerminated(configuration, signals);
      }
    } finally {
      Logging.close();
    }
    return 0;
  }

  /// Creates or joins a cluster if bootstrap is configured and the node is not yet a member.
  ///
  /// @return false if a signal stopped the node while it was waiting for a cluster
  private boolean bootstrap(Configuration configuration, Signals signals)
      throws IOException, InterruptedException {
    try {
      InterruptedSetup.resume(configuration, config);
      ReusedVolume.prepare(configuration, config);
      var bootstrap = Bootstrap.ifNeeded(configuration, config);
      if (bootstrap.isPresent()) {
        bootstrap.get().run();
      }
      return true;
    } catch (InterruptedException | IOException e) {
      if (signals.termination() == null) {
        throw e;
      }
      // Clear the interrupt flag, because closing the log must wait for queued lines.
      Thread.interrupted();
      LOG.info("stopped by {} while waiting for a cluster", signals.termination());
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
        // A termination signal interrupts the current work, such as startup, so this exception is
        // then expected.
        if (signals.termination() == null) {
          throw e;
        }
      }
      // Clear the interrupt flag, because closing the node must wait for queries in flight.
      Thread.interrupted();
      LOG.info("received {}, shutting down", signals.termination());
      node.delayShutdown();
    }
    LOG.info("ended");
  }

  private void reload(Node node) throws InterruptedException {
    try {
      node.reload(Configuration.read(config, System.getenv()));
    } catch (ConfigurationException e) {
      e.problems().forEach(problem -> LOG.error("{}", problem));
      LOG.error(
          "reload failed: the configuration has errors; the node"
              + " keeps its current configuration and zones");
    } catch (RuntimeException e) {
      LOG.error("reload failed", e);
    }
  }
}
