package io.swarmdns.transport.probe;

import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.HealthCheck.Protocol;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/// Follows HTTP redirects without leaving the target: a Location header can change the request and
/// the port, but never the address.
record RedirectingProber(Prober prober, AddressGuard guard) implements Prober {
  private static final int REDIRECTS_MAX = 10;

  /// An authority can have brackets, for an IPv6 address.
  private static final Pattern PARTS = Pattern.compile("(?s)((?:\\w+:)?//[^/?#]*|)([^#]*).*");

  private static final Pattern UNESCAPED =
      Pattern.compile("[^\\w.~:/?@!$&'()*+,;=%-]|%(?!\\p{XDigit}{2})");

  @Override
  public CompletableFuture<ProbeResult> probe(
      HealthCheck check, String target, InetSocketAddress address) {
    return probe(check, target, address, REDIRECTS_MAX);
  }

  private CompletableFuture<ProbeResult> probe(
      HealthCheck check, String target, InetSocketAddress address, int left) {
    return Prober.continued(
        prober.probe(check, target, address),
        result -> {
          if (!(result instanceof ProbeResult.Failed failed) || failed.location().isEmpty()) {
            return CompletableFuture.completedFuture(result);
          }
          var next = redirected(check, ProbeHost.of(check, target), failed.location()).orElse(null);
          if (next == null || left == 0) {
            return failure(
                left == 0
                    ? "more than " + REDIRECTS_MAX + " redirects"
                    : "the redirect has no valid HTTP URL");
          }
          if (guard.refusal(address.getAddress(), next.port(), check.reach()).isPresent()) {
            return failure("the redirect leads to a port that must not be checked");
          }
          // A certificate error names the host, which the target has chosen.
          return Prober.continued(
              probe(
                  next, target, new InetSocketAddress(address.getAddress(), next.port()), left - 1),
              last ->
                  last instanceof ProbeResult.Failed(var reason, _)
                          && reason.startsWith(CertificateVerifier.WRONG_NAME)
                      ? failure(CertificateVerifier.WRONG_NAME + "the host of a redirect")
                      : CompletableFuture.completedFuture(last));
        });
  }

  private static CompletableFuture<ProbeResult> failure(String reason) {
    return CompletableFuture.completedFuture(new ProbeResult.Failed(reason));
  }

  private static Optional<HealthCheck> redirected(
      HealthCheck check, ProbeHost host, String location) {
    try {
      var from = URI.create(check.protocol() + "://" + host.header() + check.path());
      // `URI` follows RFC 2396, which drops the last path segment before a bare query.
      var reference = (location.startsWith("?") ? from.getRawPath() : "") + escape(location);
      var to = URI.create(from.resolve(reference).toASCIIString()).toURL();
      var protocol = Protocol.valueOf(to.getProtocol().toUpperCase(Locale.ROOT));
      return Optional.of(
          new HealthCheck(
              protocol,
              to.getPort() < 0 ? to.getDefaultPort() : to.getPort(),
              to.getHost(),
              to.getHost().equalsIgnoreCase(from.getHost()) ? check.serverName() : "",
              (to.getPath().isEmpty() ? "/" : "") + to.getFile(),
              check.statuses(),
              check.text(),
              check.userAgent(),
              check.queryType(),
              check.certificate(),
              check.timing(),
              check.reach()));
    } catch (IllegalArgumentException | MalformedURLException _) {
      return Optional.empty();
    }
  }

  /// Escapes the octets that RFC 3986 forbids, but servers send. Netty maps each octet of a header
  /// to one character.
  private static String escape(String location) {
    var parts = PARTS.matcher(location).results().findFirst().orElseThrow();
    return parts.group(1)
        + UNESCAPED
            .matcher(parts.group(2))
            .replaceAll(octet -> "%%%02X".formatted((int) octet.group().charAt(0)));
  }
}
