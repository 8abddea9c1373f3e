package io.swarmdns.transport.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.HealthCheck;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RedirectingProberTest {
  private static final String TARGET = "192.0.2.1";
  private static final int CONTROL_PORT = 7530;

  private final List<String> requests = new ArrayList<>();
  private final CompletableFuture<ProbeResult> last = new CompletableFuture<>();

  private CompletableFuture<ProbeResult> follow(List<String> locations) {
    var left = locations.iterator();
    Prober target =
        (check, _, address) -> {
          assertEquals(TARGET, address.getAddress().getHostAddress());
          requests.add(
              check.protocol() + " " + check.host() + ":" + address.getPort() + check.path());
          return left.hasNext()
              ? CompletableFuture.completedFuture(new ProbeResult.Failed("302", left.next()))
              : last;
        };
    return new RedirectingProber(
            target, new AddressGuard(List.of(), address -> address.getPort() == CONTROL_PORT))
        .probe(
            HealthCheck.of(HealthCheck.Protocol.HTTP, 80),
            TARGET,
            new InetSocketAddress(InetAddress.ofLiteral(TARGET), 80));
  }

  @Test
  void aRedirectChangesTheRequestButNeverTheAddress() {
    var result = follow(List.of("https://www.test", "/a/b#part", "c", "?d", "//198.51.100.1:81/"));
    last.complete(ProbeResult.PASSED);
    assertEquals(ProbeResult.PASSED, result.join());
    assertEquals(
        List.of(
            "HTTP :80/",
            "HTTPS www.test:443/",
            "HTTPS www.test:443/a/b",
            "HTTPS www.test:443/a/c",
            "HTTPS www.test:443/a/c?d",
            "HTTPS 198.51.100.1:81/"),
        requests);
  }

  @Test
  void loopsOtherSchemesAndControlPortsFail() {
    assertEquals(
        new ProbeResult.Failed("more than 10 redirects"),
        follow(Collections.nCopies(20, "/")).join());
    assertEquals(
        new ProbeResult.Failed("the redirect has no valid HTTP URL"),
        follow(List.of("ftp://a.test/")).join());
    assertEquals(
        new ProbeResult.Failed("the redirect leads to a port that must not be checked"),
        follow(List.of("http://a.test:" + CONTROL_PORT)).join());
  }

  @Test
  void aTimeoutEndsTheRunningRequest() {
    follow(List.of("/a", "/b")).complete(new ProbeResult.Failed("timed out"));
    assertTrue(last.isDone());
  }

  @Test
  void unescapedOctetsAreEscapedOnce() {
    var _ = follow(List.of("http://a.test/[\u00c3\u00bc]%41 5%?a|{b}#c#d"));
    assertEquals("HTTP a.test:80/%5B%C3%BC%5D%41%205%25?a%7C%7Bb%7D", requests.getLast());
  }
}
