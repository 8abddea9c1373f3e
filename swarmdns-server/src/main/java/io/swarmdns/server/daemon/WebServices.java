package io.swarmdns.server.daemon;

import io.grpc.BindableService;
import io.swarmdns.admin.http.AdminChannel;
import io.swarmdns.admin.http.ApiMetrics;
import io.swarmdns.admin.http.ApiKeyAuthenticator;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.http.ApiRouter;
import io.swarmdns.admin.http.own.AdminRoutes;
import io.swarmdns.admin.http.own.BrowseRoutes;
import io.swarmdns.admin.http.own.ChangeRoutes;
import io.swarmdns.admin.http.own.DynDnsRoutes;
import io.swarmdns.admin.http.own.ServerSentEvents;
import io.swarmdns.admin.http.own.OpenApi;
import io.swarmdns.admin.http.own.OpenIdClient;
import io.swarmdns.admin.http.own.WebUiFiles;
import io.swarmdns.admin.http.own.SessionRoutes;
import io.swarmdns.admin.http.pdns.PowerDnsRoutes;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.transport.core.AddressText;
import io.swarmdns.transport.http.WebServer;
import io.swarmdns.cluster.node.ClusterContext;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The API with its page, and `/nic/update`: what a node answers by HTTP beside queries and
/// metrics.
final class WebServices implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(WebServices.class);

  private final Configuration configuration;
  private final Options options;
  private final ClusterContext swarm;
  private final WebServer server;
  private final AdminChannel admin;
  private final ApiKeyAuthenticator gate;
  private final Optional<OpenIdClient> openId;

  static boolean areWanted(Configuration configuration) {
    return configuration.api().port().enabled() || configuration.dyndns().enabled();
  }

  /// @param forPeople what `swarmctl` asks
  WebServices(Configuration configuration, ClusterContext swarm, List<BindableService> forPeople)
      throws IOException {
    this.configuration = configuration;
    this.swarm = swarm;
    options = new Options(configuration);
    server = new WebServer(options.frontends().transport());
    admin = new AdminChannel(forPeople, swarm.workers());
    gate = new ApiKeyAuthenticator(swarm, configuration.api().requestsPerSecond());
    openId =
        Optional.of(configuration.openId())
            .filter(section -> !section.issuer().isEmpty())
            .map(section ->
                new OpenIdClient(
                    new OpenIdClient.Client(
                        section.issuer(),
                        section.clientId(),
                        section.clientSecretFile(),
                        section.scopes(),
                        section.owners(),
                        section.editors(),
                        section.readers())));
  }

  /// Begins to listen.
  ///
  /// @param metrics in Prometheus' format
  void open(ApiMetrics counts, Supplier<String> metrics) throws IOException {
    var api = configuration.api();
    if (api.port().enabled()) {
      Optional<TrustManager> clients =
          api.clientCertificates()
              ? Optional.of(swarm.trust().trustNodesAndAdmins())
              : Optional.empty();
      server.open(
          options.http(api.port()),
          clients,
          new WebUiFiles(counts.counting("api", new ApiRouter(routes(metrics), gate, swarm, admin))));
      LOG.info("API and page at {}; swarmctl web signs in", options.page().orElseThrow());
    }
    var dyndns = configuration.dyndns();
    if (dyndns.enabled()) {
      server.open(
          options.http(dyndns),
          Optional.empty(),
          counts.counting("dyndns", new ApiRouter(new DynDnsRoutes(gate).routes(), gate, swarm, admin)));
      LOG.info(
          "/nic/update {} TLS on {}",
          dyndns.isEncrypted() ? "with" : "without",
          dyndns.addresses().stream().map(AddressText::of).toList());
    }
  }

  private List<Route> routes(Supplier<String> metrics) {
    var routes = new ArrayList<>(new PowerDnsRoutes(Version.ours(), metrics).all());
    routes.addAll(ChangeRoutes.routes());
    routes.addAll(BrowseRoutes.routes());
    routes.addAll(AdminRoutes.routes());
    routes.addAll(new ServerSentEvents(swarm, gate.keys()).routes());
    routes.addAll(new SessionRoutes(gate, openId).routes());
    routes.add(OpenApi.route(List.copyOf(routes), Version.ours()));
    return routes;
  }

  /// When the first certificate expires; empty without TLS.
  Optional<Instant> certificateEnd() {
    return server.certificateEnd();
  }

  @Override
  public void close() {
    server.close();
    admin.close();
    openId.ifPresent(OpenIdClient::close);
  }
}
