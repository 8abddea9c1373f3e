package io.swarmdns.server.daemon;

import io.swarmdns.admin.AdminService;
import io.swarmdns.admin.http.ApiKeyAuthenticator;
import io.swarmdns.admin.http.ApiMetrics;
import io.swarmdns.admin.http.ApiRouter;
import io.swarmdns.admin.http.CorsPolicy;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.http.api.AdminRoutes;
import io.swarmdns.admin.http.api.BrowseRoutes;
import io.swarmdns.admin.http.api.ChangeRoutes;
import io.swarmdns.admin.http.api.DynDnsRoutes;
import io.swarmdns.admin.http.api.InputRoutes;
import io.swarmdns.admin.http.api.OpenApi;
import io.swarmdns.admin.http.api.OpenIdClient;
import io.swarmdns.admin.http.api.ServerSentEvents;
import io.swarmdns.admin.http.api.SessionRoutes;
import io.swarmdns.admin.http.api.SteeringRoutes;
import io.swarmdns.admin.http.api.TimedChangeRoutes;
import io.swarmdns.admin.http.api.WebUiFiles;
import io.swarmdns.admin.http.pdns.PowerDnsRoutes;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.system.BuildInfo;
import io.swarmdns.system.pki.CertificateValidity;
import io.swarmdns.transport.core.SocketAddressText;
import io.swarmdns.transport.http.WebServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's HTTP services other than DNS over HTTPS and metrics: the API, the web page and
/// `/nic/update`.
final class WebServices implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(WebServices.class);

  private final Configuration configuration;
  private final NodeOptions options;
  private final ClusterContext context;
  private final WebServer server;
  private final AdminService service;
  private final AdminChannel admin;
  private final ApiKeyAuthenticator authenticator;
  private final Optional<OpenIdClient> openId;

  static boolean areEnabled(Configuration configuration) {
    return configuration.api().port().enabled() || configuration.dyndns().enabled();
  }

  WebServices(NodeOptions options, ClusterContext context, AdminService service)
      throws IOException {
    this.options = options;
    this.context = context;
    this.service = service;
    configuration = options.configuration();
    server = new WebServer(options.frontends().transport());
    admin = new AdminChannel(service, context.workers());
    authenticator = new ApiKeyAuthenticator(context, configuration.api().requestsPerSecond());
    openId =
        Optional.of(configuration.openId())
            .filter(section -> !section.issuer().isEmpty())
            .map(section ->
                new OpenIdClient(
                    new OpenIdClient.Client(
                        section.issuer(),
                        section.clientId(),
                        section.clientSecretFile(),
                        section.caFile(),
                        section.scopes(),
                        section.trustEmail(),
                        section.owners(),
                        section.editors(),
                        section.readers())));
  }

  /// Starts listening on the addresses of the enabled services.
  ///
  /// @param metrics supplies the node's metrics in the Prometheus text format
  void open(ApiMetrics counts, Supplier<String> metrics) throws IOException {
    var api = configuration.api();
    if (api.port().enabled()) {
      Optional<TrustManager> clients =
          api.clientCertificates()
              ? Optional.of(context.trust().trustNodesAndAdmins())
              : Optional.empty();
      server.open(
          options.http(api.port()),
          clients,
          new WebUiFiles(
              counts.counting(
                  "api",
                  new ApiRouter(
                      routes(metrics),
                      authenticator,
                      new CorsPolicy(api.corsOrigins()),
                      context,
                      admin,
                      service.replyBudget()))));
      LOG.info(
          "serving the HTTP API and the web page at {}; to sign in, run: swarmctl web",
          options.webUrl().orElseThrow());
    }
    var dyndns = configuration.dyndns();
    if (dyndns.enabled()) {
      server.open(
          options.http(dyndns),
          Optional.empty(),
          counts.counting(
              "dyndns",
              new ApiRouter(
                  new DynDnsRoutes(authenticator).routes(),
                  authenticator,
                  CorsPolicy.NONE,
                  context,
                  admin,
                  service.replyBudget())));
      LOG.info(
          "serving /nic/update (dyndns2) {} TLS on {}",
          dyndns.isEncrypted() ? "with" : "without",
          dyndns.addresses().stream().map(SocketAddressText::of).toList());
    }
  }

  private List<Route> routes(Supplier<String> metrics) {
    var geoDatabase = configuration.geo().database();
    var routes =
        new ArrayList<>(new PowerDnsRoutes(BuildInfo.version(), metrics, geoDatabase).all());
    routes.addAll(ChangeRoutes.routes());
    routes.addAll(TimedChangeRoutes.routes());
    routes.addAll(BrowseRoutes.routes());
    routes.addAll(InputRoutes.routes());
    routes.addAll(SteeringRoutes.routes());
    routes.addAll(AdminRoutes.routes(service));
    routes.addAll(new ServerSentEvents(context, authenticator.keys()).routes());
    routes.addAll(new SessionRoutes(authenticator, openId).routes());
    routes.add(OpenApi.route(List.copyOf(routes), BuildInfo.version()));
    return routes;
  }

  List<CertificateValidity> certificates() {
    return server.certificates();
  }

  @Override
  public void close() {
    server.close();
    admin.close();
    openId.ifPresent(OpenIdClient::close);
  }
}
