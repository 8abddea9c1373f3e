package io.swarmdns.admin.http.own;

import io.swarmdns.transport.http.WebExchange;
import io.swarmdns.transport.http.WebServer;
import java.io.IOException;
import java.util.regex.Pattern;

/// The files of the page, as they lie in the jar; all other requests are the API's.
public record WebUiFiles(WebServer.Handler api) implements WebServer.Handler {

  /// Nothing runs or is loaded but our own files, and no text can be made markup.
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
