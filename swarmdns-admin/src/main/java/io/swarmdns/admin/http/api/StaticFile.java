package io.swarmdns.admin.http.api;

import io.swarmdns.transport.http.WebExchange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// A file of the web page or the manual, which is kept compressed with gzip.
final class StaticFile {

  /// Finds gzip in Accept-Encoding, unless its weight is zero (RFC 9110 §12.5.3).
  private static final Pattern ACCEPTS_GZIP =
      Pattern.compile("(?i)\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");

  private static final String FONT = "font/woff2";

  private final String mediaType;
  private final byte[] compressed;

  private StaticFile(String mediaType, byte[] content) throws IOException {
    this.mediaType = mediaType;
    var buffer = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(buffer)) {
      gzip.write(content);
    }
    compressed = buffer.toByteArray();
  }

  /// Reads a resource of the jar, and converts it to HTML if it is Markdown.
  static Optional<StaticFile> load(String resource) throws IOException {
    try (var stream = StaticFile.class.getResourceAsStream(resource)) {
      if (stream == null) {
        return Optional.empty();
      }
      byte[] content = stream.readAllBytes();
      var extension = resource.substring(resource.lastIndexOf('.') + 1);
      if (extension.equals("md")) {
        var html = ManualPage.render(resource, new String(content, StandardCharsets.UTF_8));
        content = html.getBytes(StandardCharsets.UTF_8);
      }
      return Optional.of(new StaticFile(mediaType(extension), content));
    }
  }

  private static String mediaType(String extension) {
    return switch (extension) {
      case "html", "md" -> "text/html; charset=utf-8";
      case "css" -> "text/css; charset=utf-8";
      case "js" -> "text/javascript; charset=utf-8";
      case "svg" -> "image/svg+xml; charset=utf-8";
      case "png" -> "image/png";
      case "woff2" -> FONT;
      default -> WebExchange.TEXT;
    };
  }

  byte[] content() throws IOException {
    try (var gzip = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      return gzip.readAllBytes();
    }
  }

  void send(WebExchange exchange) throws IOException {
    // Scripts and styles must match the node's version, but an outdated font does no harm.
    if (mediaType.equals(FONT)) {
      exchange.setHeader("Cache-Control", "max-age=604800");
    }
    exchange.setHeader("Vary", "Accept-Encoding");
    if (ACCEPTS_GZIP.matcher(exchange.header("Accept-Encoding")).find()) {
      exchange.setHeader("Content-Encoding", "gzip");
      exchange.send(200, mediaType, compressed);
    } else {
      exchange.send(200, mediaType, content());
    }
  }
}
