package io.swarmdns.admin.acme;

import io.swarmdns.proto.TlsCertificateRequest;
import io.swarmdns.system.HttpDeadline;
import io.swarmdns.system.pki.TrustStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Consumer;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/// A session with the CA, in which every response has a deadline and a size limit. Not thread-safe.
final class AcmeSession implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final int RESPONSE_BYTES_MAX = 1 << 20;

  private final InstantSource clock;
  private final HttpClient http;
  private final Session session;
  private Response last = Response.NONE;

  /// The parts of a response that acme4j omits from most exceptions.
  ///
  /// @param retryAfter zero if the header is missing or invalid
  record Response(int status, Duration retryAfter) {
    static final Response NONE = new Response(0, Duration.ZERO);
  }

  AcmeSession(TlsCertificateRequest request, Duration timeout, InstantSource clock)
      throws IOException, GeneralSecurityException {
    this.clock = clock;
    http =
        HttpClient.newBuilder()
            .connectTimeout(CONNECT_TIMEOUT)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .sslContext(TrustStore.ofPem(request.getCaPem()).context())
            .build();
    var provider =
        new GenericAcmeProvider() {
          @Override
          public Connection connect(URI server, NetworkSettings settings, HttpClient client) {
            return new BoundedConnection(createHttpConnector(settings, client));
          }
        };
    session =
        new Session(URI.create(request.getDirectory()), provider) {
          @Override
          public HttpClient getHttpClient() {
            return http;
          }
        };
    session.networkSettings().setTimeout(timeout);
  }

  Session session() {
    return session;
  }

  Response lastResponse() {
    return last;
  }

  /// Whether the CA supports RFC 9773.
  boolean hasRenewalInfo() throws AcmeException {
    return session.resourceUrlOptional(Resource.RENEWAL_INFO).isPresent();
  }

  private final class BoundedConnection extends DefaultConnection {
    BoundedConnection(HttpConnector connector) {
      super(connector);
    }

    @Override
    protected void sendRequest(Session unused, URL url, Consumer<HttpRequest.Builder> content)
        throws IOException {
      var request = httpConnector.createRequestBuilder(url);
      content.accept(request);
      HttpResponse.BodyHandler<InputStream> buffered =
          _ -> BodySubscribers.mapping(BodySubscribers.ofByteArray(), ByteArrayInputStream::new);
      last = Response.NONE;
      try {
        var response =
            HttpDeadline.send(
                http, request.build(), BodyHandlers.limiting(buffered, RESPONSE_BYTES_MAX));
        last =
            new Response(
                response.statusCode(),
                delay(response.headers().firstValue("Retry-After").orElse("0")));
        lastResponse = response;
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
    }

    /// acme4j would reject the whole response because of an invalid header.
    @Override
    public Optional<Instant> getRetryAfter() {
      return Optional.of(last.retryAfter()).filter(Duration::isPositive).map(clock.instant()::plus);
    }
  }

  /// Parses `Retry-After` (RFC 9110 §10.2.3).
  private Duration delay(String header) {
    try {
      return header.matches("\\d{1,9}")
          ? Duration.ofSeconds(Long.parseLong(header))
          : clock
              .instant()
              .until(DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from));
    } catch (DateTimeParseException _) {
      return Duration.ZERO;
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
