package io.swarmdns.server.daemon;

import io.swarmdns.cluster.request.RequestDispatcher;
import io.swarmdns.cluster.request.RequestDispatcher.Handlers;
import io.swarmdns.cluster.request.RequestMetrics;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.dnstap.Dnstap;
import io.swarmdns.server.metrics.EngineCounters;
import io.swarmdns.server.metrics.EngineMetrics;
import io.swarmdns.server.metrics.FrontendMetrics;
import io.swarmdns.server.querylog.QueryLog;
import io.swarmdns.server.querylog.TopQueries;
import io.swarmdns.server.warning.TrafficWarnings;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.pki.CertificateValidity;
import io.swarmdns.transport.Frontends;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.MessageTap.Protocol;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.usage.TrafficSink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers DNS queries. Owns the sockets, the query engines ([Responder]) and their settings.
/// Thread-safe.
final class QueryServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(QueryServer.class);

  /// The time that open connections have to finish during shutdown.
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);

  private static final int EXIT_LOOP_LOST = 4;

  private final QueryLog queryLog = new QueryLog();
  private final EngineCounters counters = new EngineCounters();
  private final ResponderSettingsFactory settingsFactory;
  private final Responders responders;
  private final TopQueries topQueries;
  private final Dnstap dnstap;
  private final ClusterCertificate certificate = new ClusterCertificate();
  private Configuration configuration;
  private boolean expectsHandlers;
  private final RequestMetrics requestCounts = new RequestMetrics();
  private final CompletableFuture<@Nullable Void> started = new CompletableFuture<>();
  private volatile @Nullable Frontends frontends;
  private volatile @Nullable RequestDispatcher requests;
  private volatile @Nullable Handlers handlers;

  /// @throws IOException if the cookie secret file is unreadable or invalid
  QueryServer(
      Configuration configuration, ServedZones served, TrafficSink traffic, Monitoring monitoring)
      throws IOException {
    this.configuration = configuration;
    settingsFactory = new ResponderSettingsFactory(configuration);
    topQueries = new TopQueries(served);
    var plain = configuration.listen().addresses();
    dnstap =
        new Dnstap(
            new NodeOptions(configuration).nodeName(),
            Map.of(
                Protocol.UDP,
                plain,
                Protocol.TCP,
                plain,
                Protocol.TLS,
                configuration.tls().addresses(),
                Protocol.HTTPS,
                configuration.doh().addresses(),
                Protocol.QUIC,
                configuration.doq().addresses()));
    responders =
        new Responders(
            served,
            settingsFactory.create(configuration),
            counters,
            () -> queryLog.tap().and(topQueries.tap()),
            traffic);

    var frontendMetrics = new FrontendMetrics(this::frontendCounters);
    monitoring.addProblems(new TrafficWarnings(counters, frontendMetrics)::check);
    monitoring.addTaskFailures(this::failures);
    List.of(new EngineMetrics(counters), frontendMetrics, queryLog, dnstap, requestCounts)
        .forEach(monitoring::addMetrics);
  }

  private List<TaskFailure> failures() {
    return Stream.of(
            queryLog.failure(),
            dnstap.failure(),
            Optional.ofNullable(frontends).flatMap(Frontends::xdpFailure))
        .flatMap(Optional::stream)
        .toList();
  }

  /// Returns the number of queries since startup.
  long count() {
    return counters.queries();
  }

  TopQueries topQueries() {
    return topQueries;
  }

  List<CertificateValidity> certificates() {
    return Optional.ofNullable(frontends).map(Frontends::certificates).orElse(List.of());
  }

  private List<FrontendCounters> frontendCounters() {
    var running = frontends;
    return running == null ? List.of() : running.counters();
  }

  /// Returns the CPU time of each event loop.
  long[] loopCpuNanos() {
    return Optional.ofNullable(frontends).stream()
        .flatMap(running -> running.loops().stream())
        .mapToLong(DnsEventLoop::cpuNanos)
        .toArray();
  }

  /// Creates an additional query engine, for use by one thread.
  Responder newResponder() {
    return responders.get();
  }

  /// Opens the sockets and starts answering queries.
  ///
  /// @param relay receives the queries that only other nodes can answer
  /// @throws IOException if an address cannot be bound
  synchronized void start(Relay relay) throws IOException {
    queryLog.apply(configuration.queryLog());
    dnstap.apply(configuration.dnstap());
    var options = new NodeOptions(configuration, certificate).frontends();
    var dispatcher = new RequestDispatcher(relay);
    if (expectsHandlers) {
      dispatcher.holdRequests();
    }
    frontends =
        Frontends.start(
            options, responders, dnstap::tap, dispatcher, QueryServer::exitOnLoopFailure);
    requests = dispatcher;
    var ready = handlers;
    if (ready != null) {
      dispatcher.open(ready);
    }
    started.complete(null);
  }

  /// Returns a stage that completes when the sockets are open.
  CompletionStage<?> started() {
    return started;
  }

  /// Announces [#setHandlers], so that requests after [#start] wait for it.
  synchronized void expectHandlers() {
    expectsHandlers = true;
  }

  /// Installs the handlers for AXFR, IXFR, NOTIFY, UPDATE and TSIG-signed queries.
  synchronized void setHandlers(Handlers now) {
    handlers = now;
    var dispatcher = requests;
    if (dispatcher != null) {
      dispatcher.open(now);
    }
  }

  /// Returns the counters for the outcomes of AXFR, IXFR, NOTIFY, UPDATE and TSIG-signed requests.
  RequestMetrics requestCounts() {
    return requestCounts;
  }

  /// Exits the process after an event loop has died, so that the service manager restarts the node.
  /// Otherwise the node would appear healthy while dropping queries.
  private static void exitOnLoopFailure() {
    Thread.ofPlatform().start(() -> System.exit(EXIT_LOOP_LOST));
  }

  /// Switches DNS cookies to the secrets that all nodes of the cluster share.
  synchronized void clusterSecrets(CookieSecrets secrets) {
    settingsFactory.clusterSecrets(secrets);
    applySettings();
  }

  /// Applies the settings that can change at run time, and reloads the TLS certificate. If a file
  /// cannot be read, its previous contents stay in use.
  synchronized void reload(Configuration changed) {
    configuration = changed;
    applySettings();
    queryLog.apply(changed.queryLog());
    dnstap.apply(changed.dnstap());
    var running = frontends;
    if (running != null) {
      try {
        running.reloadCertificate();
      } catch (IOException e) {
        LOG.error(
            "cannot reload the TLS certificate, keeping the previous one: {}", FailureText.of(e));
      }
    }
  }

  private void applySettings() {
    try {
      responders.settings(settingsFactory.create(configuration));
    } catch (IOException e) {
      LOG.error(
          "cannot apply the settings for answers, cookies and"
              + " rate limits, keeping the previous ones: {}",
          FailureText.of(e));
    }
  }

  /// Stops listening and finishes the queries in flight.
  void drain() {
    var running = frontends;
    if (running != null) {
      running.drain(DRAIN_TIMEOUT);
    }
  }

  /// Closes the query log and dnstap. Call this after [#drain].
  @Override
  public void close() {
    queryLog.close();
    dnstap.close();
  }

  ClusterCertificate certificate() {
    return certificate;
  }
}
