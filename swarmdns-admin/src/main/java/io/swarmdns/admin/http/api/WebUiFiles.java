package io.swarmdns.admin.http.api;

import io.swarmdns.transport.http.WebExchange;
import io.swarmdns.transport.http.WebServer;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Serves the web page and the manual from the jar, and passes all other requests to the API. These
/// files are the same on every installation, so they need no authentication.
public final class WebUiFiles implements WebServer.Handler {

  /// Allows only the web page's own files to be loaded or executed, and prevents scripts from
  /// parsing strings as HTML.
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

  private static final Pattern PAGE_FILE =
      Pattern.compile("[a-z-]+\\.(html|css|js|svg)|fonts/[a-z0-9-]+\\.woff2");

  /// A segment starts with a letter or a digit, so that a path cannot leave the manual.
  private static final Pattern MANUAL_FILE =
      Pattern.compile("manual(/[A-Za-z0-9][\\w-]{0,63}){1,8}\\.[a-z]+");

  private final WebServer.Handler api;

  /// Contains only files that exist, so the jar limits its size.
  private final Map<String, StaticFile> files = new ConcurrentHashMap<>();

  public WebUiFiles(WebServer.Handler api) {
    this.api = api;
  }

  @Override
  public void handle(WebExchange exchange) throws IOException {
    var file = find(exchange.path().isEmpty() ? "index.html" : String.join("/", exchange.path()));
    if (file.isEmpty()) {
      api.handle(exchange);
      return;
    }
    exchange.setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
    exchange.setHeader("Cross-Origin-Opener-Policy", "same-origin");
    exchange.setHeader("Referrer-Policy", "no-referrer");
    file.get().send(exchange);
  }

  Optional<StaticFile> find(String path) throws IOException {
    var known = files.get(path);
    if (known != null) {
      return Optional.of(known);
    }
    Optional<StaticFile> file = Optional.empty();
    if (PAGE_FILE.matcher(path).matches()) {
      file = StaticFile.load("/page/" + path);
    } else if (MANUAL_FILE.matcher(path).matches()) {
      file = StaticFile.load("/" + path);
    }
    file.ifPresent(found -> files.put(path, found));
    return file;
  }
}
