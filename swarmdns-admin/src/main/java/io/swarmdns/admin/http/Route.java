package io.swarmdns.admin.http;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One operation of the HTTP API: its handler, the scope that an API key needs, and its OpenAPI
/// description.
///
/// @param path the path segments; a placeholder such as `{zone}` matches any segment
/// @param parameters the names of the query parameters
/// @param status the HTTP status on success
/// @param request present if the action reads the request body
public record Route(
    String method,
    List<String> path,
    List<String> parameters,
    int status,
    RequiredScope requiredScope,
    String summary,
    Action action,
    Optional<Body> request,
    Optional<Body> reply,
    Dialect dialect) {

  /// The prefix of most paths.
  public static final String SERVER = "/api/v1/servers/localhost";

  /// The scope that an API key must have for a route. The key's level is checked by the admin
  /// service.
  public enum RequiredScope {
    /// No API key is required.
    NONE,
    /// Keys that are restricted to specific records are accepted, provided that they cover the zone
    /// in the path, if any. The action must enforce the restriction.
    RECORDS,
    /// The key must cover whole zones, including the zone in the path, if any. The action must not
    /// access other zones.
    ZONES,
    ALL
  }

  /// The clients of PowerDNS depend on its error responses, so only our own routes return more.
  public enum Dialect {
    OWN,
    POWERDNS
  }

  /// The format of a request or a response.
  ///
  /// @param message the type of the JSON object, or of each element of a list
  public record Body(String mediaType, Optional<Descriptor> message, boolean isList) {
    public static final Body EVENTS = untyped("text/event-stream");

    public static Body of(Descriptor message) {
      return new Body(Json.TYPE, Optional.of(message), /* isList= */ false);
    }

    public static Body listOf(Descriptor message) {
      return new Body(Json.TYPE, Optional.of(message), /* isList= */ true);
    }

    public static Body untyped(String mediaType) {
      return new Body(mediaType, Optional.empty(), /* isList= */ false);
    }
  }

  /// Handles a request and sends the response.
  @FunctionalInterface
  public interface Action {
    void handle(ApiCall call) throws IOException, InterruptedException;
  }

  /// @param line the method, path, query parameters and success status, such as `POST zones?rrsets
  ///   201`. The path is relative to [#SERVER] unless it starts with a slash, and the status
  ///   defaults to 200.
  public static Route of(String line, RequiredScope requiredScope, String summary, Action action) {
    var words = line.split(" ", -1);
    var target = List.of(words[1].split("[?&]", -1));
    var path = words[1].startsWith("/") ? target.getFirst() : SERVER + "/" + target.getFirst();
    return new Route(
        words[0],
        List.of(path.substring(1).split("/", -1)),
        target.subList(1, target.size()),
        words.length > 2 ? Integer.parseInt(words[2]) : 200,
        requiredScope,
        summary,
        action,
        Optional.empty(),
        Optional.empty(),
        Dialect.OWN);
  }

  /// Returns a route that first waits for all acknowledged changes of group 0, because clients
  /// write back the data that they have read.
  public Route catchingUp() {
    Action current =
        call -> {
          call.catchUp();
          action.handle(call);
        };
    return new Route(
        method, path, parameters, status, requiredScope, summary, current, request, reply, dialect);
  }

  public Route withRequestType(Descriptor message) {
    return withRequest(Body.of(message));
  }

  public Route withReplyType(Descriptor message) {
    return withReply(Body.of(message));
  }

  public Route withRequest(Body body) {
    return new Route(
        method,
        path,
        parameters,
        status,
        requiredScope,
        summary,
        action,
        Optional.of(body),
        reply,
        dialect);
  }

  public Route withReply(Body body) {
    return new Route(
        method,
        path,
        parameters,
        status,
        requiredScope,
        summary,
        action,
        request,
        Optional.of(body),
        dialect);
  }

  public Route withDialect(Dialect other) {
    return new Route(
        method, path, parameters, status, requiredScope, summary, action, request, reply, other);
  }

  public Route withParameters(List<String> further) {
    var all = Stream.concat(parameters.stream(), further.stream()).distinct().toList();
    return new Route(
        method, path, all, status, requiredScope, summary, action, request, reply, dialect);
  }

  /// Returns the field of the request body with this name.
  public Optional<FieldDescriptor> requestField(String name) {
    return request.flatMap(Body::message).map(type -> type.findFieldByName(name));
  }

  /// Returns whether the segments of a request path match this route.
  public boolean matches(List<String> asked) {
    if (asked.size() != path.size()) {
      return false;
    }
    for (int i = 0; i < path.size(); i++) {
      if (!path.get(i).startsWith("{") && !path.get(i).equals(asked.get(i))) {
        return false;
      }
    }
    return true;
  }
}
