package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A client of the HTTP API.
public record ApiClient(String url, String key) {

  public static final String CONFIGURATION =
      """
      api: {enabled: true, addresses: [ADDRESS]}
      dyndns: {enabled: true, addresses: [ADDRESS]}
      """;

  static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /// Creates an API key and returns a client that uses it.
  ///
  /// @param arguments the arguments of `swarmctl api-key create`
  public static ApiClient of(TestCluster cluster, TestNode node, String... arguments)
      throws Exception {
    cluster.await(node.name() + " is ready", node::isReady);
    var made =
        node.ctl(
                Stream.concat(Stream.of("api-key", "create"), Stream.of(arguments))
                    .toArray(String[]::new))
            .mustSucceed();
    return new ApiClient("", made.replaceFirst("(?s).*\\b(swk\\w+).*", "$1")).at(node);
  }

  public ApiClient at(TestNode node) {
    return new ApiClient("http://" + node.address() + ":8081", key);
  }

  /// @param line the HTTP method, the path and an optional body, separated by spaces. A path
  ///   without a leading slash is relative to `/api/v1/servers/localhost/`. In the body, `'` stands
  ///   for `"`.
  public HttpRequest.Builder request(String line) {
    var words = (line + " ").split(" ", 3);
    var path = words[1].startsWith("/") ? words[1] : "/api/v1/servers/localhost/" + words[1];
    return HttpRequest.newBuilder(URI.create(url + path))
        .timeout(TestCluster.TIMEOUT)
        .header("X-API-Key", key)
        .method(words[0], HttpRequest.BodyPublishers.ofString(words[2].strip().replace('\'', '"')));
  }

  public HttpResponse<String> send(String line) throws IOException, InterruptedException {
    return send(request(line));
  }

  public static HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    OpenApiCheck.validate(response);
    return response;
  }

  /// Sends a request, asserts the status code, and returns the body with `"` replaced by `'`.
  public String expect(int status, String line) throws IOException, InterruptedException {
    var response = send(line);
    assertEquals(status, response.statusCode(), () -> line + ": " + response.body());
    return response.body().replace('"', '\'');
  }

  /// Returns the items on all pages of a list.
  ///
  /// @param path must have a query string
  public List<JsonElement> items(String path, String field)
      throws IOException, InterruptedException {
    var items = new ArrayList<JsonElement>();
    var after = "";
    do {
      var response = send("GET " + path + after);
      assertEquals(200, response.statusCode(), response::body);
      var page = JsonParser.parseString(response.body()).getAsJsonObject();
      page.getAsJsonArray(field).forEach(items::add);
      after =
          page.has("next")
              ? "&after="
                  + URLEncoder.encode(page.get("next").getAsString(), StandardCharsets.UTF_8)
              : "";
    } while (!after.isEmpty());
    return items;
  }

  /// Returns a request line that creates a zone.
  public static String create(String zone) {
    return "POST zones {'name':'%s','kind':'Native','nameservers':['ns.example.net.'],'account':'kim'}"
        .formatted(zone);
  }

  /// Returns a request line that replaces an RRset with one record.
  public static String replace(String zone, String name, String type, String content) {
    return "PATCH zones/%s {'rrsets':[{'name':'%s.%s','type':'%s','ttl':60,'changetype':'REPLACE','records':[{'content':'%s'}]}]}"
        .formatted(zone, name, zone, type, content);
  }

  /// Runs a third-party client with `URL` and `KEY` in its environment, and returns its output.
  ///
  /// @param command additional environment variables, followed by the command
  public String run(Path directory, String... command) throws IOException, InterruptedException {
    var words =
        Stream.concat(
            Stream.of("600", "env", "no_proxy=*", "URL=" + url, "KEY=" + key), Stream.of(command));
    return new Program("timeout", "coreutils").run(directory, words.toList()).mustSucceed().strip();
  }
}
