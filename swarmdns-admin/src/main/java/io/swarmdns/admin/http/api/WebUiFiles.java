package io.swarmdns.admin.http.api;

import io.swarmdns.transport.http.WebExchange;
import io.swarmdns.transport.http.WebServer;
import java.io.IOException;
import java.util.regex.Pattern;

/// Serves the files of the web page unchanged from the jar, and passes all other requests to the
/// API.
public record WebUiFiles(WebServer.Handler api) implements WebServer.Handler {

  /// Allows only the web page's own files to be loaded or executed, and prevents scripts from
  /// parsing strings as HTML.
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

  private static final Pattern NAME = Pattern.compile("[a-z-]+\\.(html|css|js|svg)");

  @Override
  public void handle(WebExchange exchange) throws IOException {
    var path = exchange.path();
    var name = NAME.matcher(path.isEmpty() ? "index.html" : path.getFirst());
    try (var file =
        path.size() <= 1 && name.matches()
            ? WebUiFiles.class.getResourceAsStream("/page/" + name.group())
            : null) {
      if (file == null) {
        api.handle(exchange);
        return;
      }
      exchange.setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
      exchange.setHeader("Cross-Origin-Opener-Policy", "same-origin");
      exchange.setHeader("Referrer-Policy", "no-referrer");
      var type =
          switch (name.group(1)) {
            case "js" -> "text/javascript";
            case "svg" -> "image/svg+xml";
            default -> "text/" + name.group(1);
          };
      exchange.send(200, type + "; charset=utf-8", file.readAllBytes());
    }
  }
}
