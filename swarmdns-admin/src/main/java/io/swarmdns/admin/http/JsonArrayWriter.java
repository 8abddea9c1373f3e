package io.swarmdns.admin.http;

import io.swarmdns.transport.http.WebExchange;
import java.io.IOException;

/// A list of any length on its way to a client.
public final class JsonArrayWriter {

  private final WebExchange.Body body;
  private String separator = "";

  public JsonArrayWriter(WebExchange.Body body) throws IOException {
    this.body = body;
    body.write("[");
  }

  public void add(Object value) throws IOException {
    body.write(separator);
    body.write(Json.text(value));
    separator = ", ";
  }

  /// Ends the list, and the response after what is left of it.
  public void end(String rest) throws IOException {
    body.write("]" + rest);
    body.end();
  }
}
