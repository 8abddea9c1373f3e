package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests the requests with which clients discover the API's features, including CORS preflights.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class ApiDiscoveryIT {
  private static final String PANEL = "https://panel.test";

  private TestCluster cluster;
  private ApiClient owner;
  private ApiClient anonymous;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster();
    cluster.configure(
        "api: {enabled: true, addresses: [ADDRESS], cors-origins: [\"https://Panel.test:443/\"]}\n");
    owner = ApiClient.of(cluster, cluster.found("n1"), "all", "--level", "owner");
    anonymous = new ApiClient(owner.url(), "");
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  private static HttpResponse<String> send(ApiClient client, String origin, String line)
      throws Exception {
    return ApiClient.send(client.request(line).header("Origin", origin));
  }

  private static Optional<String> allowedOrigin(HttpResponse<String> response) {
    return response.headers().firstValue("Access-Control-Allow-Origin");
  }

  @Test
  void bothDescriptionsAreServed() throws Exception {
    assertTrue(anonymous.expect(200, "GET /api/docs").contains("'openapi': '3.1.0'"));
    assertTrue(anonymous.expect(200, "GET /api/docs/swagger.json").contains("'swagger': '2.0'"));
  }

  @Test
  void configReportsDnssecSupport() throws Exception {
    var setting = "{'name': 'swarmdns-dnssec', 'type': 'ConfigSetting', 'value': 'yes'}";
    assertTrue(owner.expect(200, "GET config").contains(setting));
    assertEquals(setting, owner.expect(200, "GET config/swarmdns-dnssec"));
    owner.expect(404, "GET config/unknown");
  }

  @Test
  void statisticsComeFromTheNodesMetrics() throws Exception {
    assertTrue(owner.expect(200, "GET statistics?includerings=false").contains("'udp-queries'"));
    assertFalse(owner.expect(200, "GET statistics?statistic=fd-usage").contains("'0'"));
    owner.expect(422, "GET statistics?statistic=unknown");
  }

  @Test
  void aConfiguredOriginMayReadResponsesButNeedsAKey() throws Exception {
    var preflight = send(anonymous, PANEL, "OPTIONS zones");
    assertEquals(200, preflight.statusCode());
    assertEquals(Optional.of(PANEL), allowedOrigin(preflight));
    assertEquals(
        List.of("GET, POST, OPTIONS"),
        preflight.headers().allValues("Access-Control-Allow-Methods"));
    assertEquals(Optional.of(PANEL), allowedOrigin(send(owner, PANEL, "GET zones")));
    var denied = send(anonymous, PANEL, "GET zones");
    assertEquals(401, denied.statusCode());
    assertEquals(Optional.of(PANEL), allowedOrigin(denied));
    anonymous.expect(404, "OPTIONS unknown");
  }

  @Test
  void otherOriginsAndSignInAreNotShared() throws Exception {
    for (var origin : List.of("http://panel.test", PANEL + ".example", "null")) {
      assertEquals(Optional.empty(), allowedOrigin(send(anonymous, origin, "OPTIONS zones")));
      assertEquals(Optional.empty(), allowedOrigin(send(owner, origin, "GET zones")));
    }
    assertEquals(Optional.empty(), allowedOrigin(send(anonymous, PANEL, "OPTIONS /api/session")));
  }
}
