package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.NONE;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.swarmdns.admin.http.DryRuns;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.ApiError;
import io.swarmdns.proto.ChangeResult;
import io.swarmdns.proto.ZonePlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/// Generates the OpenAPI 3.1 document from the routes and their protobuf messages.
public final class OpenApi {

  /// The query parameters that mean the same on all routes.
  private static final Map<String, String> PARAMETERS =
      Map.of(
          "dry_run",
          "Previews the change instead of making it.",
          "override",
          "The guards that do not apply, separated by commas: loss, exposure, outage, guess, in-use, mass-deletion or locked.",
          "strict",
          "Has no effect, because every request is strict.",
          "limit",
          "The maximum number of items on the page.",
          "after",
          "Continues the list; usually the field `next` of the previous page.",
          "expected_serial",
          "Rejects the change unless the zone has this serial.",
          "comment",
          "A comment for the zone's history.");

  private final JsonSchemas schemas;

  private OpenApi() throws IOException {
    schemas = new JsonSchemas();
  }

  public static Route route(List<Route> described, String version) {
    // The route needs no key, so a request must not cause much work.
    var cached = new AtomicReference<>("");
    return Route.of(
        "GET /api/docs",
        NONE,
        "Returns this OpenAPI document",
        call -> {
          if ("".equals(cached.get())) {
            cached.set(Json.text(new OpenApi().document(described, version)));
          }
          var body = call.stream();
          body.write(String.valueOf(cached.get()));
          body.end();
        });
  }

  private Object document(List<Route> routes, String version) {
    var paths = new TreeMap<String, Map<String, Object>>();
    routes.forEach(route ->
        paths
            .computeIfAbsent("/" + String.join("/", route.path()), _ -> new TreeMap<>())
            .put(route.method().toLowerCase(Locale.ROOT), operation(route)));
    var key = Json.object("type", "apiKey", "in", "header", "name", "X-API-Key");
    var description = "The PowerDNS API, and the operations that SwarmDNS adds to it.";
    var info = Json.object("title", "SwarmDNS", "version", version, "description", description);
    var components =
        Json.object("schemas", schemas.referenced(), "securitySchemes", Json.object("key", key));
    return Json.object(
        "openapi",
        "3.1.0",
        "info",
        info,
        "servers",
        List.of(Json.object("url", "/")),
        "paths",
        paths,
        "components",
        components);
  }

  private Object operation(Route route) {
    var operation =
        Json.object(
            "operationId",
            operationId(route),
            "summary",
            route.summary(),
            "parameters",
            parameters(route),
            "responses",
            responses(route));
    operation.put(
        "security",
        route.requiredScope() == NONE ? List.of() : List.of(Json.object("key", List.of())));
    if (List.of("POST", "PUT", "PATCH").contains(route.method())) {
      // Generated methods have a parameter for the body. Dropping it would shift their other
      // parameters.
      var body = route.request().map(it -> content(it.mediaType(), schema(it)));
      operation.put(
          "requestBody", Json.object("content", body.orElse(Json.object("*/*", Json.object()))));
    }
    return operation;
  }

  private List<Object> parameters(Route route) {
    var parameters = new ArrayList<>();
    for (var part : route.path()) {
      if (part.startsWith("{")) {
        parameters.add(parameter(route, part.substring(1, part.length() - 1), "path"));
      }
    }
    route.parameters().forEach(name -> parameters.add(parameter(route, name, "query")));
    return parameters;
  }

  private Object parameter(Route route, String name, String place) {
    var parameter =
        Json.object(
            "name",
            name,
            "in",
            place,
            "required",
            place.equals("path"),
            "schema",
            JsonSchemas.type("string"));
    var field =
        route
            .requestField(name)
            .filter(each ->
                route.dialect() == Route.Dialect.OWN
                    && each.getType() != FieldDescriptor.Type.MESSAGE);
    boolean isCommon = !name.equals("after") || route.method().equals("GET");
    field
        .flatMap(schemas::description)
        .or(() -> Optional.ofNullable(PARAMETERS.get(name)).filter(_ -> isCommon))
        .ifPresent(text -> parameter.put("description", text));
    return parameter;
  }

  private Object responses(Route route) {
    var success = Json.object("description", "Success");
    route
        .reply()
        .ifPresent(body -> success.put("content", content(body.mediaType(), schema(body))));
    var failure =
        Json.object(
            "description",
            "Error, with the reason in the body",
            "content",
            content(Json.TYPE, schemas.reference(ApiError.getDescriptor())));
    var responses = Json.object(Integer.toString(route.status()), success, "default", failure);
    var result = Route.Body.of(ChangeResult.getDescriptor());
    if (route.parameters().contains(DryRuns.PARAMETER)
        && (route.dialect() == Route.Dialect.POWERDNS
            || route.reply().equals(Optional.of(result)))) {
      var plans = schema(Route.Body.listOf(ZonePlan.getDescriptor()));
      var schema =
          route.status() == 200 ? Json.object("oneOf", List.of(schema(result), plans)) : plans;
      responses.put(
          "200",
          Json.object(
              "description",
              "Success. A dry run returns one plan per zone.",
              "content",
              content(Json.TYPE, schema)));
    }
    return responses;
  }

  private Object schema(Route.Body body) {
    var item =
        body.message()
            .map(schemas::reference)
            .orElseGet(
                () -> JsonSchemas.type(body.mediaType().equals(Json.TYPE) ? "object" : "string"));
    return body.isList() ? JsonSchemas.listOf(item) : item;
  }

  private static Object content(String mediaType, Object schema) {
    return Json.object(mediaType, Json.object("schema", schema));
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
}
