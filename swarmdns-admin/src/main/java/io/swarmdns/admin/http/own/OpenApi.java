package io.swarmdns.admin.http.own;

import static io.swarmdns.admin.http.Route.RequiredScope.NONE;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Generates the OpenAPI 3.1 document from the routes and their protobuf messages. Each instance
/// handles a single request.
public final class OpenApi {

  private final Map<String, Object> schemas = new TreeMap<>();

  private OpenApi() {}

  public static Route route(List<Route> described, String version) {
    return Route.of(
        "GET /api/docs",
        NONE,
        "Returns this OpenAPI document",
        call -> call.reply(new OpenApi().document(described, version)));
  }

  private Object document(List<Route> routes, String version) {
    var paths = new TreeMap<String, Map<String, Object>>();
    routes.forEach(route ->
        paths
            .computeIfAbsent("/" + String.join("/", route.path()), _ -> new TreeMap<>())
            .put(route.method().toLowerCase(Locale.ROOT), operation(route)));
    var key = Json.object("type", "apiKey", "in", "header", "name", "X-API-Key");
    var description =
        "Bodies without a schema follow the PowerDNS API or"
            + " are described in the SwarmDNS manual.";
    var info = Json.object("title", "SwarmDNS", "version", version, "description", description);
    var components = Json.object("schemas", schemas, "securitySchemes", Json.object("key", key));
    return Json.object("openapi", "3.1.0", "info", info, "paths", paths, "components", components);
  }

  private Object operation(Route route) {
    var parameters =
        Stream.concat(
            route.path().stream()
                .filter(part -> part.startsWith("{"))
                .map(part -> parameter(part.substring(1, part.length() - 1), "path")),
            route.parameters().stream().map(name -> parameter(name, "query")));
    var success = Json.object("description", "Success");
    route.reply().ifPresent(message -> success.put("content", content(reference(message))));
    var error = Json.object("properties", Json.object("error", type("string")));
    var failure =
        Json.object("description", "Error, with the reason in the body", "content", content(error));
    var responses = Json.object(Integer.toString(route.status()), success, "default", failure);
    var operation =
        Json.object(
            "operationId", operationId(route), "summary", route.summary(), "responses", responses);
    operation.put("parameters", parameters.toList());
    boolean needsKey = route.requiredScope() != NONE;
    operation.put("security", needsKey ? List.of(Json.object("key", List.of())) : List.of());
    if (List.of("POST", "PUT", "PATCH").contains(route.method())) {
      var body = route.request().map(message -> content(reference(message)));
      var anyBody = Json.object("*/*", Json.object());
      operation.put("requestBody", Json.object("content", body.orElse(anyBody)));
    }
    return operation;
  }

  /// Returns the name of the method in generated clients, such as `putKeysByName`.
  private static String operationId(Route route) {
    var path =
        ("/" + String.join("/", route.path()))
            .replace(Route.SERVER + "/", "/")
            .replace("{", "by-")
            .replace("}", "");
    return route.method().toLowerCase(Locale.ROOT)
        + Pattern.compile("[^a-z0-9]+(.)")
            .matcher(path)
            .replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
  }

  private static Object parameter(String name, String place) {
    return Json.object(
        "name", name, "in", place, "required", place.equals("path"), "schema", type("string"));
  }

  private static Object content(Object schema) {
    return Json.object(Json.TYPE, Json.object("schema", schema));
  }

  private Object reference(Descriptor message) {
    var properties = Json.object();
    var object = Json.object("type", "object", "properties", properties);
    if (schemas.putIfAbsent(message.getFullName(), object) == null) {
      for (var field : message.getFields()) {
        var value = schema(field);
        var array = Json.object("type", "array", "items", value);
        properties.put(field.getName(), field.isRepeated() ? array : value);
      }
    }
    return Json.object("$ref", "#/components/schemas/" + message.getFullName());
  }

  private Object schema(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case INT -> type("integer");
      case LONG -> Json.object("type", "string", "format", "int64");
      case FLOAT, DOUBLE -> type("number");
      case BOOLEAN -> type("boolean");
      case STRING -> type("string");
      case BYTE_STRING -> Json.object("type", "string", "contentEncoding", "base64");
      case ENUM ->
          Json.object(
              "type",
              "string",
              "enum",
              field.getEnumType().getValues().stream().map(EnumValueDescriptor::getName).toList());
      case MESSAGE -> reference(field.getMessageType());
    };
  }

  private static Object type(String name) {
    return Json.object("type", name);
  }
}
