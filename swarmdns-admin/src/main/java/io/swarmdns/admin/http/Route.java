package io.swarmdns.admin.http;

import com.google.protobuf.Descriptors.Descriptor;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// One operation of the HTTP API: its handler, the scope that an API key needs, and its OpenAPI
/// description.
///
/// @param path the path segments; a placeholder such as `{zone}` matches any segment
/// @param parameters the names of the query parameters
/// @param status the HTTP status on success
/// @param request the protobuf type of the request body, if it has one
public record Route(
    String method,
    List<String> path,
    List<String> parameters,
    int status,
    RequiredScope requiredScope,
    String summary,
    Action action,
    Optional<Descriptor> request,
    Optional<Descriptor> reply) {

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
        Optional.empty());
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
        method, path, parameters, status, requiredScope, summary, current, request, reply);
  }

  public Route withRequestType(Descriptor message) {
    return withTypes(Optional.of(message), reply);
  }

  public Route withReplyType(Descriptor message) {
    return withTypes(request, Optional.of(message));
  }

  private Route withTypes(Optional<Descriptor> request, Optional<Descriptor> reply) {
    return new Route(
        method, path, parameters, status, requiredScope, summary, action, request, reply);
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
