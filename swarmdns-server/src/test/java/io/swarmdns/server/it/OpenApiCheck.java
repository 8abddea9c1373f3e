package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// Validates responses against the node's OpenAPI document. Unlike a general validator, it also
/// rejects a field that the document lacks.
public record OpenApiCheck(JsonObject document) {
  private static final Map<String, Optional<OpenApiCheck>> BY_SERVER = new ConcurrentHashMap<>();
  private static final Set<String> KEYWORDS =
      Set.of(
          "$ref",
          "oneOf",
          "type",
          "enum",
          "items",
          "properties",
          "additionalProperties",
          "description",
          "format",
          "contentEncoding");

  static void validate(HttpResponse<String> response) throws IOException, InterruptedException {
    var uri = response.uri();
    if (!uri.getPath().startsWith("/api")
        || response.body().isEmpty()
        || !response
            .headers()
            .firstValue("Content-Type")
            .orElse("")
            .startsWith("application/json")) {
      return;
    }
    if (!BY_SERVER.containsKey(uri.getAuthority())) {
      var document = fetch(uri);
      // The document of version 0.2.0 is incomplete.
      BY_SERVER.put(
          uri.getAuthority(), Optional.of(document).filter(it -> it.document.has("servers")));
    }
    BY_SERVER
        .getOrDefault(uri.getAuthority(), Optional.empty())
        .ifPresent(it -> it.check(response));
  }

  public static OpenApiCheck fetch(URI server) throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(server.resolve("/api/docs")).build();
    var response = ApiClient.HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    // Some tests also call PowerDNS, which refuses this request.
    return new OpenApiCheck(
        response.statusCode() == 200
            ? JsonParser.parseString(response.body()).getAsJsonObject()
            : new JsonObject());
  }

  /// Returns all operations by method and path template.
  public Map<String, JsonObject> operations() {
    var operations = new TreeMap<String, JsonObject>();
    document
        .getAsJsonObject("paths")
        .asMap()
        .forEach((path, methods) ->
            methods
                .getAsJsonObject()
                .asMap()
                .forEach((method, operation) ->
                    operations.put(
                        method.toUpperCase(Locale.ROOT) + " " + path,
                        operation.getAsJsonObject())));
    return operations;
  }

  public Optional<Map.Entry<String, JsonObject>> operation(HttpRequest request) {
    var line = request.method() + " " + request.uri().getRawPath();
    return operations().entrySet().stream()
        .filter(each ->
            line.startsWith(each.getKey().split("\\{", 2)[0])
                && line.matches(each.getKey().replaceAll("\\{\\w+}", "[^/]*")))
        .findFirst();
  }

  private void check(HttpResponse<String> response) {
    operation(response.request())
        .ifPresent(operation -> {
          var status = response.statusCode() < 400 ? "" + response.statusCode() : "default";
          var schema = operation.getValue();
          for (var name : List.of("responses", status, "content", "application/json", "schema")) {
            schema = schema.getAsJsonObject(name);
            assertNotNull(schema, operation.getKey() + " has no schema for status " + status);
          }
          assertEquals(
              List.of(),
              errors(schema, JsonParser.parseString(response.body()), "body"),
              operation.getKey());
        });
  }

  private List<String> errors(JsonObject schema, JsonElement value, String place) {
    assertTrue(KEYWORDS.containsAll(schema.keySet()), schema::toString);
    if (schema.has("$ref")) {
      var name = schema.get("$ref").getAsString().substring("#/components/schemas/".length());
      return errors(
          document.getAsJsonObject("components").getAsJsonObject("schemas").getAsJsonObject(name),
          value,
          place);
    }
    if (schema.has("oneOf")) {
      var results =
          schema.getAsJsonArray("oneOf").asList().stream()
              .map(each -> errors(each.getAsJsonObject(), value, place))
              .toList();
      return results.stream().filter(List::isEmpty).count() == 1
          ? List.of()
          : List.of(results.toString());
    }
    if (!hasType(value, schema.get("type").getAsString())
        || (schema.has("enum") && !schema.getAsJsonArray("enum").contains(value))) {
      return List.of(place + " has the invalid value " + value);
    }
    var errors = new ArrayList<String>();
    if (value instanceof JsonArray array) {
      array.forEach(
          item -> errors.addAll(errors(schema.getAsJsonObject("items"), item, place + "[]")));
    } else if (schema.has("properties") || schema.has("additionalProperties")) {
      value
          .getAsJsonObject()
          .asMap()
          .forEach((name, field) -> {
            var expected =
                schema.has("properties")
                    ? schema.getAsJsonObject("properties").getAsJsonObject(name)
                    : schema.getAsJsonObject("additionalProperties");
            errors.addAll(
                expected == null
                    ? List.of(place + "." + name + " is not described")
                    : errors(expected, field, place + "." + name));
          });
    }
    return errors;
  }

  private static boolean hasType(JsonElement value, String type) {
    return switch (value) {
      case JsonObject _ -> type.equals("object");
      case JsonArray _ -> type.equals("array");
      case JsonPrimitive it when it.isNumber() ->
          type.equals("number") || (type.equals("integer") && !it.toString().contains("."));
      case JsonPrimitive it -> type.equals(it.isBoolean() ? "boolean" : "string");
      default -> false;
    };
  }
}
