package io.swarmdns.server.daemon;

import io.swarmdns.cluster.request.RequestDispatcher;
import io.swarmdns.cluster.request.RequestDispatcher.Handlers;
import io.swarmdns.cluster.request.RequestMetrics;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.observe.EngineCounters;
import io.swarmdns.server.observe.EngineMetrics;
import io.swarmdns.server.observe.FrontendMetrics;
import io.swarmdns.server.observe.QueryLog;
import io.swarmdns.server.observe.TopQueries;
import io.swarmdns.server.warning.TrafficWarnings;
import io.swarmdns.transport.Frontends;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.cookie.CookieSecrets;
import io.swarmdns.zone.store.ServedZones;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What answers queries: the sockets, the engines behind them, and how they answer. Thread-safe.
final class QueryServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(QueryServer.class);

  /// How long connections may take to finish when the node ends.
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);

  private static final int EXIT_LOOP_LOST = 4;

  private final QueryLog queryLog = new QueryLog();
  private final EngineCounters counters = new EngineCounters();
  private final ResponderSettingsFactory settingsFactory;
  private final Responders responders;
  private final TopQueries topQueries;
  private Configuration configuration;
  private final RequestMetrics requestCounts = new RequestMetrics();
  private volatile @Nullable Frontends frontends;
  private volatile @Nullable RequestDispatcher requests;
  private volatile @Nullable Handlers handlers;

  /// @throws IOException when the file of cookie secrets cannot be used
  QueryServer(Configuration configuration, ServedZones served) throws IOException {
    this.configuration = configuration;
    settingsFactory = new ResponderSettingsFactory(configuration);
    topQueries = new TopQueries(served);
    responders =
        new Responders(
            served,
            settingsFactory.create(configuration),
            counters,
            () -> queryLog.tap().and(topQueries.tap()));
  }

  List<MetricSource> metrics() {
    return List.of(
        new EngineMetrics(counters),
        new FrontendMetrics(this::frontendCounters),
        queryLog,
        requestCounts);
  }

  TrafficWarnings warnings() {
    return new TrafficWarnings(counters, new FrontendMetrics(this::frontendCounters));
  }

  /// Of all queries since the start.
  long count() {
    return counters.queries();
  }

  TopQueries topQueries() {
    return topQueries;
  }

  /// Of DNS over TLS; empty without.
  Optional<Instant> certificateExpiry() {
    return Optional.ofNullable(frontends).flatMap(Frontends::certificateExpiry);
  }

  private List<FrontendCounters> frontendCounters() {
    var running = frontends;
    return running == null ? List.of() : running.counters();
  }

  /// One more engine, for one thread.
  Responder newResponder() {
    return responders.get();
  }

  /// Begins to answer.
  ///
  /// @param relay where queries go that this node cannot answer
  /// @throws IOException when an address cannot be had
  synchronized void start(Relay relay) throws IOException {
    queryLog.apply(configuration.queryLog());
    var options = new NodeOptions(configuration).frontends();
    var dispatcher = new RequestDispatcher(relay);
    frontends = Frontends.start(options, responders, dispatcher, QueryServer::exitOnLoopFailure);
    requests = dispatcher;
    var ready = handlers;
    if (ready != null) {
      dispatcher.open(ready);
    }
  }

  /// From now on requests are answered that are more than a question, such as those for whole
  /// zones.
  synchronized void setHandlers(Handlers now) {
    handlers = now;
    var dispatcher = requests;
    if (dispatcher != null) {
      dispatcher.open(now);
    }
  }

  /// Counts what becomes of them.
  RequestMetrics requestCounts() {
    return requestCounts;
  }

  /// A node that has lost an event loop looks alive and loses queries: its supervisor should start
  /// it anew.
  private static void exitOnLoopFailure() {
    Thread.ofPlatform().start(() -> System.exit(EXIT_LOOP_LOST));
  }

  /// Cookies are made with what all nodes of the swarm have from now on.
  synchronized void clusterSecrets(CookieSecrets secrets) {
    settingsFactory.clusterSecrets(secrets);
    applySettings();
  }

  /// Takes over what can change while the node runs, and reads the TLS certificate again. What
  /// cannot be read stays as it was.
  synchronized void reload(Configuration changed) {
    configuration = changed;
    applySettings();
    queryLog.apply(changed.queryLog());
    var running = frontends;
    if (running != null) {
      try {
        running.reloadCertificate();
      } catch (IOException e) {
        LOG.error("the TLS certificate stays as it was: {}", FailureText.of(e));
      }
    }
  }

  private void applySettings() {
    try {
      responders.settings(settingsFactory.create(configuration));
    } catch (IOException e) {
      LOG.error("answers stay as they were: {}", FailureText.of(e));
    }
  }

  /// Stops listening, and answers what is in flight.
  void drain() {
    var running = frontends;
    if (running != null) {
      running.drain(DRAIN_TIMEOUT);
    }
  }

  /// Comes after [#drain].
  @Override
  public void close() {
    queryLog.close();
  }
}
